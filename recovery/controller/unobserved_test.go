package controller

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/teardown/destroyer"
)

// blind makes lists of Secrets fail, as with a broken conversion webhook or a missing right.
func (w *world) blind(on bool) {
	funcs := w.faults()
	list := funcs.List
	funcs.List = func(ctx context.Context, c client.WithWatch, o client.ObjectList, opts ...client.ListOption) error {
		if on && strings.HasSuffix(o.GetObjectKind().GroupVersionKind().Kind, "SecretList") || on && o.GetObjectKind().GroupVersionKind().Kind == "Secret" {
			return errors.New("conversion webhook failed")
		}
		return list(ctx, c, o, opts...)
	}
	c := interceptor.NewClient(w.store.Store, funcs)
	w.r.Client, w.r.Reader, w.r.Clusters = c, c, w.store.Clusters(c)
	w.r.Managements.Here = w.r.Clusters
}

// TestUnreadableLeftoversHaveALimit has a teardown that cannot read what is left.
func TestUnreadableLeftoversHaveALimit(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
	w.requestRun("run", v1beta1.OperationTeardown)
	w.until("run", "the deletion", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Deletion.RequestedAt != nil
	})
	w.blind(true)
	w.until("run", "the trouble to be told", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "conversion webhook failed")
	})
	w.clock.Step(time.Hour)
	if f := w.finish("run").Status.Failure; f == nil || f.Reason != "TimedOut" || !strings.Contains(f.Message, "conversion webhook failed") {
		t.Errorf("failure %+v", f)
	}
}

// TestMissingKindIsNotAMissingRun checks that a run is not forgotten if the API server does not serve
// some other kind.
func TestMissingKindIsNotAMissingRun(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.requestRun("run", v1beta1.OperationTeardown)
	funcs := w.faults()
	funcs.List = func(ctx context.Context, c client.WithWatch, o client.ObjectList, opts ...client.ListOption) error {
		if _, ok := o.(*v1beta1.HoldList); ok {
			return apierrors.NewNotFound(schema.GroupResource{Group: v1beta1.GroupVersion.Group, Resource: "holds"}, "")
		}
		return c.List(ctx, o, opts...)
	}
	w.r.Reader = interceptor.NewClient(w.store.Store, funcs)
	w.until("run", "the trouble to be told", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "holds")
	})
}

// TestWorkOfARunThatIsGone checks that the work of a run ends if a user removes its finalizer.
func TestWorkOfARunThatIsGone(t *testing.T) {
	w := newWorld(t)
	ended := make(chan struct{})
	other := work.Key{Run: "other", What: "waves"}
	pool := work.NewPool(w.clock, func(do func()) { go do() }, func(client.ObjectKey) {})
	until := func(ctx context.Context, _ func(work.Progress)) (any, error) {
		<-ctx.Done()
		close(ended)
		return nil, ctx.Err()
	}
	pool.Begin(work.Key{Run: "uid", What: "waves"}, client.ObjectKey{Namespace: namespace, Name: "gone"}, until)
	pool.Put(work.Key{Run: "uid", What: recovery.JobRender}, &rendering.Result{})
	pool.Put(other, &rendering.Result{})
	w.r.Work = pool
	w.must(w.reconcile("gone"))
	<-ended
	for key, want := range map[work.Key]recovery.WorkState{{Run: "uid", What: "waves"}: recovery.WorkNone, {Run: "uid", What: recovery.JobRender}: recovery.WorkNone, other: recovery.WorkReady} {
		if got := pool.Jobs(&v1beta1.RecoveryRun{UID: key.Run}, key.What)[key.What].State; got != want {
			t.Errorf("%v is in state %v, want %v", key, got, want)
		}
	}
}

// TestLiveClusterThatMissesOneAnswer checks that the live cluster is asked again before a drill's
// cluster counts as another one.
func TestLiveClusterThatMissesOneAnswer(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	inc := w.existing(earlier)
	w.store.Workload(inc.UID).Stop()
	run := &v1beta1.RecoveryRun{}
	run.Namespace, run.Name, run.UID = namespace, "drill", "drill"
	run.Status.Target = &v1beta1.Incarnation{Name: "dev-drill"}
	run.Status.Pinned = &v1beta1.PinnedInputs{Plan: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev"}}}
	if err := w.r.rebuilder.RefuseKnownCluster(t.Context(), run, "system"); err == nil {
		t.Error("one missed answer is enough")
	}
	w.clock.Step(recovery.SilenceTimeout)
	if err := w.r.rebuilder.RefuseKnownCluster(t.Context(), run, "system"); err != nil {
		t.Errorf("a dead cluster keeps drills from being made: %v", err)
	}
}

// TestUnobservedDrillIsNotForgotten checks that a cleanup that cannot read its cluster becomes late,
// and continues.
func TestUnobservedDrillIsNotForgotten(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.requestRun("run", v1beta1.OperationDrill)
	w.until("run", "the cleanup", inPhase(v1beta1.PhaseCleanup))
	w.blind(true)
	w.step("run")
	w.clock.Step(time.Hour)
	w.step("run")
	w.blind(false)
	run := w.finish("run")
	if left := w.clusters(); len(left) > 0 {
		t.Errorf("left behind: %v; failure %+v", left, run.Status.Failure)
	}
}

// TestDrillWhoseManagementClusterDied checks that such a drill yields to the failover.
func TestDrillWhoseManagementClusterDied(t *testing.T) {
	for _, phase := range []v1beta1.Phase{v1beta1.PhaseProvision, v1beta1.PhaseWaves, v1beta1.PhaseVerify, v1beta1.PhaseCleanup} {
		t.Run(string(phase), func(t *testing.T) {
			w := newWorld(t)
			w.abroad()
			w.plan(madeElsewhere)
			w.other()
			w.existingElsewhere()
			w.requestRun("drill", v1beta1.OperationDrill)
			w.stopIn("drill", phase)
			w.lost = true
			w.step("drill")
			w.requestRun("over", v1beta1.OperationFailover)
			for range 10 {
				w.step("drill")
			}
			if !slices.Contains(w.woken, "over") {
				t.Error("the failover was not told that its lock is free")
			}
			w.until("over", "the fence", inPhase(v1beta1.PhaseFence))
			w.lost = false // long after, a user fixes it
			if run := w.finish("drill"); !meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionCleanedUp) {
				t.Errorf("not cleaned up: %+v", run.Status.Failure)
			}
			w.at("", "dev")
		})
	}
}

// TestEndedWithoutManagementCluster ends runs whose management cluster does not answer. Nothing is
// deleted because of that, and the lock is free soon.
func TestEndedWithoutManagementCluster(t *testing.T) {
	for how, end := range map[string]func(*world){
		"cancelled": func(w *world) {
			w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "enough"} })
		},
		"deleted": func(w *world) { w.must(w.store.Store.Delete(w.t.Context(), w.run("run"))) },
	} {
		for when, reached := range map[string]func(*v1beta1.RecoveryRun) bool{
			"approval": inPhase(v1beta1.PhaseApproval),
			"teardown": inPhase(v1beta1.PhaseTeardown),
			"deletion": func(run *v1beta1.RecoveryRun) bool {
				return run.Status.Deletion.RequestedAt != nil
			},
			"provision": inPhase(v1beta1.PhaseProvision),
			"waves":     inPhase(v1beta1.PhaseWaves),
		} {
			t.Run(how+"/"+when, func(t *testing.T) {
				w := newWorld(t)
				w.abroad()
				w.plan(func(p *v1beta1.RecoveryPlan) {
					madeElsewhere(p)
					if when == "approval" {
						needsApproval(p)
					}
				})
				w.existingElsewhere()
				w.requestRun("run", v1beta1.OperationRebuild)
				w.fail = func(string, client.Object) error { // one step at a time
					if run := w.run("run"); reached(run) {
						return errors.New("overloaded")
					}
					return nil
				}
				w.until("run", when, reached)
				w.lost, w.fail = true, nil
				w.step("run")
				deleted, began := len(w.deletes), w.clock.Now()
				end(w)
				limit := 2 * recovery.SilenceTimeout
				if when == "deletion" {
					limit += destroyer.ResumeRetryTimeout // it was drained
				}
				w.endsBy("run", began.Add(limit))
				if len(w.deletes) != deleted {
					t.Errorf("deleted %v", w.deletes)
				}
			})
		}
	}
}

// endsBy drives a run to its end. The run may be being deleted.
func (w *world) endsBy(name string, limit time.Time) {
	w.t.Helper()
	for w.clock.Now().Before(limit) {
		w.step(name)
		run := &v1beta1.RecoveryRun{}
		err := w.store.Store.Get(w.t.Context(), requestFor(name).NamespacedName, run)
		if apierrors.IsNotFound(err) || run.Status.FinishedAt != nil && len(run.Finalizers) == 0 {
			return
		}
	}
	w.t.Errorf("it goes on: %+v", w.run(name).Status)
}
