//go:build e2e

package data

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// values returns the texts at a path in all objects of a kind.
func (s *site) values(kind schema.GroupVersionKind, path kinds.Path) (all []string) {
	for _, u := range s.list(kind) {
		all = append(all, path.Strings(u.Object)...)
	}
	return all
}

// settings returns what Resume has to give back.
func (s *site) settings() map[string]any {
	all := map[string]any{}
	v := s.direct.view(s.t.Context())
	for _, u := range s.plan.objects {
		for _, live := range v.list(named(u)) {
			annotations := map[string]string{}
			maps.Copy(annotations, live.GetAnnotations())
			delete(annotations, "deployment.kubernetes.io/revision") // its controller adds it at some time
			all[u.GetKind()+" "+key(u)] = []any{live.Object["spec"], annotations}
		}
	}
	must(s.t, v.err)
	return all
}

func (s *site) wantTidy(gone bool) {
	s.t.Helper()
	for _, kind := range []schema.GroupVersionKind{podKind, jobKind, configMapKind} {
		for _, u := range s.list(kind) {
			if u.GetLabels()[keys.LabelData] != "" && u.GetNamespace() != "kube-system" && (u.GetDeletionTimestamp() == nil || gone) {
				s.t.Errorf("%s %s was left behind", kind.Kind, key(u))
			}
		}
	}
}

var nights = map[string]struct {
	files, backedUp, restored string
	// check looks at what the tool was asked to do.
	check func(t *testing.T, old, next *site)
}{
	"Velero": {"shop writers velero proof", "2 volumes", "restored 2 volumes, no writes lost, contents match", func(t *testing.T, old, next *site) {
		wantText(t, old.values(backupKind, "spec.ttl"), "[780h0m0s]")
		wantText(t, next.values(restoreKind, "spec.backupName"), fmt.Sprint(old.values(backupKind, "metadata.name")))
	}},
	"CloudNativePG": {"shop writers postgres proof", "1 database", "restored 1 database, no writes lost, contents match", func(t *testing.T, old, next *site) {
		wantText(t, old.values(databaseBackupKind, "status.phase"), "[completed]")
		wantText(t, next.started, "[archive/db]")
		// Flux and Argo CD must find nothing to undo.
		wantText(t, next.settings()["Cluster my-shop/db"], fmt.Sprint(old.settings()["Cluster my-shop/db"]))
	}},
	"VolSync": {"shop writers volsync", "1 volume", "restored 1 volume, no writes lost, contents not checked", func(t *testing.T, old, next *site) {
		wantText(t, old.started, "[synchronization]") // the one that was running does not count
		for path, want := range map[kinds.Path]string{"repository": "[restic-files]", "destinationPVC": "[files]", "cacheStorageClassName": "[fast]"} {
			wantText(t, next.values(destinationKind, "spec.restic."+path), want)
		}
		wantText(t, next.values(claimKind, "metadata.name"), "[data-cart-0 files]")
	}},
	"snapshots": {"shop writers snapshots", "2 volumes", "restored 2 volumes, no writes lost, contents not checked", func(t *testing.T, old, next *site) {
		wantText(t, old.values(snapshotKind, "spec.volumeSnapshotClassName"), "[my-snapshots my-snapshots]")
		wantText(t, next.values(contentKind, "spec.source.snapshotHandle"), "[snap-data-cart-0 snap-files]")
		wantText(t, next.values(contentKind, "spec.deletionPolicy"), "[Retain Retain]")
		wantText(t, next.values(claimKind, "spec.dataSource.name"), fmt.Sprint(next.values(snapshotKind, "metadata.name")))
	}},
	"retained volumes": {"shop writers retained", "2 volumes", "restored 2 volumes, no writes lost, contents not checked", func(t *testing.T, old, next *site) {
		for _, path := range []kinds.Path{"spec.csi.volumeHandle", "spec.claimRef.name", "spec.persistentVolumeReclaimPolicy"} {
			wantText(t, next.values(diskKind, path), fmt.Sprint(old.values(diskKind, path)))
		}
		wantText(t, next.values(claimKind, "spec.volumeName"), fmt.Sprint(next.values(diskKind, "metadata.name")))
	}},
}

// TestNight takes a last backup with each tool and restores it in another cluster, with a crash after each write.
func TestNight(t *testing.T) {
	t.Parallel()
	for tool, night := range nights {
		t.Run(tool, func(t *testing.T) {
			t.Parallel()
			old := runningSite(t, planOf(t, night.files))
			before := old.settings()
			must(t, old.crashing(old.backUp))
			wantText(t, old.memory.Last.Summary, "backed up "+night.backedUp+" after the writers stopped")
			old.wantTidy(false)
			if intact, err := old.Intact(t.Context(), old.memory); !intact || err != nil || len(old.values(claimKind, "metadata.ownerReferences.name")) > 0 {
				t.Errorf("a claim is gone, or will be deleted with its pod: %v", err)
			}

			next := old.next()
			var record *Record
			restore := next.restore(RestoreOptions{StoppedAt: now.Add(60 * time.Hour)}, &record)
			must(t, next.crashing(restore))
			wantText(t, record.Summary, night.restored)
			next.wantTidy(true)
			writes := next.writes
			if must(t, next.call(restore)); next.writes > writes || record.Summary != night.restored {
				t.Errorf("a later call made %d writes and says %q", next.writes-writes, record.Summary)
			}

			must(t, old.crashing(old.Resume))
			for name, after := range old.settings() {
				if !reflect.DeepEqual(after, before[name]) {
					t.Errorf("%s after Resume:\n%v\nbefore:\n%v", name, after, before[name])
				}
			}
			night.check(t, old, next)
		})
	}
}

// TestVolumeSurvivesADayWithoutItsClaim makes Tuesday's cluster from an older commit, which lacks a claim.
func TestVolumeSurvivesADayWithoutItsClaim(t *testing.T) {
	t.Parallel()
	uploads := inShop(claimKind, "uploads", "spec: {storageClassName: my-disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}")
	older, newer := planOf(t, "shop velero"), planOf(t, "shop velero", uploads)
	night := func(old *site, day string, commit *Plan) (next *site, record *Record) {
		must(t, old.call(func(ctx context.Context) error {
			_, err := old.BackUp(ctx, old.plan, BackUpOptions{
				Attempt: day, Next: Successor{Plan: old.plan}, NeededAt: now.Add(12 * time.Hour), Memory: old.memory,
				Remember: func(_ context.Context, m Memory) error { old.memory = m; return nil },
			})
			return err
		}))
		old.plan = commit
		next = old.next()
		must(t, next.crashing(next.restore(RestoreOptions{}, &record)))
		return next, record
	}
	restored, record := night(runningSite(t, newer), "monday", older)
	if !strings.Contains(record.Summary, "not restored: my-shop/uploads in backup") {
		t.Errorf("Tuesday's run says: %s", record.Summary)
	}
	tuesday := runningSite(t, older) // the stand-ins bind no restored claim
	tuesday.memory, tuesday.bucket = Memory{Unrestored: restored.unrestored}, restored.bucket
	wednesday, record := night(tuesday, "tuesday", newer)
	wantText(t, record.Summary, "restored 2 volumes, no writes lost, contents not checked")
	wantText(t, wednesday.unrestored, "[]")

	tuesday.memory.Unrestored[0].Name, tuesday.memory.Unrestored[0].Expires = "expired", new(metav1.NewTime(now))
	late := tuesday.next()
	must(t, late.call(late.restore(RestoreOptions{}, &record)))
	wantText(t, record.Summary, "restored 1 volume, no writes lost, contents not checked; not restored: my-shop/uploads in backup expired")
	wantText(t, late.unrestored, "[]")
}

// TestVolumeSurvivesAnOutageAndAnOlderPoint has a cluster that dies, so that only a scheduled backup has its new claim.
func TestVolumeSurvivesAnOutageAndAnOlderPoint(t *testing.T) {
	t.Parallel()
	uploads := inShop(claimKind, "uploads", "spec: {storageClassName: my-disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}")
	dead := runningSite(t, planOf(t, "shop velero", uploads))
	must(t, dead.call(dead.backUp))
	dead.memory, dead.plan = Memory{}, planOf(t, "shop velero")
	next := dead.next()
	var record *Record
	must(t, next.crashing(next.restore(RestoreOptions{Outdated: true, StoppedAt: now.Add(time.Hour)}, &record)))
	if !strings.Contains(record.Summary, "not restored: my-shop/uploads in backup") {
		t.Errorf("the run says: %s", record.Summary)
	}
	if left := next.unrestored; len(left) != 1 || !slices.Equal(left[0].Volumes, []string{"my-shop/uploads"}) || left[0].LostWrites.Duration < time.Hour {
		t.Errorf("later clusters can restore %+v", left)
	}
}

func TestBadBackupIsNotRemembered(t *testing.T) {
	t.Parallel()
	const started = `startTimestamp: "2026-12-29T02:42:53Z"`
	failing := inShop(cronJobKind, "rows", `spec: {jobTemplate: {spec: {activeDeadlineSeconds: 1, template: {spec: {nodeSelector: {no-node: has-this}}}}}}`)
	for name, test := range map[string]struct {
		files, statuses, log, want string
		more                       []string
	}{
		"partly failed": {files: "velero", statuses: "{backup: {phase: PartiallyFailed}, volume backup: {phase: Failed, message: the bucket is full}}",
			want: "is PartiallyFailed: the bucket is full"},
		"without the claim": {files: "velero", statuses: "volume backup: null", want: "is complete, but lacks the data of my-shop/files"},
		"expires too early": {files: "velero", statuses: `backup: {phase: Completed, expiration: "2026-12-31T02:42:53Z", ` + started + "}",
			want: "expires at 2026-12-31T02:42:53Z, before the next cluster can restore it"},
		"database": {files: "postgres", statuses: "database backup: {phase: failed, error: access denied}", want: "is failed: access denied"},
		"last writes of a database": {files: "postgres", want: "it could not archive its last writes",
			statuses: `hibernated: {conditions: [{type: ContinuousArchiving, status: "False"}, {type: cnpg.io/hibernation, status: "True"}]}`},
		"mover":              {files: "volsync", statuses: "synchronization: {latestMoverStatus: {result: Failed}}", want: "its mover failed"},
		"proof fails":        {files: "retained proof", more: []string{failing}, want: "the Job of proof my-shop/rows failed (DeadlineExceeded)"},
		"proof without JSON": {files: "retained proof", log: "password: secret", want: "the last line of proof my-shop/rows is not a JSON object"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := runningSite(t, planOf(t, "shop "+test.files, test.more...))
			s.replace(test.statuses)
			s.log = test.log
			err := s.call(s.backUp)
			if wantFailure(t, err, test.want); s.memory.Last != nil || strings.Contains(err.Error(), "secret") {
				t.Errorf("remembered %v after: %v", s.memory.Last, err)
			}
			must(t, s.call(s.Resume))
			s.wantTidy(true)
		})
	}
}

func TestUnavailableLocation(t *testing.T) {
	t.Parallel()
	s := newSite(t, planOf(t, "shop writers velero"))
	s.replace("location: {phase: Unavailable, message: no such bucket}")
	s.apply(nil)
	s.act()
	claims, err := s.Survey(t.Context(), s.plan, Successor{Plan: s.plan})
	must(t, err)
	wantText(t, len(claims), "2")
	for _, claim := range claims {
		wantText(t, claim.WhyNot, "it cannot take a backup now: storage location default is not available: no such bucket")
	}
	wantFailure(t, s.call(s.backUp), "storage location default is not available: no such bucket")

	// A restore waits, because a location is unavailable until its credentials exist.
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var waiting string
	s.Progress = func(text string) { waiting = text; cancel() }
	if err := s.restore(RestoreOptions{}, new(*Record))(ctx); err == nil || !strings.HasSuffix(waiting, ": no such bucket") || s.writes > 0 {
		t.Errorf("after %d writes, the restore waited for %q and returned %v", s.writes, waiting, err)
	}
}

// lastBackup returns the Memory of a last backup of the claim files.
func lastBackup(source, name, saved string) Memory {
	return Memory{Exact: true, At: now, Stores: map[string]string{}, Last: &Record{
		Backups: []Backup{{Source: source, Name: name, Volumes: []string{"my-shop/files"}, Saved: saved}},
		Proofs:  []Proof{{Name: "my-shop/rows", Before: map[string]string{"rows": "121"}}},
	}}
}

const (
	nightly     = "Schedule.velero.io my-velero/nightly"
	replication = "ReplicationSource.volsync.backube my-shop/files"
	database    = "Cluster.postgresql.cnpg.io my-shop/db"
	noSnapshots = "destination: {latestMoverStatus: {result: Successful, logs: No eligible snapshots found}}"
)

func TestRestore(t *testing.T) {
	t.Parallel()
	exact, lost := lastBackup(nightly, "last", ""), Memory{Stores: map[string]string{}}
	for name, test := range map[string]struct {
		files, statuses, want, summary string
		memory                         Memory
		emptyBucket, shared, older     bool
	}{
		"first cluster":   {files: "velero postgres", emptyBucket: true, summary: "no data was restored, because there was no backup yet"},
		"after a failure": {files: "velero", memory: lost, summary: "restored 1 volume, writes of 1h lost, contents not checked"},
		"backup is gone":  {files: "velero", memory: exact, emptyBucket: true, want: "the last backup last is not in the bucket"},
		"backup expired": {files: "velero", memory: exact, want: "the last backup last is not in the bucket, has expired",
			statuses: `backup: {phase: Completed, startTimestamp: "2026-11-01T00:00:00Z", expiration: "2026-12-01T00:00:00Z"}`},
		"older backup": {files: "velero", memory: lastBackup(nightly, "deleted", ""), older: true,
			summary: "restored 1 volume, writes of 7s lost, contents not checked; not restored: my-shop/files in backup deleted"},
		"nothing restored": {files: "velero", memory: exact, statuses: "volume restore: null", want: "the restore has ended, but did not fill my-shop/files"},
		"partly failed": {files: "velero", memory: exact, want: "is PartiallyFailed: no space left",
			statuses: "{restore: {phase: PartiallyFailed}, volume restore: {phase: Failed, message: no space left}}"},
		"other rows":   {files: "velero proof", memory: exact, want: "proof my-shop/rows shows other data than before the backup: rows was 121 and is 120"},
		"no snapshots": {files: "volsync", memory: lastBackup(replication, "last", ""), statuses: noSnapshots, want: "did not fill my-shop/files"},
		"mover":        {files: "volsync", memory: lost, statuses: "destination: {latestMoverStatus: {result: Failed}}", want: "its mover failed"},
		"old one runs": {files: "volsync", memory: lost, shared: true, want: "it cannot be restored while the old cluster may still run"},
		"bad archive": {files: "postgres", memory: lost, want: "no base backup",
			statuses: "database: {phase: Cluster is unrecoverable and needs manual intervention, phaseReason: no base backup}"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, planOf(t, "shop "+test.files))
			s.replace(test.statuses)
			if s.memory = test.memory; !test.emptyBucket {
				backup := parse(backupKind, "metadata: {namespace: my-velero, name: last, labels: {velero.io/schedule-name: nightly}}")
				backup.Object["status"] = s.statuses["backup"]
				s.bucket = append(s.bucket, backup)
				s.copyOf("last", "files")
			}
			s.apply(s.plan.Held())
			var record *Record
			wantFailure(t, s.call(s.restore(RestoreOptions{StoppedAt: now.Add(time.Hour - 7*time.Second), Shared: test.shared, Older: test.older}, &record)), test.want)
			if kept := slices.Contains(s.values(configMapKind, "metadata.name"), "refloat-data-my-morning"); kept != (test.want == "") {
				t.Errorf("the cluster counts as restored: %t", kept)
			} else if kept {
				wantText(t, record.Summary, test.summary)
			}
		})
	}
}

// VolSync takes no snapshot of an empty volume, so the newest one has files that were deleted since.
func TestEmptiedVolumeStaysEmptyWithVolSync(t *testing.T) {
	t.Parallel()
	old := runningSite(t, planOf(t, "shop volsync"))
	old.statuses["synchronization"]["latestMoverStatus"] = map[string]any{"result": "Successful", "logs": "== Directory is empty skipping backup ==="}
	must(t, old.call(old.backUp))
	next := old.next()
	next.replace("destination: {latestMoverStatus: {result: Failed}}") // so that any restore fails the test
	must(t, next.call(next.restore(RestoreOptions{}, new(*Record))))
	if !slices.Contains(next.values(claimKind, "metadata.name"), "files") {
		t.Error("the claim does not exist")
	}
}

func TestRetainedVolumeThatWouldBeDeleted(t *testing.T) {
	t.Parallel()
	s := runningSite(t, planOf(t, "shop retained"))
	must(t, s.direct.patch(t.Context(), object(diskKind, "", "my-files"), map[string]any{"spec": map[string]any{"persistentVolumeReclaimPolicy": "Delete"}}))
	wantFailure(t, s.call(s.backUp), "lacks the data of my-shop/files")
}

func TestPromotion(t *testing.T) {
	t.Parallel()
	for replica, want := range map[string]string{
		"{}": "map[enabled:false source:main]",
		"{enabled: null, self: second, primary: main}": "map[primary:second self:second source:main]",
	} {
		s := runningSite(t, planOf(t, "shop postgres standby", inShop(databaseKind, "db", "spec: {replica: "+replica+"}")))
		var record *Record
		must(t, s.crashing(s.restore(RestoreOptions{Promote: true, Exists: true, StoppedAt: now}, &record)))
		wantText(t, record.Summary, "restored 1 database, lost writes unknown without a canary, contents not checked; commit the promotion of "+database)
		db := s.list(databaseKind)[0]
		wantText(t, nested.Map(db.Object, "spec", "replica"), want)
		wantText(t, nested.Bool(db.Object, "status", "instancesReportedState", "db-1", "isPrimary"), "true")
	}
}

func TestAtRisk(t *testing.T) {
	t.Parallel()
	for files, want := range map[string]string{"retained": "", "velero": "no backup has my-shop/files", "snapshots": "no backup has my-shop/files"} {
		s := runningSite(t, planOf(t, "shop "+files))
		// No run would restore this snapshot.
		s.create(parse(snapshotKind, `metadata: {namespace: my-shop, name: by-hand}, spec: {source: {persistentVolumeClaimName: files}}`))
		s.act()
		_, _, err := s.AtRisk(t.Context(), s.plan)
		wantFailure(t, err, want)
	}
	s := runningSite(t, planOf(t, "shop volsync"))
	s.replay(s.list(replicationKind)[0], "synchronization", "lastSyncTime", "2026-12-29T01:43:00Z", "lastSyncDuration", "1m0.2s")
	worst, volume, err := s.AtRisk(t.Context(), s.plan)
	must(t, err)
	wantText(t, fmt.Sprint(worst, " ", volume), "1h1m0s my-shop/files")
}

// The loss policy Warn lets a run get this far.
func TestVolumeThatCannotBeStoppedKeepsTheCluster(t *testing.T) {
	t.Parallel()
	s := runningSite(t, planOf(t, "shop velero"))
	s.create(parse(podKind, `metadata: {namespace: my-shop, name: debug},
		spec: {containers: [{name: sh, image: sh}], volumes: [{name: data, persistentVolumeClaim: {claimName: files}}]}`))
	wantFailure(t, s.call(s.backUp), "it cannot back up my-shop/files: pod debug uses the volume")
}

func TestWriterThatStartsAgainFailsTheBackup(t *testing.T) {
	t.Parallel()
	s := runningSite(t, planOf(t, "shop writers velero"))
	var l *live
	must(t, s.call(func(ctx context.Context) (err error) {
		l, err = s.quiesce(ctx, s.plan, Successor{Plan: s.plan})
		return err
	}))
	must(t, s.stayedStopped(t.Context(), l))
	must(t, s.direct.patch(t.Context(), object(statefulSetKind, "my-shop", "cart"), map[string]any{"spec": map[string]any{"replicas": 1}}))
	wantFailure(t, s.stayedStopped(t.Context(), l), "StatefulSet.apps my-shop/cart was started or changed during the backup")
}

// Clients in other namespaces can write to a database as soon as it has recovered.
func TestUnfilledClusterArchivesItsDatabase(t *testing.T) {
	t.Parallel()
	s := runningSite(t, planOf(t, "shop velero postgres"))
	s.memory = lastBackup(nightly, "last", "")
	s.memory.Unfilled = true
	must(t, s.call(s.backUp))
	wantText(t, s.list(databaseKind)[0].GetAnnotations()["cnpg.io/hibernation"], "on")
	wantText(t, fmt.Sprint(len(s.list(backupKind)), " ", s.memory.Last.Backups[0].Name), "0 last")
}
