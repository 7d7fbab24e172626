package data

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"
)

// complete creates a Backup or Restore of Velero or CloudNativePG, and fails the test unless it completes.
func (c *cluster) complete(manifest string) {
	c.t.Helper()
	u := &unstructured.Unstructured{}
	must(c.t, yaml.Unmarshal([]byte(manifest), u))
	objects := c.objects.Resource(u.GroupVersionKind().GroupVersion().WithResource(strings.ToLower(u.GetKind()) + "s")).Namespace(u.GetNamespace())
	what, started := u.GroupVersionKind().GroupKind().String()+" "+u.GetName(), time.Now()
	_, err := objects.Create(c.t.Context(), u, metav1.CreateOptions{})
	must(c.t, err)
	eventually(c.t, what, func(ctx context.Context) error {
		now, err := objects.Get(ctx, u.GetName(), metav1.GetOptions{})
		if err != nil {
			return err
		}
		phase, _, _ := unstructured.NestedString(now.Object, "status", "phase")
		if phase = strings.ToLower(phase); strings.Contains(phase, "failed") {
			c.t.Fatalf("%s failed: %v", what, now.Object["status"])
		} else if phase != "completed" {
			return fmt.Errorf("its status is %v", now.Object["status"])
		}
		return nil
	})
	c.t.Logf("%s: %.0f s", what, time.Since(started).Seconds())
}

// TestToolsBackUp checks that both tools work in a cluster that Refloat has built.
func TestToolsBackUp(t *testing.T) {
	b := start(t, velero, postgres)
	t.Log(b.rebuild().stderr)
	c := b.cluster(plan)
	c.assertHas(c.write(20).stop())

	c.complete(`{apiVersion: velero.io/v1, kind: Backup,
		metadata: {name: by-hand, namespace: velero, labels: {velero.io/schedule-name: nightly}},
		spec: {includedNamespaces: [shop, blog], defaultVolumesToFsBackup: true}}`)
	volumes, err := c.objects.Resource(schema.GroupVersionResource{Group: "velero.io", Version: "v1", Resource: "podvolumebackups"}).
		List(t.Context(), metav1.ListOptions{})
	must(t, err)
	if len(volumes.Items) != 2 {
		t.Errorf("Velero has copied %d volumes, want 2", len(volumes.Items))
	}
	c.complete(`{apiVersion: postgresql.cnpg.io/v1, kind: Backup, metadata: {name: by-hand, namespace: orders},
		spec: {cluster: {name: db}, method: plugin, pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}}}`)

	keys := slices.Sorted(maps.Keys(b.store.list()))
	for _, prefix := range []string{"velero/backups/by-hand/", "velero/kopia/shop/", "velero/kopia/blog/", "postgres/db/base/", "postgres/db/wals/"} {
		if !slices.ContainsFunc(keys, func(key string) bool { return strings.HasPrefix(key, prefix) }) {
			t.Errorf("the bucket has nothing below %s: %v", prefix, keys)
		}
	}
}
