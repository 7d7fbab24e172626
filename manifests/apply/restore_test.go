//go:build e2e

package apply_test

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/health"
)

// veleroKind returns a definition in the form that Velero uses, without a status subresource.
func veleroKind(kind, plural string) manifests.Object {
	return testenv.Object(map[string]any{
		"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": map[string]any{
			"name": plural + ".velero.io", "annotations": map[string]any{"api-approved.kubernetes.io": "unapproved, a test"}},
		"spec": map[string]any{
			"group": "velero.io", "scope": "Namespaced", "names": map[string]any{"kind": kind, "plural": plural},
			"versions": []any{map[string]any{"name": "v1", "served": true, "storage": true,
				"schema": map[string]any{"openAPIV3Schema": map[string]any{"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}},
		},
	})
}

func restore(namespace, schedule string) manifests.Object {
	return testenv.Object(map[string]any{"apiVersion": "velero.io/v1", "kind": "Restore",
		"metadata": map[string]any{"namespace": namespace, "name": "data"}, "spec": map[string]any{"scheduleName": schedule}})
}

var (
	backups  = schema.GroupVersionResource{Group: "velero.io", Version: "v1", Resource: "backups"}
	restores = schema.GroupVersionResource{Group: "velero.io", Version: "v1", Resource: "restores"}
)

func backedUp(t *testing.T, namespace, name string) {
	t.Helper()
	b := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "velero.io/v1", "kind": "Backup",
		"metadata": map[string]any{"name": name, "labels": map[string]any{"velero.io/schedule-name": "daily"}},
		"status":   map[string]any{"phase": "Completed"}}}
	if _, err := client(t).Resource(backups).Namespace(namespace).Create(t.Context(), b, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
}

// A Restore without a backup is never written. After a Restore from a completed backup,
// dependents wait until Velero reports that it is complete.
func TestRestoreIsAGate(t *testing.T) {
	const namespace = "velero"
	o := options()
	o.Simulated = false
	kinds := []manifests.Object{veleroKind("Backup", "backups"), veleroKind("Restore", "restores"), veleroKind("BackupStorageLocation", "backupstoragelocations"), testenv.Namespace(namespace)}
	if _, err := apply.Run(t.Context(), build(t, kinds), o); err != nil {
		t.Fatal(err)
	}

	after := testenv.ConfigMap(namespace, "after", "x")
	after.SetAnnotations(map[string]string{"config.kubernetes.io/depends-on": "velero.io/namespaces/" + namespace + "/Restore/data"})
	objects := slices.Concat(kinds, []manifests.Object{after, restore(namespace, "daily")})
	_, err := apply.Run(t.Context(), build(t, slices.Concat(kinds, []manifests.Object{after, givenUpOn(restore(namespace, "daily"))})), o)
	if err == nil || !strings.Contains(err.Error(), "no completed backup of schedule daily") {
		t.Fatalf("without a backup: %v", err)
	}
	if _, err := client(t).Resource(restores).Namespace(namespace).Get(t.Context(), "data", metav1.GetOptions{}); err == nil {
		t.Fatal("the Restore was written all the same")
	}

	backedUp(t, namespace, "new")
	completed := make(chan time.Time, 1)
	go func() { completed <- completeRestore(t, namespace) }()
	r, err := apply.Run(t.Context(), build(t, objects), o)
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range r.Objects {
		if x.Status != health.Healthy {
			t.Errorf("%s: %s %q", x.ID, x.Status, x.Message)
		}
		if x.ID.Name == "after" && x.AppliedAt.Before(<-completed) {
			t.Error("a dependent of the Restore was written before it was complete")
		}
	}
}

// Velero 1.18.3 fails a Restore for good if it comes before the bucket was read (restore_controller.go).
func TestRestoreWaitsUntilTheBucketIsRead(t *testing.T) {
	namespace := "velero-" + strings.ToLower(rand.Text())
	o := options()
	o.Simulated = false
	kinds := []manifests.Object{veleroKind("Backup", "backups"), veleroKind("Restore", "restores"), veleroKind("BackupStorageLocation", "backupstoragelocations"), testenv.Namespace(namespace)}
	if _, err := apply.Run(t.Context(), build(t, kinds), o); err != nil {
		t.Fatal(err)
	}
	backedUp(t, namespace, "first-to-appear")
	location := testenv.Object(map[string]any{"apiVersion": "velero.io/v1", "kind": "BackupStorageLocation",
		"metadata": map[string]any{"name": "s3"}, "status": map[string]any{"phase": "Unavailable", "message": "no such bucket"}})
	if _, err := client(t).Resource(backups.GroupVersion().WithResource("backupstoragelocations")).Namespace(namespace).Create(t.Context(), location.Unstructured, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	_, err := apply.Run(t.Context(), build(t, append(kinds, givenUpOn(restore(namespace, "daily")))), o)
	if want := "storage location s3 is unavailable: no such bucket"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

// completeRestore completes a Restore after a delay, like Velero. It returns the time just
// before.
func completeRestore(t *testing.T, namespace string) (at time.Time) {
	restored := client(t).Resource(restores).Namespace(namespace)
	seen := 0
	err := wait.PollUntilContextTimeout(t.Context(), 200*time.Millisecond, testenv.Timeout, false, func(ctx context.Context) (bool, error) {
		live, err := restored.Get(ctx, "data", metav1.GetOptions{})
		if err != nil {
			return false, nil //nolint:nilerr // it is on its way
		}
		if seen++; seen < 5 {
			return false, nil
		}
		at = time.Now()
		live.Object["status"] = map[string]any{"phase": "Completed"}
		_, err = restored.Update(ctx, live, metav1.UpdateOptions{})
		return err == nil, nil
	})
	if err != nil {
		t.Error("the Restore never came to be")
	}
	return at
}
