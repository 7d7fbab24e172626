//go:build e2e

package data

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const shopFiles, blogPosts = "my-shop/files", "blog/posts"

func pointAt(name string, ago time.Duration, volumes ...string) point {
	return point{Name: name, Time: new(metav1.NewTime(now.Add(-ago))), Volumes: volumes}
}

func TestChoose(t *testing.T) {
	const snapshots = "VolumeSnapshotClass.snapshot.storage.k8s.io my-snapshots"
	blog := []string{doc(claimKind, "metadata: {namespace: blog, name: posts}, spec: {}"), schedule("nightly", "includedNamespaces: null")}
	removed := []string{annotated(claimKind, "my-shop", "files", "refloat.dev/disposable: a cache")}
	exact, lost := lastBackup(nightly, "last", ""), Memory{Stores: map[string]string{}}
	outdated := lastBackup(snapshots, "last", "")
	outdated.Exact = false
	archived := func(source string) Memory {
		m := lastBackup(source, "last", "")
		m.Last.Backups[0].Volumes = []string{source[strings.Index(source, " ")+1:]}
		return m
	}
	replica, moved := lastBackup(nightly, "last", ""), archived(database)
	replica.Last.Backups[0].Volumes, moved.Stores[database] = []string{"my-shop/data-cart-7"}, "s3://other db"
	const uploads = "my-shop/uploads"
	absent, back := lastBackup(nightly, "last", ""), []string{inShop(claimKind, "uploads", "spec: {}")}
	absent.Unrestored = []Backup{{Source: nightly, Name: "monday", Volumes: []string{shopFiles, uploads}}}
	type bucket map[string][]point // by the name of the source
	for name, test := range map[string]struct {
		files, want, failure string
		more                 []string
		memory               Memory
		found                bucket
		always               bool
	}{
		"exact": {files: "velero", memory: exact, want: "nightly:last[my-shop/files]",
			found: bucket{"nightly": {pointAt("newer", 0, shopFiles), pointAt("last", time.Hour, shopFiles)}}},
		"claim is back": {files: "velero", more: back, memory: absent, want: "nightly:last[my-shop/files] nightly:monday[my-shop/uploads]",
			found: bucket{"nightly": {pointAt("last", 0, shopFiles), pointAt("monday", 24*time.Hour, shopFiles, uploads)}}},
		"claim is back, and its backup is gone": {files: "velero", more: back, memory: absent, failure: "the last backup monday is not in the bucket",
			found: bucket{"nightly": {pointAt("last", 0, shopFiles)}}},
		"claim is back as disposable": {files: "velero", more: []string{annotated(claimKind, "my-shop", "uploads", "refloat.dev/disposable: given up")},
			memory: absent, found: bucket{"nightly": {pointAt("last", 0, shopFiles)}}, want: "nightly:last[my-shop/files]"},
		"claim is still absent":  {files: "velero", memory: absent, found: bucket{"nightly": {pointAt("last", 0, shopFiles)}}, want: "nightly:last[my-shop/files]"},
		"new claim starts empty": {files: "velero", more: blog, memory: exact, found: bucket{"nightly": {pointAt("last", 0, shopFiles)}}, want: "nightly:last[my-shop/files]"},
		"gone":                   {files: "velero", memory: exact, found: bucket{"nightly": {pointAt("older", time.Hour, shopFiles)}}, failure: "the last backup last is not in the bucket"},
		"no longer complete":     {files: "velero", memory: exact, found: bucket{"nightly": {pointAt("last", 0)}}, failure: "or is no longer complete"},
		"removed source":         {files: "snapshots", memory: exact, failure: "my-shop/files would start empty, because the repository no longer has " + nightly},
		"no replicas": {files: "writers velero", more: []string{inShop(statefulSetKind, "cart", "spec: {replicas: 0}")}, memory: replica,
			found: bucket{"nightly": {pointAt("last", 0, "my-shop/data-cart-7")}}, want: "nightly:last[my-shop/data-cart-7]"},
		"added replica":             {files: "writers velero", memory: replica, found: bucket{"nightly": {pointAt("last", 0, "my-shop/data-cart-7")}}, want: "nightly:last[my-shop/data-cart-7]"},
		"archive removed":           {files: "velero postgres", more: []string{inShop(databaseKind, "db", "spec: {plugins: null}")}, memory: archived(database), failure: "my-shop/db would start empty"},
		"database renamed":          {files: "postgres", memory: archived(database + "-before"), failure: "my-shop/db would start empty"},
		"database removed":          {files: "velero", memory: archived(database)},
		"archive changed overnight": {files: "postgres", memory: moved, failure: "but the last cluster wrote them to"},
		"volumes of other tools": {files: "velero postgres", memory: lost, want: "db:[my-shop/db] nightly:a[my-shop/files]",
			found: bucket{"nightly": {pointAt("a", 0, shopFiles, "my-shop/db-1")}}},
		"removed with its claim": {files: "snapshots", more: removed, memory: exact},
		"removed claim":          {files: "snapshots", more: removed, memory: lastBackup(snapshots, "last", "")},

		"newest for each namespace": {files: "velero", more: blog, memory: lost, want: "nightly:blog[blog/posts] nightly:both[my-shop/files]", found: bucket{"nightly": {
			pointAt("old", 3*time.Hour, shopFiles, blogPosts), pointAt("empty", 0), pointAt("blog", time.Hour, blogPosts), pointAt("both", 2*time.Hour, shopFiles, blogPosts)}}},
		"competing schedules": {files: "velero", more: []string{schedule("quick", "")}, memory: lost, want: "quick:new[my-shop/files]",
			found: bucket{"nightly": {pointAt("old", time.Hour, shopFiles)}, "quick": {pointAt("new", 0, shopFiles)}}},
		"no backup has all claims": {files: "writers velero", memory: lost, failure: "no complete backup has my-shop/data-cart-0, my-shop/files",
			found: bucket{"nightly": {pointAt("a", 0, shopFiles), pointAt("b", 0, "my-shop/data-cart-0")}}},
		"earlier last backup": {files: "snapshots", memory: outdated, want: "my-snapshots:last[my-shop/files]"},
		"newest data":         {files: "postgres volsync", memory: lost, want: "db:[my-shop/db] files:[my-shop/files]"},
		"other store": {files: "postgres", memory: Memory{Stores: map[string]string{database: "s3://other db"}},
			failure: `its backups are in "s3://backups/postgres db", but the last cluster wrote them to "s3://other db"`},

		"first cluster":               {files: "velero postgres", found: bucket{"nightly": {pointAt("empty", 0)}}},
		"first cluster with a backup": {files: "velero postgres", found: bucket{"nightly": {pointAt("a", 0, shopFiles)}}, want: "db:[my-shop/db] nightly:a[my-shop/files]"},
		"always":                      {files: "velero", always: true, failure: "no complete backup has my-shop/files"},
		"later cluster":               {files: "velero", memory: lost, failure: "no complete backup has my-shop/files"},
	} {
		t.Run(name, func(t *testing.T) {
			p, found := planOf(t, "shop "+test.files, test.more...), map[*source][]point{}
			for _, s := range p.sources {
				found[s] = test.found[s.GetName()]
			}
			chosen, err := p.choose(test.memory, found, test.always)
			wantFailure(t, err, test.failure)
			var got []string
			for _, one := range chosen {
				got = append(got, fmt.Sprint(one.source.GetName(), ":", one.Name, one.Volumes))
			}
			wantText(t, strings.Join(got, " "), test.want)
		})
	}
}

func TestBackupsStayUntilTheyAreRestored(t *testing.T) {
	of := func(name string, volumes ...string) Backup {
		return Backup{Source: nightly, Name: name, Volumes: volumes}
	}
	expired := of("old", "c")
	expired.Expires = new(metav1.NewTime(now))
	m := Memory{Last: &Record{Backups: []Backup{of("tuesday", "a")}}, Unrestored: []Backup{of("monday", "a", "b"), expired}}
	for name, test := range map[string]struct {
		exact    bool
		restored []Backup
		want     string
	}{
		"nothing is restored":        {true, nil, "tuesday[a] monday[a b]"},
		"a newer backup is restored": {true, []Backup{of("tuesday", "a")}, "monday[b]"},
		"both are restored":          {true, []Backup{of("tuesday", "a"), of("monday", "b")}, ""},
		"writes went on":             {false, nil, "monday[a b]"},
	} {
		m.Exact = test.exact
		var got []string
		for _, b := range usable(without(m.pending(), test.restored), test.restored, now) {
			got = append(got, fmt.Sprint(b.Name, b.Volumes))
		}
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s: left are %v, want %s", name, got, test.want)
		}
	}
}

func TestOvertaken(t *testing.T) {
	for _, p := range []point{
		pointAt("true", -2*time.Minute, shopFiles), pointAt("false", -time.Minute, shopFiles), pointAt("false", time.Hour, shopFiles),
		pointAt("false", -time.Hour), {Name: "false", Volumes: []string{shopFiles}},
	} {
		wantText(t, Memory{At: now}.overtaken(map[*source][]point{nil: {p}}), p.Name)
	}
}

func TestResult(t *testing.T) {
	p := planOf(t, "shop velero postgres")
	shop, blog := choice{p.source(nightly), pointAt("a", time.Hour, shopFiles)}, choice{p.source(nightly), pointAt("b", 3*time.Hour, blogPosts)}
	db := choice{p.source(database), point{Volumes: []string{"my-shop/db"}}}
	standby := choice{planOf(t, "shop postgres standby").source(database), db.point}
	failure, monday := RestoreOptions{StoppedAt: now}, RestoreOptions{StoppedAt: now.Add(60 * time.Hour), Memory: lastBackup(nightly, "a", "")}
	for name, test := range map[string]struct {
		chosen                       []choice
		o                            RestoreOptions
		facts, summary, losses, fail string
	}{
		"nothing":          {summary: "no data was restored, because there was no backup yet", losses: "[<nil>]"},
		"the worst counts": {chosen: []choice{blog, shop}, o: failure, summary: "restored 2 volumes, writes of 3h lost, contents not checked", losses: "[3h0m0s 3h0m0s 1h0m0s]"},
		"weekend":          {chosen: []choice{shop, db}, o: monday, facts: `{"rows": 121}`, summary: "restored 1 volume and 1 database, no writes lost, contents match", losses: "[0s 0s 0s]"},
		"no canary": {chosen: []choice{db, shop}, o: failure, facts: `{"canary": "soon"}`, losses: "[<nil> <nil> 1h0m0s]",
			summary: "restored 1 volume and 1 database, lost writes unknown without a canary, contents read but not compared"},
		"canary": {chosen: []choice{db, blog}, o: failure, facts: `{"canary": "2026-12-29T03:42:15+01:00"}`, losses: "[3h0m0s 45s 3h0m0s]",
			summary: "restored 1 volume and 1 database, writes of 3h lost, contents read but not compared"},
		"canary of another volume": {chosen: []choice{db, shop}, o: failure, facts: `{"canary": "2026-12-29T03:42:15+01:00"}`, losses: "[1h0m0s 45s 1h0m0s]",
			summary: "restored 1 volume and 1 database, writes of 1h lost, contents read but not compared"},
		"standby without a proof": {chosen: []choice{standby}, o: monday, losses: "[<nil> <nil>]",
			summary: "restored 1 database, lost writes unknown without a canary, contents not checked; commit the promotion of " + database},
		"canary after the stop": {chosen: []choice{db}, o: failure, facts: `{"canary": "2026-12-29T02:44:00Z"}`, losses: "[0s 0s]",
			summary: "restored 1 database, no writes lost, contents read but not compared"},
		"one namespace has no proof": {chosen: []choice{shop, blog}, o: monday, facts: `{"rows": 121, "new": 1}`, losses: "[0s 0s 0s]",
			summary: "restored 2 volumes, no writes lost, contents not checked in blog"},
		"only new facts": {chosen: []choice{shop}, o: monday, facts: `{"new": 1}`, summary: "restored 1 volume, no writes lost, contents read but not compared", losses: "[0s 0s]"},
		"other facts":    {chosen: []choice{shop}, o: monday, facts: `{"rows": 100}`, fail: "rows was 121 and is 100"},
	} {
		t.Run(name, func(t *testing.T) {
			var facts []proven
			if test.facts != "" {
				facts = []proven{{"my-shop/rows", parseFacts([]byte(test.facts))}}
			}
			r, err := result(test.chosen, facts, test.o)
			if wantFailure(t, err, test.fail); err == nil {
				wantText(t, r.Summary, test.summary)
				wantText(t, lossesOf(r), test.losses)
			}
		})
	}
}

// lossesOf returns the loss of a record, and then those of its backups.
func lossesOf(r *Record) (all []any) {
	for _, b := range append([]Backup{{LostWrites: r.LostWrites}}, r.Backups...) {
		if all = append(all, nil); b.LostWrites != nil {
			all[len(all)-1] = b.LostWrites.Duration
		}
	}
	return all
}

func TestParseFacts(t *testing.T) {
	for line, want := range map[string]string{
		`{"sum": 12345678901234567891, "hash": "ab", "ok": true, "list": [1, 2]}` + "\n": "map[hash:ab list:[1, 2] ok:true sum:12345678901234567891]",
		`{"rows": 1} and more`: "map[]", `{"rows": 1`: "map[]", "[1]": "map[]", "120": "map[]", "null": "map[]", "": "map[]",
	} {
		wantText(t, parseFacts([]byte(line)), want)
	}
}

func TestUndoing(t *testing.T) {
	for _, test := range []struct{ patch, present, want string }{
		{`{"spec": {"replicas": 0}}`, `{"spec": {"replicas": 3, "paused": true}}`, `{"spec":{"replicas":3}}`},
		{`{"spec": {"suspend": true}}`, `{"spec": {}}`, `{"spec":{"suspend":null}}`},
		{`{"spec": {"trigger": {"manual": "a"}}}`, `{"spec": {}}`, `{"spec":{"trigger":null}}`},
		{`{"spec": {"trigger": {"manual": "a"}}}`, `{"spec": {"trigger": {"schedule": "b"}}}`, `{"spec":{"trigger":{"manual":null}}}`},
		// Others can add annotations in the meantime.
		{`{"metadata": {"annotations": {"a": "on"}}}`, `{"metadata": {}}`, `{"metadata":{"annotations":{"a":null}}}`},
	} {
		var patch, present map[string]any
		must(t, json.Unmarshal([]byte(test.patch), &patch))
		must(t, json.Unmarshal([]byte(test.present), &present))
		undo, err := json.Marshal(undoing(patch, present))
		must(t, err)
		wantText(t, string(undo), test.want)
	}
}

func TestGaps(t *testing.T) {
	exact := lastBackup(nightly, "last", "")
	for want, test := range map[string]struct {
		files    string
		restored []Backup
		o        RestoreOptions
	}{
		"done": {"velero postgres", exact.Last.Backups, RestoreOptions{Memory: exact}},
		"done; not restored: my-shop/files in backup last":                                {"postgres", nil, RestoreOptions{Memory: exact}},
		"done; the standby keeps its own data in my-shop/files":                           {"velero", nil, RestoreOptions{Promote: true, Exists: true}},
		"done; make sure that the old cluster cannot write to the archive of " + database: {"postgres", nil, RestoreOptions{Shared: true}},
	} {
		r := &Record{Backups: test.restored}
		r.Summary, r.Restored, r.LostWrites = "done", true, &metav1.Duration{}
		planOf(t, "shop "+test.files).addGaps(r, test.o, test.o.Memory.pending(), now)
		wantText(t, r.Summary, want)
		wantText(t, r.LostWrites == nil, fmt.Sprint(test.o.Exists))
	}
}
