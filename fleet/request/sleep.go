package request

import (
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/schedules"
)

// Sleep starts the teardown of a cluster ahead of its schedule, and says when the cluster comes back, in the time zone of
// now. It ends the user's own snoozes and wakes, which would refuse the run. If no schedule deletes the cluster, it returns a
// RefusedError. The controller checks that, too.
func Sleep(
	ctx context.Context, c client.Client, now time.Time, reason string, plan *v1beta1.RecoveryPlan,
) (run *v1beta1.RecoveryRun, message string, err error) {
	a, err := readAgenda(ctx, c, plan.Namespace)
	if err != nil {
		return nil, "", err
	}
	nights := a.nights(plan, now)
	if len(nights) == 0 {
		return nil, "", RefusedError(fmt.Sprintf("plan %s cannot sleep, because no active schedule has a teardown for it. "+
			"To delete its cluster anyway: refloat teardown %[1]s", plan.Name))
	}
	expect, err := Expect(ctx, c, plan)
	if err != nil {
		return nil, "", err
	}
	snoozes, others := holdsOf(plan, a.holds.Items, now)
	wakes := slices.DeleteFunc(others, func(h *v1beta1.Hold) bool { return !schedules.HoldOf(h).Wake })
	user, _ := username.Ask(ctx, c) // without it, no hold is known to be the user's
	for _, hold := range slices.Concat(snoozes, wakes) {
		if user == "" || hold.Annotations[keys.AnnotationChangedBy] != user {
			continue
		}
		if err := c.Delete(ctx, hold, client.Preconditions{UID: &hold.UID}); client.IgnoreNotFound(err) != nil {
			return nil, "", fmt.Errorf("delete hold %s: %w", hold.Name, err)
		}
	}
	until := "you wake it"
	if back, ok := nights[0].table.NextOf(v1beta1.DirectionRebuild, now, nights[0].seen.Pace); ok {
		until = text.Time(back.Tick.In(now.Location()))
	}
	message = fmt.Sprintf("cluster %s sleeps until %s. To start it: refloat wake %s -n %s",
		plan.Spec.Cluster.Name, until, plan.Name, plan.Namespace)
	run, err = Run(ctx, c, plan, "sleep", v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationTeardown, Reason: reason, Expect: expect})
	return run, message, err
}

// KeepAwake keeps a cluster up until a time. Then its schedule deletes it, if it would be down without the wake. A cluster
// that is running, or cannot be read, gets a snooze instead, which never brings its teardown forward. The message says
// when that is, in the time zone of now. If no schedule deletes the cluster, or if one would not allow a snooze of this
// length, it returns a RefusedError.
func KeepAwake(ctx context.Context, c client.Client, now, until time.Time, reason string, plan *v1beta1.RecoveryPlan) (string, error) {
	a, err := readAgenda(ctx, c, plan.Namespace)
	if err != nil {
		return "", err
	}
	snoozed, err := a.snooze(plan, now, until, reason)
	if err != nil {
		return "", err
	}
	hold := snoozed.Hold
	if !mayBeRunning(ctx, c, plan) {
		hold.GenerateName = schedules.WakePrefix(plan.Name)
	}
	a.holds.Items = append(a.holds.Items, *hold)
	nights := a.nights(plan, now)
	if len(nights) == 0 {
		return "", RefusedError("no active schedule has a teardown for plan " + plan.Name + ", so nothing would end the wake. Leave out --for")
	}
	var end time.Time
	for _, n := range nights {
		at, _ := n.table.NextTeardown(n.seen)
		end = deadline.Earlier(end, at)
	}
	message := fmt.Sprintf("cluster %s stays up until %s", plan.Spec.Cluster.Name, text.Time(end.In(now.Location())))
	if end.IsZero() {
		message = "cluster " + plan.Spec.Cluster.Name + " stays up, because a hold has no end"
	}
	return message, Hold(ctx, c, hold)
}

// mayBeRunning is false if the cluster of a plan is known to be missing, or is being deleted or rebuilt.
func mayBeRunning(ctx context.Context, c client.Reader, plan *v1beta1.RecoveryPlan) bool {
	if Underway(ctx, c, plan, v1beta1.OperationRebuild) != nil {
		return false
	}
	cluster, known := clusterOf(ctx, c, plan)
	if !known {
		return true
	}
	return cluster != nil && cluster.DeletionTimestamp == nil
}
