package request

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules"
)

// Unsnoozed is the result of ending the snoozes of one plan.
type Unsnoozed struct {
	// Deleted has the names of the deleted holds.
	Deleted []string
	// Message tells the user the effect.
	Message string
}

// Unsnooze ends the snoozes of plans of one namespace, as far as the user may. It leaves all other
// holds alone. With an error it returns what it did. Messages use the time zone of now.
func Unsnooze(ctx context.Context, c client.Client, now time.Time, plans ...*v1beta1.RecoveryPlan) ([]Unsnoozed, error) {
	if len(plans) == 0 {
		return nil, nil
	}
	a, err := readAgenda(ctx, c, plans[0].Namespace)
	if err != nil {
		return nil, err
	}
	var all []Unsnoozed
	var failed error
	for _, plan := range plans {
		snoozes, others := holdsOf(plan, a.holds.Items, now)
		var one Unsnoozed
		for _, hold := range snoozes {
			if err := deleteHold(ctx, c, hold); err != nil {
				one.Message = "cluster " + plan.Spec.Cluster.Name + " is still snoozed"
				failed = cmp.Or(failed, err)
				continue
			}
			one.Deleted = append(one.Deleted, hold.Name)
		}
		one.Message = cmp.Or(one.Message, a.afterUnsnooze(plan, len(snoozes) > 0, others, now))
		all = append(all, one)
	}
	return all, failed
}

// holdsOf returns the holds that apply to a plan now: its snoozes, and the others.
func holdsOf(plan *v1beta1.RecoveryPlan, holds []v1beta1.Hold, now time.Time) (snoozes, others []*v1beta1.Hold) {
	names := map[string]bool{plan.Name: true}
	for i := range holds {
		switch hold := &holds[i]; {
		case !hold.InForce(now) || !hold.Covers(plan.Namespace, names):
		case schedules.HoldOf(hold).Snooze:
			snoozes = append(snoozes, hold)
		case !schedules.HoldOf(hold).Sleep:
			others = append(others, hold)
		}
	}
	return snoozes, others
}

// afterUnsnooze says what happens to a cluster next.
func (a *agenda) afterUnsnooze(plan *v1beta1.RecoveryPlan, ended bool, others []*v1beta1.Hold, now time.Time) string {
	cluster := "cluster " + plan.Spec.Cluster.Name
	message := cluster + " is no longer snoozed"
	if !ended {
		message = cluster + " is not snoozed"
	}
	switch first, _ := a.teardowns(plan, now); {
	case len(others) > 0:
		return fmt.Sprintf("%s; hold %s still applies: %s", message, others[0].Name, others[0].Spec.Reason)
	case first.Schedule == "" || !ended:
		return message
	case first.Due.After(now):
		return message + "; its next teardown is " + text.Time(first.Due.In(now.Location()))
	}
	return message + "; its delayed teardown is due now"
}
