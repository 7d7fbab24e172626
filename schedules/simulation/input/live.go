package input

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/calendar"
	"github.com/refloat-dev/refloat/schedules/simulation"
	"github.com/refloat-dev/refloat/schedules/tzdb"
)

// InvalidError means that a schedule is missing or cannot be simulated as it is.
type InvalidError struct{ error }

// Unwrap returns the reason.
func (e InvalidError) Unwrap() error { return e.error }

func invalid(format string, args ...any) error { return InvalidError{fmt.Errorf(format, args...)} }

// FromCluster reads a schedule, its plans, their history and their holds from the management cluster.
// down reports whether the cluster of a plan is known not to exist. An error is an InvalidError,
// or one of the client.
func FromCluster(ctx context.Context, c client.Reader, key client.ObjectKey, o Options, down func(*v1alpha1.RecoveryPlan) bool, now time.Time) ([]simulation.Schedule, error) {
	schedule, err := readSchedule(ctx, c, key.Namespace, key.Name)
	if err != nil {
		return nil, err
	}
	exceptions, err := fetchCalendar(ctx, c, schedule, o)
	if err != nil {
		return nil, err
	}
	table, err := compileWith(&schedule.Spec, exceptions)
	if err != nil {
		return nil, invalid("RecoverySchedule %s: %w", key, err)
	}
	sayOtherZones(o, schedule, table.Zone())
	plans, err := plansOf(ctx, c, schedule)
	if err != nil {
		return nil, err
	}
	runs := &v1alpha1.RecoveryRunList{}
	if err := c.List(ctx, runs, client.InNamespace(key.Namespace)); err != nil {
		return nil, fmt.Errorf("list the runs: %w", err)
	}
	one := simulation.Schedule{Name: key.Name, Spec: &schedule.Spec, Timetable: table}
	for i := range plans {
		pace, _ := table.PaceOf(schedule, &plans[i], runs.Items)
		one.Plans = append(one.Plans, simulation.Plan{Name: plans[i].Name, Pace: pace, Object: &plans[i], Postponed: postponed(schedule, &plans[i])})
	}
	if err := addHolds(ctx, c, plans, one.Plans, down, now); err != nil {
		return nil, err
	}
	switch {
	case len(plans) == 0 && len(o.Plans) > 0:
		one.Plans = o.named(table, schedule)
	case len(plans) == 0:
		o.Say("warning: schedule %s matches no plan in namespace %s. To preview it: --plan NAME", key.Name, key.Namespace)
	}
	return []simulation.Schedule{one}, nil
}

// sayOtherZones warns if the controller has other time zone data than this machine.
func sayOtherZones(o Options, schedule *v1alpha1.RecoverySchedule, zone *time.Location) {
	there, here := schedule.Status.TimeZoneData, tzdb.Current().OriginOf(zone.String()).Version
	if zone != time.UTC && there != "" && there != here {
		o.Say("warning: the controller uses time zone data %s, and this simulation uses %s. The times may differ", there, here)
	}
}

// postponed returns the delayed time of a plan; nil if there is none.
func postponed(schedule *v1alpha1.RecoverySchedule, plan *v1alpha1.RecoveryPlan) *v1alpha1.Postponement {
	for i := range schedule.Status.Plans {
		if known := &schedule.Status.Plans[i]; known.UID == plan.UID {
			return known.Postponed
		}
	}
	return nil
}

// addHolds adds the current holds of the plans, and whether their clusters exist.
func addHolds(ctx context.Context, c client.Reader, plans []v1alpha1.RecoveryPlan, simulated []simulation.Plan, down func(*v1alpha1.RecoveryPlan) bool, now time.Time) error {
	if len(plans) == 0 {
		return nil
	}
	holds := &v1alpha1.HoldList{}
	if err := c.List(ctx, holds, client.InNamespace(plans[0].Namespace)); err != nil {
		return fmt.Errorf("list the holds: %w", err)
	}
	for i := range plans {
		one := &simulated[i]
		for j := range holds.Items {
			h := &holds.Items[j]
			if !h.Covers(h.Namespace, map[string]bool{one.Name: true}) || !h.InForce(now) {
				continue
			}
			hold := schedules.HoldOf(h)
			if h.Spec.Until == nil { // assume that it is not deleted
				hold.Until = now.AddDate(10, 0, 0)
			}
			one.Holds = append(one.Holds, hold)
		}
		if len(one.Holds) == 0 && plans[i].Annotations[schedules.AnnotationSnooze] == "" {
			continue
		}
		one.State = schedules.Up // also if the user cannot read clusters: a hold usually means that there is one
		if down(&plans[i]) {
			one.State = schedules.Down
		}
	}
	return nil
}

// fetchCalendar returns the calendar of a schedule from the management cluster.
func fetchCalendar(ctx context.Context, c client.Reader, schedule *v1alpha1.RecoverySchedule, o Options) (*calendar.Calendar, error) {
	spec := schedule.Spec.Calendar
	if spec == nil || o.Calendar != nil {
		parsed, err := o.replacing(spec)
		if err != nil {
			return nil, invalid("%w", err)
		}
		return parsed, nil
	}
	ref := spec.ExceptConfigMapRef
	if ref == nil {
		return nil, invalid("spec.calendar is a URL. Download it and use --calendar FILE")
	}
	held := &corev1.ConfigMap{}
	err := c.Get(ctx, client.ObjectKey{Namespace: schedule.Namespace, Name: ref.Name}, held)
	if apierrors.IsNotFound(err) {
		return nil, invalid("ConfigMap %q of spec.calendar not found in namespace %s", ref.Name, schedule.Namespace)
	}
	if err != nil {
		return nil, fmt.Errorf("read the calendar: %w", err)
	}
	parsed, err := parseCalendar(held, ref)
	if err != nil {
		return nil, invalid("%w", err)
	}
	return parsed, nil
}

func readSchedule(ctx context.Context, c client.Reader, namespace, name string) (*v1alpha1.RecoverySchedule, error) {
	schedule := &v1alpha1.RecoverySchedule{}
	err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, schedule)
	if apierrors.IsNotFound(err) {
		return nil, invalid("schedule %q not found in namespace %q. List schedules: refloat get schedules", name, namespace)
	}
	if err != nil {
		return nil, fmt.Errorf("read the schedule: %w", err)
	}
	return schedule, nil
}

// plansOf returns the plans of a schedule.
func plansOf(ctx context.Context, c client.Reader, schedule *v1alpha1.RecoverySchedule) ([]v1alpha1.RecoveryPlan, error) {
	selects, err := schedules.Selector(&schedule.Spec)
	if err != nil {
		return nil, invalid("RecoverySchedule %s: %w", schedule.Name, err)
	}
	list := &v1alpha1.RecoveryPlanList{}
	if err := c.List(ctx, list, client.InNamespace(schedule.Namespace)); err != nil {
		return nil, fmt.Errorf("list the plans: %w", err)
	}
	var plans []v1alpha1.RecoveryPlan
	for i := range list.Items {
		if selects(&list.Items[i]) {
			plans = append(plans, list.Items[i])
		}
	}
	return plans, nil
}
