package request

import (
	"context"
	"fmt"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// RefusedError says why a request is not allowed. Nothing was changed.
type RefusedError string

func (e RefusedError) Error() string { return string(e) }

// Snoozed is the result of a snooze for one plan.
type Snoozed struct {
	Hold *v1beta1.Hold
	// Teardown is the first scheduled teardown of the plan.
	Teardown Teardown
	// Message tells the user the effect.
	Message string
}

// Snooze delays the scheduled teardown of plans of one namespace, with one hold for each. If a
// schedule does not allow this for one of them, it creates no hold and returns a RefusedError. With
// other errors it returns the holds that it created. Messages use the time zone of now.
func Snooze(ctx context.Context, c client.Client, now, until time.Time, reason string, plans ...*v1beta1.RecoveryPlan) ([]Snoozed, error) {
	if len(plans) == 0 {
		return nil, nil
	}
	a, err := readAgenda(ctx, c, plans[0].Namespace)
	if err != nil {
		return nil, err
	}
	all := make([]Snoozed, len(plans))
	for i, plan := range plans {
		if all[i], err = a.snooze(plan, now, until, reason); err != nil {
			return nil, err
		}
	}
	for i, one := range all {
		if err := a.hold(ctx, c, now, one.Hold); err != nil {
			return all[:i], fmt.Errorf("create the hold of plan %s: %w", plans[i].Name, err)
		}
	}
	return all, nil
}

// snooze decides on the snooze of one plan.
func (a *agenda) snooze(plan *v1beta1.RecoveryPlan, now, until time.Time, reason string) (Snoozed, error) {
	at := func(t time.Time) string { return text.Time(t.In(now.Location())) }
	if !until.After(now) {
		return Snoozed{}, RefusedError("the end of the snooze, " + at(until) + ", is in the past")
	}
	first, strictest := a.teardowns(plan, now)
	if strictest.Schedule != "" && until.After(strictest.Latest()) {
		return Snoozed{}, RefusedError(fmt.Sprintf("too long: schedule %s can delay the teardown of plan %s by at most %s (until %s)",
			strictest.Schedule, plan.Name, text.Duration(strictest.Limit), at(strictest.Latest())))
	}
	hold := timedHold(plan, schedules.SnoozePrefix(plan.Name), until, reason)
	message := fmt.Sprintf("cluster %s is protected until %s", plan.Spec.Cluster.Name, at(until))
	switch caveat := a.caveat(plan); {
	case caveat != "": // no refusal, which would also leave the other plans of a selector unprotected
		message = caveat
	case first.Schedule == "":
		message += "; no schedule deletes it"
	case !until.After(first.Due):
		message = fmt.Sprintf("the snooze has no effect on the schedule: it ends %s, and cluster %s is not deleted before %s. "+
			"Choose a longer time: --for counts from now",
			at(until), plan.Spec.Cluster.Name, at(first.Due))
	}
	return Snoozed{Hold: hold, Teardown: first, Message: message}, nil
}

// ParseUntil returns the end of a snooze: a time in RFC 3339, or the next "23:00" or "Fri 23:00" in
// the time zone of now.
func ParseUntil(s string, now time.Time) (time.Time, error) {
	if at, err := time.Parse(time.RFC3339, s); err == nil {
		return at, nil
	}
	if times, err := cron.Parse(s); err == nil && strings.Count(s, ":") == 1 {
		if next, ok := times.Next(now.Location(), now); ok {
			return next.At, nil
		}
	}
	return time.Time{}, RefusedError(fmt.Sprintf(`%q is not a time such as 23:00, "Fri 23:00" or 2026-12-01T22:00:00Z`, s))
}
