package demo

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

const (
	// lead is the time to create the schedule. A schedule ignores times before its creation.
	lead = 3 * time.Second
	// asleep is the time from the start of the teardown to the start of the rebuild.
	asleep = 12 * time.Second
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
}

// shortestNight returns the first night that a schedule created now can have, for a cluster whose
// rebuild took the given time.
func shortestNight(now time.Time, rebuild time.Duration) night {
	teardown := nextMinute(now.Add(lead))
	back := teardown.Add(asleep + rebuild)
	readyBy := nextMinute(back.Add(leastMargin))
	return night{teardown: teardown, readyBy: readyBy, margin: readyBy.Sub(back).Truncate(time.Second)}
}

func nextMinute(after time.Time) time.Time { return after.Truncate(time.Minute).Add(time.Minute) }

// spec returns a schedule that has this night every day.
func (n night) spec(plan v1alpha1.PlanReference) v1alpha1.RecoveryScheduleSpec {
	daily := func(at time.Time) v1alpha1.CronExpression { return v1alpha1.CronExpression(at.UTC().Format("15:04")) }
	return v1alpha1.RecoveryScheduleSpec{
		PlanRef: &plan, TimeZone: "UTC",
		Teardown: &v1alpha1.TeardownTimes{Cron: daily(n.teardown)},
		Rebuild:  &v1alpha1.RebuildTimes{ReadyBy: daily(n.readyBy), Margin: &metav1.Duration{Duration: n.margin}},
	}
}

func (d *Demo) tearDown(ctx context.Context) (Result, error) {
	d.night = shortestNight(d.Clock.Now(), d.results[0].Took)
	d.schedule = &v1alpha1.RecoverySchedule{ObjectMeta: d.named("nights"), Spec: d.night.spec(d.planRef())}
	if err := d.Client.Create(ctx, d.schedule); err != nil {
		return Result{}, fmt.Errorf("create RecoverySchedule %s: %w", d.schedule.Name, err)
	}
	d.announce("a RecoverySchedule deletes the cluster at %s.", d.timeOfDay(d.night.teardown))
	run, err := d.scheduled(ctx, v1alpha1.OperationTeardown, d.night.teardown)
	if err == nil {
		err = d.pushDuring(ctx, run)
	}
	if err != nil {
		return Result{}, err
	}
	result, err := d.follow(ctx, run)
	result.Remark = "deleted on schedule"
	return result, err
}

// pushDuring pushes the bad commit as soon as the teardown has pinned the good one. Any later, the rebuild
// could come first on a slow machine.
func (d *Demo) pushDuring(ctx context.Context, teardown *v1alpha1.RecoveryRun) error {
	_, err := await(ctx, d, "the checks before the deletion", time.Time{}, &v1alpha1.RecoveryRunList{}, func(run *v1alpha1.RecoveryRun) bool {
		s := run.Status
		return run.UID == teardown.UID && (s.FinishedAt != nil || s.Pinned != nil && s.Pinned.Commit != "")
	})
	if err != nil {
		return err
	}
	if d.bad, err = d.Sandbox.Push(true); err != nil {
		return fmt.Errorf("push a commit: %w", err)
	}
	return nil
}

func (d *Demo) badCommit(context.Context) (Result, error) {
	d.announce("meanwhile, commit %.12s was pushed. It does not render.", d.bad)
	return Result{}, nil
}

func (d *Demo) bringBack(ctx context.Context) (Result, error) {
	d.announce("the schedule has it back by %s, from the last recovery point.", d.timeOfDay(d.night.readyBy))
	run, err := d.scheduled(ctx, v1alpha1.OperationRebuild, d.night.teardown.Add(asleep))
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
func (d *Demo) scheduled(ctx context.Context, operation v1alpha1.Operation, due time.Time) (*v1alpha1.RecoveryRun, error) {
	return d.awaitRun(ctx, "the schedule", due, func(spec v1alpha1.RecoveryRunSpec) bool {
		return spec.Schedule != nil && spec.Schedule.UID == d.schedule.UID && spec.Operation == operation
	})
}
