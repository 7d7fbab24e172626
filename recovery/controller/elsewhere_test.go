package controller

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
)

const farSystem types.UID = "far-"

// abroad adds another management cluster, to which the Secret far leads.
func (w *world) abroad() {
	w.t.Helper()
	w.far = fake.New(w.t, fake.Options{Clock: w.clock, System: farSystem})
	w.must(w.store.Store.Create(w.t.Context(), &corev1.Secret{
		Namespace: namespace, Name: "far", Data: map[string][]byte{"value": []byte("far")},
	}))
}

// madeElsewhere puts the cluster of a plan there.
func madeElsewhere(p *v1beta1.RecoveryPlan) {
	p.Spec.Cluster.ManagementClusterSecretRef = &v1beta1.LocalSecretReference{Name: "far"}
}

// dial replaces the connection by kubeconfig, which names the management cluster.
func (w *world) dial(kubeconfig []byte) (*capi.Clusters, error) {
	to := w.far
	if string(kubeconfig) != "far" {
		to = fake.New(w.t, fake.Options{Clock: w.clock, System: types.UID(kubeconfig)})
	}
	c := interceptor.NewClient(interceptor.NewClient(to.Store, w.faults()), interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, k client.ObjectKey, o client.Object, opts ...client.GetOption) error {
			if w.lost {
				return errors.New("connection refused")
			}
			return c.Get(ctx, k, o, opts...)
		},
	})
	clusters := to.Clusters(c)
	clusters.Home, clusters.Endpoint = w.r.Clusters, "https://far.invalid:6443"
	return clusters, nil
}

// TestCheckRecordsAClusterElsewhere checks that commands can name a Cluster that no run has seen and they cannot read.
func TestCheckRecordsAClusterElsewhere(t *testing.T) {
	w := newWorld(t)
	w.abroad()
	w.ready(madeElsewhere)
	imported := w.existingElsewhere()
	w.evaluate()
	if got := w.clusterRecord("dev").Incarnation; got != (v1beta1.KnownIncarnation{UID: imported.UID}) {
		t.Errorf("the record has %+v, want only UID %s", got, imported.UID)
	}
}

// TestClusterUID checks that the plan's management cluster is asked.
func TestClusterUID(t *testing.T) {
	w := newWorld(t)
	w.abroad()
	w.plan(madeElsewhere)
	plan := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "plan"}, plan))
	uidOf := NewClusterUID(w.r.Access, w.store.Store)
	if there, err := uidOf(t.Context(), plan); there != "" || err != nil {
		t.Errorf("before it was made: %q, %v", there, err)
	}
	w.requestRun("up", v1beta1.OperationRebuild)
	w.succeeds("up")
	if there, err := uidOf(t.Context(), plan); there == "" || err != nil {
		t.Errorf("afterwards: %q, %v", there, err)
	}
	w.lost = true
	if _, err := uidOf(t.Context(), plan); err == nil {
		t.Error("a management cluster that gives no answer has none")
	}
	w.lost = false
	if _, err := uidOf(t.Context(), plan); err == nil {
		t.Error("it is asked again at once")
	}
	w.clock.Step(time.Minute)
	if there, err := uidOf(t.Context(), plan); there == "" || err != nil {
		t.Errorf("a minute later: %q, %v", there, err)
	}
	plan.Spec.Cluster.ManagementClusterSecretRef = nil
	if there, err := uidOf(t.Context(), plan); there != "" || err != nil {
		t.Errorf("here: %q, %v", there, err)
	}
}

// clustersAt lists the Clusters of a management cluster.
func (w *world) clustersAt(m *fake.Management) string {
	w.t.Helper()
	list := &clusterv1.ClusterList{}
	w.must(m.Store.List(w.t.Context(), list))
	var names []string
	for _, c := range list.Items {
		names = append(names, c.Name)
	}
	return strings.Join(names, " ")
}

func (w *world) at(here, there string) {
	w.t.Helper()
	if h, f := w.clustersAt(w.store), w.clustersAt(w.far); h != here || f != there {
		w.t.Errorf("the Clusters are %q here and %q there, want %q and %q", h, f, here, there)
	}
}

// otherElsewhere creates the plan that takes over, with its cluster on the other management
// cluster.
func (w *world) otherElsewhere() {
	w.t.Helper()
	w.abroad()
	w.other()
	plan := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(w.t.Context(), types.NamespacedName{Namespace: namespace, Name: "other"}, plan))
	madeElsewhere(plan)
	w.must(w.store.Store.Update(w.t.Context(), plan))
}

// TestFailoverElsewhere fails over to a cluster on another management cluster and back.
func TestFailoverElsewhere(t *testing.T) {
	w := newWorld(t)
	w.plan(switches)
	w.otherElsewhere()
	w.existing(earlier)
	w.requestRun("over", v1beta1.OperationFailover)
	run := w.succeeds("over")
	w.at("", "spare")
	if p, f := run.Status.Pinned.ManagementUID, run.Status.Failover.FromManagementUID; p != farSystem || f != "" {
		t.Errorf("pinned the management clusters %q and %q", p, f)
	}
	held := &clusterv1.Cluster{}
	w.must(w.far.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "spare"}, held))
	if held.Annotations[keys.AnnotationRun] != string(run.UID) || held.Annotations[keys.AnnotationActive] != "true" {
		t.Errorf("the Cluster is marked %v", held.Annotations)
	}
	w.requestRun("back", v1beta1.OperationFailback)
	run = w.succeeds("back")
	w.at("dev", "")
	if p, f := run.Status.Pinned.ManagementUID, run.Status.Failover.FromManagementUID; p != "" || f != farSystem {
		t.Errorf("pinned the management clusters %q and %q", p, f)
	}
}

// TestKillElsewhere kills the controller at each write to another management cluster. Each Cluster
// is created and deleted once.
func TestKillElsewhere(t *testing.T) {
	for name, operation := range map[string]v1beta1.Operation{
		"to": v1beta1.OperationFailover, "rebuild": v1beta1.OperationRebuild, "teardown": v1beta1.OperationTeardown, "drill": v1beta1.OperationDrill,
	} {
		t.Run(name, func(t *testing.T) {
			begin := func(t *testing.T) *world {
				w := newWorld(t)
				if operation == v1beta1.OperationFailover {
					w.plan(switches)
					w.otherElsewhere()
					w.existing(earlier)
				} else {
					w.abroad()
					w.plan(madeElsewhere)
					w.existingElsewhere()
				}
				w.writes = 0
				w.requestRun("run", operation)
				return w
			}
			there := "dev"
			switch operation {
			case v1beta1.OperationFailover:
				there = "spare"
			case v1beta1.OperationTeardown:
				there = ""
			}
			killing{
				begin: begin, drive: func(w *world) *v1beta1.RecoveryRun { return w.succeeds("run") },
				right: func(_ *testing.T, w *world, _ *v1beta1.RecoveryRun) { w.at("", there) },
			}.everywhere(t)
		})
	}
}

// existingElsewhere creates the plan's cluster there, as an earlier run would have.
func (w *world) existingElsewhere() capi.Incarnation {
	w.t.Helper()
	m, err := template.Parse(fake.Sources("dev"), "dev", namespace)
	w.must(err)
	inc, err := w.far.Clusters(w.far.Store).Create(w.t.Context(), m, earlier)
	w.must(err)
	w.must(w.far.Settle(w.t.Context()))
	return inc
}

// TestManagementClusterChanged changes the kubeconfig to another management cluster during a run.
// Nothing is touched there, and the run continues once the Secret is fixed.
func TestManagementClusterChanged(t *testing.T) {
	w := newWorld(t)
	w.abroad()
	w.plan(madeElsewhere)
	w.existingElsewhere()
	w.far.HoldDeletion("dev", true)
	w.requestRun("run", v1beta1.OperationRebuild)
	w.until("run", "the deletion", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Deletion.RequestedAt != nil && len(w.deletes) == 1
	})
	lead := func(to string) {
		held := &corev1.Secret{}
		w.must(w.store.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "far"}, held))
		held.Data["value"] = []byte(to)
		w.must(w.store.Store.Update(t.Context(), held))
	}
	lead("third")
	w.far.HoldDeletion("dev", false)
	run := w.until("run", "the right Secret", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "a different management cluster than before")
	})
	if run.Status.Target.UID != "" {
		t.Errorf("a cluster was made: %+v", run.Status.Target)
	}
	lead("far")
	w.succeeds("run")
	w.at("", "dev")
}

// TestLostManagementCluster fails over from a cluster whose management cluster died with it.
// Refloat cannot delete the cluster, so it asks a user and says why.
func TestLostManagementCluster(t *testing.T) {
	for name, when := range map[string]func(*v1beta1.RecoveryRun) bool{
		"before the run":   nil,
		"before the fence": inPhase(v1beta1.PhaseFence),
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.abroad()
			w.plan(madeElsewhere)
			w.other()
			w.existingElsewhere()
			w.far.HoldDeletion("dev", true)
			w.lost = when == nil
			w.requestRun("over", v1beta1.OperationFailover)
			if when != nil {
				w.until("over", "the fence", when)
				w.lost = true
			}
			run := w.until("over", "the question", func(run *v1beta1.RecoveryRun) bool {
				return recovery.AskedUnfenced(run) && run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, "--unfenced")
			})
			if took := w.clock.Now().Sub(run.Status.StartedAt.Time); took > 3*recovery.SilenceTimeout {
				t.Errorf("a user was asked after %s", took)
			}
			if !strings.Contains(run.Status.Waiting.For, "its management cluster") && !strings.Contains(run.Status.Waiting.For, "the management cluster at") {
				t.Errorf("it does not say why: %s", run.Status.Waiting.For)
			}
			w.replace() // the next process asks the same
			w.step("over")
			w.approve("ada", run, waiveFence)
			run = w.succeeds("over")
			if run.Status.Failover.Fence != v1beta1.FenceWaived || !w.serves("other", 1) {
				t.Errorf("fence %+v, %+v serves", run.Status.Failover.Fence, w.active())
			}
			w.at("spare", "dev")
		})
	}
}

// TestNeverAnotherManagementCluster checks that a cluster that manages the clusters of other plans
// is not deleted.
func TestNeverAnotherManagementCluster(t *testing.T) {
	w := newWorld(t)
	w.otherElsewhere()
	w.plan(nil)
	inc := w.existing(earlier)
	w.store.Workload(inc.UID).SetIdentity(farSystem)
	w.requestRun("run", v1beta1.OperationTeardown)
	w.failsWith("run", "ManagementCluster", "plan other creates its cluster through this one")
	if !slices.Equal(w.clusters(), []string{"dev"}) {
		t.Errorf("left are %v", w.clusters())
	}
}

// TestBudgetElsewhere checks that a working cluster on another management cluster counts as up, and
// one that cannot be read as down.
func TestBudgetElsewhere(t *testing.T) {
	w := newWorld(t)
	w.abroad()
	w.plan(func(p *v1beta1.RecoveryPlan) { labeled(p); madeElsewhere(p) })
	inc := w.existingElsewhere()
	w.must(w.far.Clusters(w.far.Store).MarkApplied(t.Context(), inc, metav1.Condition{Type: v1beta1.ConditionGitStateApplied, Status: metav1.ConditionTrue, Reason: "Verified"}))
	w.budget(mostDown("0"))
	for _, lost := range []bool{false, true} {
		w.lost = lost
		facts, err := w.r.budgets.Facts(t.Context(), w.budgeted())
		if down, known := facts.Clusters["dev"]; err != nil || !known || down != lost {
			t.Errorf("lost=%t: %v, %v", lost, facts.Clusters, err)
		}
	}
}
