package history

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/promotion"
)

// Informed reports whether the plan's status has the result of this run, or of a later one.
func Informed(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan) bool {
	if run.Status.FinishedAt == nil || plan == nil || run.Status.Pinned == nil || plan.UID != run.Status.Pinned.PlanUID {
		return true
	}
	has := func(last *v1beta1.LastRun) bool {
		return last != nil && (last.UID == run.UID || last.FinishedAt.After(resultAt(run)))
	}
	if recovery.Entered(run, v1beta1.PhaseKeep) != nil && run.Status.Failure == nil {
		return has(recovery.LastDrill(plan))
	}
	return has(plan.Status.LastRun)
}

// resultAt returns when a finished run had its result. Other runs can begin and end while a drill keeps its copy.
func resultAt(run *v1beta1.RecoveryRun) time.Time {
	if keep := recovery.Entered(run, v1beta1.PhaseKeep); keep != nil {
		return keep.StartedAt.Time
	}
	return run.Status.FinishedAt.Time
}

// informStandby writes the result and the new recovery point into the plan that took over.
func (s *Store) informStandby(ctx context.Context, run *v1beta1.RecoveryRun, result *v1beta1.LastRun) error {
	standby := recovery.IncomingSide(run).Plan
	if !recovery.FailsOver(run) || run.Status.RecoveredAt == nil || standby == run.Spec.PlanRef.Name {
		return nil
	}
	before, err := s.PlanNamed(ctx, run.Namespace, standby)
	if err != nil || before == nil {
		return err
	}
	plan := before.DeepCopy()
	s.ListPoints(ctx, plan)
	newer := plan.Status.LastRun == nil || !plan.Status.LastRun.FinishedAt.After(resultAt(run))
	if newer && result.Result == v1beta1.ResultSucceeded {
		plan.Status.LastRun, plan.Status.LastDrill = result, result
	}
	if equality.Semantic.DeepEqual(plan.Status, before.Status) {
		return nil
	}
	if err := s.Client.Status().Update(ctx, plan); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("record the failover in the status of plan %s: %w", plan.Name, err)
	}
	return nil
}

// InformPlan writes the result into the plan's status.
func (s *Store) InformPlan(ctx context.Context, o recovery.Observation) error {
	plan, status := o.Plan.DeepCopy(), o.Run.Status
	before := plan.Status.LastRun
	plan.Status.LastRun = &v1beta1.LastRun{
		Name:       o.Run.Name,
		UID:        o.Run.UID,
		Operation:  o.Run.Spec.Operation,
		Result:     recovery.ResultOf(o.Run),
		Outcome:    recovery.OutcomeOf(o.Run),
		FinishedAt: metav1.NewTime(status.FinishedAt.Time),
		Point:      status.Pinned.Point,
	}
	if took := recovery.RecoveryTime(o.Run); took > 0 {
		plan.Status.LastRun.RecoveryTime = text.Duration(took.Round(100 * time.Millisecond))
		plan.Status.LastRun.LostWrites = recovery.LostWrites(status.Data)
	}
	result := plan.Status.LastRun
	if proof := recovery.LastDrill(plan); proof != nil {
		plan.Status.LastDrill = proof.DeepCopy()
	}
	s.ListPoints(ctx, plan)
	if before != nil && before.FinishedAt.After(resultAt(o.Run)) {
		plan.Status.LastRun = before
	} else {
		recovery.RecordPlanReady(plan, o.Run, o.Now)
		promotion.RecordFailure(plan, o.Run)
	}
	if err := s.informStandby(ctx, o.Run, result); err != nil {
		return err
	}
	err := s.Client.Status().Update(ctx, plan)
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("record the result in plan %s: %w", plan.Name, err)
	}
	s.removeOld(ctx, plan, s.expired(ctx, plan))
	return nil
}
