package controller

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
)

func recordOf(cluster string) *v1beta1.ClusterRecord {
	return &v1beta1.ClusterRecord{Namespace: namespace, Name: cluster}
}

// holders returns the runs that have a lock.
func (w *world) holders() (runs []types.UID) {
	records := &v1beta1.ClusterRecordList{}
	w.must(w.store.Store.List(w.t.Context(), records))
	for _, record := range records.Items {
		if holder := record.Spec.Holder; holder != nil {
			runs = append(runs, holder.UID)
		}
	}
	return runs
}

// setActive edits the record of the cluster dev.
func (w *world) setActive(plan, cluster string, epoch int64) {
	w.must(w.r.ChangeClusterRecord(w.t.Context(), namespace, "dev", func(record *v1beta1.ClusterRecordSpec) error {
		record.Active = &v1beta1.ActiveRole{Plan: plan, Cluster: cluster, Epoch: epoch}
		return nil
	}))
}

// TestRecordLosesAFailover checks that no run brings the fenced cluster back or deletes the active one, and that
// the command in the message repairs the record.
func TestRecordLosesAFailover(t *testing.T) {
	for name, damage := range map[string]func(*world){
		"deleted": func(w *world) { w.must(w.store.Store.Delete(w.t.Context(), recordOf("dev"))) },
		"all deleted": func(w *world) {
			w.must(w.store.Store.DeleteAllOf(w.t.Context(), recordOf(""), client.InNamespace(namespace)))
		},
		"older":  func(w *world) { w.setActive("plan", "dev", 0) },
		"edited": func(w *world) { w.setActive("plan", "dev", 1) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			w.other()
			w.existing(earlier)
			w.requestRun("over", v1beta1.OperationFailover)
			w.succeeds("over")
			w.requestFor("other", "again", v1beta1.OperationRebuild) // the new Cluster has no mark
			w.succeeds("again")
			spare := w.uid("spare")
			damage(w)

			w.requestFor("other", "down", v1beta1.OperationTeardown)
			w.revise("down", func(s *v1beta1.RecoveryRunSpec) {
				s.Overrides = append(s.Overrides, v1beta1.OverrideUnrecoverable) // a lost record is also a blocker
			})
			w.failsWith("down", "ActiveConflict", "is active for another plan")
			var message string
			for _, operation := range []v1beta1.Operation{v1beta1.OperationRebuild, v1beta1.OperationFailover, v1beta1.OperationFailback} {
				w.requestRun(string(operation), operation)
				message = w.failsWith(string(operation), "ActiveUnknown", "kubectl patch clusterrecord dev -n fleet").Status.Failure.Message
			}
			if got := w.clusters(); len(got) != 1 || w.uid("spare") != spare {
				t.Fatalf("the clusters were changed: %v", got)
			}

			patch := strings.Split(message, "'")[1]
			w.must(w.store.Store.Patch(t.Context(), recordOf("dev"), client.RawPatch(types.MergePatchType, []byte(patch))))
			w.requestRun("back", v1beta1.OperationFailback)
			w.succeeds("back")
			if !w.serves("plan", 2) {
				t.Errorf("%+v is active", w.active())
			}
		})
	}
}

func TestRecordIsDeletedDuringTheSwitch(t *testing.T) {
	w := newWorld(t)
	w.plan(switches)
	w.other()
	w.existing(earlier)
	w.hook = func(httpclient.Message) (string, error) {
		return "200 OK", w.store.Store.Delete(t.Context(), recordOf("dev"))
	}
	w.requestRun("over", v1beta1.OperationFailover)
	w.failsWith("over", "ActiveUnknown", "start the failover again")
	w.hook = nil
	w.requestRun("again", v1beta1.OperationFailover)
	w.succeeds("again")
}

// TestHistoryFollowsTheActiveCluster checks what the plans say after a failover, also when the primary is created again.
func TestHistoryFollowsTheActiveCluster(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.existing(earlier)
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
	standby, err := w.r.PlanNamed(t.Context(), namespace, "other")
	w.must(err)
	if proof := standby.Status.LastProof(); proof == nil || proof.Name != "over" || w.planned().Status.LastProof() != nil {
		t.Errorf("the standby has the proof %+v, and the primary %+v", proof, w.planned().Status.LastProof())
	}

	plan := w.planned()
	plan.Status = v1beta1.RecoveryPlanStatus{}
	w.must(w.store.Store.Status().Update(t.Context(), plan))
	w.evaluate()
	if active := w.planned().Status.Active; active == nil || active.Plan != "other" {
		t.Errorf("the new plan says that %+v is active", active)
	}
}

func TestRunStaysUntilItsResultIsRecorded(t *testing.T) {
	for name, await := range map[string]func(*world){
		"by a schedule": func(w *world) {
			record := recordOf("dev")
			w.must(w.store.Store.Create(t.Context(), &v1beta1.RecoverySchedule{ObjectMeta: record.ObjectMeta}))
			record.Status.Schedules = []v1beta1.ScheduleRecord{{Name: "dev", PlanUID: w.planned().UID}}
			w.must(w.store.Store.Create(t.Context(), record))
		},
		"by a policy": func(w *world) {
			policy := &v1beta1.FailoverPolicy{Namespace: namespace, Name: "dev"}
			policy.Status = v1beta1.FailoverPolicyStatus{ObservedGeneration: 1, Outages: []v1beta1.Outage{{Plan: "plan"}}}
			w.must(w.store.Store.Create(t.Context(), policy))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			await(w)
			w.requestRun("run", v1beta1.OperationRebuild)
			w.until("run", "its end", func(run *v1beta1.RecoveryRun) bool { return run.Status.FinishedAt != nil })
			w.must(w.reconcile("run"))
			if len(w.run("run").Finalizers) == 0 || len(w.holders()) > 0 {
				t.Error("the run has to keep its finalizer, and free its lock")
			}
			w.clock.Step(time.Hour)
			w.succeeds("run")
		})
	}
}

func TestSlotOutlivesItsRun(t *testing.T) {
	w := newWorld(t)
	w.plan(labeled)
	w.budget(perHour(1))
	w.existing(earlier)
	w.requestRun("run", v1beta1.OperationTeardown)
	w.succeeds("run")
	if slot := w.budgeted().Status.Slots[0]; !slot.Finished || slot.DeletedAt == nil {
		t.Errorf("the slot is %+v", slot)
	}
}

func TestStatusFollowsARenamedStandby(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.existing(earlier)
	w.requestRun("over", v1beta1.OperationFailover)
	w.succeeds("over")
	w.secondPlan("renamed", func(s *v1beta1.RecoveryPlanSpec) { s.Cluster.Name = "spare" })
	if w.evaluate(); w.planned().Status.Active.Plan != "other" {
		t.Errorf("a second plan is active: %+v", w.planned().Status.Active)
	}
	old, err := w.r.PlanNamed(t.Context(), namespace, "other")
	w.must(err)
	w.must(w.store.Store.Delete(t.Context(), old))
	if w.evaluate(); w.planned().Status.Active.Plan != "renamed" {
		t.Errorf("the status has %+v", w.planned().Status.Active)
	}
}
