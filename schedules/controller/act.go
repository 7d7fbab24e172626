package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules"
)

// act carries out a decision. It has one effect.
func (p *pass) act(
	ctx context.Context,
	plan *v1beta1.RecoveryPlan,
	known *v1beta1.ScheduledPlan,
	seen *schedules.Observed,
	d schedules.Decision,
) error {
	switch d.Action {
	case schedules.Request:
		return p.requestRun(ctx, plan, known, seen, d)
	case schedules.Withdraw:
		if err := p.cancel(ctx, p.schedule.Namespace, d.Run, "schedule "+p.schedule.Name+": "+d.Message); err != nil {
			return err
		}
		if seen.Busy != nil && seen.Busy.Run == d.Run {
			seen.Busy.Cancelled = true
		}
		seen.Queued = slices.DeleteFunc(seen.Queued, func(b schedules.Busy) bool { return b.Run == d.Run })
		return nil
	case schedules.Locate:
		where, err := p.Elsewhere(ctx, plan)
		if err != nil {
			return fmt.Errorf("check whether another cluster is active: %w", err)
		}
		seen.Unlocated, seen.Elsewhere = false, where
		return nil
	case schedules.Look:
		return p.look(plan, seen, d)
	case schedules.Notify:
		known.Notified = p.table.NoticeOf(d)
		seen.Notified = known.Notified
		d.Message += fmt.Sprintf(". To keep it: refloat schedule snooze %s --for 2h --reason WHY", plan.Name)
		p.pendingEvents = append(p.pendingEvents, func() {
			p.Recorder.Eventf(plan, p.schedule, corev1.EventTypeNormal, v1beta1.ReasonTeardownNear, "Notify",
				"schedule %s: %s", p.schedule.Name, d.Message)
		})
		return nil
	}
	return fmt.Errorf("unknown action %s", d.Action)
}

// requestRun creates the run for a scheduled time. Its name ensures that there is only one.
func (p *pass) requestRun(
	ctx context.Context,
	plan *v1beta1.RecoveryPlan,
	known *v1beta1.ScheduledPlan,
	seen *schedules.Observed,
	d schedules.Decision,
) error {
	me, err := p.me.Ask(ctx, p.Client)
	if err != nil {
		return err
	}
	run := p.runFor(plan, seen.ClusterUID, d)
	for _, skipped := range seen.Skipped {
		if d.Due.Operation == v1beta1.DirectionRebuild && skipped.Nominal == run.Spec.Schedule.Nominal {
			run.Spec.Schedule.Skipped = skipped.Commit.DeepCopy()
		}
	}
	run.Spec.RequestedBy = me // approvals only count from another user
	err = p.Client.Create(ctx, run)
	if apierrors.IsAlreadyExists(err) {
		err = p.ours(ctx, run)
	}
	if err != nil {
		return fmt.Errorf("create run %s: %w", run.Name, err)
	}
	if down := seen.DownSince; !down.IsZero() && seen.State == schedules.Down && d.Due.Operation == v1beta1.DirectionRebuild {
		p.addSavedTime(p.now.Sub(down))
	}
	p.result(plan, known, seen, d.Due.Operation, d.Requested(run.Name, p.now))
	if d.Due.Operation == v1beta1.DirectionDrill {
		seen.Drilling = p.busyOf(run)
	} else {
		seen.Busy = p.busyOf(run)
	}
	return nil
}

// addSavedTime counts how long the cluster was down.
func (p *pass) addSavedTime(down time.Duration) {
	savedSeconds.WithLabelValues(p.schedule.Namespace, p.schedule.Name).Add(down.Seconds())
	total := down.Truncate(time.Second)
	if so := p.schedule.Status.Saved; so != nil {
		total += so.Duration
	}
	p.schedule.Status.Saved = &metav1.Duration{Duration: total}
}

// runFor returns the run for a scheduled time. It deletes only the Cluster that exists now, so it keeps one that a user
// creates before it starts.
func (p *pass) runFor(plan *v1beta1.RecoveryPlan, cluster types.UID, d schedules.Decision) *v1beta1.RecoveryRun {
	due, schedule := d.Due, p.schedule
	requested := &v1beta1.ScheduledTime{
		Name:           schedule.Name,
		UID:            schedule.UID,
		ChangedBy:      schedule.Annotations[keys.AnnotationChangedBy],
		Nominal:        due.Nominal.String(),
		Due:            metav1.NewMicroTime(due.Start),
		Concurrency:    schedules.Concurrency(&schedule.Spec),
		Priority:       schedule.Spec.Priority,
		Timetable:      schedule.Status.Timetable,
		EarlierAuthors: v1beta1.EarlierAuthors(schedule.Annotations),
	}
	if !d.StartBy.IsZero() {
		requested.StartBy = new(metav1.NewMicroTime(d.StartBy.UTC().Truncate(time.Microsecond)))
	}
	if !due.ReadyBy.IsZero() {
		requested.ReadyBy = new(metav1.NewTime(due.ReadyBy))
	}
	return &v1beta1.RecoveryRun{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: plan.Namespace, Name: schedules.RunName(schedule.UID, plan.Name, due, d.Attempt),
			Labels: map[string]string{keys.LabelSchedule: string(schedule.UID)},
		},
		Spec: v1beta1.RecoveryRunSpec{
			PlanRef: v1beta1.PlanReference{Name: plan.Name}, Operation: v1beta1.Operation(due.Operation),
			Expect:   v1beta1.Expectation{Cluster: plan.Spec.Cluster.Name, ClusterUID: cluster},
			Reason:   fmt.Sprintf("schedule %s, %s %s", schedule.Name, due.Nominal, p.table.Zone()),
			Schedule: requested,
		},
	}
}

func (p *pass) ours(ctx context.Context, want *v1beta1.RecoveryRun) error {
	run := &v1beta1.RecoveryRun{}
	err := p.Client.Get(ctx, client.ObjectKeyFromObject(want), run)
	if apierrors.IsNotFound(err) {
		return errors.New("it already exists, but is not in the cache yet")
	}
	if err != nil {
		return err
	}
	if run.Spec.Schedule == nil || run.Spec.Schedule.UID != p.schedule.UID {
		return errors.New("it already exists, and this schedule did not create it")
	}
	return nil
}

func (r *Reconciler) cancel(ctx context.Context, namespace, name, reason string) error {
	run := &v1beta1.RecoveryRun{}
	err := r.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, run)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read run %s: %w", name, err)
	}
	if run.Spec.Cancel != nil || run.Status.StartedAt != nil {
		return nil
	}
	run.Spec.Cancel = &v1beta1.Cancellation{Reason: reason}
	if err := r.Client.Update(ctx, run); err != nil {
		return fmt.Errorf("cancel run %s: %w", name, err)
	}
	return nil
}

// look checks whether the cluster is in use. If that is unknown, it counts as not in use.
func (p *pass) look(plan *v1beta1.RecoveryPlan, seen *schedules.Observed, d schedules.Decision) error {
	if p.looks == nil {
		seen.Use = &schedules.Use{}
		return nil
	}
	reason, err := p.looks.take(client.ObjectKeyFromObject(p.schedule), plan, *p.schedule.Spec.Teardown.InUse, d.Due.Nominal.String())
	if errors.Is(err, errLooking) {
		return err
	}
	if err != nil {
		p.warn(plan, v1beta1.ReasonUnknown, "cannot check whether the cluster is in use, so it counts as not in use: %v", err)
	}
	seen.Use = &schedules.Use{Reason: reason}
	return nil
}

// result records the result of a scheduled time, with an event if it is unusual.
func (p *pass) result(
	plan *v1beta1.RecoveryPlan,
	known *v1beta1.ScheduledPlan,
	seen *schedules.Observed,
	direction v1beta1.Direction,
	handledTime schedules.Handled,
) {
	record := handledTime.Record()
	seen.Record(direction, record)
	switch direction {
	case v1beta1.DirectionTeardown:
		known.Teardown = record
	case v1beta1.DirectionDrill:
		known.Drill = record
	default:
		known.Rebuild = record
	}
	observeHandled(p.schedule, handledTime)
	switch handledTime.Outcome {
	case v1beta1.OutcomeMissed:
		p.warn(plan, v1beta1.ReasonTimeMissed, "%s of %s missed: %s", direction, record.Nominal, handledTime.Message)
	case v1beta1.OutcomeSkipped, v1beta1.OutcomeSuperseded:
		p.say(plan, v1beta1.ReasonTimeSkipped, "%s of %s skipped: %s", direction, record.Nominal, handledTime.Message)
	}
}

func (p *pass) warn(plan *v1beta1.RecoveryPlan, reason, format string, args ...any) {
	p.event(plan, corev1.EventTypeWarning, reason, format, args...)
}

func (p *pass) say(plan *v1beta1.RecoveryPlan, reason, format string, args ...any) {
	p.event(plan, corev1.EventTypeNormal, reason, format, args...)
}

func (p *pass) event(plan *v1beta1.RecoveryPlan, kind, reason, format string, args ...any) {
	note := text.Shorten(fmt.Sprintf(format, args...), maxNote)
	p.pendingEvents = append(p.pendingEvents, func() { p.Recorder.Eventf(plan, p.schedule, kind, reason, "Schedule", "%s", note) })
}

// maxNote is the maximum length of an event's note in bytes, with some reserve.
const maxNote = 1000
