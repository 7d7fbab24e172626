package detect

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
)

// Unresolved returns the outage of a policy until users have a cluster again; otherwise nil. That is later than the
// end of the dead cluster, and it can be earlier, because a failover may leave that cluster as it is.
func Unresolved(policy *v1beta1.FailoverPolicy) *v1beta1.Outage {
	if outage := policy.Status.LastOutage(); outage != nil && outage.ResolvedAt == nil {
		return outage
	}
	return nil
}

// resolution returns how the last outage ended for users, and whether the status says otherwise. While the dead
// cluster exists, a failback can make it the active one again, so the result can change.
func resolution(o Observation, v Verdict) (how string, changed bool) {
	unresolved := Unresolved(o.Policy) != nil
	if !unresolved && (Current(o.Policy) == nil || o.Cluster == "") {
		return "", false
	}
	how = resolved(o, o.Policy.Status.LastOutage(), v)
	return how, unresolved == (how != "")
}

// EndedBy returns the run that has recovered a cluster since an outage was confirmed; nil if none has. A run that
// ended earlier left a cluster that was still found dead.
func EndedBy(outage *v1beta1.Outage, runs []*v1beta1.RecoveryRun) *v1beta1.RecoveryRun {
	for _, run := range runs {
		if at := recovery.RecoveredAt(run); at != nil && at.After(outage.ConfirmedAt.Time) && !run.IsDrill() {
			return run
		}
	}
	return nil
}

func resolved(o Observation, outage *v1beta1.Outage, v Verdict) string {
	if run := EndedBy(outage, o.Since); run != nil {
		side := recovery.IncomingSide(run)
		return fmt.Sprintf("Cluster %s of plan %s is verified after %s %s. The downtime was %s.",
			side.Cluster, side.Plan, strings.ToLower(string(run.Spec.Operation)), run.Name, downtime(outage, recovery.RecoveredAt(run).Time))
	}
	tornDown := slices.IndexFunc(o.Since, tearsDown)
	switch {
	case o.Problem != "":
		return "The cluster may still be down, but it is no longer watched: " + o.Problem + "."
	case o.Policy.Spec.Suspend:
		return "The cluster may still be down, but the policy is suspended."
	case o.Barrier.Reason == v1beta1.ReasonNotActive:
		return "The cluster of another plan is active."
	case PlanOf(o.Policy, outage) != o.Policy.Spec.PlanRef.Name:
		return fmt.Sprintf("The policy now watches the cluster of plan %s.", o.Policy.Spec.PlanRef.Name)
	case tornDown >= 0:
		return fmt.Sprintf("The cluster is down on purpose: run %s deleted it.", o.Since[tornDown].Name)
	case outage.OverAt == nil || !v.Alive || slices.ContainsFunc(o.Since, o.replaces):
		return ""
	case o.Cluster == outage.ClusterUID:
		return fmt.Sprintf("The cluster answers again. The downtime was %s.", downtime(outage, v.Since))
	case o.Verified:
		return fmt.Sprintf("A new cluster answers, which a run has verified. The downtime was at least %s.", downtime(outage, v.Since))
	case o.MadeByRun:
		return ""
	}
	return fmt.Sprintf("A new cluster answers, which Refloat has not verified. The downtime was %s.", downtime(outage, v.Since))
}

// replaces reports whether an unfinished run is deleting the cluster that answers, or has created it.
func (o Observation) replaces(run *v1beta1.RecoveryRun) bool {
	target := run.Status.Target
	created := target != nil && target.UID == o.Cluster
	return !run.Finished() && (consent.Leaves(run) || created)
}

func downtime(outage *v1beta1.Outage, until time.Time) string {
	return text.Duration(max(until.Sub(outage.Since.Time), 0).Round(time.Second))
}

// maxOutages is how many outages a status keeps.
const maxOutages = 16

// AddOutage puts a new outage first in a status. It replaces one that was never resolved, because it continues that.
func AddOutage(s *v1beta1.FailoverPolicyStatus, outage v1beta1.Outage) {
	earlier := s.Outages
	if last := s.LastOutage(); last != nil && last.ResolvedAt == nil {
		earlier = earlier[1:]
	}
	all := append([]v1beta1.Outage{outage}, earlier...)
	s.Outages = all[:min(len(all), maxOutages)]
}
