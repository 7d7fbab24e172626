package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules"
)

// act carries out a decision. It has one effect.
func (p *planPass) act(ctx context.Context, d schedules.Decision) error {
	plan, seen := p.plan, &p.seen
	switch d.Action {
	case schedules.Request:
		return p.requestRun(ctx, d)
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
		return p.look(d)
	case schedules.Notify:
		seen.Notified = p.table.NoticeOf(d)
		d.Message += fmt.Sprintf(". To keep it: refloat snooze %s -n %s --for 2h", plan.Name, plan.Namespace)
		p.reports = append(p.reports, func() {
			p.Recorder.Eventf(plan, p.schedule, corev1.EventTypeNormal, v1beta1.ReasonTeardownNear, "Notify",
				"schedule %s: %s", p.schedule.Name, d.Message)
		})
		return nil
	}
	return fmt.Errorf("unknown action %s", d.Action)
}

// requestRun creates the run for a scheduled time. Its name ensures that there is only one.
func (p *planPass) requestRun(ctx context.Context, d schedules.Decision) error {
	me, err := p.me.Ask(ctx, p.Client)
	if err != nil {
		return err
	}
	run := p.runFor(d)
	last := p.seen.Rebuild
	repeats := d.Due.Operation == v1beta1.DirectionRebuild && last != nil && last.Nominal == run.Spec.Schedule.Nominal
	if repeats && last.FallbackCause != "" && !p.seen.Fixed { // after a fix, the run tries the current commit
		run.Spec.Skipped = &v1beta1.SkippedCommit{Commit: last.Commit, Message: last.FallbackCause}
	}
	run.Spec.RequestedBy = me // approvals only count from another user
	err = p.Client.Create(ctx, run)
	if apierrors.IsAlreadyExists(err) {
		err = p.ours(ctx, run)
	}
	if err != nil {
		return fmt.Errorf("create run %s: %w", run.Name, err)
	}
	p.result(d.Requested(run.Name, p.seen.Now))
	if d.Due.Operation == v1beta1.DirectionDrill {
		p.seen.Drilling = p.busyOf(run)
	} else {
		p.seen.Busy = p.busyOf(run)
	}
	return nil
}

// maxAuthors is the limit of ScheduledTime.Authors.
const maxAuthors = 17

// runFor returns the run for a scheduled time. It deletes only the Cluster that exists now, so it keeps one that a user
// creates before it starts.
func (p *planPass) runFor(d schedules.Decision) *v1beta1.RecoveryRun {
	due, schedule, plan := d.Due, p.schedule, p.plan
	requested := &v1beta1.ScheduledTime{
		Name:        schedule.Name,
		UID:         schedule.UID,
		Nominal:     due.Nominal.String(),
		Due:         metav1.NewMicroTime(due.Start),
		Concurrency: schedules.Concurrency(&schedule.Spec),
		Priority:    schedule.Spec.Priority,
		Timetable:   schedule.Status.Timetable,
	}
	if schedule.Annotations[keys.AnnotationChangedBy] != "" { // an earlier author must not pass for the last one
		requested.Authors = v1beta1.Authors(schedule.Annotations)
		if due.WokenBy != "" { // otherwise, one user could both cause and approve a teardown
			authors := slices.Insert(requested.Authors, 1, due.WokenBy)
			requested.Authors = authors[:min(len(authors), maxAuthors)]
		}
	}
	if !d.StartBy.IsZero() {
		requested.StartBy = new(schedules.Micro(d.StartBy))
	}
	if !due.ReadyBy.IsZero() {
		requested.ReadyBy = new(metav1.NewTime(due.ReadyBy))
	}
	return &v1beta1.RecoveryRun{
		Namespace: plan.Namespace, Name: schedules.RunName(schedule.UID, plan.Name, due, d.Attempt),
		Labels: map[string]string{keys.LabelSchedule: string(schedule.UID)},
		Spec: v1beta1.RecoveryRunSpec{
			PlanRef: v1beta1.PlanReference{Name: plan.Name}, Operation: v1beta1.Operation(due.Operation),
			Expect:   v1beta1.Expectation{Cluster: plan.Spec.Cluster.Name, ClusterUID: p.seen.ClusterUID},
			Reason:   fmt.Sprintf("schedule %s, %s %s", schedule.Name, due.Nominal, p.table.Zone()),
			Schedule: requested,
		},
	}
}

func (p *planPass) ours(ctx context.Context, want *v1beta1.RecoveryRun) error {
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
func (p *planPass) look(d schedules.Decision) error {
	if p.looks == nil {
		p.seen.Use = &schedules.Use{}
		return nil
	}
	reason, err := p.looks.take(client.ObjectKeyFromObject(p.schedule), p.plan, *p.schedule.Spec.Teardown.InUse, d.Due.Nominal.String())
	if errors.Is(err, errLooking) {
		return err
	}
	if err != nil {
		p.warn(v1beta1.ReasonUnknown, "cannot check whether the cluster is in use, so it counts as not in use: %v", err)
	}
	p.seen.Use = &schedules.Use{Reason: reason}
	return nil
}

// result records the result of a scheduled time, with an event if it is unusual.
func (p *planPass) result(handled schedules.Handled) {
	t := handled.Record()
	p.seen.Record(t)
	p.reports = append(p.reports, func() { observeHandled(p.schedule, handled) })
	switch t.Outcome {
	case v1beta1.OutcomeMissed:
		p.warn(v1beta1.ReasonTimeMissed, "%s of %s missed: %s", t.Operation, t.Nominal, t.Message)
	case v1beta1.OutcomeSkipped, v1beta1.OutcomeSuperseded:
		p.event(corev1.EventTypeNormal, v1beta1.ReasonTimeSkipped, "%s of %s skipped: %s", t.Operation, t.Nominal, t.Message)
	}
}

// reportNews counts how long the cluster was down, and warns about each run that could not start in time.
func (p *planPass) reportNews(news schedules.News) {
	p.reports = append(p.reports, func() { observeNews(p.schedule, p.plan, news) })
	for _, t := range news.Missed {
		p.warn(v1beta1.ReasonTimeMissed, "%s of %s missed: run %s could not start in time. Details: refloat why %[3]s",
			t.Operation, t.Nominal, t.Run)
	}
}

func (p *planPass) warn(reason, format string, args ...any) {
	p.event(corev1.EventTypeWarning, reason, format, args...)
}

func (p *planPass) event(kind, reason, format string, args ...any) {
	note := text.Shorten(fmt.Sprintf(format, args...), maxNote)
	p.reports = append(p.reports, func() { p.Recorder.Eventf(p.plan, p.schedule, kind, reason, "Schedule", "%s", note) })
}

// maxNote is the maximum length of an event's note in bytes, with some reserve.
const maxNote = 1000
