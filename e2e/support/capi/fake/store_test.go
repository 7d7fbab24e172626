package fake

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// TestStoreRefusesStaleWrites checks the rules of an API server on which the fences of a run rely.
func TestStoreRefusesStaleWrites(t *testing.T) {
	ctx, c := t.Context(), newStore(Options{StatusOf: []client.Object{&corev1.Node{}}})
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "a", UID: "first", Finalizers: []string{"example.com/a"}}}
	key := client.ObjectKeyFromObject(node)
	succeeds := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	succeeds(c.Create(ctx, node))
	stale := node.DeepCopy()

	node.Status.Phase = corev1.NodeRunning
	succeeds(c.Update(ctx, node))
	if node.Status.Phase != "" {
		t.Error("an update wrote the status")
	}
	for what, err := range map[string]error{
		"an update":                  c.Update(ctx, stale.DeepCopy()),
		"an update of the status":    c.Status().Update(ctx, stale.DeepCopy()),
		"a deletion of that version": c.Delete(ctx, node, client.Preconditions{ResourceVersion: &stale.ResourceVersion}),
		"a deletion of another UID":  c.Delete(ctx, node, client.Preconditions{UID: new(types.UID("second"))}),
	} {
		if !apierrors.IsConflict(err) {
			t.Errorf("%s: got %v, want a conflict", what, err)
		}
	}

	succeeds(c.Delete(ctx, node))
	succeeds(c.Get(ctx, key, node)) // the finalizer keeps it
	node.Finalizers = nil
	succeeds(c.Update(ctx, node))
	if err := c.Get(ctx, key, node); !apierrors.IsNotFound(err) {
		t.Errorf("without its finalizer: got %v, want not found", err)
	}
}
