package destroyer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
	"github.com/refloat-dev/refloat/schedules"
)

// untilRestore is the time that a rebuild gets to reach its restore.
const untilRestore = time.Hour

func (d *Destroyer) lastBackup(ctx context.Context, a action.Attempt) (any, error) {
	m, err := rendering.Held(d.Work, a.Run.UID)
	if err != nil {
		return nil, err
	}
	until := recovery.DrainEnd(a.Run.Status.Deletion.Drain, recovery.DataTimeout(recovery.OutgoingPlan(a.Run)))
	bounded, cancel := context.WithTimeout(ctx, until.Sub(d.Clock.Now()))
	defer cancel()
	since := d.Clock.Now()
	tell := func(waiting string) { a.Tell(work.Progress{Waiting: waiting, Since: since, Until: until}) }
	record, err := d.backUp(bounded, a.Observation, m, tell)
	if _, final := errors.AsType[*data.Error](err); final || err != nil && errors.Is(bounded.Err(), context.DeadlineExceeded) {
		err = recovery.Faultf(v1beta1.ReasonNotBackedUp,
			"Cluster %s was not deleted, because its last backup failed: %s",
			a.Run.Status.Previous.Name, m.Rendered.Confidential.Scrub(err.Error()))
	}
	if err == nil && record != nil {
		d.Points.StoreData(ctx, a.Run)
	}
	return record, err
}

// backUp returns nil if the cluster has no data of its own.
func (d *Destroyer) backUp(
	ctx context.Context, o recovery.Observation, incoming *rendering.Result, tell func(string),
) (*data.Record, error) {
	run, previous := o.Run, o.Run.Status.Previous
	memory, err := d.FactsOf(run.Namespace, previous.Name).DataMemory(ctx)
	if err != nil || previous.Simulated {
		return nil, err
	}
	m, err := d.Checker.OutgoingManifests(ctx, run, incoming)
	if err != nil || m.Rendered.Data == nil {
		return nil, err
	}
	options := data.BackUpOptions{
		Attempt: fmt.Sprint(run.UID, run.Status.Deletion.Drain.StartedAt.UnixMicro()), Memory: ptr.Deref(memory, data.Memory{}),
		Next: data.Successor{
			Plan:     incoming.Rendered.Data,
			Promotes: recovery.FailsOver(run),
			Exists:   recovery.FailsOver(run) && run.Status.Failover.Standby,
		},
		Remember: func(ctx context.Context, taken data.Memory) error {
			if err := d.OwnsRun(ctx, o); err != nil {
				return err
			}
			return d.FactsOf(run.Namespace, previous.Name).ChangeDataMemory(ctx, data.Memory{}, func(m *data.Memory) { *m = taken })
		},
	}
	if options.NeededAt, err = d.BackupNeededAt(ctx, run); err != nil {
		return nil, err
	}
	if err := d.stopGitOps(ctx, o, tell); err != nil {
		return nil, err
	}
	// To create pods in any namespace is as much as an administrator can do.
	target, err := d.Reach(ctx, recovery.ScopeOf(run), *previous, capi.RoleApplier)
	if err != nil {
		return nil, err
	}
	cluster, err := data.Connect(target.Config, d.Clock)
	if err != nil {
		return nil, err
	}
	cluster.Guard, cluster.Progress = d.Guard(o, target), func(waiting string) { tell(m.Rendered.Confidential.Scrub(waiting)) }
	return cluster.BackUp(ctx, m.Rendered.Data, options)
}

// stopGitOps keeps Flux and Argo CD from starting the writers again.
func (d *Destroyer) stopGitOps(ctx context.Context, o recovery.Observation, tell func(string)) error {
	target, err := d.outgoing(ctx, o)
	if err == nil { // as before a drain
		err = d.Stamp(ctx, o.Run, o.Run.Status.Previous, access.StampOf(o))
	}
	if err != nil {
		return err
	}
	bounded, cancel := context.WithTimeout(ctx, recovery.DrainTimeout(recovery.OutgoingPlan(o.Run)))
	defer cancel()
	options := drain.Options{OnlyGitOps: true, Guard: d.Guard(o, target), Progress: func(_, waiting string) { tell(waiting) }}
	out, err := d.Drainer.Drain(bounded, target, options)
	if err == nil && !out.Complete {
		return recovery.Faultf(v1beta1.ReasonNotBackedUp,
			"Cluster %s was not deleted, because its last backup timed out while waiting for %s",
			o.Run.Status.Previous.Name, out.Waiting)
	}
	return err
}

// BackupNeededAt returns when the next cluster will restore the last backup, as far as a schedule tells.
func (d *Destroyer) BackupNeededAt(ctx context.Context, run *v1beta1.RecoveryRun) (time.Time, error) {
	all, err := d.schedulesAfter(ctx, run)
	at := d.Clock.Now()
	for _, schedule := range all {
		if next := ptr.Deref(schedule.Status.NextRebuild, metav1.Time{}); next.After(at) {
			at = next.Time
		}
	}
	return at.Add(untilRestore), err
}

// schedulesAfter returns the schedules that bring the cluster back after a scheduled teardown or a sleep.
func (d *Destroyer) schedulesAfter(ctx context.Context, run *v1beta1.RecoveryRun) ([]v1beta1.RecoverySchedule, error) {
	by := run.Spec.Schedule
	if !run.IsTeardown() || by == nil && !schedules.IsSleep(run) {
		return nil, nil
	}
	list := &v1beta1.RecoveryScheduleList{}
	if err := d.Reader.List(ctx, list, client.InNamespace(run.Namespace)); err != nil {
		return nil, fmt.Errorf("list the schedules: %w", err)
	}
	if by != nil {
		return slices.DeleteFunc(list.Items, func(s v1beta1.RecoverySchedule) bool { return s.Name != by.Name }), nil
	}
	plan := &v1beta1.RecoveryPlan{}
	if err := d.Reader.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: run.Spec.PlanRef.Name}, plan); err != nil {
		return nil, fmt.Errorf("read the plan: %w", err)
	}
	return slices.DeleteFunc(list.Items, func(s v1beta1.RecoverySchedule) bool { return !schedules.TearsDown(&s, plan) }), nil
}

func (d *Destroyer) recordBackup(ctx context.Context, o recovery.Observation) error {
	record, err := action.ResultOf[*data.Record](d.Env, o.Run, teardown.JobBackup)
	if err != nil {
		return err
	}
	if err := d.StoreDetails(ctx, o, record); err != nil {
		return err
	}
	return d.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { teardown.RecordBackup(run, record.Status(), now) })
}

// resumeWriters undoes the last backup of a cluster that stays. If the drain has deleted volumes, the writers
// would start with empty ones, so they stay stopped and the backup stays the last one.
func (d *Destroyer) resumeWriters(ctx context.Context, run *v1beta1.RecoveryRun) error {
	previous := run.Status.Previous
	if !recovery.BacksUp(recovery.ScopeOf(run)) {
		return nil
	}
	target, err := d.Reach(ctx, recovery.ScopeOf(run), *previous, capi.RoleApplier)
	if err != nil {
		return err
	}
	cluster, err := data.Connect(target.Config, d.Clock)
	if err != nil {
		return err
	}
	cluster.Guard = target.Guard
	facts := d.FactsOf(run.Namespace, previous.Name)
	memory, err := facts.DataMemory(ctx)
	intact := true
	if err == nil && memory != nil && memory.Exact && strings.HasPrefix(memory.Attempt, string(run.UID)) {
		if intact, err = cluster.Intact(ctx, *memory); err == nil && !memory.Unfilled {
			err = facts.ChangeDataMemory(ctx, *memory, func(m *data.Memory) { m.Exact, m.Unfilled = !intact, !intact })
		}
	}
	switch {
	case err != nil:
		return err
	case !intact:
		return recovery.Faultf(v1beta1.ReasonDrainInterrupted,
			"volumes were deleted after the last backup, so the workloads stay stopped; to restore it, run refloat rebuild %s",
			recovery.OutgoingSide(run).Plan)
	}
	return cluster.Resume(ctx)
}
