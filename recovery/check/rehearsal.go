package check

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/failover"
)

// failoverPossible makes the checks of the failover that a drill rehearses, with a run that exists only in memory.
// They change neither cluster.
func (c *Checker) failoverPossible(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	name, side := run.Spec.Drill.Rehearses.Name, recovery.IncomingSide(run)
	from, err := c.PlanNamed(ctx, run.Namespace, name)
	if err != nil {
		return err
	}
	if from == nil {
		return recovery.Faultf(v1beta1.ReasonCannotRehearse, "plan %s no longer exists", name)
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
	if real, err = c.Located(ctx, real); err == nil {
		err = c.all(ctx, real, &Findings{point: f.point}, append(checksFor(rehearsals), (*Checker).standbyCreatable)...)
	}
	if fault := recovery.AsFault(err); fault != nil {
		return recovery.Faultf(v1beta1.ReasonCannotRehearse,
			"a failover from plan %s to plan %s would be refused: %s", from.Name, to.Name, fault.Message)
	}
	return err
}
