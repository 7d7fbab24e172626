package controller

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/detect/probe"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// observe gathers the input for a decision about a policy. The plan is nil when the policy has a
// problem.
func (r *Reconciler) observe(ctx context.Context, policy *v1beta1.FailoverPolicy) (detect.Observation, *v1beta1.RecoveryPlan, error) {
	o := detect.Observation{Now: r.Clock.Now(), Policy: policy, Watched: policy.Status.Cluster}
	key := client.ObjectKeyFromObject(policy)
	if err := cmp.Or(r.lastRun(ctx, &o), r.failedRun(ctx, &o), r.runsSince(ctx, &o)); err != nil {
		return o, nil, err
	}
	plan, err := r.plan(ctx, &o)
	if err != nil {
		return o, nil, err
	}
	if plan == nil || policy.Spec.Suspend {
		if plan == nil || plan.Spec.Cluster.ManagementClusterSecretRef == nil {
			o.Watched = nil // a cluster that is deleted meanwhile is no outage
		}
		r.board.rest(key)
		return o, plan, nil
	}
	o.WouldFail = r.whyRunWouldFail(ctx, policy, plan)
	clusters := r.Clusters(plan)
	seen, unreadable, err := r.prober.See(ctx, clusters, policy, plan)
	if err != nil {
		return o, plan, err
	}
	if unreadable == "" {
		r.remade(policy, seen)
		byRun := false
		if leaving := detect.Leaving(policy, plan, seen); leaving != "" {
			if byRun, err = r.deletedByRun(ctx, plan, leaving); err != nil {
				return o, plan, err
			}
		}
		o = detect.Expect(o, plan, seen, byRun)
	}
	if !seen.Exists {
		o.Unreadable = unreadable
		r.board.rest(key)
		return o, plan, nil
	}
	o.Cluster = seen.UID
	o.MadeByRun = seen.Stamp.Run != "" || unreadable != "" // what is unknown must not end an outage
	o.Verified = meta.IsStatusConditionTrue(seen.Conditions, v1beta1.ConditionGitStateApplied)
	what := subject{policy: policy.UID, generation: policy.Generation, cluster: seen.Incarnation}
	r.board.ensure(r.life, key, what, timingsOf(policy), func(ctx context.Context) func() {
		return r.probe(ctx, policy.DeepCopy(), probe.AccessTo(clusters, r.Reader, seen), what)
	})
	runs, err := r.runsInTheWay(ctx, policy)
	if err != nil {
		return o, plan, err
	}
	if o.Barrier, err = r.barrier(ctx, plan, seen, runs, o.Now); err != nil {
		return o, plan, err
	}
	o.Planned = o.Planned || slices.ContainsFunc(runs, func(run *v1beta1.RecoveryRun) bool { return !teardown.Untouched(run) })
	o.UpFrom = r.board.expectedUp(key, o.Planned, o.Now)
	o.Samples = r.samples(policy, seen, o.Now)
	armed := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionArmed)
	o.Breaker, o.From = r.board.judge(key, judgment{
		verdict: detect.Judge(o.Samples, int(policy.Spec.Unhealthy.Quorum)), barrier: o.Barrier,
		open: armed != nil && armed.Reason == v1beta1.ReasonBreakerOpen, limit: policy.Spec.MaxUnhealthyClusters,
		automatic: o.Automatic(),
	}, o.Now)
	return o, plan, nil
}

// deletedByRun reports whether a run has requested the deletion of a plan's Cluster.
func (r *Reconciler) deletedByRun(ctx context.Context, plan *v1beta1.RecoveryPlan, cluster types.UID) (bool, error) {
	current, err := record.Current(ctx, r.Reader, plan.Namespace, plan.Spec.Cluster.Name)
	return err == nil && current.DeletedUID == cluster, err
}

// remade tells the board when a run of the policy replaced a dead cluster.
func (r *Reconciler) remade(policy *v1beta1.FailoverPolicy, seen capi.Observation) {
	outage, requested := policy.Status.LastOutage(), policy.Status.LastRequestedAt
	if outage != nil && outage.Run != "" && requested != nil && seen.UID != outage.ClusterUID {
		r.board.remade(client.ObjectKeyFromObject(policy), requested.Time)
	}
}

// plan returns the plan whose cluster a policy watches; nil when it cannot watch any. For a standby, it changes the
// spec of the observed policy, which is never written.
func (r *Reconciler) plan(ctx context.Context, o *detect.Observation) (*v1beta1.RecoveryPlan, error) {
	policy := o.Policy
	problem := func(reason, format string, args ...any) (*v1beta1.RecoveryPlan, error) {
		o.ProblemReason, o.Problem = reason, fmt.Sprintf(format, args...)
		return nil, nil
	}
	plan, err := access.Optional[v1beta1.RecoveryPlan](ctx, r.Client, "plan", policy.Namespace, policy.Spec.PlanRef.Name)
	if err != nil {
		return nil, err
	}
	if plan == nil {
		return problem(v1beta1.ReasonPlanNotFound, "spec.planRef: RecoveryPlan %s not found in namespace %s",
			policy.Spec.PlanRef.Name, policy.Namespace)
	}
	policies := &v1beta1.FailoverPolicyList{}
	if err := r.Client.List(ctx, policies, client.InNamespace(policy.Namespace)); err != nil {
		return nil, fmt.Errorf("list policies: %w", err)
	}
	for i := range policies.Items {
		if other := &policies.Items[i]; other.UID != policy.UID && other.Spec.PlanRef == policy.Spec.PlanRef && before(other, policy) {
			return problem(v1beta1.ReasonConflict, "FailoverPolicy %s already watches this plan; delete one of the two", other.Name)
		}
	}
	// A standby with a policy of its own is left to that one, unless it is suspended.
	standby, err := activeStandby(ctx, r.Client, plan)
	if err != nil {
		return nil, err
	}
	watches := func(p v1beta1.FailoverPolicy) bool { return p.Spec.PlanRef.Name == standby.Name && !p.Spec.Suspend }
	if standby != nil && !slices.ContainsFunc(policies.Items, watches) {
		plan, policy.Spec = standby, detect.Following(policy.Spec, standby.Name)
	}
	return plan, r.limits(ctx, o, plan)
}

// activeStandby returns the plan whose cluster is active in the place of a plan's own; nil if there is none.
func activeStandby(ctx context.Context, cached client.Reader, plan *v1beta1.RecoveryPlan) (*v1beta1.RecoveryPlan, error) {
	active, plans := plan.Status.Active, &v1beta1.RecoveryPlanList{}
	if active == nil || active.Plan == plan.Name {
		return nil, nil
	}
	if err := cached.List(ctx, plans, client.InNamespace(plan.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list plans to find the standby of plan %s: %w", plan.Name, err)
	}
	// A doubt stops a failover, but must not stop the alarm. After an attack, for example, the cluster has another name.
	name, _ := record.PlanOfActive(active.Cluster, active.Plan, consent.SharingPlans(plans.Items, plan.Name, active.Cluster))
	if i := slices.IndexFunc(plans.Items, func(p v1beta1.RecoveryPlan) bool { return p.Name == name }); i >= 0 {
		return plans.Items[i].DeepCopy(), nil
	}
	return nil, nil
}

// before reports which of two policies for the same plan acts.
func before(a, b *v1beta1.FailoverPolicy) bool {
	if !a.CreationTimestamp.Equal(&b.CreationTimestamp) {
		return a.CreationTimestamp.Before(&b.CreationTimestamp)
	}
	return a.Name < b.Name
}

func (r *Reconciler) lastRun(ctx context.Context, o *detect.Observation) error {
	outage := detect.Current(o.Policy)
	if outage == nil || outage.Run == "" {
		return nil
	}
	run, err := access.Optional[v1beta1.RecoveryRun](ctx, r.Reader, "run", o.Policy.Namespace, outage.Run)
	if outage.Result != "" || run == nil && err == nil {
		o.Run = detect.Recall(outage)
		return nil
	}
	if err != nil {
		return err
	}
	stopped := run.Status.Failure != nil && run.Status.Failure.Reason == v1beta1.ReasonCancelled // also if rejected or deleted
	o.Run = &detect.Run{
		Name: run.Name, Finished: run.Finished(), Succeeded: run.Finished() && run.Status.Failure == nil,
		Untouched: teardown.Untouched(run), Cancelled: run.Spec.Cancel != nil || stopped,
		Unfenced: failover.MayRevive(run), AwaitsApproval: recovery.PhaseOf(run) == v1beta1.PhaseApproval,
	}
	return nil
}

// failedRun finds the run of the last outage if it is to be repeated. The cache is enough, because a finished
// run does not change.
func (r *Reconciler) failedRun(ctx context.Context, o *detect.Observation) error {
	outage := o.Policy.Status.LastOutage()
	if outage == nil || outage.Run == "" {
		return nil
	}
	run, err := access.Optional[v1beta1.RecoveryRun](ctx, r.Client, "run", o.Policy.Namespace, outage.Run)
	if run == nil {
		return err
	}
	if s := run.Status; requestedFor(o.Policy, outage, run) && s.FallbackCause != "" && s.FinishedAt != nil && s.Target != nil {
		o.Failed = run
	}
	return nil
}

// runsSince finds the runs that can end the last outage for users.
func (r *Reconciler) runsSince(ctx context.Context, o *detect.Observation) error {
	outage := cmp.Or(detect.Unresolved(o.Policy), detect.Current(o.Policy))
	if outage == nil {
		return nil
	}
	all := &v1beta1.RecoveryRunList{}
	if err := r.Client.List(ctx, all, client.InNamespace(o.Policy.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("list runs: %w", err)
	}
	for i := range all.Items {
		if run := &all.Items[i]; detect.Concerns(o.Policy, outage, run) {
			o.Since = append(o.Since, run)
		}
	}
	return nil
}

// busy lists the conditions that are True while Cluster API works on the cluster.
var busy = []string{
	clusterv1.ClusterRollingOutCondition, clusterv1.ClusterRemediatingCondition,
	clusterv1.ClusterScalingUpCondition, clusterv1.ClusterScalingDownCondition, clusterv1.ClusterDeletingCondition,
}

const (
	// busyFor limits how long the conditions in busy block a run: Cluster API remediates a dead
	// cluster forever.
	busyFor = time.Hour
)

func bar(reason, format string, args ...any) detect.Barrier {
	return detect.Barrier{Reason: reason, Message: detect.Clip(fmt.Sprintf(format, args...))}
}

func (r *Reconciler) barrier(
	ctx context.Context, plan *v1beta1.RecoveryPlan, seen capi.Observation, runs []*v1beta1.RecoveryRun, now time.Time,
) (detect.Barrier, error) {
	if b := ofCluster(plan, seen, now); b.Reason != "" {
		return b, nil
	}
	holds, err := r.holds(ctx, plan, now)
	if err != nil {
		return detect.Barrier{}, err
	}
	for i := range holds {
		if holds[i].Spec.PlanRef != nil {
			return heldBy(&holds[i]), nil
		}
	}
	if len(runs) > 0 {
		return bar(v1beta1.ReasonRunInProgress, "%s run %s is in progress", runs[0].Spec.Operation, runs[0].Name), nil
	}
	if len(holds) > 0 {
		return heldBy(&holds[0]), nil
	}
	return detect.Barrier{}, nil
}

func (r *Reconciler) runsInTheWay(ctx context.Context, policy *v1beta1.FailoverPolicy) (runs []*v1beta1.RecoveryRun, err error) {
	all := &v1beta1.RecoveryRunList{}
	if err := r.Client.List(ctx, all, client.InNamespace(policy.Namespace), queue.Unfinished(), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list runs: %w", err)
	}
	for i := range all.Items {
		if run := &all.Items[i]; inTheWay(policy, run) {
			runs = append(runs, run)
		}
	}
	return runs, nil
}

func heldBy(hold *v1beta1.Hold) detect.Barrier {
	b := bar(v1beta1.ReasonHeld, "%s", consent.SayHold(hold, "protects the cluster"))
	b.AllPlans = hold.Spec.PlanRef == nil
	if hold.Spec.Until != nil {
		b.Until = hold.Spec.Until.Time
	}
	return b
}

// holds returns the holds that stop a policy: those for any plan of the same cluster, and those in the controller's
// namespace.
func (r *Reconciler) holds(ctx context.Context, plan *v1beta1.RecoveryPlan, now time.Time) ([]v1beta1.Hold, error) {
	plans := &v1beta1.RecoveryPlanList{}
	if err := r.Client.List(ctx, plans, client.InNamespace(plan.Namespace)); err != nil {
		return nil, fmt.Errorf("list plans: %w", err)
	}
	about := map[string]bool{plan.Name: true}
	for _, other := range consent.SharingPlans(plans.Items, plan.Name, plan.Spec.Cluster.Name) {
		about[other.Name] = true
	}
	var found []v1beta1.Hold
	for _, in := range slices.Compact([]string{plan.Namespace, cmp.Or(r.System, plan.Namespace)}) {
		holds := &v1beta1.HoldList{}
		if err := r.Client.List(ctx, holds, client.InNamespace(in)); err != nil {
			return nil, fmt.Errorf("list holds: %w", err)
		}
		for i := range holds.Items {
			if hold := &holds.Items[i]; hold.Covers(plan.Namespace, about) && hold.InForce(now) && consent.StopsRecovery(hold) {
				found = append(found, *hold)
			}
		}
	}
	return found, nil
}

// ofCluster returns a barrier that follows from the state of the cluster.
func ofCluster(plan *v1beta1.RecoveryPlan, seen capi.Observation, now time.Time) detect.Barrier {
	active := plan.Status.Active
	switch {
	case active != nil && active.Plan != plan.Name:
		return bar(v1beta1.ReasonNotActive,
			"the cluster of plan %s is active instead; to return to this one: refloat failover back %s", active.Plan, plan.Name)
	case !seen.DeletingSince.IsZero():
		return bar(v1beta1.ReasonClusterDeleting, "Cluster %s is being deleted", seen.Name)
	case seen.Paused:
		return bar(v1beta1.ReasonClusterPaused, "Cluster %s is paused", seen.Name)
	case !seen.Initialized:
		return bar(v1beta1.ReasonClusterBusy, "Cluster %s is still being created", seen.Name)
	}
	for _, kind := range busy {
		c := meta.FindStatusCondition(seen.Conditions, kind)
		if c == nil || c.Status != metav1.ConditionTrue || now.Sub(c.LastTransitionTime.Time) > busyFor || rollingSinceCreation(c, seen) {
			continue
		}
		b := bar(v1beta1.ReasonClusterBusy, "Cluster API is changing Cluster %s (%s is True)", seen.Name, kind)
		b.Until = c.LastTransitionTime.Add(busyFor + time.Second)
		return b
	}
	return detect.Barrier{}
}

// rollingSinceCreation reports whether a condition is a RollingOut that began with the first nodes. It
// stays True if the version of a kubelet has a vendor's suffix, so it shows no work. A later one may be
// an in-place upgrade, which stops the API server and sets no other condition.
func rollingSinceCreation(c *metav1.Condition, seen capi.Observation) bool {
	return c.Type == clusterv1.ClusterRollingOutCondition && c.LastTransitionTime.Sub(seen.CreatedAt) <= busyFor
}

// inTheWay reports whether an unfinished run works on the policy's cluster. Drills do not count,
// because they touch no existing cluster. The run for the current outage does not count either.
func inTheWay(policy *v1beta1.FailoverPolicy, run *v1beta1.RecoveryRun) bool {
	if run.Finished() || run.IsDrill() {
		return false
	}
	outage := detect.Current(policy)
	if outage != nil && (outage.Run == run.Name || requestedFor(policy, outage, run)) {
		return false
	}
	return failover.Involves(run, policy.Spec.PlanRef.Name)
}

// requestedFor reports whether a run was started for an outage, even if the policy's status does not
// name it.
func requestedFor(policy *v1beta1.FailoverPolicy, outage *v1beta1.Outage, run *v1beta1.RecoveryRun) bool {
	p := run.Spec.Proposal
	return p != nil && p.UID == policy.UID && p.OutageSince.Equal(&outage.Since)
}
