// Package observe reads everything that the next decision of a run depends on.
package observe

import (
	"context"
	"errors"
	"fmt"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/serverclock"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/consent/budget"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/history"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/drill"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/hub"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/shard"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Observer reads runs, and their plans, locks and clusters.
type Observer struct {
	*access.Access
	Work    *work.Pool
	Claims  *work.Claims
	Locks   *record.Locks
	Budgets *budget.Budgets
	Active  *record.Records
	History *history.Store
	// Jobs are all that a run can have.
	Jobs []recovery.Job
	// System is the controller's own namespace, whose holds can apply everywhere.
	System string
	// Demand is the approval that every deletion needs; nil if the plans decide.
	Demand *recovery.Demand
	// MaxActive is how many runs may work at a time before scheduled ones wait; 0 for no limit.
	MaxActive int
	// Role says which runs this process carries out. ShardDown is set in the coordinator of shards.
	Role      shard.Role
	ShardDown func(name string) bool

	turns turns
}

// ErrElsewhere means that another process carries out the run.
var ErrElsewhere = errors.New("the run belongs to another shard")

// Read observes a run. With an error, the observation has the parts that could be read.
func (r *Observer) Read(ctx context.Context, key client.ObjectKey) (recovery.Observation, error) {
	o := recovery.Observation{
		Run:          &v1beta1.RecoveryRun{},
		Now:          r.Clock.Now(),
		ClocksDiffer: serverclock.Difference(r.Clock),
		Demand:       r.Demand,
		HasStore:     r.History.Points != nil,
	}
	if err := r.Reader.Get(ctx, key, o.Run); err != nil {
		return o, fmt.Errorf("read run %s: %w", key, err)
	}
	if !r.Role.CarriesOut(o.Run) {
		return o, ErrElsewhere
	}
	o.Claimed, o.Untended = r.Claims.Of(o.Run.UID), r.Claims.Untended(o.Run, o.Now)
	o.Jobs = r.Work.Jobs(o.Run, r.Jobs...)
	if current := recovery.Current(o.Run); current != nil && o.Run.Status.StartedAt != nil && !o.Run.Finished() {
		err := r.underWay(ctx, &o, current.Name)
		return o, err
	}
	err := r.planAndLocks(ctx, &o)
	if err != nil {
		return o, err
	}
	if o.Run.Finished() {
		o.ResultAwaited, err = r.resultAwaited(ctx, o)
		return o, err
	}
	if o.Run.Status.StartedAt == nil {
		err = r.queued(ctx, &o)
	} else if teardown.ResumesOwners(o.Run) || hub.Reattach(o) != nil {
		err = r.handBackBlockers(ctx, &o)
	}
	if err == nil && o.HasStore {
		var another bool
		another, err = r.drillsForAnother(ctx, o.Run)
		o.KeepsPoints = !another
	}
	if err == nil {
		r.ending(ctx, &o)
	}
	return o, err
}

// handBackBlockers reads what keeps a run that ends from giving a cluster back to its hubs, or to Flux or Argo CD.
func (r *Observer) handBackBlockers(ctx context.Context, o *recovery.Observation) (err error) {
	previous := o.Run.Status.Previous
	if o.Marked, err = r.marked(ctx, o.Run, ""); err != nil || previous == nil {
		return err
	}
	plan, err := r.PlanNamed(ctx, o.Run.Namespace, recovery.OutgoingSide(o.Run).Plan)
	if err != nil {
		return err
	}
	known, err := r.ClusterRecord(ctx, o.Run.Namespace, previous.Name)
	o.Suspended = recovery.Suspended(plan, known.IncarnationOf(previous.UID)) != nil
	return err
}

// underWay reads what a phase needs.
func (r *Observer) underWay(ctx context.Context, o *recovery.Observation, phase v1beta1.Phase) (err error) {
	if o.MoreUrgent, err = r.MoreUrgent(ctx, o.Run); err != nil {
		return err
	}
	if m, err := rendering.Held(r.Work, o.Run.UID); err == nil {
		o.Rerendered = m.Differs(o.Run)
	}
	known := *o
	err = work.Parallel(ctx,
		func() (err error) { o.Lock, err = r.Locks.Read(ctx, known); return err },
		func() (err error) { o.Cluster, err = r.cluster(ctx, known.Run, phase); return err },
	)
	if err != nil {
		return err
	}
	return r.objections(ctx, o, phase)
}

// marked returns a plan of the run that was marked as compromised after the start. The plan of a failover's old
// cluster counts while that cluster can still be kept, and if the standby trusts the same repository. Before a
// deletion and at the end, which has no phase, it asks the API server. Otherwise it does so only if the cached plan has a mark.
func (r *Observer) marked(ctx context.Context, run *v1beta1.RecoveryRun, phase v1beta1.Phase) (string, error) {
	sides := []recovery.Side{recovery.IncomingSide(run)}
	p, from := run.Status.Previous, recovery.OutgoingPlan(run)
	whole := p != nil && !recovery.DeletionRequested(run) && recovery.IntentOf(run).Deletes()
	trustsSame := !recovery.AfterAttack(run) && engine.IsRepository(from.Source, run.Status.Pinned.Plan.Source.URL)
	if run.Status.Failover != nil && (whole || trustsSame) {
		sides = append(sides, recovery.OutgoingSide(run))
	}
	uncached := phase == "" || whole && recovery.Deletes(phase)
	for _, side := range sides {
		plan := &v1beta1.RecoveryPlan{}
		if err := r.Client.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: side.Plan}, plan); client.IgnoreNotFound(err) != nil {
			return "", fmt.Errorf("read plan %s: %w", side.Plan, err)
		}
		if !uncached && !recovery.MarkedLater(plan.Status.Compromise, side.CompromisedSince) {
			continue
		}
		record, err := r.ClusterRecord(ctx, run.Namespace, side.Cluster)
		if err != nil {
			return "", err
		}
		// The record can have lost the mark, and the cache can still have one that a user has removed.
		if plan, err = r.PlanNamed(ctx, run.Namespace, side.Plan); err != nil {
			return "", err
		}
		inPlan := plan != nil && recovery.MarkedLater(plan.Status.Compromise, side.CompromisedSince)
		if inPlan || recovery.MarkedLater(record.Compromise, side.CompromisedSince) {
			return side.Plan, nil
		}
	}
	return "", nil
}

// drillsForAnother reports whether a run drills a plan that is temporary, gone, or a second plan for its cluster.
// Its recovery point would become the one that the real cluster falls back to.
func (r *Observer) drillsForAnother(ctx context.Context, run *v1beta1.RecoveryRun) (bool, error) {
	if !run.IsDrill() || !recovery.NeedsPoint(run) {
		return false, nil
	}
	plan, err := r.Plan(ctx, run)
	if err != nil || plan == nil || plan.Temporary() {
		return true, err
	}
	known, err := r.ClusterRecord(ctx, run.Namespace, recovery.IncomingSide(run).Cluster)
	if err != nil {
		return false, err
	}
	return record.IsSecondPlan(ctx, r.Access, &known, plan)
}

// ending reads what is needed after the last phase. Read errors are not returned, because they must
// not keep a run from ending.
func (r *Observer) ending(ctx context.Context, o *recovery.Observation) {
	var err error
	if o.Report, err = r.History.StoredReport(ctx, o.Run); err != nil {
		// Storing the report reads it as well, and that is given up after a while.
		ctrl.LoggerFrom(ctx).Error(err, "cannot read the report; it counts as missing")
	}
	if !teardown.DeletionUnconfirmed(o.Run) {
		return
	}
	if _, o.Cluster.Observation, err = r.Observe(ctx, o.Scope(), o.Run.Status.Previous.Name); err != nil {
		o.Cluster.Silent = err.Error()
	}
}

func (r *Observer) queued(ctx context.Context, o *recovery.Observation) (err error) {
	if err = r.others(ctx, o); err != nil {
		return err
	}
	o.Shard = r.shardFor(o.Run, o.Plan)
	if o.Behind, err = r.turn(ctx, *o); err != nil {
		return err
	}
	mayBeHeld := recovery.IntentOf(o.Run).Automated() || consent.AppliedFromFile(o.Run)
	if mayBeHeld && o.Plan != nil && o.Behind == "" {
		planNames, err := r.PlanNamesOf(ctx, o.Run.Namespace, o.Plan.Name, o.Plan.Spec.Cluster.Name)
		if err != nil {
			return err
		}
		if err = r.holds(ctx, o, o.Plan.Spec.Cluster.Name, planNames); err != nil {
			return err
		}
	}
	return r.schedule(ctx, o)
}

// planAndLocks reads the plan and the locks of the run.
func (r *Observer) planAndLocks(ctx context.Context, o *recovery.Observation) (err error) {
	started, finished := o.Run.Status.StartedAt != nil, o.Run.Finished()
	if !started || finished {
		if o.Plan, err = r.Plan(ctx, o.Run); err != nil {
			return err
		}
		o.PlanInformed = history.Informed(o.Run, o.Plan)
	}
	if !started && o.Plan != nil {
		if o.Record, err = r.ClusterRecord(ctx, o.Plan.Namespace, o.Plan.Spec.Cluster.Name); err != nil {
			return err
		}
		mark, err := access.MarkOf(ctx, r.Access, o.Plan.Namespace, o.Plan.Spec.Cluster, o.Record)
		if err != nil {
			return err
		}
		o.Plan.Status.AddMark(mark)
		if err = r.Active.ObserveSides(ctx, o); err != nil {
			return err
		}
		if err = r.ReadMarks(ctx, o.Sides.From, o.Sides.To); err != nil {
			return err
		}
	}
	o.Lock, err = r.Locks.Read(ctx, *o)
	return err
}

// MoreUrgent returns the run that a drill has to yield to. It reads the cache, because a watch
// reports new runs. A shard does not have those, so the coordinator tells it.
func (r *Observer) MoreUrgent(ctx context.Context, run *v1beta1.RecoveryRun) (string, error) {
	if !run.IsDrill() || run.Status.StartedAt == nil {
		return "", nil
	}
	if r.Role.IsShard() {
		return run.Annotations[keys.AnnotationYieldTo], nil
	}
	all := &v1beta1.RecoveryRunList{}
	if err := r.Client.List(ctx, all, client.InNamespace(run.Namespace), queue.Unfinished(), client.UnsafeDisableDeepCopy); err != nil {
		return "", fmt.Errorf("list more urgent runs: %w", err)
	}
	return drill.MoreUrgent(run, all.Items, access.ClusterOf(ctx, r.Client, run.Namespace)), nil
}

// shardFor returns where a run of a plan will be carried out. A run for an outage does not wait for a shard.
func (r *Observer) shardFor(run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan) (s recovery.Shard) {
	if r.Role.Coordinates() && plan != nil {
		switch name := shard.Of(plan); {
		case r.Role.Has(name) && !r.ShardDown(name):
			s.Name = name
		case recovery.IntentOf(run).Urgent:
		case r.Role.Has(name):
			s.Missing = shard.Awaited(name)
		default:
			s.Missing = "plan " + plan.Name + " to get a shard"
		}
	}
	s.Relabel = shard.Of(run) != s.Name
	return s
}
