package demo

import (
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	// lead is the time that the controller usually needs at most to read a schedule.
	lead = 3 * time.Second
	// leastMargin lets a rebuild be a little slower than the first one and still be in time.
	leastMargin = 10 * time.Second
)

// night has the times of the demo's schedule.
type night struct {
	// teardown and readyBy are full minutes, as all times of schedules are.
	teardown, readyBy time.Time
	// margin is spec.rebuild.margin. The schedule starts the rebuild earlier than readyBy by this and
	// by the measured recovery time.
	margin time.Duration
	// rebuild is the measured recovery time.
	rebuild time.Duration
}

// begin sets the first possible teardown after a time, and returns it. The morning stays far away until end is called.
func (n *night) begin(after time.Time) time.Time {
	n.teardown = nextMinute(after)
	n.readyBy = n.teardown.Add(12 * time.Hour)
	return n.teardown
}

// end lets the rebuild start within a second after a time, and returns that time.
func (n *night) end(start time.Time) time.Time {
	back := start.Add(n.rebuild)
	n.readyBy = nextMinute(back.Add(leastMargin))
	n.margin = n.readyBy.Sub(back).Truncate(time.Second)
	return start
}

func nextMinute(after time.Time) time.Time { return after.Truncate(time.Minute).Add(time.Minute) }

// spec returns a schedule that has this night every day.
func (n *night) spec(plan v1beta1.PlanReference) v1beta1.RecoveryScheduleSpec {
	daily := func(at time.Time) v1beta1.CronExpression { return v1beta1.CronExpression(at.UTC().Format("15:04")) }
	return v1beta1.RecoveryScheduleSpec{
		PlanRef: &plan, TimeZone: "UTC",
		Teardown: &v1beta1.TeardownTimes{Cron: daily(n.teardown)},
		Rebuild:  &v1beta1.RebuildTimes{ReadyBy: daily(n.readyBy), Margin: &v1beta1.Duration{Duration: n.margin}},
	}
}

// setTime writes the schedule with the time that choose sets, and returns that time. A schedule ignores a time that passed
// before the controller read it, so a busy machine gets a later one.
func (d *Demo) setTime(ctx context.Context, choose func(after time.Time) time.Time) (time.Time, error) {
	for ahead := lead; ; ahead *= 2 {
		due := choose(d.Clock.Now().Add(ahead))
		_, err := controllerutil.CreateOrPatch(ctx, d.Client, d.schedule, func() error {
			d.schedule.Spec = d.night.spec(d.planRef())
			return nil
		})
		if err != nil {
			return due, fmt.Errorf("write RecoverySchedule %s: %w", d.schedule.Name, err)
		}
		read, err := await(ctx, d, "the controller", time.Time{}, &v1beta1.RecoveryScheduleList{}, func(s *v1beta1.RecoverySchedule) bool {
			return s.Status.Since != nil && s.Status.ObservedGeneration == d.schedule.Generation
		})
		if err != nil || read.Status.Since.Time.Before(due) {
			return due, err
		}
	}
}

func (d *Demo) tearDown(ctx context.Context) (Result, error) {
	d.night.rebuild = d.results[0].Took
	d.schedule = &v1beta1.RecoverySchedule{ObjectMeta: d.named("nights")}
	due, err := d.setTime(ctx, d.night.begin)
	if err != nil {
		return Result{}, err
	}
	d.announce("a RecoverySchedule deletes the cluster at %s.", d.timeOfDay(due))
	run, err := d.scheduled(ctx, v1beta1.OperationTeardown, due)
	if err != nil {
		return Result{}, err
	}
	result, err := d.follow(ctx, run)
	result.Remark = "deleted on schedule"
	return result, err
}

func (d *Demo) badCommit(context.Context) (Result, error) {
	var err error
	if d.bad, err = d.Sandbox.Push(true); err != nil {
		return Result{}, fmt.Errorf("push a commit: %w", err)
	}
	d.announce("meanwhile, commit %.12s was pushed. It does not render.", d.bad)
	return Result{}, nil
}

func (d *Demo) bringBack(ctx context.Context) (Result, error) {
	due, err := d.setTime(ctx, d.night.end)
	if err != nil {
		return Result{}, err
	}
	d.announce("the schedule has it back by %s, from the last recovery point.", d.timeOfDay(d.night.readyBy))
	run, err := d.scheduled(ctx, v1beta1.OperationRebuild, due)
	if err != nil {
		return Result{}, err
	}
	result, err := d.follow(ctx, run)
	if err != nil {
		return Result{}, err
	}
	result.Remark = morningRemark(result.Run, d.night.readyBy)
	if _, err := d.Sandbox.Push(false); err != nil {
		return Result{}, fmt.Errorf("revert commit %.12s: %w", d.bad, err)
	}
	return result, nil
}

// scheduled returns the run that the schedule creates when it is due.
func (d *Demo) scheduled(ctx context.Context, operation v1beta1.Operation, due time.Time) (*v1beta1.RecoveryRun, error) {
	return d.awaitRun(ctx, "the schedule", due, func(spec v1beta1.RecoveryRunSpec) bool {
		return spec.Schedule != nil && spec.Schedule.UID == d.schedule.UID && spec.Operation == operation
	})
}
