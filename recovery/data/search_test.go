//go:build e2e

package data

import (
	"cmp"
	"errors"
	"flag"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"
)

var sequences = flag.String("sequences", "", "number of new random sequences of TestClaimsComeAndGo; the default is always the same 100")

// day is how a cluster ends, and what the next one is made from.
type day struct {
	// Dies is true if the cluster makes no last backup. The next one is then made from a recovery point.
	Dies bool
	// Schedule makes the last backup of the day. The other one has made one two hours before.
	Schedule int
	// Pause is the time until the next cluster.
	Pause time.Duration
	// Claims has "absent", "present" or "disposable" for each of comingAndGoing.
	Claims [2]string
}

var comingAndGoing = [2]string{"uploads", "archive"}

// TestClaimsComeAndGo makes random sequences of nights and outages, with commits that add and remove claims. The newest
// data of each claim must be restored as soon as a commit has the claim, and be named by each run until then.
func TestClaimsComeAndGo(t *testing.T) {
	if *sequences == "" && flag.Lookup("rapid.seed").Value.String() == "0" {
		must(t, flag.Set("rapid.seed", "1"))
	}
	must(t, errors.Join(flag.Set("rapid.checks", cmp.Or(*sequences, "100")), flag.Set("rapid.nofailfile", "true")))
	plans := map[[2]string]*Plan{}
	planFor := func(claims [2]string) *Plan {
		if plans[claims] == nil {
			more := []string{schedule("earlier", `defaultVolumesToFsBackup: true, includedNamespaces: ["my-*"]`)}
			for i, name := range comingAndGoing {
				if claims[i] == "present" {
					more = append(more, inShop(claimKind, name, "spec: {}"))
				} else if claims[i] == "disposable" {
					more = append(more, annotated(claimKind, "my-shop", name, "refloat.dev/disposable: given up"))
				}
			}
			plans[claims] = planOf(t, "shop velero", more...)
		}
		return plans[claims]
	}
	state := rapid.SampledFrom([]string{"absent", "present", "absent", "present", "disposable"})
	days := rapid.SliceOfN(rapid.Custom(func(r *rapid.T) day {
		return day{
			Dies:     rapid.IntRange(0, 3).Draw(r, "dies") == 3,
			Schedule: rapid.IntRange(0, 1).Draw(r, "schedule"),
			Pause:    rapid.SampledFrom([]time.Duration{12 * time.Hour, 12 * time.Hour, 20 * 24 * time.Hour}).Draw(r, "pause"),
			Claims:   [2]string{state.Draw(r, "first"), state.Draw(r, "second")},
		}
	}), 3, 12)
	rapid.Check(t, func(r *rapid.T) {
		v := &volumeHistory{t: r, now: now, plan: planFor([2]string{"present", "absent"}), owed: map[string]owedData{}}
		for _, d := range days.Draw(r, "days") {
			v.end(d)
			if !v.restore(planFor(d.Claims), d) {
				return
			}
		}
	})
}

// volumeHistory is a bucket and a Memory, with what users know about their data.
type volumeHistory struct {
	t       *rapid.T
	now     time.Time
	stopped time.Time
	plan    *Plan
	// bucket has the backups of each of the two schedules.
	bucket [2][]point
	memory Memory
	// owed has the newest data of each claim that no cluster has got.
	owed map[string]owedData
}

type owedData struct {
	point
	// lacksWrites is true if the cluster died after the backup.
	lacksWrites bool
}

// end makes the last backup as BackUp does, or lets the cluster die an hour after a scheduled one.
func (v *volumeHistory) end(d day) {
	backUp := func(schedule int, after time.Duration) point {
		v.now = v.now.Add(after)
		taken := point{
			Name: v.now.Format("0102-15"), Volumes: v.plan.expected(), Time: new(metav1.NewTime(v.now)), Expires: new(metav1.NewTime(v.now.Add(keepLonger))),
		}
		v.bucket[schedule] = append(v.bucket[schedule], taken)
		return taken
	}
	backUp(1-d.Schedule, 10*time.Hour)
	taken := backUp(d.Schedule, 2*time.Hour)
	for _, k := range taken.Volumes {
		v.owed[k] = owedData{taken, d.Dies}
	}
	if v.memory.Stores = v.plan.Stores(); d.Dies {
		v.now = v.now.Add(time.Hour)
	} else {
		v.memory.Exact, v.memory.At, v.memory.Last = true, v.now, &Record{Backups: []Backup{taken.record(v.plan.sources[d.Schedule])}}
	}
	v.stopped, v.now = v.now, v.now.Add(d.Pause)
}

// restore takes the decisions of Restore, and judges them. It reports whether there is a new cluster.
func (v *volumeHistory) restore(p *Plan, d day) bool {
	expired := func(b point) bool { return !b.Expires.After(v.now) }
	found := map[*source][]point{}
	for i, s := range p.sources {
		found[s] = slices.DeleteFunc(slices.Clone(v.bucket[i]), expired)
	}
	o := RestoreOptions{Memory: v.memory, StoppedAt: v.stopped, Outdated: d.Dies}
	pending := o.Memory.pending()
	o.Memory.Unrestored = usable(o.Memory.Unrestored, nil, v.now)
	chosen, err := p.choose(o.Memory, found, false)
	if err != nil && !d.Dies {
		v.t.Fatalf("the restore after a night fails: %v", err)
	} else if err != nil { // no backup has all claims of the commit, and the run says so
		return false
	}
	record, err := result(chosen, nil, o)
	if err != nil {
		v.t.Fatal(err)
	}
	p.addGaps(record, o, p.withAbsent(pending, o, found), v.now)

	for k, data := range v.owed {
		i := slices.IndexFunc(record.Backups, func(b Backup) bool { return slices.Contains(b.Volumes, k) })
		switch {
		case i >= 0 && (record.Backups[i].Name != data.Name || data.lacksWrites) && strings.Contains(record.Summary, "no writes lost"):
			v.t.Fatalf("%s lacks writes, and the run says: %s", k, record.Summary)
		case i >= 0 && !d.Dies && record.Backups[i].Name != data.Name:
			v.t.Fatalf("%s comes from %s instead of %s", k, record.Backups[i].Name, data.Name)
		case i >= 0:
			delete(v.owed, k)
		case p.volume(k) != nil && !expired(data.point):
			v.t.Fatalf("%s starts empty although %s has it, and the run says: %s", k, data.Name, record.Summary)
		case !strings.Contains(record.Summary, k+" in backup "+data.Name):
			v.t.Fatalf("%s is only in %s, and the run says: %s", k, data.Name, record.Summary)
		case expired(data.point), slices.Contains(p.givenUp()[0].Volumes, k):
			delete(v.owed, k)
		}
	}
	v.plan, v.memory.Exact, v.memory.Unrestored = p, false, record.Unrestored
	return true
}
