package controller

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules"
)

// The conditions of a schedule, in addition to Ready.
const (
	// conditionConsistent is False when the schedule has a likely mistake, for example a plan that
	// is in two schedules, or teardowns without rebuilds.
	conditionConsistent = "Consistent"
	// conditionCalendar is False when the calendar cannot be read.
	conditionCalendar = "CalendarRead"
)

// condition sets a condition.
func (p *schedulePass) condition(kind string, ok bool, reason, message string) {
	status := metav1.ConditionTrue
	if !ok {
		status = metav1.ConditionFalse
	}
	meta.SetStatusCondition(&p.schedule.Status.Conditions, metav1.Condition{
		Type: kind, Status: status, Reason: reason, Message: message, ObservedGeneration: p.schedule.Generation,
		LastTransitionTime: metav1.NewTime(p.now),
	})
}

// inactive sets the status of a schedule that starts no runs.
func (p *schedulePass) inactive(reason, message string) {
	meta.RemoveStatusCondition(&p.schedule.Status.Conditions, conditionConsistent)
	unobserve(p.schedule.Namespace, p.schedule.Name)
	p.condition(v1beta1.ConditionReady, false, reason, message)
	upcoming{}.into(&p.schedule.Status)
}

func (p *schedulePass) ready(ctx context.Context, plans []*v1beta1.RecoveryPlan) error {
	if skew := p.skews.first(client.ObjectKeyFromObject(p.schedule)); skew != "" {
		p.condition(v1beta1.ConditionReady, false, v1beta1.ReasonClocksDiffer, skew)
	} else if len(plans) == 0 {
		p.condition(v1beta1.ConditionReady, false, v1beta1.ReasonPlanNotFound,
			"no plan matches the schedule; correct spec.planRef or spec.planSelector")
	} else {
		p.condition(v1beta1.ConditionReady, true, v1beta1.ReasonAsExpected, "the schedule applies to "+text.Count(len(plans), "plan"))
	}
	mistake, err := p.inconsistency(ctx, plans)
	if err != nil {
		return err
	}
	if mistake != "" {
		p.condition(conditionConsistent, false, v1beta1.ReasonInconsistent, mistake)
	} else {
		p.condition(conditionConsistent, true, v1beta1.ReasonAsExpected, "no problems found")
	}
	return nil
}

// inconsistency returns a likely mistake of the schedule; empty if it finds none.
func (p *schedulePass) inconsistency(ctx context.Context, plans []*v1beta1.RecoveryPlan) (string, error) {
	plan, other, err := p.overlap(ctx, plans)
	if err != nil {
		return "", err
	}
	if plan != "" {
		return fmt.Sprintf("plan %s is also in schedule %s; both apply", plan, other), nil
	}
	if p.table.Has(v1beta1.DirectionTeardown) && !p.table.Has(v1beta1.DirectionRebuild) {
		return "the schedule deletes clusters and never rebuilds them. Is spec.rebuild missing?", nil
	}
	if clash := p.table.Clash(p.now); clash != "" {
		return clash, nil
	}
	if p.beyond > 0 {
		return fmt.Sprintf("the schedule selects %d plans too many (maximum: %d). "+
			"It ignores the last ones by name; add another schedule for them", p.beyond, schedules.MaxPlans), nil
	}
	return "", nil
}

// overlap returns a plan that another schedule selects too. It only reads schedules for which this
// is possible.
func (p *schedulePass) overlap(ctx context.Context, plans []*v1beta1.RecoveryPlan) (plan, other string, err error) {
	keys := []string{anyPlan}
	for _, plan := range plans {
		keys = append(keys, plan.Name)
	}
	for _, key := range keys {
		others := &v1beta1.RecoveryScheduleList{}
		forPlan := client.MatchingFields{indexPlan: key}
		err := p.Client.List(ctx, others, client.InNamespace(p.schedule.Namespace), forPlan, client.UnsafeDisableDeepCopy)
		if err != nil {
			return "", "", fmt.Errorf("list the schedules: %w", err)
		}
		if plan, other := schedules.Overlap(p.schedule, others.Items, plans); plan != "" {
			return plan, other, nil
		}
	}
	return "", "", nil
}

func (p *schedulePass) calendarState(err error) {
	if p.schedule.Spec.Calendar == nil {
		meta.RemoveStatusCondition(&p.schedule.Status.Conditions, conditionCalendar)
		return
	}
	if err != nil {
		p.condition(conditionCalendar, false, v1beta1.ReasonFailed, err.Error())
		return
	}
	p.condition(conditionCalendar, true, v1beta1.ReasonAsExpected, "the calendar was read")
}

// upcoming is when the next teardown, rebuild and drill of any plan is due.
type upcoming map[v1beta1.Direction]time.Time

func (u upcoming) add(table *schedules.Timetable, seen schedules.Observed) {
	if at, ok := table.NextTeardown(seen); ok {
		u[v1beta1.DirectionTeardown] = deadline.Earlier(u[v1beta1.DirectionTeardown], at)
	}
	for _, d := range []v1beta1.Direction{v1beta1.DirectionRebuild, v1beta1.DirectionDrill} {
		if due, ok := table.NextOf(d, seen.Now, seen.Pace); ok {
			u[d] = deadline.Earlier(u[d], due.Start)
		}
	}
}

func (u upcoming) into(status *v1beta1.RecoveryScheduleStatus) {
	at := func(d v1beta1.Direction) *metav1.Time {
		if u[d].IsZero() {
			return nil
		}
		t := metav1.NewTime(u[d].UTC().Truncate(time.Second))
		return &t
	}
	status.NextTeardown, status.NextRebuild = at(v1beta1.DirectionTeardown), at(v1beta1.DirectionRebuild)
	status.NextDrill = at(v1beta1.DirectionDrill)
}
