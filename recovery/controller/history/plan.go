package history

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/promotion"
)

// Informed reports whether the plan's status has the result of this run, or of a later one.
func Informed(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan) bool {
	if !run.Finished() || plan == nil || run.Status.Pinned == nil || plan.UID != run.Status.Pinned.PlanUID {
		return true
	}
	has := func(last *v1beta1.LastRun) bool {
		same := last != nil && last.Name == run.Name && last.FinishedAt.Unix() == run.Status.FinishedAt.Unix()
		return same || isLater(last, run)
	}
	if recovery.Entered(run, v1beta1.PhaseKeep) != nil && run.Status.Failure == nil {
		return has(plan.Status.LastProof())
	}
	return has(plan.Status.LastRun())
}

// isLater reports whether last finished after a run had its result.
func isLater(last *v1beta1.LastRun, run *v1beta1.RecoveryRun) bool {
	return last != nil && last.FinishedAt.After(resultAt(run))
}

// resultAt returns when a finished run had its result. Other runs can begin and end while a drill keeps its copy.
func resultAt(run *v1beta1.RecoveryRun) time.Time {
	if keep := recovery.Entered(run, v1beta1.PhaseKeep); keep != nil {
		return keep.StartedAt.Time
	}
	return run.Status.FinishedAt.Time
}

// informStandby writes the result and the new recovery point into the plan that took over.
func (s *Store) informStandby(ctx context.Context, run *v1beta1.RecoveryRun, result v1beta1.LastRun) error {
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
	if result.Result == v1beta1.ResultSucceeded && !isLater(plan.Status.LastRun(), run) {
		result.Proves = true
		plan.Status.LastRuns = []v1beta1.LastRun{result}
	}
	if equality.Semantic.DeepEqual(plan.Status, before.Status) {
		return nil
	}
	if err := s.Client.Status().Update(ctx, plan); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("record the failover in the status of plan %s: %w", plan.Name, err)
	}
	return nil
}

// summaryOf returns a finished run as the status of its own plan has it.
func summaryOf(run *v1beta1.RecoveryRun) v1beta1.LastRun {
	last := v1beta1.LastRun{
		Name:       run.Name,
		Operation:  run.Spec.Operation,
		Result:     recovery.ResultOf(run),
		Point:      run.Status.Pinned.Point,
		FinishedAt: metav1.NewTime(run.Status.FinishedAt.Time),
	}
	if run.Status.Failure != nil {
		last.Result = v1beta1.Result(recovery.StateOf(run))
	}
	if last.Result == v1beta1.ResultSucceeded {
		last.Proves = last.Operation != v1beta1.OperationTeardown && last.Operation != v1beta1.OperationFailover
	}
	if took := recovery.RecoveryTime(run); took > 0 {
		last.RecoveryTime.Duration = took.Round(100 * time.Millisecond)
		if data := run.Status.Data; data != nil {
			last.Restored, last.LostWrites = data.Restored, data.LostWrites
		}
	}
	return last
}

// insertRun adds a result to status.lastRuns at an index. Only the first run, test and proof stay.
func insertRun(status *v1beta1.RecoveryPlanStatus, index int, result v1beta1.LastRun) {
	status.LastRuns = slices.Insert(status.LastRuns, index, result)
	kept := slices.Compact([]*v1beta1.LastRun{status.LastRun(), status.LastTest(), status.LastProof()})
	status.LastRuns = nil
	for _, run := range kept {
		if run != nil {
			status.LastRuns = append(status.LastRuns, *run)
		}
	}
}

// InformPlan writes the result into the plan's status.
func (s *Store) InformPlan(ctx context.Context, o recovery.Observation) error {
	plan, result := o.Plan.DeepCopy(), summaryOf(o.Run)
	s.ListPoints(ctx, plan)
	if isLater(plan.Status.LastRun(), o.Run) {
		insertRun(&plan.Status, 1, result)
	} else {
		insertRun(&plan.Status, 0, result)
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
