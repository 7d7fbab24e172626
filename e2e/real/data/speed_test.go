//go:build real

package data

import (
	"context"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

// BenchmarkRebuild measures the time from a running cluster to the same rows in a new one: with Refloat, and with
// the steps of Velero's guide for disaster recovery. The time of the tools is that of these steps without the wait
// for Velero to read its bucket. Both sides delete and create the cluster in the same way.
func BenchmarkRebuild(t *testing.B) {
	b := start(t, velero)
	tools := map[string]string{}
	for name, text := range b.files() {
		if rest, ok := strings.CutPrefix(name, "velero/"); ok && rest != "shop.yaml" && rest != "blog.yaml" {
			tools["tools/"+rest] = text
		}
	}
	// With the guide, the application never starts, because the helper that Velero adds to its pod cannot read a private volume.
	tools["velero/blog.yaml"] = regexp.MustCompile(`.*initContainers.*\n`).ReplaceAllString(b.files()["velero/blog.yaml"], "")
	b.commit(tools)
	b.rebuild()
	acknowledged := b.cluster(plan).write(20).stop()
	rebuild := func() time.Duration {
		started := time.Now()
		t.Log(b.rebuild().Stderr)
		b.cluster(plan).assertHas(acknowledged)
		return time.Since(started)
	}
	proven := rebuild()
	for _, name := range []string{"velero/shop.yaml", "velero/blog.yaml"} { // the guide has no proofs
		b.commit(map[string]string{name: strings.ReplaceAll(read(t, filepath.Join(b.repoDir, name)), "refloat.dev/proof", "example.com/unused")})
	}
	refloat := rebuild()

	started := time.Now()
	waiting := b.followGuide()
	b.cluster(plan).assertHas(acknowledged)
	guide := time.Since(started)
	t.Logf("Refloat: %.0f s, with proofs %.0f s; the guide: %.0f s, of which %.0f s wait for the bucket", refloat.Seconds(), proven.Seconds(), guide.Seconds(), waiting.Seconds())
	for name, took := range map[string]time.Duration{"refloat": refloat, "refloat+proofs": proven} {
		t.ReportMetric(guide.Seconds()/took.Seconds(), "guide/"+name)
		t.ReportMetric(took.Seconds()/(guide-waiting).Seconds(), name+"/tools")
	}
}

// followGuide backs up, gets a new cluster that has only Velero, and restores. It returns how long the backup took to appear.
func (b *bed) followGuide() (waited time.Duration) {
	name := "guide-" + time.Now().Format("150405")
	b.cluster(plan).complete(`{apiVersion: velero.io/v1, kind: Backup, metadata: {name: ` + name + `, namespace: velero, labels: {velero.io/schedule-name: nightly}},
		spec: {includedNamespaces: [shop, blog], defaultVolumesToFsBackup: true}}`)
	b.changePlan("  data: {}\n", "  teardown: {disposable: ObjectsAndVolumes}\n", "path: velero", "path: tools")
	b.applyPlan(b.planFile)
	b.rebuild()
	c, started := b.cluster(plan), time.Now()
	user.Eventually(b.t, "the backup", func(ctx context.Context) error {
		_, err := c.objects.Resource(schema.GroupVersionResource{Group: "velero.io", Version: "v1", Resource: "backups"}).Namespace("velero").Get(ctx, name, metav1.GetOptions{})
		return err
	})
	waited = time.Since(started)
	c.complete(`{apiVersion: velero.io/v1, kind: Restore, metadata: {name: ` + name + `, namespace: velero}, spec: {backupName: ` + name + `}}`)
	return waited
}
