//go:build real

package data

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
	"github.com/refloat-dev/refloat/internal/nested"
)

// TestDrill restores with credentials that can only read. The real cluster is down, because its database would
// write to the bucket at any time.
func TestDrill(t *testing.T) {
	b := start(t, velero, postgres)
	b.rebuild()
	acknowledged := b.cluster(plan).write(20).stop()
	b.Must("teardown", plan, "--confirm", plan)
	before := b.store.list()

	t.Log(b.Must("drill", plan).Stderr)
	for _, proof := range b.assertData("restored 2 volumes and 1 database, no writes lost, contents match").Proofs {
		app, _, _ := strings.Cut(proof.Name, "/")
		if t.Log(proof); proof.After["rows"] == "0" || len(acknowledged[app]) == 0 {
			t.Errorf("proof %s found no rows", proof.Name)
		}
	}
	if after := b.store.list(); !maps.Equal(before, after) || len(after) == 0 {
		t.Errorf("the drill changed the bucket:\nbefore: %v\nafter: %v", before, after)
	}
	t.Logf("the bucket has the same %d objects", len(before))
}

// TestFailure loses the cluster without a last backup.
func TestFailure(t *testing.T) {
	b := start(t, velero, postgres)
	// The scheduled backup now also has the pods and the volume of the database, which it must not restore. The
	// third claim stays empty, so Velero stores no snapshot of it.
	blog := b.files()["velero/blog.yaml"]
	b.commit(map[string]string{
		"velero/velero.yaml":  strings.Replace(b.files()["velero/velero.yaml"], "[shop, blog]", "[shop, blog, orders]", 1),
		"velero/uploads.yaml": strings.NewReplacer("namespace: blog", "namespace: orders", "name: proof", "name: files").Replace(blog[strings.Index(blog, "---"):]),
	})
	b.rebuild()
	c := b.cluster(plan)
	saved := c.write(20).stop()
	c.backUpOnSchedule("nightly-1")
	c.write(20).stop()
	c.backUpDatabaseLog()

	b.writePlan("  objective: {lostWrites: 1s}\n")
	b.applyPlan(b.planFile)
	if r := b.Run("check", plan, "--now"); !strings.Contains(r.Stdout, "spec.objective.lostWrites allows 1s") {
		t.Errorf("check does not warn:\n%s\n%s", r.Stdout, r.Stderr)
	}

	b.Must("sandbox", "break", plan)
	b.Says(5, "restored 3 volumes and 1 database", "rebuild", plan, "--confirm", plan, "--again", "--ungraceful")
	for _, backup := range b.assertData("contents read but not compared").Backups {
		if t.Log(backup); strings.HasPrefix(backup.Source, "Schedule") && (backup.Name != "nightly-1" || backup.LostWrites == nil || backup.LostWrites.Duration <= 0) {
			t.Errorf("restored %+v; want nightly-1 and a loss", backup)
		}
	}
	b.cluster(plan).assertHas(saved)
}

// backUpDatabaseLog waits until the archive has the end of the first base backup, without which it cannot be restored.
func (c *cluster) backUpDatabaseLog() {
	c.complete(`{apiVersion: postgresql.cnpg.io/v1, kind: Backup, metadata: {name: second, namespace: orders},
		spec: {cluster: {name: db}, method: plugin, pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}}}`)
}

// TestBadNight loses the bucket during a last backup, and then the controller at every step of a rebuild.
func TestBadNight(t *testing.T) {
	b := start(t, velero, postgres)
	b.rebuild()
	c := b.cluster(plan)
	acknowledged := c.write(20).stop()

	b.store.stop()
	b.Says(1, "not deleted", "teardown", plan, "--confirm", plan)
	b.store.start()
	c.assertHas(acknowledged)
	b.awaitNoLoss()

	writer := c.write(20)
	b.rebuild("--detach")
	seen := map[string]bool{}
	user.Eventually(t, "the rebuild", func(ctx context.Context) error {
		runs, err := b.runs(ctx)
		for _, run := range runs {
			if run.Status.FinishedAt != nil {
				continue
			}
			step := fmt.Sprint(run.Status.Phase, " ", waitingFor(&run))
			if !seen[step] && (run.Status.Phase == "Teardown" || run.Status.Phase == "Waves") && b.killController() {
				seen[step] = true
				t.Log("kill -9 at:", step)
			}
			return errors.New(step)
		}
		return err
	})
	acknowledged.add(writer.stop())
	if run := b.lastRun(); run.Status.Failure != nil || len(seen) < 6 {
		t.Fatalf("after %d kills: %+v", len(seen), run.Status.Failure)
	}
	b.assertData("no writes lost, contents match")
	c = b.cluster(plan)
	c.assertHas(acknowledged)
	restores, err := c.velero("restores").List(t.Context(), metav1.ListOptions{})
	if err != nil || len(restores.Items) != 1 {
		t.Errorf("want one Restore: %v, %v", restores, err)
	}
}

// TestBadBucket has a bucket that can be read and refuses writes, as a full one does, and then one that was emptied.
func TestBadBucket(t *testing.T) {
	b := start(t, velero)
	b.rebuild()
	c := b.cluster(plan)
	acknowledged := c.write(20).stop()

	b.store.restart(strings.Replace(identities, `"Admin", "Read", "List", "Tagging", "Write"`, `"Read", "List"`, 1))
	b.Says(1, "its last backup failed", "teardown", plan, "--confirm", plan)
	c.assertHas(acknowledged)

	b.store.restart(identities)
	b.store.await()
	b.awaitNoLoss()
	b.Must("teardown", plan, "--confirm", plan)
	b.store.empty()
	b.Says(1, "is not in the bucket", "rebuild", plan, "--confirm", plan, "--again")
}

// TestBadBackups loses a cluster whose two newest backups are useless: one has expired, and one has no volumes.
func TestBadBackups(t *testing.T) {
	b := start(t, velero)
	b.changePlan("ref: {branch: main}", "ref: {branch: main}, fallback: Never") // the test reads the cluster that has failed
	b.rebuild()
	c := b.cluster(plan)
	c.write(20).stop()
	const backup = `{apiVersion: velero.io/v1, kind: Backup, metadata: {name: %s, namespace: velero, labels: {velero.io/schedule-name: nightly}},
		spec: {includedNamespaces: [shop, blog], defaultVolumesToFsBackup: %t, ttl: %s}}`
	c.complete(fmt.Sprintf(backup, "good", true, "24h"))
	c.complete(fmt.Sprintf(backup, "expired", true, "1s"))
	c.complete(fmt.Sprintf(backup, "without-volumes", false, "24h"))
	b.Must("sandbox", "break", plan)

	// Velero restores nothing into a pod that exists, and calls that Completed.
	b.commit(map[string]string{"velero/squatter.yaml": `{apiVersion: v1, kind: Pod, metadata: {name: shop-0, namespace: shop},
		spec: {containers: [{name: rows, image: "example.com/rows:1"}]}}`})
	again := []string{"rebuild", plan, "--confirm", plan, "--again", "--ungraceful"}
	b.Says(1, "the restore has ended, but did not fill shop/data-shop-0", again...)
	c = b.cluster(plan)
	restores, err := c.velero("restores").List(t.Context(), metav1.ListOptions{})
	must(t, err)
	for _, r := range restores.Items {
		if name := nested.String(r.Object, "spec", "backupName"); name != "good" {
			t.Errorf("the run restored the backup %s", name)
		}
	}

	request := parse(t, "{apiVersion: velero.io/v1, kind: DeleteBackupRequest, metadata: {name: good}, spec: {backupName: good}}")
	_, err = c.velero("deletebackuprequests").Create(t.Context(), request, metav1.CreateOptions{})
	must(t, err)
	user.Eventually(t, "the good backup to be deleted", func(ctx context.Context) error {
		if _, err := c.velero("backups").Get(ctx, "good", metav1.GetOptions{}); !apierrors.IsNotFound(err) {
			return errors.Join(errors.New("it still exists"), err)
		}
		return nil
	})
	b.Must("sandbox", "break", plan)
	b.Says(1, "no complete backup has", again...)
}

func (c *cluster) velero(resource string) dynamic.ResourceInterface {
	return c.objects.Resource(schema.GroupVersionResource{Group: "velero.io", Version: "v1", Resource: resource}).Namespace("velero")
}

// awaitNoLoss waits until the tools have noticed that the bucket is back.
func (b *bed) awaitNoLoss() {
	user.Eventually(b.t, "the bucket to be usable again", func(context.Context) error {
		if r := b.Run("loss", plan); r.Code != 0 {
			return errors.New(r.Stdout + r.Stderr)
		}
		return nil
	})
}

// waitingFor returns the first words of what a run waits for, which do not change while it does.
func waitingFor(run *v1beta1.RecoveryRun) string {
	if run.Status.Waiting == nil {
		return ""
	}
	words := strings.Fields(run.Status.Waiting.For)
	return strings.Join(words[:min(len(words), 3)], " ")
}
