package controller

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// copyPlan creates a plan with the spec of "plan".
func (w *world) copyPlan(name string) {
	w.t.Helper()
	w.must(w.store.Store.Create(w.t.Context(), &v1beta1.RecoveryPlan{Namespace: namespace, Name: name, Spec: w.planNow().Spec}))
}

// checked returns what refloat check finds for a plan.
func (w *world) checked(name string) verdict.Verdict {
	w.t.Helper()
	plan := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(w.t.Context(), client.ObjectKey{Namespace: namespace, Name: name}, plan))
	return w.r.checker.CheckPlan(w.t.Context(), plan, time.Time{})
}

// refusedBoth checks that refloat check reports what a run then refuses, and that nothing is deleted.
func (w *world) refusedBoth(plan string, operation v1beta1.Operation, reason, says string) {
	w.t.Helper()
	if v := w.checked(plan); !strings.Contains(fmt.Sprint(v.Blocking()), says) {
		w.t.Errorf("refloat check %s: %v, want a blocker with %q", plan, v.Findings, says)
	}
	name := fmt.Sprint("refused-", w.writes)
	w.requestFor(plan, name, operation)
	if run := w.turnedDown(name, reason); run.Status.Failure == nil || !strings.Contains(run.Status.Failure.Message, says) {
		w.t.Errorf("the run: %+v, want %q", run.Status.Failure, says)
	}
}

// TestCopiedPlan copies a plan without changing the name of its cluster. The copy neither deletes the
// cluster nor creates it while it is down, until a user hands it over.
func TestCopiedPlan(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.requestRun("first", v1beta1.OperationRebuild)
	w.succeeds("first")
	w.copyPlan("copy")
	w.refusedBoth("copy", v1beta1.OperationTeardown, "ForeignCluster", "belongs to plan plan")

	w.requestRun("night", v1beta1.OperationTeardown)
	deleted := w.report(w.succeeds("night")).Deleted
	if !slices.Contains(deleted, "FakeControlPlane dev (created)") {
		t.Errorf("the report lists %v", deleted)
	}
	w.refusedBoth("copy", v1beta1.OperationRebuild, "ForeignCluster", "is down, and belongs to plan plan")

	w.requestRun("morning", v1beta1.OperationRebuild)
	w.succeeds("morning")
	w.edit("dev", func(c *clusterv1.Cluster) { delete(c.Annotations, keys.AnnotationPlan) })
	w.refusedBoth("plan", v1beta1.OperationTeardown, "ForeignCluster", "names no plan, and plan copy is also for it")

	w.edit("dev", func(c *clusterv1.Cluster) { c.Annotations[keys.AnnotationPlan] = "copy" })
	w.refusedBoth("plan", v1beta1.OperationTeardown, "ForeignCluster", "belongs to plan copy")
	if listed := w.checked("copy").Deletes; !slices.Equal(listed, deleted) {
		t.Errorf("refloat check lists %v, and the report listed %v", listed, deleted)
	}
	for name, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
		w.requestFor("copy", fmt.Sprint("handed-", name), operation)
		w.succeeds(fmt.Sprint("handed-", name))
	}
}

// TestReferenceToAnotherCluster lets first Git and then the live Cluster name the control plane of
// another cluster, which Cluster API would delete.
func TestReferenceToAnotherCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.existing(earlier)
	w.verified("prod")
	w.engine.sources = func(name string) []template.Source {
		sources := fake.Sources(name)
		w.must(unstructured.SetNestedField(sources[0].Object.Object, "prod", "spec", "controlPlaneRef", "name"))
		return sources
	}
	w.refusedBoth("plan", v1beta1.OperationRebuild, "ClusterManifestsInvalid", "FakeControlPlane prod, which is not in the cluster path")

	w.engine.sources = nil
	w.edit("dev", func(c *clusterv1.Cluster) { c.Spec.ControlPlaneRef.Name = "prod" })
	w.refusedBoth("plan", v1beta1.OperationTeardown, v1beta1.ReasonNotOwned, "it belongs to Cluster prod")
	w.requestRun("over", v1beta1.OperationFailover)
	if run := w.turnedDown("over", v1beta1.ReasonNotOwned); run.Status.Failover.Fence != "" {
		t.Error("the failover began")
	}
}

// TestBrokenReferences commits Clusters that the API server accepts, and that would never start.
func TestBrokenReferences(t *testing.T) {
	for says, edit := range map[string]func(spec map[string]any){
		"names the API group typo.example.com": func(spec map[string]any) { spec["controlPlaneRef"].(map[string]any)["apiGroup"] = "typo.example.com" },
		"spec.controlPlaneRef is missing":      func(spec map[string]any) { delete(spec, "controlPlaneRef") },
		"spec.infrastructureRef is missing":    func(spec map[string]any) { delete(spec, "infrastructureRef") },
	} {
		w := newWorld(t)
		w.plan(nil)
		w.existing(earlier)
		w.engine.sources = func(name string) []template.Source {
			sources := fake.Sources(name)
			edit(sources[0].Object.Object["spec"].(map[string]any))
			return sources
		}
		w.refusedBoth("plan", v1beta1.OperationRebuild, "ClusterManifestsInvalid", says)
	}
}

// TestProofRightBeforeTheDeletion changes a reference after the preflight.
func TestProofRightBeforeTheDeletion(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.verified("spare")
	w.requestRun("run", v1beta1.OperationTeardown)
	w.fail = func(_ string, o client.Object) error {
		if run, ok := o.(*v1beta1.RecoveryRun); ok && run.Status.Deletion.RequestedAt != nil {
			w.edit("dev", func(c *clusterv1.Cluster) { c.Spec.ControlPlaneRef.Name = "spare" })
		}
		return nil
	}
	if deleted := w.report(w.turnedDown("run", v1beta1.ReasonNotOwned)).Deleted; len(deleted) > 0 {
		t.Errorf("the report lists %v as deleted", deleted)
	}
}

// TestRecordsOutliveThePlan deletes a plan and creates it under another name. The cluster still knows
// its runs, and that another one is active in its place.
func TestRecordsOutliveThePlan(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.existing(earlier)
	w.hold("plan")
	w.requestRun("down", v1beta1.OperationTeardown)
	w.turnedDown("down", v1beta1.ReasonHeld)
	w.must(w.store.Store.DeleteAllOf(t.Context(), &v1beta1.Hold{}, client.InNamespace(namespace)))
	w.must(w.store.Store.Delete(t.Context(), w.run("down")))
	w.must(w.store.Store.Delete(t.Context(), &corev1.ConfigMap{Namespace: namespace, Name: "down-report"}))
	old := w.planNow()
	w.must(w.store.Store.Delete(t.Context(), old))
	w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryPlan{Namespace: namespace, Name: "plan", Spec: old.Spec}))
	w.requestRun("down", v1beta1.OperationTeardown)
	w.turnedDown("down", v1beta1.ReasonDuplicateRun)

	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
	w.copyPlan("renamed")
	w.must(w.store.Store.Delete(t.Context(), w.planNow()))
	w.requestFor("renamed", "up", v1beta1.OperationRebuild)
	w.turnedDown("up", "NotActive")
	w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{Namespace: namespace, Name: "back", Spec: v1beta1.RecoveryRunSpec{
		PlanRef: v1beta1.PlanReference{Name: "renamed"}, Operation: v1beta1.OperationFailback,
		Failover: &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "renamed"}}, Expect: v1beta1.Expectation{State: v1beta1.ExpectDead},
	}}))
	w.succeeds("back")
	if got := w.clusters(); !slices.Equal(got, []string{"dev"}) {
		t.Errorf("clusters after the failback: %v", got)
	}
}

// TestFailbackFencesTheActiveCluster changes the plan of the active standby. A failback has to fence the
// cluster that took over, and not the one that its plan names now.
func TestFailbackFencesTheActiveCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.existing(earlier)
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")

	standby := &v1beta1.RecoveryPlan{}
	w.must(w.store.Store.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "other"}, standby))
	renamed := &v1beta1.RecoveryPlan{Namespace: namespace, Name: "renamed", Spec: *standby.Spec.DeepCopy()}
	standby.Spec.Cluster.Name = "typo"
	w.must(w.store.Store.Update(t.Context(), standby))
	w.requestRun("with-a-typo", v1beta1.OperationFailback)
	w.turnedDown("with-a-typo", "PlanNotFound")

	w.must(w.store.Store.Create(t.Context(), renamed))
	if got := w.active().Plan; got != renamed.Name {
		t.Errorf("refloat failover back would ask to confirm the cluster of plan %s", got)
	}
	w.requestRun("not-handed-over", v1beta1.OperationFailback)
	w.turnedDown("not-handed-over", "ForeignCluster")

	w.edit("spare", func(c *clusterv1.Cluster) { c.Annotations[keys.AnnotationPlan] = renamed.Name })
	w.requestRun("back", v1beta1.OperationFailback)
	w.succeeds("back")
	if got := w.clusters(); !slices.Equal(got, []string{"dev"}) {
		t.Errorf("clusters after the failback: %v", got)
	}
}

// TestFencedClusterStaysDown tries two ways around the refusal to rebuild a cluster that has failed over.
func TestFencedClusterStaysDown(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.existing(earlier)
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")

	third := &v1beta1.RecoveryPlan{Namespace: namespace, Name: "third", Spec: w.planNow().Spec}
	third.Spec.Cluster.Name = "third"
	w.must(w.store.Store.Create(t.Context(), third))
	w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoveryRun{Namespace: namespace, Name: "to-fenced", Spec: v1beta1.RecoveryRunSpec{
		PlanRef: v1beta1.PlanReference{Name: third.Name}, Operation: v1beta1.OperationFailover,
		Failover: &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "plan"}}, Expect: v1beta1.Expectation{State: v1beta1.ExpectDead},
	}}))
	w.turnedDown("to-fenced", "NotActive")

	renamed := w.planNow()
	renamed.Spec.Cluster.Name = "next"
	w.must(w.store.Store.Update(t.Context(), renamed))
	w.refusedBoth("plan", v1beta1.OperationRebuild, "ActiveUnknown", "whose spec.cluster.name was dev then")
	w.requestRun("back", v1beta1.OperationFailback)
	w.turnedDown("back", "ActiveUnknown")
}

// TestPlanHasOneCluster changes spec.cluster.name while the cluster runs. A failover would find nothing
// to fence, and a teardown nothing to delete.
func TestPlanHasOneCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.requestRun("first", v1beta1.OperationRebuild)
	w.succeeds("first")
	plan := w.planNow()
	plan.Spec.Cluster.Name = "typo"
	w.must(w.store.Store.Update(t.Context(), plan))
	w.refusedBoth("plan", v1beta1.OperationRebuild, "Invalid", "Set it to dev again")
	w.refusedBoth("plan", v1beta1.OperationTeardown, "Invalid", "Set it to dev again")
	w.requestRun("over", v1beta1.OperationFailover)
	w.turnedDown("over", "Invalid", "its spec.cluster.name is")
}

func TestQuotaHasRoomForTheNextCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	clusters := func(n int64) corev1.ResourceList {
		return corev1.ResourceList{"count/clusters.cluster.x-k8s.io": *resource.NewQuantity(n, resource.DecimalSI)}
	}
	quota := &corev1.ResourceQuota{Namespace: namespace, Name: "clusters", Status: corev1.ResourceQuotaStatus{Hard: clusters(1), Used: clusters(2)}}
	w.must(w.store.Store.Create(t.Context(), quota))
	w.refusedBoth("plan", v1beta1.OperationTeardown, v1beta1.ReasonUnrecoverable, "raise the quota")
	w.refusedBoth("plan", v1beta1.OperationRebuild, v1beta1.ReasonQuotaExceeded, "allows 1 of count/clusters.cluster.x-k8s.io, and with the new cluster there would be 2")

	quota.Status.Used = clusters(1)
	w.must(w.store.Store.Update(t.Context(), quota))
	w.requestRun("drill", v1beta1.OperationDrill)
	w.turnedDown("drill", v1beta1.ReasonQuotaExceeded)
	w.requestRun("full", v1beta1.OperationRebuild)
	w.succeeds("full")
}

// TestStaleAddress gives the kubeconfig of a healthy cluster a port on which nothing answers.
func TestStaleAddress(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	held := w.secret("dev-kubeconfig")
	config, err := clientcmd.Load(held.Data["value"])
	w.must(err)
	config.Clusters["w"].Server = "https://127.0.0.1:1"
	held.Data["value"], err = clientcmd.Write(*config)
	w.must(err)
	w.must(w.store.Store.Update(t.Context(), held))
	w.ungraceful("run")
	if refusal, v := w.turnedDown("run", "WrongKubeconfig").Status.Failure, w.checked("plan"); refusal != nil && !reported(v, refusal.Message) {
		t.Errorf("refloat check found only %v", v.Findings)
	}
}

// TestRotate tries the ways in which a key could outlive a rebuild with spec.cluster.ca Rotate.
func TestRotate(t *testing.T) {
	key := func(annotations map[string]any) func(string) []template.Source {
		return func(name string) []template.Source {
			return append(fake.Sources(name), template.Source{From: "ca.yaml:1", Object: &unstructured.Unstructured{Object: map[string]any{
				"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": name + "-ca", "annotations": annotations}, "stringData": map[string]any{"tls.key": "planted"},
			}}})
		}
	}
	w := newWorld(t)
	w.plan(nil)
	old := w.existing(earlier)
	w.engine.sources = key(map[string]any{keys.AnnotationShared: "true"})
	w.refusedBoth("plan", v1beta1.OperationRebuild, "ClusterManifestsInvalid", "also after this commit is reverted")
	w.engine.sources = key(map[string]any{})
	w.refusedBoth("plan", v1beta1.OperationRebuild, "ClusterManifestsInvalid", "spec.cluster.ca is Rotate")
	w.engine.sources = nil

	config, err := clientcmd.RESTConfigFromKubeConfig(w.secret("dev-kubeconfig").Data["value"])
	w.must(err)
	planted := &corev1.Secret{Namespace: namespace, Name: "dev-ca", Data: map[string][]byte{"tls.crt": config.CAData, "tls.key": []byte("planted")}}
	held := planted.DeepCopy()
	w.must(w.store.Store.Create(t.Context(), held))
	w.refusedBoth("plan", v1beta1.OperationTeardown, v1beta1.ReasonCANotRotated, "Secret fleet/dev-ca is not deleted with the Cluster")

	// Now it goes with the Cluster, but something writes it again.
	held.OwnerReferences = []metav1.OwnerReference{{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: "dev", UID: old.UID}}
	w.must(w.store.Store.Update(t.Context(), held))
	w.clock.Step(time.Minute)
	w.requestRun("run", v1beta1.OperationRebuild)
	w.stopIn("run", v1beta1.PhaseProvision)
	w.must(w.store.Store.Create(t.Context(), planted))
	w.failsWith("run", v1beta1.ReasonCANotRotated, "has the CA of the old one")
}

// TestCheckWarnsOfARefusedDrill has a commit that only the drill profile refuses.
func TestCheckWarnsOfARefusedDrill(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.engine.onRender = func(int) error {
		if w.engine.asked.Drill != nil {
			return recovery.Faultf("DrillRefused", "Deployment mover has credentials of a cloud")
		}
		return nil
	}
	w.requestRun("drill", v1beta1.OperationDrill)
	refusal := w.finish("drill").Status.Failure
	if v := w.checked("plan"); refusal == nil || v.Status() != metav1.ConditionTrue || !strings.Contains(fmt.Sprint(v.Findings), "a drill would be refused") {
		t.Errorf("the drill: %+v; refloat check: %s, %v", refusal, v.Status(), v.Findings)
	}
}

// TestDrillOfAnotherPlanYields checks that the drill of a file does not hold up a run of the stored plan.
func TestDrillOfAnotherPlanYields(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.copyPlan("from-a-file")
	w.requestFor("from-a-file", "drill", v1beta1.OperationDrill)
	w.stopIn("drill", v1beta1.PhaseWaves)
	w.requestRun("urgent", v1beta1.OperationRebuild)
	w.failsWith("drill", "Interrupted")
}

// TestHoldOutlivesItsPlan renames the plan of a held cluster, and hands the cluster over.
func TestHoldOutlivesItsPlan(t *testing.T) {
	for name, hold := range map[string]func(*world){
		"the record has the plan": func(w *world) {
			w.requestRun("first", v1beta1.OperationRebuild)
			w.succeeds("first")
			w.hold("keep")
		},
		"the hold has the cluster": func(w *world) {
			w.existing(earlier)
			w.must(w.store.Store.Create(t.Context(), &v1beta1.Hold{Namespace: namespace, Name: "keep",
				Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "plan"}, Cluster: "dev", Reason: "a demo"}}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			hold(w)
			w.copyPlan("renamed")
			w.must(w.store.Store.Delete(t.Context(), w.planNow()))
			w.edit("dev", func(c *clusterv1.Cluster) { c.Annotations[keys.AnnotationPlan] = "renamed" })
			for _, name := range []string{"down", "down-again"} {
				w.requestFor("renamed", name, v1beta1.OperationTeardown)
				w.turnedDown(name, v1beta1.ReasonHeld)
			}
		})
	}
}
