package controller_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/detect"
)

func reported(p *v1beta1.FailoverPolicy) bool { return detect.Unresolved(p) != nil }

// teardown creates a run for the plan prod with a status.
func (w *world) teardown(status v1beta1.RecoveryRunStatus) {
	run := &v1beta1.RecoveryRun{ObjectMeta: w.named("down")}
	run.Spec = v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "prod"}, Operation: v1beta1.OperationTeardown}
	w.must(w.c.Create(w.t.Context(), run))
	run.Status = status
	w.must(w.c.Status().Update(w.t.Context(), run))
	if status.StartedAt != nil {
		holder := &v1beta1.RunIdentity{Name: run.Name, UID: run.UID}
		w.must(w.c.Create(w.t.Context(), &v1beta1.ClusterRecord{ObjectMeta: w.named("prod"), Spec: v1beta1.ClusterRecordSpec{Holder: holder}}))
	}
}

// deleteCluster lets the Cluster prod disappear while no controller runs.
func (w *world) deleteCluster() {
	w.stop()
	w.clusters["gone"] = w.clusters["prod"]
	delete(w.clusters, "prod")
	w.start()
}

// TestDeathIsAlwaysReported checks design rule 23: what prevents a run does not prevent the alarm.
func TestDeathIsAlwaysReported(t *testing.T) {
	for reason, prevent := range map[string]func(*world){
		"ClusterBusy": func(w *world) {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.clusters["prod"].conditions = []metav1.Condition{
				{Type: clusterv1.ClusterScalingUpCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.Now()},
			}
		},
		"RunInProgress": func(w *world) { w.teardown(v1beta1.RecoveryRunStatus{}) },
		"Held": func(w *world) {
			w.must(w.c.Create(w.t.Context(), &v1beta1.Hold{ObjectMeta: w.named("h"), Spec: v1beta1.HoldSpec{Reason: "a freeze"}}))
		},
		"NoCluster": (*world).deleteCluster,
	} {
		t.Run(reason, func(t *testing.T) {
			inMemory(t, func(t *testing.T, w *world) {
				p := w.healthyPolicy(nil)
				cluster := w.cluster("prod")
				prevent(w)
				cluster.set(refused)
				w.sleep(time.Minute)
				w.until(p, "reporting the outage", reported)
				if requested(p) || !has(v1beta1.ConditionArmed, reason)(p) || p.Status.LastOutage().ClusterUID != "uid-prod" {
					t.Errorf("the status is %+v", p.Status)
				}
			})
		})
	}
}

// TestTeardownOfADeletedRunIsNoOutage removes the run of a teardown before the policy sees that the Cluster is gone.
func TestTeardownOfADeletedRunIsNoOutage(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		w.must(w.c.Create(t.Context(), &v1beta1.ClusterRecord{ObjectMeta: w.named("prod"), Spec: v1beta1.ClusterRecordSpec{DeletedUID: "uid-prod"}}))
		w.deleteCluster()
		w.sleep(time.Minute)
		w.until(p, "without a cluster", has(v1beta1.ConditionArmed, "NoCluster"))
		if reported(p) {
			t.Errorf("the status is %+v", p.Status)
		}
	})
}

func TestTeardownIsNoOutage(t *testing.T) {
	inMemory(t, func(t *testing.T, w *world) {
		p := w.healthyPolicy(nil)
		now := new(metav1.NowMicro())
		w.teardown(v1beta1.RecoveryRunStatus{
			StartedAt: now, Previous: &v1beta1.Incarnation{Name: "prod", UID: "uid-prod"}, Deletion: v1beta1.DeletionRecord{RequestedAt: now},
			Phases: []v1beta1.PhaseRecord{{Name: v1beta1.PhaseTeardown, StartedAt: *now}},
			Pinned: &v1beta1.PinnedInputs{Plan: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "prod"}}},
		})
		w.set("prod", refused)
		w.sleep(time.Minute)
		w.deleteCluster()
		w.until(p, "without a cluster", has(v1beta1.ConditionArmed, "NoCluster"))
		if p.Status.LastOutage() != nil {
			t.Errorf("it reports %+v", p.Status.LastOutage())
		}
	})
}

// TestPolicyFollowsTheActiveCluster lets the standby die after a failover. Exactly one policy must report that.
func TestPolicyFollowsTheActiveCluster(t *testing.T) {
	for _, ofStandby := range []string{"none", "suspended", "active"} {
		ownPolicy := ofStandby == "active"
		inMemory(t, func(t *testing.T, w *world) {
			own := w.policy("standby", nil)
			p := w.healthyPolicy(failOverTo("standby"))
			reporter := p
			switch ofStandby {
			case "none":
				w.must(w.c.Delete(t.Context(), own))
			case "suspended":
				w.edit(own, func() { own.Spec.Suspend = true })
			default:
				reporter = own
			}
			plan := &v1beta1.RecoveryPlan{ObjectMeta: w.named("prod")}
			w.edit(plan, func() {})
			plan.Status.Active = &v1beta1.ActiveStatus{Plan: "its-old-name", Cluster: "standby", Epoch: 1}
			w.must(w.c.Status().Update(t.Context(), plan))
			w.set("prod", refused)
			w.noRunFor(time.Minute)

			w.set("standby", refused)
			w.until(reporter, "requested", requested)
			w.sleep(time.Minute)
			run := w.runs(1)[0].Spec
			if run.Operation != v1beta1.OperationRebuild || run.Expect.Cluster != "standby" || !run.Proposal.NeedsApproval {
				t.Errorf("the run is %+v", run)
			}
			w.until(p, "unchanged", func(p *v1beta1.FailoverPolicy) bool { return p.Spec.PlanRef.Name == "prod" })
			if reporter.Status.LastOutage().Plan != "standby" || reported(p) == ownPolicy {
				t.Errorf("the outages are %+v and %+v", reporter.Status.LastOutage(), p.Status.LastOutage())
			}
		})
	}
}
