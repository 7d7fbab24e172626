package controller

import (
	"context"
	"testing"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// TestFrozenDeletionIsFenced freezes a controller that is about to delete the cluster, at each of
// its reads, until another one took the run over and the run was cancelled. The cluster is kept
// whatever the frozen one does then.
func TestFrozenDeletionIsFenced(t *testing.T) {
	t.Run("here", func(t *testing.T) {
		frozenDeletion(t, func(w *world) (*fake.Management, capi.Incarnation) {
			w.plan(nil)
			return w.store, w.existing(earlier)
		})
	})
	t.Run("elsewhere", func(t *testing.T) {
		frozenDeletion(t, func(w *world) (*fake.Management, capi.Incarnation) {
			w.abroad()
			w.plan(madeElsewhere)
			return w.far, w.existingElsewhere()
		})
	})
}

// frozenDeletion runs the test for a cluster on the management cluster that begin returns.
func frozenDeletion(t *testing.T, begin func(*world) (*fake.Management, capi.Incarnation)) {
	for frozenAt := 1; ; frozenAt++ {
		w := newWorld(t)
		place, inc := begin(w)
		w.requestRun("run", v1beta1.OperationTeardown)
		newer, reads, cancelled := w.r, 0, false
		deletes := 0
		slow := interceptor.NewClient(place.Store, interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, k client.ObjectKey, o client.Object, opts ...client.GetOption) error {
				_, ok := o.(*clusterv1.Cluster)
				run := &v1beta1.RecoveryRun{}
				err := w.store.Store.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "run"}, run)
				if ok && err == nil && run.Status.Deletion.RequestedAt != nil {
					if reads++; reads == frozenAt && deletes == 0 {
						cancelled = true
						w.must(w.store.Store.Delete(t.Context(), run))
						w.cancel(newer)
					}
				}
				return c.Get(ctx, k, o, opts...)
			},
			Delete: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.DeleteOption) error {
				err := c.Delete(ctx, o, opts...)
				if _, ok := o.(*clusterv1.Cluster); ok && err == nil {
					deletes++
				}
				return err
			},
		})
		here := slow
		if place != w.store {
			here = w.store.Store
		}
		w.r = newReconciler(here, here, w.store.Clusters(here), w.options(), w.r.Events, func(work func()) { work() }, func(client.ObjectKey) {})
		w.r.Clusters.Records = access.Records(here)
		w.r.Managements.Dial = func([]byte) (*capi.Clusters, error) { return place.Clusters(slow), nil }
		for range 10 {
			_ = w.reconcile("run") // a process that lost the run may return errors
			if cancelled || deletes > 0 {
				break
			}
		}
		_ = w.reconcile("run")
		if !cancelled {
			if frozenAt < 3 || deletes != 1 {
				t.Fatalf("frozen at none of %d reads, %d deletions", reads, deletes)
			}
			return // frozenAt is after the deletion
		}
		if deletes != 0 {
			t.Errorf("frozen at read %d: deleted after the run was cancelled", frozenAt)
		}
		live := &clusterv1.Cluster{}
		w.must(place.Store.Get(t.Context(), client.ObjectKey{Namespace: inc.Namespace, Name: inc.Name}, live))
		if live.UID != inc.UID || live.DeletionTimestamp != nil {
			t.Errorf("frozen at read %d: the cluster is %s, deleted at %v", frozenAt, live.UID, live.DeletionTimestamp)
		}
	}
}

// cancel reconciles a deleted run until it ends.
func (w *world) cancel(r *Reconciler) {
	w.t.Helper()
	for range 10 {
		if _, err := r.Reconcile(w.t.Context(), requestFor("run")); err != nil {
			w.t.Fatal(err)
		}
		run := &v1beta1.RecoveryRun{}
		err := w.store.Store.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: "run"}, run)
		if client.IgnoreNotFound(err) != nil {
			w.t.Fatal(err)
		}
		if err != nil || run.Status.FinishedAt != nil {
			return
		}
	}
	w.t.Fatal("the deleted run did not end")
}

func (w *world) options() Options {
	return Options{Clock: w.clock, Engine: w.engine, Drainer: w.drains}.withDefaults()
}

// TestDeposedProcessMakesNoCluster lets another process take the run over while one is creating the
// cluster's objects. Only the newer process creates the Cluster, on which providers act.
func TestDeposedProcessMakesNoCluster(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationRebuild, v1beta1.OperationDrill} {
		w := newWorld(t)
		w.plan(nil)
		w.requestRun("run", operation)
		deposed, made, others := false, 0, 0
		slow := interceptor.NewClient(w.store.Store, interceptor.Funcs{
			Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
				dry := len((&client.CreateOptions{}).ApplyOptions(opts).DryRun) > 0
				if o.GetObjectKind().GroupVersionKind().Group == clusterv1.GroupVersion.Group && !dry {
					made++
				}
				if o.GetLabels()[keys.LabelCluster] != "" && !dry && deposed {
					others++
				}
				if o.GetLabels()[keys.LabelCluster] != "" && !dry && !deposed {
					deposed = true
					run := w.run("run")
					run.Status.Epoch++ // as Claim does in another process
					w.must(w.store.Store.Status().Update(ctx, run))
				}
				return c.Create(ctx, o, opts...)
			},
		})
		w.r = newReconciler(slow, slow, w.store.Clusters(slow), w.options(), w.r.Events, func(work func()) { work() }, func(client.ObjectKey) {})
		for range 10 {
			_ = w.reconcile("run") // a process that lost the run may return errors
		}
		if !deposed || made != 0 || len(w.clusters()) != 0 {
			t.Errorf("%s: deposed %t, it made %d Clusters, there are %v", operation, deposed, made, w.clusters())
		}
		if others != 0 {
			t.Errorf("%s: it made %d objects after it had been deposed", operation, others)
		}
		w.replace()
		if run := w.finish("run"); run.Status.Failure != nil {
			t.Errorf("%s: the newer process: %+v", operation, run.Status.Failure)
		}
	}
}
