package request

import (
	"context"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/schedules"
)

// Sleep starts the teardown of a cluster ahead of its schedule, and says when the cluster comes back, in the time zone of
// now. If no schedule deletes the cluster, it returns a RefusedError. The controller checks that, too.
func Sleep(
	ctx context.Context, c client.Client, now time.Time, reason string, plan *v1beta1.RecoveryPlan,
) (run *v1beta1.RecoveryRun, message string, err error) {
	a, err := readAgenda(ctx, c, plan.Namespace)
	if err != nil {
		return nil, "", err
	}
	if message, err = a.sleeps(plan, now); err != nil {
		return nil, "", err
	}
	expect, err := Expect(ctx, c, plan)
	if err != nil {
		return nil, "", err
	}
	run, err = Run(ctx, c, plan, "sleep", v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationTeardown, Reason: reason, Expect: expect})
	return run, message, err
}

// sleeps says until when a cluster stays down, or returns a RefusedError if no schedule deletes it.
func (a *agenda) sleeps(plan *v1beta1.RecoveryPlan, now time.Time) (string, error) {
	nights := a.nights(plan, now)
	if len(nights) == 0 {
		return "", RefusedError(fmt.Sprintf("plan %s cannot sleep, because no active schedule has a teardown for it. "+
			"To delete its cluster anyway: refloat teardown %[1]s", plan.Name))
	}
	n, until := nights[0], "you wake it"
	after := n.unhandled(now)
	n.seen.State = schedules.Down
	if hold := n.seen.HoldAt(v1beta1.DirectionRebuild, now); hold != nil && hold.Sleep {
		after = hold.Until.Add(-1) // just before, so that the search finds a rebuild at the end of the hold
	}
	if back, ok := n.table.NextDue(v1beta1.DirectionRebuild, after, n.seen); ok {
		until = text.Time(back.Tick.In(now.Location()))
	}
	return fmt.Sprintf("cluster %s sleeps until %s. To start it: refloat wake %s -n %s",
		plan.Spec.Cluster.Name, until, plan.Name, plan.Namespace), nil
}

// unhandled returns the first time from at on for which the schedule can still start a rebuild. A rebuild with readyBy
// runs ahead of its time, and all times up to that one then count as handled.
func (n night) unhandled(at time.Time) time.Time {
	if last := n.seen.Rebuild; last != nil && !schedules.Mistaken(last.At.Time, n.seen.Now) {
		return deadline.Later(at, last.At.Add(time.Minute))
	}
	return at
}

// KeepAsleep keeps the schedule from rebuilding a cluster until a time. At that time, the schedule rebuilds it if
// the timetable wants it up. This replaces the user's earlier times. The message and the RefusedError are those of Sleep.
func KeepAsleep(ctx context.Context, c client.Client, now, until time.Time, reason string, plan *v1beta1.RecoveryPlan) (string, error) {
	a, err := readAgenda(ctx, c, plan.Namespace)
	if err != nil {
		return "", err
	}
	if _, err := a.sleeps(plan, now); err != nil {
		return "", err
	}
	for _, n := range a.nights(plan, now) {
		until = n.unhandled(until)
	}
	hold := timedHold(plan, schedules.SleepPrefix(plan.Name), until, reason)
	if err := a.hold(ctx, c, now, hold); err != nil {
		return "", err
	}
	earlier := func(h schedules.Hold) bool { return h.Sleep }
	if err := a.deleteOwn(ctx, c, plan.Name, schedules.HoldOf(hold).Author, earlier); err != nil {
		return "", err
	}
	a.holds.Items = append(a.holds.Items, *hold)
	return a.sleeps(plan, now)
}

// EndHolds deletes the holds of the caller that the result of a sleep makes obsolete. After a success, these are the snoozes
// and wakes that it has overruled. After a refusal, it is the hold of KeepAsleep, which could delay a later morning.
// It does nothing while the run is unfinished.
func EndHolds(ctx context.Context, c client.Client, sleep *v1beta1.RecoveryRun) error {
	a, err := readAgenda(ctx, c, sleep.Namespace)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(a.runs.Items, func(run v1beta1.RecoveryRun) bool { return run.Name == sleep.Name })
	if i < 0 || !a.runs.Items[i].Finished() {
		return nil
	}
	obsolete := func(h schedules.Hold) bool { return h.Delays() && !h.Stops(sleep) }
	if run := &a.runs.Items[i]; run.Status.Failure != nil {
		if recovery.DeletionRequested(run) { // the cluster goes down all the same, and the hold brings it back
			return nil
		}
		obsolete = func(h schedules.Hold) bool { return h.Sleep }
	}
	user, _ := username.Ask(ctx, c) // the run may be that of another user. An unknown user has no holds
	return a.deleteOwn(ctx, c, sleep.Spec.PlanRef.Name, user, obsolete)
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
	return message, a.hold(ctx, c, now, hold)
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
