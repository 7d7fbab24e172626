package controller

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// plansFor returns the plans that name a cluster.
func (t *team) plansFor(cluster string) (plans []*v1beta1.RecoveryPlan) {
	for _, name := range planNames {
		if plan := t.planNamed(name); plan != nil && plan.Spec.Cluster.Name == cluster {
			plans = append(plans, plan)
		}
	}
	return plans
}

// judgeStatus lets the controller look at each plan, as it does after a change. It then fails unless the record and the
// plan of each primary name the active standby, because a policy learns there which cluster to watch.
func (t *team) judgeStatus() {
	for _, name := range planNames {
		if plan := t.planNamed(name); plan != nil {
			t.must(t.r.checker.Active.Inform(t.t.Context(), plan))
		}
	}
	for primary, standby := range t.replaced {
		if t.unrecorded[primary] || t.pending[primary] != "" {
			continue
		}
		if active := t.recordNow(primary).Active; active == nil || active.Cluster != standby {
			t.t.Fatalf("cluster %s is active for cluster %s, whose record says %+v", standby, primary, active)
		}
		plans, standbys := t.plansFor(primary), t.plansFor(standby)
		if len(plans) != 1 || t.moved { // a second plan may be a mistake, and a status may be about another cluster
			continue
		}
		active := plans[0].Status.Active
		if active == nil || active.Cluster != standby || len(standbys) == 1 && active.Plan != standbys[0].Name {
			t.t.Fatalf("cluster %s is active for plan %s, whose status says %+v", standby, plans[0].Name, active)
		}
	}
}

// forgetFailovers drops each failover that is missing in the record, and that a run of a plan cannot find in a status.
func (t *team) forgetFailovers(of *v1beta1.RecoveryPlan) {
	for primary, standby := range t.replaced {
		knows := func(plan *v1beta1.RecoveryPlan) bool {
			return plan.Status.Active != nil && plan.Status.Active.Cluster == standby
		}
		if !t.unrecorded[primary] {
			continue
		}
		if !slices.ContainsFunc(t.plansFor(primary), knows) || of.Spec.Cluster.Name == primary && !knows(of) {
			delete(t.replaced, primary)
		}
	}
}

// judgeRepair fails unless a rebuild or failover that contradicts the record is refused with the command that repairs it.
func (t *team) judgeRepair(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan) {
	cluster, failure := plan.Spec.Cluster.Name, run.Status.Failure
	creates := run.Spec.Operation == v1beta1.OperationRebuild || recovery.FailsOver(run)
	if !creates || !t.unrecorded[cluster] || t.replaced[cluster] == "" || t.moved {
		return
	}
	repair := "kubectl patch clusterrecord " + cluster
	if failure == nil || failure.Reason == v1beta1.ReasonActiveUnknown && !strings.Contains(failure.Message, repair) {
		t.t.Fatalf("record %s lacks a failover, and a %s of plan %s ended with %+v", cluster, run.Spec.Operation, plan.Name, failure)
	}
}

// rescues reports whether a run has to succeed: it rebuilds an active standby that has died, or fails back from it, and
// users have done nothing that could prevent that.
func (t *team) rescues(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan) bool {
	standby := plan.Spec.Cluster.Name
	switch {
	case t.careless:
		return false
	case run.Spec.Operation == v1beta1.OperationFailback:
		standby = t.replaced[standby]
	case run.Spec.Expect.State != v1beta1.ExpectUnreachable || !standsIn(t.replaced, standby, ""):
		return false
	}
	dead := t.live(standby)
	// A renamed plan deletes nothing until a user hands the cluster over.
	return dead != nil && t.lost[dead.UID] && t.clusterOf(t.owners[dead.UID]) == standby && !paused(dead)
}

// loseStandby lets the active standby die. Users then rebuild it, or fail back.
func (t *team) loseStandby(failBack bool) {
	for _, primary := range recordedClusters {
		standby := t.replaced[primary]
		primaries, standbys := t.plansFor(primary), t.plansFor(standby)
		if len(primaries) == 0 || len(standbys) == 0 {
			continue
		}
		t.lose(standby)
		if failBack {
			t.switchTo(primaries[0].Name, v1beta1.OperationFailback, primaries[0].Name)
		} else {
			t.request(standbys[0].Name, v1beta1.OperationRebuild, asDead)
		}
		return
	}
}

func asDead(spec *v1beta1.RecoveryRunSpec) { spec.Expect.State = v1beta1.ExpectUnreachable }
