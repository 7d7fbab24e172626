package observe

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/decide"
	"github.com/refloat-dev/refloat/schedules"
)

// objections reads what can stop the run before its deletion is sent, which is later than the
// deletion is recorded.
func (r *Observer) objections(ctx context.Context, o *recovery.Observation, phase v1beta1.Phase) error {
	run := o.Run
	o.Run = decide.Unrecorded(*o)
	defer func() { o.Run = run }()
	known := *o
	return work.Parallel(ctx,
		func() error { return r.consent(ctx, o, phase) },
		func() (err error) { o.Marked, err = r.marked(ctx, known.Run, phase); return err },
		func() (err error) { o.Budgets, err = r.Budgets.Read(ctx, known, phase); return err },
		func() error { return r.Active.ObserveStandIn(ctx, o, phase) },
	)
}

// consent reads what users say about the deletion that the run is about to send.
func (r *Observer) consent(ctx context.Context, o *recovery.Observation, phase v1beta1.Phase) error {
	previous := o.Run.Status.Previous
	asks := phase == v1beta1.PhaseApproval || phase == v1beta1.PhaseFence && recovery.AskedUnfenced(o.Run)
	begun := previous == nil && phase != v1beta1.PhaseFence || recovery.DeletionRequested(o.Run)
	if !asks && (!recovery.Deletes(phase) || begun) {
		return nil
	}
	side := recovery.OutgoingSide(o.Run)
	planNames, err := r.PlanNamesOf(ctx, o.Run.Namespace, side.Plan, side.Cluster)
	if err != nil {
		return err
	}
	return work.Parallel(ctx,
		func() error { return r.outage(ctx, o, phase) },
		func() error { return r.holds(ctx, o, side.Cluster, planNames) },
		func() error {
			if a := o.Run.Status.Approval; !asks && (a == nil || a.ApprovedAt == nil) {
				return nil
			}
			return r.approvals(ctx, o)
		},
		func() error { return r.policies(ctx, o, asks) },
	)
}

// holds reads the holds for any plan of the cluster that the run deletes, also in the controller's
// namespace.
func (r *Observer) holds(ctx context.Context, o *recovery.Observation, cluster string, planNames map[string]bool) error {
	for _, in := range slices.Compact([]string{o.Run.Namespace, cmp.Or(r.System, o.Run.Namespace)}) {
		holds := &v1beta1.HoldList{}
		err := r.Pages(ctx, in, holds, func() {
			for _, hold := range holds.Items {
				if hold.Covers(o.Run.Namespace, planNames) || hold.Namespace == o.Run.Namespace && hold.Spec.Cluster == cluster {
					o.Holds = append(o.Holds, hold)
				}
			}
		})
		if err != nil {
			return err
		}
	}
	return r.limitSnoozes(ctx, o)
}

// limitSnoozes drops the snoozes and wakes of the run's plan once they have delayed a scheduled teardown for maxSnooze.
// Admission cannot see that limit. If the schedule is gone, they all stay.
func (r *Observer) limitSnoozes(ctx context.Context, o *recovery.Observation) error {
	by := o.Run.Spec.Schedule
	delays := func(h v1beta1.Hold) bool {
		return schedules.HoldOf(&h).Delays() && *h.Spec.PlanRef == o.Run.Spec.PlanRef
	}
	if by == nil || !o.Run.IsTeardown() || !slices.ContainsFunc(o.Holds, delays) {
		return nil
	}
	schedule := &v1beta1.RecoverySchedule{}
	if err := r.Reader.Get(ctx, client.ObjectKey{Namespace: o.Run.Namespace, Name: by.Name}, schedule); err != nil {
		return client.IgnoreNotFound(err)
	}
	same := schedule.UID == by.UID && schedule.Spec.Teardown != nil
	if same && o.Now.Sub(by.Due.Time) >= schedules.MaxSnooze(&schedule.Spec) {
		o.Holds = slices.DeleteFunc(o.Holds, delays)
	}
	return nil
}

func (r *Observer) approvals(ctx context.Context, o *recovery.Observation) error {
	approvals := &v1beta1.RunApprovalList{}
	return r.Pages(ctx, o.Run.Namespace, approvals, func() {
		for _, approval := range approvals.Items {
			if approval.Spec.RunRef.Name == o.Run.Name {
				o.Approvals = append(o.Approvals, approval)
			}
		}
	})
}

// schedule asks the schedule that requested a run whether it still wants it now. The schedule may
// have changed while no controller was running.
func (r *Observer) schedule(ctx context.Context, o *recovery.Observation) error {
	by := o.Run.Spec.Schedule
	switch {
	case o.Plan == nil || o.Run.DeletionTimestamp != nil:
		return nil
	case by == nil:
		return r.sleep(ctx, o)
	}
	schedule, err := r.scheduleOf(ctx, o)
	if err != nil {
		return fmt.Errorf("read schedule %s/%s: %w", o.Run.Namespace, by.Name, err)
	}
	if why := schedules.Unwanted(by, schedule, o.Plan); why != "" {
		o.Unwanted = fmt.Sprintf("schedule %s, which requested the run, %s", by.Name, why)
	}
	return nil
}

// sleep checks that a schedule would delete the cluster of a sleep anyway. Admission cannot see that, and developers
// must not delete other clusters.
func (r *Observer) sleep(ctx context.Context, o *recovery.Observation) error {
	if !schedules.IsSleep(o.Run) {
		return nil
	}
	all := &v1beta1.RecoveryScheduleList{}
	if err := r.Reader.List(ctx, all, client.InNamespace(o.Run.Namespace)); err != nil {
		return fmt.Errorf("list the schedules: %w", err)
	}
	if !slices.ContainsFunc(all.Items, func(s v1beta1.RecoverySchedule) bool { return schedules.TearsDown(&s, o.Plan) }) {
		o.Unwanted = "plan " + o.Plan.Name + " cannot sleep, because no active schedule has a teardown for it"
	}
	return nil
}

// scheduleOf returns the schedule of a run, which must not be changed; nil if there is none. Its status grows with the
// number of its plans, so the cache is used if it has the current spec, or if it leaves the run in the queue.
func (r *Observer) scheduleOf(ctx context.Context, o *recovery.Observation) (*v1beta1.RecoverySchedule, error) {
	by, schedule := o.Run.Spec.Schedule, &v1beta1.RecoverySchedule{}
	key := client.ObjectKey{Namespace: o.Run.Namespace, Name: by.Name}
	if r.Client.Get(ctx, key, schedule, client.UnsafeDisableDeepCopy) == nil && schedules.Unwanted(by, schedule, o.Plan) == "" {
		if o.Behind != "" {
			return schedule, nil
		}
		live := &metav1.PartialObjectMetadata{}
		live.SetGroupVersionKind(v1beta1.GroupVersion.WithKind("RecoverySchedule"))
		found := r.Reader.Get(ctx, key, live) == nil
		if found && live.UID == schedule.UID && live.Generation == schedule.Generation && live.DeletionTimestamp == nil {
			return schedule, nil
		}
	}
	schedule = &v1beta1.RecoverySchedule{}
	if err := r.Reader.Get(ctx, key, schedule); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return schedule, nil
}

// policies checks whether admission verifies the user names on which an approval or an override
// relies.
func (r *Observer) policies(ctx context.Context, o *recovery.Observation, asks bool) (err error) {
	a := o.Run.Status.Approval
	if len(o.Run.Spec.Overrides) > 0 || (consent.SecondPerson(o.Run) || a != nil) && (asks || a != nil && a.ApprovedAt != nil) {
		since := o.Run.CreationTimestamp.Time
		if o.Run.Spec.Proposal != nil || consent.Leaves(o.Run) { // who requested it does not matter any more
			since = time.Time{}
		}
		o.Unproven, err = admission.Unproven(ctx, r.Reader, since)
	}
	return err
}
