package main

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules"
)

func newSnoozeCommand(t terminal, a *access) *cobra.Command {
	var reason string
	var length time.Duration
	cmd := &cobra.Command{
		Use:   "snooze PLAN --for 2h --reason WHY",
		Short: "Delay a scheduled teardown",
		Long: `Delay the next scheduled teardown of a cluster. --for counts from now; spec.maxSnooze of the
schedule limits it.

The teardown runs when the snooze ends, unless the next rebuild is due. To end the snooze early:
kubectl delete hold NAME`,
		Args: oneArg("the name of a plan. List plans: refloat get plans"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if reason = strings.TrimSpace(reason); reason == "" || length <= 0 {
				return usageError("--for and --reason are required, e.g. --for 2h --reason \"load test\"")
			}
			c, namespace, err := a.connect()
			if err != nil {
				return err
			}
			plan, err := findPlan(cmd.Context(), c, namespace, args[0], "")
			if err != nil {
				return err
			}
			return snooze(cmd.Context(), t, c, plan, length, reason)
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "reason, shown to other users")
	durationVar(cmd.Flags(), &length, "for", 0, "how long")
	return cmd
}

// snoozable is the next scheduled teardown of a plan and how long it can be delayed.
type snoozable struct {
	schedule string // empty if no schedule deletes the cluster
	due      time.Time
	limit    time.Duration
}

// latest returns until when the teardown can be delayed.
func (s snoozable) latest() time.Time { return s.due.Add(s.limit) }

func snooze(ctx context.Context, t terminal, c client.Client, plan *v1alpha1.RecoveryPlan, length time.Duration, reason string) error {
	now := time.Now()
	may, err := snoozableBy(ctx, c, plan, now)
	if err != nil {
		return err
	}
	until := now.Add(length)
	if may.schedule == "" {
		say(t.Err, "no schedule deletes cluster %s. It is protected until the hold ends", plan.Spec.Cluster.Name)
	} else if until.After(may.latest()) {
		return usageError("too long: the teardown of schedule %s can be delayed by at most %s (until %s)",
			may.schedule, text.Duration(may.limit), localTime(may.latest()))
	}
	hold := &v1alpha1.Hold{ObjectMeta: metav1.ObjectMeta{Namespace: plan.Namespace, GenerateName: plan.Name + "-snooze-"}}
	hold.Spec = v1alpha1.HoldSpec{PlanRef: &v1alpha1.PlanReference{Name: plan.Name}, Until: &metav1.Time{Time: until}, Reason: reason}
	return createHold(ctx, t, c, hold, "cluster "+plan.Spec.Cluster.Name+" is protected")
}

// snoozableBy checks all schedules of a plan. The strictest limit applies.
func snoozableBy(ctx context.Context, c client.Client, plan *v1alpha1.RecoveryPlan, now time.Time) (snoozable, error) {
	var may snoozable
	list := &v1alpha1.RecoveryScheduleList{}
	if err := c.List(ctx, list, inNamespace(plan.Namespace)); err != nil {
		return may, explain(err, "list the schedules")
	}
	runs := &v1alpha1.RecoveryRunList{}
	if err := c.List(ctx, runs, inNamespace(plan.Namespace)); err != nil {
		return may, explain(err, "list the runs")
	}
	for i := range list.Items {
		s := &list.Items[i]
		selects, err := schedules.Selector(&s.Spec)
		if err != nil || s.Spec.Teardown == nil || s.Spec.Suspend || !selects(plan) {
			continue
		}
		due, ok := queuedTeardown(s, plan, runs.Items)
		if !ok {
			due, ok = teardownOf(s, plan, now)
		}
		one := snoozable{schedule: s.Name, due: due, limit: schedules.MaxSnooze(&s.Spec)}
		if ok && (may.schedule == "" || one.latest().Before(may.latest())) {
			may = one
		}
	}
	return may, nil
}

// queuedTeardown returns the scheduled time of a queued teardown, if there is one.
func queuedTeardown(s *v1alpha1.RecoverySchedule, plan *v1alpha1.RecoveryPlan, runs []v1alpha1.RecoveryRun) (time.Time, bool) {
	for i := range runs {
		run := &runs[i]
		by := run.Spec.Schedule
		if by != nil && by.UID == s.UID && run.Spec.PlanRef.Name == plan.Name && run.Spec.Operation == v1alpha1.OperationTeardown &&
			run.Status.StartedAt == nil && run.Status.FinishedAt == nil {
			return by.Due.Time, true
		}
	}
	return time.Time{}, false
}

// inGrace limits how long ago a delayed teardown was due.
const inGrace = 8 * 24 * time.Hour

// teardownOf returns the teardown that a snooze now applies to: a delayed one, or the next one.
func teardownOf(s *v1alpha1.RecoverySchedule, plan *v1alpha1.RecoveryPlan, now time.Time) (time.Time, bool) {
	table, err := schedules.Compile(&s.Spec, nil)
	if err != nil {
		return time.Time{}, false
	}
	pace, _ := table.PaceOf(s, plan, nil)
	for _, known := range s.Status.Plans {
		if p := known.Postponed; known.Name == plan.Name && p != nil && p.Operation == v1alpha1.DirectionTeardown {
			if due, ok := table.LastOf(v1alpha1.DirectionTeardown, now.Add(-inGrace), now, pace); ok {
				return due.Start, true
			}
		}
	}
	due, ok := table.NextOf(v1alpha1.DirectionTeardown, now, pace)
	return due.Start, ok
}
