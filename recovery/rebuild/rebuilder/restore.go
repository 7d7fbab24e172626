package rebuilder

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// restoredData names what a run has restored, which is in memory until the run records it.
const restoredData = "restored"

// expectData records that the cluster that a run is about to create has no data yet.
func (r *Rebuilder) expectData(ctx context.Context, run *v1beta1.RecoveryRun) error {
	s, name := run.Status, run.Status.Target.Name
	switch {
	case run.IsDrill():
		return nil
	case s.Pinned.Plan.Data == nil: // the user has chosen an empty cluster
		return r.FactsOf(run.Namespace, name).ForgetData(ctx)
	}
	from, hadOne := recovery.OutgoingSide(run).Cluster, s.Previous.HasCluster() || s.Compromised != nil
	if s.Compromised != nil {
		from = s.Compromised.Name
	}
	recall := !hadOne && !recovery.FailsOver(run) && s.Pinned.Plan.Data.Restore != v1beta1.RestoreAlways
	if err := r.Points.RecallData(ctx, run, from, recall); err != nil {
		return err
	}
	var first data.Memory
	if s.Compromised != nil {
		before, err := r.FactsOf(run.Namespace, s.Compromised.Name).DataMemory(ctx)
		if err != nil {
			return err
		}
		first = ptr.Deref(before, first)
	}
	if hadOne && first.Stores == nil {
		first.Stores = map[string]string{}
	}
	return r.FactsOf(run.Namespace, name).ChangeDataMemory(ctx, first, func(m *data.Memory) { m.Unfilled = true })
}

// applyAndRestore applies the manifests while the data is restored. If one fails, the other stops.
func (r *Rebuilder) applyAndRestore(
	ctx context.Context,
	o recovery.Observation,
	m *rendering.Result,
	target engine.Target,
	limits engine.ApplyLimits,
	tell func(work.Progress),
) (applied, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var lock sync.Mutex
	var applying, restoring work.Progress
	// While the restore waits, the manifests mostly wait for it.
	report := func(change func()) {
		lock.Lock()
		defer lock.Unlock()
		change()
		shown := applying
		if restoring.Waiting != "" {
			shown.Waiting, shown.Since, shown.Until = restoring.Waiting, restoring.Since, restoring.Until
		}
		tell(shown)
	}
	held := m.Rendered.Data.Held()
	released := make(chan manifests.ID, len(held))
	var running sync.WaitGroup
	running.Go(func() {
		err := work.Safely(ctx, func() error {
			return r.restore(ctx, o, m, target, func(id manifests.ID) { released <- id }, func(p work.Progress) { report(func() { restoring = p }) })
		})
		if report(func() { restoring = work.Progress{} }); err != nil {
			cancel(err)
			return
		}
		close(released)
	})
	limits.Hold = &apply.Hold{Objects: held, Released: released, Reason: "waits for the restore of the data"}
	objects, err := r.Engine.Apply(ctx, m.Rendered, target, limits, func(p recovery.Activity) {
		report(func() { applying = p })
	})
	if err != nil {
		cancel(err)
	}
	running.Wait()
	return objects, context.Cause(ctx)
}

// promoteStandby takes the place of the restore if the new cluster of a failover exists already.
func (r *Rebuilder) promoteStandby(
	ctx context.Context, o recovery.Observation, m *rendering.Result, target engine.Target, tell func(work.Progress),
) error {
	if f := o.Run.Status.Failover; f == nil || !f.Standby || m.Rendered.Data == nil || target.Simulated {
		return nil
	}
	return r.restore(ctx, o, m, target, nil, tell)
}

// restore gives the new cluster of a run its data, and keeps the result for restored.
func (r *Rebuilder) restore(
	ctx context.Context,
	o recovery.Observation,
	m *rendering.Result,
	target engine.Target,
	release func(manifests.ID),
	tell func(work.Progress),
) error {
	options, err := r.restoreOptions(ctx, o)
	if err != nil {
		return err
	}
	cluster, err := data.Connect(target.Config, r.Clock)
	if err != nil {
		return err
	}
	since, phase := r.Clock.Now(), recovery.Current(o.Run)
	until := phase.StartedAt.Add(recovery.Paused(o.Run, phase.Name) + recovery.DataTimeout(o.Run.Status.Pinned.Plan))
	cluster.Guard, options.Release = r.Guard(o, target), release
	cluster.Progress = func(waiting string) {
		tell(work.Progress{Waiting: m.Rendered.Confidential.Scrub(waiting), Since: since, Until: until})
	}
	// A process that takes the run over late must still be able to read a result.
	bounded, cancel := context.WithTimeout(ctx, max(until.Sub(since), recovery.SilenceTimeout))
	defer cancel()
	record, err := cluster.Restore(bounded, m.Rendered.Data, options)
	if _, final := errors.AsType[*data.Error](err); final {
		return recovery.Faultf(v1beta1.ReasonNotRestored, "the data was not restored: %s", m.Rendered.Confidential.Scrub(err.Error()))
	}
	if err == nil {
		r.Work.Put(work.KeyOf(o.Run, restoredData), record)
	}
	return err
}

func (r *Rebuilder) restoreOptions(ctx context.Context, o recovery.Observation) (data.RestoreOptions, error) {
	run, failsOver := o.Run, recovery.FailsOver(o.Run)
	from, to := recovery.OutgoingSide(run).Cluster, recovery.IncomingSide(run).Cluster
	memory, err := r.FactsOf(run.Namespace, from).DataMemory(ctx)
	drill := run.IsDrill()
	options := data.RestoreOptions{
		Attempt: string(run.Status.Target.KubeSystemUID), Memory: ptr.Deref(memory, data.Memory{}), StoppedAt: recovery.WritesStopped(run),
		Always:   failsOver || run.Status.Pinned.Plan.Data.Restore == v1beta1.RestoreAlways,
		Older:    run.Spec.Ignores(v1beta1.OverrideUnrecoverable),
		Outdated: run.Status.Pinned.Point != "" && !drill,
		Promote:  failsOver, Exists: failsOver && run.Status.Failover.Standby,
		Shared: recovery.AfterAttack(run) || failsOver && (!recovery.IntentOf(run).Deletes() || recovery.Waived(run)),
	}
	if options.Exists { // a standby can be promoted more than once
		options.Attempt += fmt.Sprint("-", run.Status.Failover.ActiveEpoch)
	}
	options.Filled = func(ctx context.Context, unrestored []data.Backup) error {
		if err := r.OwnsRun(ctx, o); err != nil || drill {
			return err
		}
		// This comes first, because unrestored cannot be computed again once the last backup is no longer exact.
		err := r.FactsOf(run.Namespace, to).ChangeDataMemory(ctx, data.Memory{}, func(m *data.Memory) {
			m.Last, m.Exact, m.Unfilled = options.Memory.Last, false, false
			if !options.Exists { // a standby that exists keeps its own data
				m.Unrestored = unrestored
			}
		})
		if err != nil {
			return err
		}
		return r.FactsOf(run.Namespace, from).ChangeDataMemory(ctx, data.Memory{}, func(m *data.Memory) { m.Exact = false })
	}
	return options, err
}

// restored returns what this process has restored for a run; nil if it has restored nothing.
func (r *Rebuilder) restored(run *v1beta1.RecoveryRun) *data.Record {
	record, _ := work.Result[*data.Record](r.Work, work.KeyOf(run, restoredData))
	return record
}

// dataStatus returns what a run has restored, for its status; nil if its plan has no data.
func dataStatus(run *v1beta1.RecoveryRun, restored *data.Record) *v1beta1.DataRecord {
	switch s := run.Status; {
	case restored != nil:
		return restored.Status()
	case s.Pinned.Plan.Data == nil:
		return nil
	case s.Target.Simulated:
		return &v1beta1.DataRecord{Summary: "no data was restored, because no containers run in the cluster"}
	case s.Data == nil && run.IsDrill():
		return &v1beta1.DataRecord{Summary: "no data was restored, because that needs the drill profile and a drillSecretRef"}
	}
	return run.Status.Data
}

// rememberStores records that a verified cluster has data, so that no later one starts empty. An earlier time
// would be wrong: until then, a database may have found the archive of another cluster.
func (r *Rebuilder) rememberStores(ctx context.Context, run *v1beta1.RecoveryRun, verified bool) error {
	m, err := rendering.Held(r.Work, run.UID)
	if err != nil || !verified || m.Rendered.Data == nil || run.IsDrill() {
		return err
	}
	return r.FactsOf(run.Namespace, run.Status.Target.Name).ChangeDataMemory(ctx, data.Memory{}, func(memory *data.Memory) {
		memory.Stores = m.Rendered.Data.Stores()
	})
}
