package controller

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// TestProposalAsksTheCluster checks that a run for a dead cluster deletes nothing if the cluster
// answers or the policy has ended the outage, even if the run was approved.
func TestProposalAsksTheCluster(t *testing.T) {
	dead := func(w *world) { w.store.Workload(w.uid("dev")).Stop() }
	armed := func(reason string) func(*v1beta1.FailoverPolicy) {
		return func(p *v1beta1.FailoverPolicy) {
			p.Status.Conditions = []metav1.Condition{{Type: v1beta1.ConditionArmed, Status: metav1.ConditionFalse, Reason: reason, Message: "because of " + reason}}
		}
	}
	for name, c := range map[string]struct {
		world  func(*world)
		policy func(*v1beta1.FailoverPolicy)
		says   string // why nothing is deleted; empty if it is
	}{
		"it is dead":                {world: dead},
		"it answers":                {says: "its API server answers"},
		"it answers, but denies":    {world: func(w *world) { w.store.Workload(w.uid("dev")).Deny() }, says: "rejects the credentials"},
		"the outage is over":        {world: dead, policy: func(p *v1beta1.FailoverPolicy) { at := metav1.NowMicro(); p.Status.LastOutage().OverAt = &at }, says: "the outage ended at"},
		"the breaker opened":        {world: dead, policy: armed("BreakerOpen"), says: "because of BreakerOpen"},
		"the policy cools down":     {world: dead, policy: armed("RateLimited")},
		"a policy of the same name": {world: dead, policy: func(p *v1beta1.FailoverPolicy) { p.UID = "another" }, says: "no longer exists"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(nil)
			inc := w.existing(earlier)
			since := metav1.NewMicroTime(w.clock.Now())
			policy := &v1beta1.FailoverPolicy{Namespace: namespace, Name: "prod", UID: "policy-uid"}
			policy.Status.Outages = []v1beta1.Outage{{ClusterUID: inc.UID, Since: since, ConfirmedAt: since}}
			if c.policy != nil {
				c.policy(policy)
			}
			w.must(w.store.Store.Create(t.Context(), policy))
			if c.world != nil {
				c.world(w)
			}
			run := &v1beta1.RecoveryRun{Namespace: namespace, Name: "run"}
			run.Spec = v1beta1.RecoveryRunSpec{
				PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationRebuild,
				Expect:   v1beta1.Expectation{ClusterUID: inc.UID},
				Proposal: &v1beta1.Proposal{Name: "prod", UID: "policy-uid", OutageSince: since},
				// Without this, the check for losses would refuse first.
				Overrides: []v1beta1.Override{v1beta1.OverrideLoss},
			}
			w.must(w.store.Store.Create(t.Context(), run))
			done := w.finish("run")
			f := done.Status.Failure
			switch {
			case c.says == "" && (f != nil || w.deletes[inc.UID] != 1):
				t.Errorf("it was deleted %d times, failure %+v", w.deletes[inc.UID], f)
			case c.says != "" && (f == nil || f.Reason != "OutageOver" || !strings.Contains(f.Message, c.says) || len(w.deletes) != 0):
				t.Errorf("it was deleted %d times, failure %+v", w.deletes[inc.UID], f)
			}
		})
	}
}

// TestProposalForALostRegion checks that a run is not called off if the cluster cannot be read
// because its management cluster is gone, too.
func TestProposalForALostRegion(t *testing.T) {
	w := newWorld(t)
	w.abroad()
	w.plan(madeElsewhere)
	w.other()
	inc := w.existingElsewhere()
	since := metav1.NewMicroTime(w.clock.Now())
	policy := &v1beta1.FailoverPolicy{Namespace: namespace, Name: "prod", UID: "policy-uid"}
	policy.Status.Outages = []v1beta1.Outage{{ClusterUID: inc.UID, Since: since, ConfirmedAt: since}}
	w.must(w.store.Store.Create(t.Context(), policy))
	w.lost = true
	run := &v1beta1.RecoveryRun{Namespace: namespace, Name: "run"}
	run.Spec = v1beta1.RecoveryRunSpec{
		PlanRef: v1beta1.PlanReference{Name: "plan"}, Operation: v1beta1.OperationFailover, Failover: takesOver(v1beta1.OperationFailover),
		Expect:   v1beta1.Expectation{ClusterUID: inc.UID, State: v1beta1.ExpectDead},
		Proposal: &v1beta1.Proposal{Name: "prod", UID: "policy-uid", OutageSince: since},
	}
	w.must(w.store.Store.Create(t.Context(), run))
	w.until("run", "a manual fence", recovery.AskedUnfenced)
}
