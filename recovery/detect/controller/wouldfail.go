package controller

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/detect"
)

// limits finds what the policy can never do with its plans. The user learns it now, and not when the cluster is dead.
func (r *Reconciler) limits(ctx context.Context, o *detect.Observation, plan *v1beta1.RecoveryPlan) error {
	policy := o.Policy
	cannot := func(reason, format string, args ...any) {
		o.CannotActReason, o.CannotAct = reason, fmt.Sprintf(format, args...)
	}
	if deletes(policy, plan) && plan.Spec.Teardown.Policy == v1beta1.TeardownForbidden {
		cannot(v1beta1.ReasonWouldFail,
			"RecoveryPlan %s forbids deleting its cluster (spec.teardown.policy), which this policy requires", plan.Name)
	}
	o.ProposesOnly = whyNotAutomatic(policy, plan)
	to := policy.Spec.StandbyRef
	if to == nil {
		return nil
	}
	switch standby, err := access.Optional[v1beta1.RecoveryPlan](ctx, r.Client, "plan", policy.Namespace, to.Name); {
	case err != nil:
		return err
	case standby == nil:
		cannot(v1beta1.ReasonPlanNotFound, "spec.standbyRef: RecoveryPlan %s not found in namespace %s", to.Name, policy.Namespace)
	case standby.Spec.Cluster.Name == plan.Spec.Cluster.Name:
		cannot(v1beta1.ReasonInvalid,
			"spec.standbyRef: RecoveryPlan %s is for the watched cluster %s; use a plan for another cluster", to.Name, plan.Spec.Cluster.Name)
	}
	return nil
}

// deletes reports whether the run of a policy deletes the watched cluster.
func deletes(policy *v1beta1.FailoverPolicy, plan *v1beta1.RecoveryPlan) bool {
	return policy.Spec.StandbyRef == nil ||
		plan.Spec.Failover == nil ||
		plan.Spec.Failover.Fence.Method != v1beta1.FenceHook
}

// whyNotAutomatic returns why a policy with the mode Automatic needs approvals; empty if it needs none.
func whyNotAutomatic(policy *v1beta1.FailoverPolicy, plan *v1beta1.RecoveryPlan) string {
	if policy.Spec.Mode != v1beta1.FailoverAutomatic {
		return ""
	}
	teardown := plan.Spec.Teardown
	rebuilds := policy.Spec.StandbyRef == nil
	allowsUnknownLoss := teardown.Disposable == v1beta1.DisposableObjectsAndVolumes ||
		teardown.Loss.Unreachable == v1beta1.UnreachableAllowRebuild
	switch {
	case deletes(policy, plan) && teardown.Policy == v1beta1.TeardownNeedsApproval:
		return fmt.Sprintf("RecoveryPlan %s requires approval to delete its cluster (spec.teardown.policy)", plan.Name)
	case rebuilds && !allowsUnknownLoss:
		return fmt.Sprintf("data loss is unknown for a dead cluster; for spec.mode Automatic, "+
			"set spec.teardown.loss.unreachable of RecoveryPlan %s to AllowRebuild", plan.Name)
	case len(effectiveSignals(policy)) < 2:
		return "with a single signal, a broken network looks like a dead cluster; for spec.mode Automatic, add a second signal"
	case policy.Spec.Unhealthy.Quorum == 1:
		return "with a quorum of 1, a broken network looks like a dead cluster; for spec.mode Automatic, raise spec.unhealthy.quorum"
	}
	return ""
}

// whyRunWouldFail returns why the preflight would refuse a run of the policy now; empty when no reason is
// known. The policy stays active, because the cause may be fixed before an outage. For the same
// reason, read errors are ignored.
func (r *Reconciler) whyRunWouldFail(ctx context.Context, policy *v1beta1.FailoverPolicy, plan *v1beta1.RecoveryPlan) string {
	plans := &v1beta1.RecoveryPlanList{}
	if err := r.Client.List(ctx, plans, client.InNamespace(policy.Namespace)); err != nil {
		return ""
	}
	why := planProblem(policy, plan, plans.Items)
	if why != "" || policy.Spec.StandbyRef == nil || plan.Spec.Failover == nil {
		return why
	}
	for _, ref := range hookSecrets(plan.Spec.Failover) {
		err := r.Reader.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: ref.Name}, &corev1.Secret{})
		if apierrors.IsNotFound(err) {
			return fmt.Sprintf("Secret %s (spec.failover of RecoveryPlan %s) does not exist", ref.Name, plan.Name)
		}
	}
	return ""
}

// planProblem checks the conditions and the active clusters of the plans.
func planProblem(policy *v1beta1.FailoverPolicy, plan *v1beta1.RecoveryPlan, plans []v1beta1.RecoveryPlan) string {
	makes := plan.Name
	if policy.Spec.StandbyRef != nil {
		makes = policy.Spec.StandbyRef.Name
	}
	for i := range plans {
		p := &plans[i]
		c := meta.FindStatusCondition(p.Status.Conditions, v1beta1.ConditionRecoverable)
		if p.Name == makes && c != nil && c.Status == metav1.ConditionFalse && c.ObservedGeneration == p.Generation {
			return fmt.Sprintf("the cluster of RecoveryPlan %s cannot be created: %s", makes, c.Message)
		}
		s := p.Status.Active
		if p.Name == makes && s != nil && s.Plan != makes {
			return fmt.Sprintf("RecoveryPlan %s has failed over to RecoveryPlan %s", makes, s.Plan)
		}
		if p.Name != plan.Name && s != nil && makes != plan.Name && (s.Plan == makes || s.Plan == plan.Name) {
			return fmt.Sprintf("RecoveryPlan %s is active for RecoveryPlan %s, and can take part in the failovers of only one plan", s.Plan, p.Name)
		}
	}
	return ""
}

// hookSecrets returns the Secrets that a failover needs for its hooks.
func hookSecrets(f *v1beta1.PlanFailover) []v1beta1.LocalSecretReference {
	var refs []v1beta1.LocalSecretReference
	add := func(ref *v1beta1.LocalSecretReference) {
		if ref != nil {
			refs = append(refs, *ref)
		}
	}
	if hook := f.Fence.Hook; hook != nil && f.Fence.Method != v1beta1.FenceDelete {
		add(hook.SecretRef)
	}
	for _, s := range f.Switch {
		add(s.SecretRef)
	}
	return refs
}

// judged passes changes of the Recoverable condition and of the active cluster.
var judged = predicate.Funcs{UpdateFunc: ctrlopts.Updates(func(before, after *v1beta1.RecoveryPlan) bool {
	message := func(p *v1beta1.RecoveryPlan) string {
		c, active := meta.FindStatusCondition(p.Status.Conditions, v1beta1.ConditionRecoverable), ""
		if p.Status.Active != nil {
			active = p.Status.Active.Plan
		}
		if c == nil {
			return active
		}
		return active + " " + string(c.Status) + c.Message
	}
	return message(before) != message(after)
})}
