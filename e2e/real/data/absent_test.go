//go:build real

package data

import (
	"strings"
	"testing"
)

const blogFile = "velero/blog.yaml"

// blogs returns two versions of blogFile. The second has another claim, which gets the rows.
func blogs(t *testing.T) (without, with string) {
	without = read(t, "testdata/repository/"+blogFile)
	with = strings.NewReplacer(
		"[{name: data, mountPath: /data}]", "[{name: uploads, mountPath: /data}, {name: data, mountPath: /other}]",
		"\n      volumes: [", "\n      volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}, ",
	).Replace(without) + `---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads, namespace: blog}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`
	return without, with
}

// TestClaimIsAbsentForADay rebuilds from a commit that lacks one of the two claims of a pod, and then from one that has
// it again. Velero then restores two backups into one namespace at the same time.
func TestClaimIsAbsentForADay(t *testing.T) {
	without, with := blogs(t)
	b := start(t, velero)
	b.commit(map[string]string{blogFile: with})
	b.rebuild()
	day := func(nextCommit string) rows {
		acknowledged := b.cluster(plan).write(5).stop()
		b.Must("teardown", plan, "--confirm", plan)
		b.commit(map[string]string{blogFile: nextCommit})
		b.rebuild()
		return acknowledged
	}
	monday := day(without)
	b.assertData("not restored: blog/uploads in backup refloat-")
	tuesday := day(with)
	if record := b.assertData("restored 3 volumes, no writes lost, contents match"); strings.Contains(record.Summary, "not restored") {
		t.Errorf("a backup is left over: %s", record.Summary)
	}
	monday.add(rows{"shop": tuesday["shop"]})
	b.cluster(plan).assertHas(monday)
}

// TestPointLacksAClaimAfterAnOutage loses the cluster, and rebuilds it from a point that is older than one of its claims.
// Only a scheduled backup has that claim, and the next cluster from Git must still get its rows.
func TestPointLacksAClaimAfterAnOutage(t *testing.T) {
	_, with := blogs(t)
	b := start(t, velero)
	b.rebuild()
	older := b.lastRun().Status.Pinned.Commit
	b.commit(map[string]string{blogFile: with})
	b.rebuild()
	c := b.cluster(plan)
	saved := c.write(5).stop()
	c.complete(`{apiVersion: velero.io/v1, kind: Backup,
		metadata: {name: nightly-1, namespace: velero, labels: {velero.io/schedule-name: nightly}},
		spec: {includedNamespaces: [shop, blog], defaultVolumesToFsBackup: true}}`)

	b.Must("sandbox", "break", plan)
	b.rebuild("--ungraceful", "--commit", older)
	b.assertData("not restored: blog/uploads in backup nightly-1")

	b.rebuild()
	b.assertData("restored 3 volumes")
	b.cluster(plan).assertHas(saved)
}
