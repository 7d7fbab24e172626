package check

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// failoverPossible makes the checks of the failover that a drill rehearses, with a run that exists only in memory.
// They change neither cluster.
func failoverPossible(ctx context.Context, s *Subject) []Finding {
	run := s.run
	if !recovery.Rehearses(run) {
		return nil
	}
	name, side := run.Spec.Drill.Rehearses.Name, recovery.IncomingSide(run)
	from, err := s.PlanNamed(ctx, run.Namespace, name)
	if err != nil {
		return failure(err)
	}
	if from == nil {
		return refusal(v1beta1.ReasonCannotRehearse, "plan %s no longer exists", name)
	}
	to := &v1beta1.RecoveryPlan{Spec: run.Status.Pinned.Plan}
	to.Name, to.UID = side.Plan, side.UID
	if since := run.Status.Pinned.CompromisedSince; since != nil {
		to.Status.Compromise = &v1beta1.Compromise{Since: *since}
	}
	real := run.DeepCopy()
	real.Spec.PlanRef.Name, real.Spec.Operation, real.Spec.Drill.Rehearses = from.Name, v1beta1.OperationFailover, nil
	real.Spec.Failover = &v1beta1.FailoverRequest{To: run.Spec.PlanRef}
	real.Spec.Expect.State = v1beta1.ExpectDead
	failover.RecordSides(real, from, recovery.Sides{From: from, To: to}, nil)
	if real, err = s.Access.Located(ctx, real); err == nil {
		rehearsed := s.subject(real)
		rehearsed.point = s.point
		err = rehearsed.untilBlocked(ctx, rehearsals)
	}
	if fault := recovery.AsFault(err); fault != nil {
		return refusal(v1beta1.ReasonCannotRehearse,
			"a failover from plan %s to plan %s would be refused: %s", from.Name, to.Name, fault.Message)
	}
	return failure(err)
}
