//go:build real

package data

import (
	"strings"
	"testing"
)

// TestClaimIsAbsentForADay rebuilds from a commit that lacks one of the two claims of a pod, and then from one that has
// it again. Velero then restores two backups into one namespace at the same time.
func TestClaimIsAbsentForADay(t *testing.T) {
	const file = "velero/blog.yaml"
	without := read(t, "testdata/repository/"+file)
	with := strings.NewReplacer(
		"[{name: data, mountPath: /data}]", "[{name: uploads, mountPath: /data}, {name: data, mountPath: /other}]",
		"\n      volumes: [", "\n      volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}, ",
	).Replace(without) + `---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads, namespace: blog}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`
	b := start(t, velero)
	b.commit(map[string]string{file: with})
	b.rebuild()
	day := func(nextCommit string) rows {
		acknowledged := b.cluster(plan).write(5).stop()
		b.Must("teardown", plan, "--confirm", plan)
		b.commit(map[string]string{file: nextCommit})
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
