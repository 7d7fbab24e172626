// Package budget counts TeardownBudgets, gives their slots to runs, and keeps their status current.
// Package gates has the rules.
package budget

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// Budgets reads and updates TeardownBudgets.
type Budgets struct{ *access.Access }

// Read returns the budgets that apply to a run while it is about to delete its cluster. The
// current labels of all plans for the cluster count.
func (r *Budgets) Read(ctx context.Context, o recovery.Observation, phase v1beta1.Phase) ([]recovery.Budget, error) {
	if !recovery.Deletes(phase) || !consent.NeedsSlot(o.Run) || !recovery.IntentOf(o.Run).Deletes() {
		return nil, nil
	}
	var all []v1beta1.TeardownBudget
	page := &v1beta1.TeardownBudgetList{}
	err := r.Pages(ctx, o.Run.Namespace, page, func() { all = append(all, page.Items...) })
	if err != nil || len(all) == 0 {
		return nil, err
	}
	side := recovery.OutgoingSide(o.Run)
	plan, err := r.PlanNamed(ctx, o.Run.Namespace, side.Plan)
	if err != nil {
		return nil, err
	}
	if plan == nil || plan.UID != side.UID {
		return []recovery.Budget{{Budget: &all[0], Fault: recovery.Faultf(v1beta1.ReasonBudgetInvalid,
			"plan %s no longer exists, so it is unknown whether TeardownBudget %s selects it; the cluster was not deleted",
			side.Plan, all[0].Name)}}, nil
	}
	sharing, err := r.SharingPlans(ctx, o.Run.Namespace, side.Plan, side.Cluster)
	if err != nil {
		return nil, err
	}
	labels := []map[string]string{plan.Labels}
	for i := range sharing {
		labels = append(labels, sharing[i].Labels)
	}
	var found []recovery.Budget
	for i := range all {
		b := &all[i]
		selects, fault := consent.BudgetSelects(b, labels...)
		switch {
		case fault != nil:
			found = append(found, recovery.Budget{Budget: b, Fault: fault})
		case selects:
			facts, err := r.Facts(ctx, b)
			if err != nil {
				return nil, err
			}
			found = append(found, consent.WeighBudget(b, o.Run, facts, o.Now))
		}
	}
	return found, nil
}

// Facts reads the facts in the order that BudgetFacts requires.
func (r *Budgets) Facts(ctx context.Context, b *v1beta1.TeardownBudget) (consent.BudgetFacts, error) {
	facts := consent.BudgetFacts{Runs: map[types.UID]*v1beta1.RecoveryRun{}, Clusters: map[string]bool{}}
	for _, slot := range b.Status.Slots {
		if slot.Finished {
			continue
		}
		run := &v1beta1.RecoveryRun{}
		err := r.Reader.Get(ctx, client.ObjectKey{Namespace: b.Namespace, Name: slot.Run}, run)
		if err != nil && !apierrors.IsNotFound(err) {
			return facts, fmt.Errorf("read run %s, which has a slot of TeardownBudget %s: %w", slot.Run, b.Name, err)
		}
		if err == nil && run.UID == slot.UID {
			facts.Runs[run.UID] = run
		}
	}
	return facts, r.clustersDown(ctx, b, facts.Clusters)
}

// clustersDown records for the cluster of each plan that a budget selects whether it is down. A
// cluster that was replaced in a failover counts as down, even if it still exists.
func (r *Budgets) clustersDown(ctx context.Context, b *v1beta1.TeardownBudget, down map[string]bool) error {
	replaced := map[string]bool{} // clusters on this management cluster
	var far []*v1beta1.RecoveryPlan
	plans := &v1beta1.RecoveryPlanList{}
	err := r.Pages(ctx, b.Namespace, plans, func() {
		for i := range plans.Items {
			p := &plans.Items[i]
			selects, fault := consent.BudgetSelects(b, p.Labels)
			switch {
			case !selects || fault != nil:
			case p.Spec.Cluster.ManagementClusterSecretRef != nil:
				far = append(far, p.DeepCopy())
			default:
				replaced[p.Spec.Cluster.Name] = replaced[p.Spec.Cluster.Name] || p.FailedOverTo() != ""
			}
		}
	})
	if err != nil {
		return err
	}
	working := map[string]bool{}
	list := &clusterv1.ClusterList{}
	err = r.Pages(ctx, b.Namespace, list, func() {
		for i := range list.Items {
			working[list.Items[i].Name] = works(&list.Items[i])
		}
	})
	for cluster, gone := range replaced {
		down[cluster] = gone || !working[cluster]
	}
	if err != nil {
		return err
	}
	return r.downElsewhere(ctx, far, down)
}

// downElsewhere adds the clusters on other management clusters. What cannot be read counts as down.
// A management cluster that did not answer is not asked again.
func (r *Budgets) downElsewhere(ctx context.Context, plans []*v1beta1.RecoveryPlan, down map[string]bool) error {
	lost := map[v1beta1.LocalSecretReference]bool{}
	for _, plan := range plans {
		cluster := plan.Spec.Cluster.Name
		down[cluster] = true
		at := *plan.Spec.Cluster.ManagementClusterSecretRef
		if lost[at] {
			continue
		}
		_, obs, err := r.ObservePlan(ctx, plan)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		lost[at] = err != nil
		down[cluster] = err != nil || plan.FailedOverTo() != "" || !up(obs.DeletingSince.IsZero(), obs.Stamp.Run != "", obs.Conditions)
	}
	return nil
}

// works reports whether a Cluster counts as up: Cluster API calls it available and, if Refloat
// created it, it was verified.
func works(c *clusterv1.Cluster) bool {
	_, made := c.Labels[keys.LabelCluster]
	return up(c.DeletionTimestamp == nil, made, c.Status.Conditions)
}

func up(stays, made bool, conditions []metav1.Condition) bool {
	return stays && meta.IsStatusConditionTrue(conditions, clusterv1.ClusterAvailableCondition) &&
		(!made || meta.IsStatusConditionTrue(conditions, v1beta1.ConditionGitStateApplied))
}

// TakeSlot adds the run to a budget as counted. If another run was faster, the API server refuses
// the update, and the budget is counted again.
func (r *Budgets) TakeSlot(ctx context.Context, o recovery.Observation, d recovery.Decision) error {
	b := d.Budget.DeepCopy()
	consent.RecordSlot(b, o.Run)
	err := r.Client.Status().Update(ctx, b)
	if err != nil && !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) {
		return fmt.Errorf("take a slot of TeardownBudget %s: %w", b.Name, err)
	}
	return nil
}

// Settle writes what a finished run did into its slots, so that no budget needs the run.
func (r *Budgets) Settle(ctx context.Context, run *v1beta1.RecoveryRun) error {
	budgets := &v1beta1.TeardownBudgetList{}
	if err := r.Client.List(ctx, budgets, client.InNamespace(run.Namespace)); err != nil {
		return fmt.Errorf("list the budgets of run %s: %w", run.Name, err)
	}
	for _, b := range budgets.Items {
		if !consent.EndSlot(&b, run) {
			continue
		}
		if err := r.Client.Status().Update(ctx, &b); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("record the end of run %s in TeardownBudget %s: %w", run.Name, b.Name, err)
		}
	}
	return nil
}
