//go:build real

package data

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

func parse(t testing.TB, manifest string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	must(t, yaml.Unmarshal([]byte(manifest), u))
	return u
}

// complete creates a Backup or Restore of Velero or CloudNativePG, and fails the test unless it completes.
func (c *cluster) complete(manifest string) {
	c.t.Helper()
	u := parse(c.t, manifest)
	objects := c.objects.Resource(u.GroupVersionKind().GroupVersion().WithResource(strings.ToLower(u.GetKind()) + "s")).Namespace(u.GetNamespace())
	what, started := u.GroupVersionKind().GroupKind().String()+" "+u.GetName(), time.Now()
	_, err := objects.Create(c.t.Context(), u, metav1.CreateOptions{})
	must(c.t, err)
	user.Eventually(c.t, what, func(ctx context.Context) error {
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

// backUpOnSchedule does what the schedules of the tools would do.
func (c *cluster) backUpOnSchedule(name string) {
	if slices.Contains(c.apps, "shop") {
		c.complete(`{apiVersion: velero.io/v1, kind: Backup, metadata: {name: ` + name + `, namespace: velero, labels: {velero.io/schedule-name: nightly}},
			spec: {includedNamespaces: [shop, blog, orders], defaultVolumesToFsBackup: true}}`)
	}
	c.complete(`{apiVersion: postgresql.cnpg.io/v1, kind: Backup, metadata: {name: ` + name + `, namespace: orders},
		spec: {cluster: {name: db}, method: plugin, pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}}}`)
}
