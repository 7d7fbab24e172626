package request

import (
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/schedules"
)

// Teardown is the scheduled teardown that a snooze applies to.
type Teardown struct {
	// Schedule is empty if no schedule deletes the cluster.
	Schedule string
	// Due is in the past if the teardown is delayed, queued or in progress.
	Due time.Time
	// Limit is how long users may delay it.
	Limit time.Duration
}

// Latest returns until when the teardown can be delayed.
func (t Teardown) Latest() time.Time { return t.Due.Add(t.Limit) }

// agenda has the schedules, records, runs and holds of one namespace.
type agenda struct {
	schedules v1beta1.RecoveryScheduleList
	records   v1beta1.ClusterRecordList
	runs      v1beta1.RecoveryRunList
	holds     v1beta1.HoldList
}

func readAgenda(ctx context.Context, c client.Reader, namespace string) (*agenda, error) {
	a := &agenda{}
	if err := c.List(ctx, &a.schedules, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("list the schedules: %w", err)
	}
	if err := c.List(ctx, &a.records, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("list the cluster records: %w", err)
	}
	if err := c.List(ctx, &a.runs, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("list the runs: %w", err)
	}
	if err := c.List(ctx, &a.holds, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("list the holds: %w", err)
	}
	return a, nil
}

// teardowns returns the first teardown of all schedules of a plan, and the one with the strictest
// limit.
func (a *agenda) teardowns(plan *v1beta1.RecoveryPlan, now time.Time) (first, strictest Teardown) {
	for _, n := range a.nights(plan, now) {
		s := n.schedule
		due, ok := a.requestedTeardown(s, plan)
		if !ok {
			due, ok = n.teardown()
		}
		one := Teardown{Schedule: s.Name, Due: due, Limit: schedules.MaxSnooze(&s.Spec)}
		if ok && (first.Schedule == "" || one.Due.Before(first.Due)) {
			first = one
		}
		if ok && (strictest.Schedule == "" || one.Latest().Before(strictest.Latest())) {
			strictest = one
		}
	}
	return first, strictest
}

// unfinished returns the teardowns of a plan that are queued or in progress.
func (a *agenda) unfinished(plan *v1beta1.RecoveryPlan) (runs []*v1beta1.RecoveryRun) {
	for i := range a.runs.Items {
		run := &a.runs.Items[i]
		if run.Spec.PlanRef.Name == plan.Name && run.IsTeardown() && !run.Finished() {
			runs = append(runs, run)
		}
	}
	return runs
}

// requestedTeardown returns the scheduled time of an unfinished teardown, if the schedule has one.
func (a *agenda) requestedTeardown(s *v1beta1.RecoverySchedule, plan *v1beta1.RecoveryPlan) (time.Time, bool) {
	for _, run := range a.unfinished(plan) {
		if by := run.Spec.Schedule; by != nil && by.UID == s.UID {
			return by.Due.Time, true
		}
	}
	return time.Time{}, false
}

// caveat says why a new hold may not keep the cluster as it is; empty if it does.
func (a *agenda) caveat(plan *v1beta1.RecoveryPlan) string {
	for _, run := range a.unfinished(plan) {
		switch cluster := plan.Spec.Cluster.Name; {
		case consent.Leaves(run):
			return fmt.Sprintf("too late: run %s is already deleting cluster %s. To start it again afterward: refloat wake %s -n %s",
				run.Name, cluster, plan.Name, plan.Namespace)
		case run.Spec.Ignores(v1beta1.OverrideHolds):
			return fmt.Sprintf("the snooze does not stop run %s, which overrides holds and deletes cluster %s. "+
				"To stop it: refloat run cancel %[1]s -n %[3]s --reason WHY", run.Name, cluster, run.Namespace)
		case !teardown.Untouched(run):
			return fmt.Sprintf("run %s is already draining cluster %s, so load balancers and volumes may be gone. "+
				"To see whether the snooze stopped it: refloat why %[1]s", run.Name, cluster)
		}
	}
	return ""
}

// night is a schedule that deletes the cluster of a plan, with what it knows about the plan.
type night struct {
	schedule *v1beta1.RecoverySchedule
	table    *schedules.Timetable
	seen     schedules.Observed
}

// nights returns the schedules that delete the cluster of a plan.
func (a *agenda) nights(plan *v1beta1.RecoveryPlan, now time.Time) (all []night) {
	for i := range a.schedules.Items {
		s := &a.schedules.Items[i]
		table, err := schedules.Compile(&s.Spec, nil)
		if err != nil || !schedules.TearsDown(s, plan) {
			continue
		}
		var entry *v1beta1.ScheduleRecord
		for i := range a.records.Items {
			if record := &a.records.Items[i]; record.Name == plan.Spec.Cluster.Name {
				entry = record.Status.Schedule(s.Name, plan.UID)
			}
		}
		seen := table.Recall(s, plan, entry, now)
		for i := range a.holds.Items {
			if hold := &a.holds.Items[i]; hold.Covers(plan.Namespace, map[string]bool{plan.Name: true}) {
				seen.Holds = append(seen.Holds, schedules.HoldOf(hold))
			}
		}
		all = append(all, night{s, table, seen})
	}
	return all
}

// teardown returns the teardown that a snooze now applies to: a delayed one, or the next one.
func (n night) teardown() (time.Time, bool) {
	if p := n.seen.Postponed; p != nil && p.Operation == v1beta1.DirectionTeardown {
		return p.At.Add(n.seen.Pace.Jitter), true
	}
	if due, ok := n.table.OpenTeardown(n.seen); ok { // the controller has not recorded it yet
		return due.Start, true
	}
	due, ok := n.table.NextDue(v1beta1.DirectionTeardown, n.seen.Now, n.seen)
	return due.Start, ok
}
