package data

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Memory is what is known of the data of the clusters with one name. It outlives them.
type Memory struct {
	// Last is the newest last backup. Exact is true as long as nothing was written after it.
	Last  *Record `json:"last,omitempty"`
	Exact bool    `json:"exact,omitempty"`
	// Unrestored are earlier last backups, the newest first, with the volumes that no cluster has got from them. A cluster
	// from an older or a bad commit can lack a claim that the next one has again.
	Unrestored []Backup `json:"unrestored,omitempty"`
	// Attempt took it and ended At. Claims are the UIDs of the claims in it.
	Attempt string      `json:"attempt,omitempty"`
	At      time.Time   `json:"at,omitzero"`
	Claims  []types.UID `json:"claims,omitempty"`
	// Stores are those of the last cluster that had data, by source. It is nil if there was none.
	Stores map[string]string `json:"stores"`
	// Unfilled is true if the present cluster was created for the data and has not got it. Its last backup would
	// replace a good one.
	Unfilled bool `json:"unfilled,omitempty"`
}

// pending returns the last backups that no cluster has got yet, the newest first.
func (m Memory) pending() []Backup {
	if m.Exact {
		return slices.Concat(m.Last.Backups, m.Unrestored)
	}
	return m.Unrestored
}

// withAbsent adds to the pending backups the newest ones with the volumes that outdated manifests lack. They take the place
// of the last backup, which a dead cluster could not make. The result has the newest first.
func (p *Plan) withAbsent(pending []Backup, o RestoreOptions, found map[*source][]point) []Backup {
	if !o.Outdated || o.Memory.Exact {
		return pending
	}
	var absent []Backup
	for _, s := range p.sources {
		newest := newestWith(found[s], nil)
		if newest == nil {
			continue
		}
		b := newest.record(s)
		b.Volumes = slices.DeleteFunc(slices.Clone(b.Volumes), func(k string) bool { return p.volume(k) != nil })
		b.LostWrites = &metav1.Duration{Duration: newest.age(o.StoppedAt, nil)}
		absent = append(absent, b)
	}
	all := append(without(absent, pending), pending...)
	slices.SortStableFunc(all, func(a, b Backup) int {
		return cmp.Or(b.Time, &metav1.Time{}).Compare(cmp.Or(a.Time, &metav1.Time{}).Time)
	})
	return all
}

// without removes from each backup the volumes that others list for the same backup.
func without(backups, others []Backup) (left []Backup) {
	for _, b := range backups {
		for _, done := range others {
			if done.Source == b.Source && done.Name == b.Name {
				b.Volumes = lacking(b.Volumes, done.Volumes)
			}
		}
		left = append(left, b)
	}
	return left
}

// usable omits the backups that have expired, and the volumes that were restored from others and so have newer data.
func usable(backups, restored []Backup, now time.Time) (left []Backup) {
	for _, b := range backups {
		for _, done := range restored {
			b.Volumes = lacking(b.Volumes, done.Volumes)
		}
		if len(b.Volumes) > 0 && (b.Expires == nil || b.Expires.After(now)) {
			left = append(left, b)
		}
	}
	return left
}

// overtaken reports whether a bucket has newer data than the last backup. Then a later cluster had the data, and
// the Memory is outdated, as after a restore of the management cluster. The minute allows for different clocks.
func (m Memory) overtaken(found map[*source][]point) bool {
	for _, points := range found {
		if slices.ContainsFunc(points, func(p point) bool { return len(p.Volumes) > 0 && p.Time != nil && p.Time.After(m.At.Add(time.Minute)) }) {
			return true
		}
	}
	return false
}

// point is a complete backup, as kinds.Backup.Points lists it. One without a time is the volume itself.
type point struct {
	Name    string          `json:"name"`
	Time    *metav1.Time    `json:"time"`
	Expires *metav1.Time    `json:"expires"`
	Volumes []string        `json:"volumes"`
	Saved   json.RawMessage `json:"saved,omitempty"`
	// lost is the time for which writes went on after a backup of Memory; nil for none.
	lost *metav1.Duration
}

func (p point) record(s *source) Backup {
	return Backup{Source: s.String(), Name: p.Name, Time: p.Time, Expires: p.Expires, Volumes: p.Volumes, Saved: string(p.Saved)}
}

func pointOf(b Backup) point {
	return point{Name: b.Name, Time: b.Time, Expires: b.Expires, Volumes: b.Volumes, Saved: json.RawMessage(b.Saved), lost: b.LostWrites}
}

// age returns the time before stopped whose writes the point lacks. newest limits it for a tool that also keeps a log.
func (p point) age(stopped time.Time, newest *metav1.Duration) time.Duration {
	if p.Time == nil {
		return 0
	}
	age := max(stopped.Sub(p.Time.Time), 0).Round(time.Second)
	if newest != nil {
		return min(age, newest.Duration)
	}
	return age
}

// newestWith returns the newest point that has all volumes; nil if there is none.
func newestWith(points []point, volumes []string) (best *point) {
	for i, p := range points {
		if len(lacking(volumes, p.Volumes)) == 0 && (best == nil || best.Time.Before(p.Time)) {
			best = &points[i]
		}
	}
	return best
}

// choice is a backup to restore.
type choice struct {
	source *source
	point
}

// choose decides what to restore. found has the backups in the buckets. With always, a cluster never starts empty.
func (p *Plan) choose(m Memory, found map[*source][]point, always bool) (chosen []choice, err error) {
	if err := p.CheckStores(m); err != nil {
		return nil, err
	}
	if m.Exact {
		return p.chooseExact(m, found)
	}
	for _, s := range p.sources {
		always = always || m.Stores != nil || slices.ContainsFunc(found[s], func(p point) bool { return len(p.Volumes) > 0 })
	}
	if !always {
		return nil, nil
	}
	for _, s := range p.sources {
		more, err := p.chooseNewest(s, m, found)
		if err != nil {
			return nil, err
		}
		chosen = append(chosen, more...)
	}
	return chosen, nil
}

// CheckStores fails if a database would be restored from another archive than the last cluster wrote to. That
// archive can have older data, for example from before a failover.
func (p *Plan) CheckStores(m Memory) error {
	for _, s := range p.sources {
		if before, known := m.Stores[s.String()]; known && s.tool.Latest && !s.standby && before != s.store {
			return s.failf("its backups are in %q, but the last cluster wrote them to %q; name the same place", s.store, before)
		}
	}
	return nil
}

// chooseExact returns the last backup of each volume. One that has none did not exist then, and starts empty. What the
// repository does not have is not restored.
func (p *Plan) chooseExact(m Memory, found map[*source][]point) (chosen []choice, err error) {
	var newer []string
	for i, b := range m.pending() {
		s, taken := p.source(b.Source), pointOf(b)
		taken.Volumes = slices.DeleteFunc(lacking(b.Volumes, newer), func(k string) bool { return s == nil || !p.restores(s, k) })
		empty := p.wouldBeEmpty(m.Last, b, lacking(b.Volumes, taken.Volumes))
		if i < len(m.Last.Backups) && len(empty) > 0 {
			return nil, failf("%s would start empty, because the repository no longer has %s as it was when it took backup %s; put it back",
				some(empty), b.Source, b.Name)
		}
		newer = append(newer, b.Volumes...)
		if len(taken.Volumes) == 0 {
			continue
		}
		complete := func(p point) bool { return p.Name == b.Name && len(lacking(taken.Volumes, p.Volumes)) == 0 }
		if len(s.tool.Open) > 0 && !slices.ContainsFunc(found[s], complete) {
			return nil, s.failf("the last backup %s is not in the bucket, has expired or is no longer complete; "+
				"to restore an older one, add --override unrecoverable", b.Name)
		}
		chosen = append(chosen, choice{s, taken})
	}
	return chosen, nil
}

// restores reports whether a source can restore the volume or database with a key.
func (p *Plan) restores(s *source, k string) bool {
	if s.tool.Database {
		return !s.standby
	}
	v := p.volume(k)
	return v != nil && v.source.tool == s.tool
}

// wouldBeEmpty returns what the repository still has of the keys of a backup that are not restored. A new database
// in the namespace of one that is gone counts, because it has probably been renamed.
func (p *Plan) wouldBeEmpty(last *Record, b Backup, left []string) (empty []string) {
	if len(left) == 0 || p.part {
		return nil
	}
	for _, v := range volumesOf(p.objects) {
		if slices.Contains(left, key(v.claim)) {
			empty = append(empty, key(v.claim))
		}
	}
	for _, u := range p.objects {
		id := manifests.IDOf(u)
		tool, s := kinds.Of(id.GroupKind()).Backup, p.source(id.String())
		isNew := !slices.ContainsFunc(last.Backups, func(other Backup) bool { return other.Source == id.String() })
		sameKind := strings.HasPrefix(b.Source, id.GroupKind().String()+" "+id.Namespace+"/")
		if tool != nil && tool.Database && sameKind && (s == nil || !s.standby) && (isNew || id.String() == b.Source) {
			empty = append(empty, key(u))
		}
	}
	return empty
}

// chooseNewest returns for each namespace of a source the newest backup with all of its volumes. Sources of the
// same kind compete, because an hourly and a daily schedule often have the same volumes.
func (p *Plan) chooseNewest(s *source, m Memory, found map[*source][]point) (chosen []choice, err error) {
	expected := p.expectedOf(s)
	if s.tool.Latest && len(expected) > 0 {
		return []choice{{s, point{Volumes: expected}}}, nil
	}
	for _, namespace := range namespacesOf(expected) {
		elsewhere := func(k string) bool { return namespaceOf(k) != namespace }
		wanted := slices.DeleteFunc(slices.Clone(expected), elsewhere)
		var best *choice
		for _, other := range p.sources {
			newest := newestWith(known(other, m, found), wanted)
			if other.tool == s.tool && newest != nil && (best == nil || best.Time.Before(newest.Time)) {
				best = &choice{other, *newest}
			}
		}
		if best == nil {
			return nil, s.failf("no complete backup has %s; annotate a claim that may start empty with %s", some(wanted), keys.AnnotationDisposable)
		}
		// The backup can have more: replicas that an autoscaler added, but also the volumes of other tools.
		best.Volumes = slices.DeleteFunc(slices.Clone(best.Volumes), func(k string) bool {
			return elsewhere(k) || p.volume(k) == nil || p.volume(k).source != s
		})
		chosen = append(chosen, *best)
	}
	return chosen, nil
}

// known returns the backups of a source that a new cluster can restore.
func known(s *source, m Memory, found map[*source][]point) []point {
	if len(s.tool.Open) > 0 || m.Last == nil {
		return found[s]
	}
	var points []point
	for _, b := range m.Last.Backups {
		if b.Source == s.String() {
			points = append(points, pointOf(b))
		}
	}
	return points
}

func some(names []string) string {
	return text.List(names, 5, ", ")
}
