package observe

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/planorder"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/record"
)

// otherLook limits the request for the cluster of another plan, whose management cluster may be lost.
const otherLook = 5 * time.Second

// others reads the plans that a queued run has to wait for because of spec.after. It reads the cache, because a watch
// reports runs in the order of their creation.
func (r *Observer) others(ctx context.Context, o *recovery.Observation) error {
	own := text.Without([]*v1beta1.RecoveryPlan{o.Sides.To, o.Plan}, nil)
	if o.Run.Spec.Drill.Rehearses != nil && o.Sides.From != nil {
		own = append(own, o.Sides.From)
	}
	down := o.Run.IsTeardown()
	if o.Plan == nil || !down && !slices.ContainsFunc(own, func(p *v1beta1.RecoveryPlan) bool { return len(p.Spec.After) > 0 }) {
		return nil
	}
	plans, runs, policies := &v1beta1.RecoveryPlanList{}, &v1beta1.RecoveryRunList{}, &v1beta1.FailoverPolicyList{}
	list := func(into client.ObjectList, selected ...client.ListOption) error {
		if err := r.Client.List(ctx, into, append(selected, client.InNamespace(o.Run.Namespace), client.UnsafeDisableDeepCopy)...); err != nil {
			return fmt.Errorf("find the plans to wait for: %w", err)
		}
		return nil
	}
	if err := list(plans, queue.PlansLinked()); err != nil {
		return err
	}
	graph := planorder.Of(plans.Items)
	for _, plan := range own {
		o.Cycle = cmp.Or(o.Cycle, graph.Cycle(plan.Name))
	}
	names := awaited(o.Run.Spec.PlanRef.Name, own, plans.Items, down)
	if len(names) == 0 {
		return nil
	}
	// The awaited plans need not be linked themselves.
	if err := cmp.Or(list(plans), list(runs), list(policies)); err != nil {
		return err
	}
	for _, name := range names {
		o.Others = append(o.Others, r.other(ctx, o.Run, name, plans.Items, runs.Items, policies.Items))
	}
	return nil
}

// awaited returns the plans in the first spec.after among those of a run, or for a teardown the plans that name it. A
// standby with its own list does not wait for the region that it replaces.
func awaited(name string, own []*v1beta1.RecoveryPlan, all []v1beta1.RecoveryPlan, down bool) (names []string) {
	if i := slices.IndexFunc(own, func(p *v1beta1.RecoveryPlan) bool { return len(p.Spec.After) > 0 }); i >= 0 && !down {
		for _, ref := range own[i].Spec.After {
			names = append(names, ref.Name)
		}
	}
	if down {
		served := []v1beta1.PlanReference{{Name: name}} // and the plans that have failed over to it
		for i := range all {
			if active := all[i].Status.Active; active != nil && active.Plan == name {
				served = append(served, v1beta1.PlanReference{Name: all[i].Name})
			}
		}
		for i := range all {
			follows := slices.ContainsFunc(all[i].Spec.After, func(ref v1beta1.PlanReference) bool { return slices.Contains(served, ref) })
			if follows && !all[i].Temporary() {
				names = append(names, all[i].Name)
			}
		}
	}
	return slices.DeleteFunc(text.Distinct(names), func(name string) bool {
		return slices.ContainsFunc(own, func(p *v1beta1.RecoveryPlan) bool { return p.Name == name })
	})
}

func (r *Observer) other(
	ctx context.Context,
	waiting *v1beta1.RecoveryRun,
	name string,
	plans []v1beta1.RecoveryPlan,
	runs []v1beta1.RecoveryRun,
	policies []v1beta1.FailoverPolicy,
) recovery.OtherPlan {
	named := func(name string) *v1beta1.RecoveryPlan {
		if i := slices.IndexFunc(plans, func(p v1beta1.RecoveryPlan) bool { return p.Name == name }); i >= 0 {
			return &plans[i]
		}
		return nil
	}
	plan := named(name)
	if plan == nil {
		return recovery.OtherPlan{Name: name, Missing: true}
	}
	other := recovery.OtherPlan{Name: name}
	if !waiting.IsTeardown() {
		plan = cmp.Or(named(serving(plan, runs)), plan)
	}
	for i := range runs {
		run := &runs[i]
		rehearses := run.Spec.Drill.Rehearses != nil && run.Spec.Drill.Rehearses.Name == name
		if run.UID != waiting.UID && (rehearses || failover.Involves(run, name) || failover.Involves(run, plan.Name)) {
			other.Runs = append(other.Runs, run)
		}
	}
	for i := range policies {
		if outage := detect.Unresolved(&policies[i]); outage != nil && detect.PlanOf(&policies[i], outage) == plan.Name {
			other.Outage = detect.EndedBy(outage, other.Runs) == nil // the policy may not have seen that run yet
		}
	}
	other.Cluster = r.clusterOf(ctx, plan)
	known, err := record.Current(ctx, r.Reader, plan.Namespace, plan.Spec.Cluster.Name)
	if err != nil {
		other.Cluster.Silent = err.Error()
	}
	other.Known = known.IncarnationOf(other.Cluster.UID)
	return other
}

// serving returns the plan whose cluster has the users of a plan. A failover sends them there before it commits.
func serving(plan *v1beta1.RecoveryPlan, runs []v1beta1.RecoveryRun) string {
	for i := range runs {
		run := &runs[i]
		f, active := run.Status.Failover, plan.Status.Active
		uncommitted := f != nil && (active == nil || active.Epoch < f.ActiveEpoch)
		if run.Spec.PlanRef.Name == plan.Name && uncommitted && len(run.Finalizers) > 0 && recovery.RecoveredAt(run) != nil {
			return recovery.IncomingSide(run).Plan
		}
	}
	if active := plan.Status.Active; active != nil {
		return active.Plan
	}
	return plan.Name
}

func (r *Observer) clusterOf(ctx context.Context, plan *v1beta1.RecoveryPlan) (cluster recovery.Cluster) {
	ctx, cancel := context.WithTimeout(ctx, otherLook)
	defer cancel()
	_, obs, err := r.ObservePlan(ctx, plan)
	cluster.Observation = obs
	if err != nil {
		cluster.Silent = err.Error()
	}
	return cluster
}
