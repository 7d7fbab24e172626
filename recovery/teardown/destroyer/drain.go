package destroyer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

func (d *Destroyer) recordSurvey(ctx context.Context, o recovery.Observation) error {
	found, err := action.ResultOf[teardown.Surveyed](d.Env, o.Run, teardown.JobSurvey)
	if err != nil {
		return err
	}
	return d.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { teardown.RecordSurvey(run, found, now) })
}

func (d *Destroyer) recordDrain(ctx context.Context, o recovery.Observation) error {
	out, err := action.ResultOf[drain.Outcome](d.Env, o.Run, teardown.JobDrain)
	if err != nil {
		return err
	}
	err = d.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { teardown.RecordDrain(run, out, now) })
	if err == nil && !out.Complete {
		d.Event(o.Run, v1beta1.ReasonWarning,
			"the drain of Cluster %s timed out while waiting for %s", recovery.Outgoing(o.Run).Name, out.Waiting)
	}
	return err
}

func (d *Destroyer) recordHeld(ctx context.Context, o recovery.Observation) error {
	return d.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { teardown.RecordLedger(run, o.Cluster.Ledger, now) })
}

// survey lists the external resources of the cluster. A dead cluster is deleted without a drain. So
// is a drill's after any fault, because nothing else would delete it.
func (d *Destroyer) survey(ctx context.Context, a action.Attempt) (any, error) {
	began := d.Clock.Now()
	target, err := d.outgoing(ctx, a.Observation)
	var found drain.Survey
	var unlisted error
	if err == nil {
		bounded, cancel := context.WithTimeout(ctx, recovery.SilenceTimeout)
		defer cancel()
		found, err = d.Drainer.Survey(bounded, target, d.mandate(bounded, a.Run, func(err error) { unlisted = err }))
	}
	if unlisted != nil {
		return teardown.Surveyed{}, unlisted
	}
	silent := d.Work.Silence(a.Run.UID, err != nil, began)
	if err == nil {
		return teardown.Surveyed{Survey: found}, nil
	}
	fault := recovery.AsFault(err)
	switch {
	case fault != nil && recovery.Current(a.Run).Name == v1beta1.PhaseCleanup:
		return teardown.Surveyed{Outcome: v1beta1.DrainSkipped, Message: "not drained: " + fault.Message}, nil
	case fault != nil || ctx.Err() != nil || silent < recovery.SilenceTimeout:
		return teardown.Surveyed{}, err
	}
	if l := a.Run.Status.Loss; recovery.BacksUp(a.Scope()) && (l == nil || l.Unreadable == "") { // the check for losses counted on the backup
		return teardown.Surveyed{}, recovery.Faultf(v1beta1.ReasonNotBackedUp,
			"Cluster %s was not deleted, because it does not answer and so got no last backup: %v",
			a.Run.Status.Previous.Name, err)
	}
	return teardown.Surveyed{Outcome: v1beta1.DrainUnreachable, Message: "not drained: " + err.Error()}, nil
}

// drain drains until the plan's time limit, which counts from the first attempt.
func (d *Destroyer) drain(ctx context.Context, a action.Attempt) (any, error) {
	record := a.Run.Status.Deletion.Drain
	limit := recovery.DrainTimeout(recovery.OutgoingPlan(a.Run))
	until := recovery.DrainEnd(record, limit)
	left := until.Sub(d.Clock.Now())
	if left <= 0 {
		return drain.Outcome{Unreadable: true, Waiting: "a running controller"}, nil
	}
	target, err := d.outgoing(ctx, a.Observation)
	if err != nil {
		return drain.Outcome{}, err
	}
	// The new epoch is set before the drain, so a process that lost the run notices at its next
	// step.
	if err := d.Stamp(ctx, a.Run, recovery.Outgoing(a.Run), access.StampOf(a.Observation)); err != nil {
		return drain.Outcome{}, err
	}
	bounded, cancel := context.WithTimeout(ctx, left)
	defer cancel()
	d.Points.KeepSecretsAgain(bounded, a.Run)
	since := d.Clock.Now()
	var unlisted error
	mandate := d.mandate(bounded, a.Run, func(err error) { unlisted = err; cancel() })
	out, err := d.Drainer.Drain(bounded, target, drain.Options{
		Newest: newest(record), Limit: limit, Mandate: mandate, Kept: teardown.KeptOutside(record),
		Guard: d.Guard(a.Observation, target),
		Progress: func(reason, waiting string) {
			a.Tell(work.Progress{Reason: reason, Waiting: waiting, Since: since, Until: until})
		},
	})
	return out, cmp.Or(unlisted, err)
}

// mandate returns what the drain of a run may delete. Few clusters have cloud resources, so it lists the other plans only when
// asked. If that fails, it spares the resource and calls fail.
func (d *Destroyer) mandate(ctx context.Context, run *v1beta1.RecoveryRun, fail func(error)) drain.Mandate {
	m := teardown.DrainMandate(run, d.Clock.Now())
	others := sync.OnceValues(func() (map[string]string, error) { return d.namedByOthers(ctx, run) })
	m.NamedBy = func(key string) string {
		named, err := others()
		if err != nil {
			fail(fmt.Errorf("list the plans that may use the same cloud resources: %w", err))
			return "another plan"
		}
		return named[key]
	}
	return m
}

// namedByOthers returns a plan for each cloud resource of other clusters. It asks the API server, because a shard caches
// only its own plans.
func (d *Destroyer) namedByOthers(ctx context.Context, run *v1beta1.RecoveryRun) (map[string]string, error) {
	named := map[string]string{}
	var plans v1beta1.RecoveryPlanList
	err := d.Reader.List(ctx, &plans, client.InNamespace(run.Namespace))
	for _, plan := range plans.Items {
		if plan.Status.Check != nil && plan.Spec.Cluster.Name != recovery.Outgoing(run).Name {
			for _, key := range plan.Status.Check.CloudResources {
				named[key] = "plan " + plan.Name
			}
		}
	}
	if incoming, notHeld := rendering.Held(d.Work, run.UID); notHeld == nil && recovery.FailsOver(run) { // it may not have been checked
		for _, key := range drain.Named(incoming.Rendered.State) {
			named[key] = "plan " + recovery.IncomingSide(run).Plan
		}
	}
	return named, err
}

func newest(record *v1beta1.DrainRecord) time.Time {
	if record.Newest == nil {
		return time.Time{}
	}
	return record.Newest.Time
}

// outgoing returns access to the cluster that the phase deletes, after a check that it is the pinned
// one.
func (d *Destroyer) outgoing(ctx context.Context, o recovery.Observation) (engine.Target, error) {
	return d.Reach(ctx, o.Scope(), *recovery.Outgoing(o.Run), capi.RoleDestroyer)
}

const (
	// resumeTimeout limits one attempt to restart what a drain stopped.
	resumeTimeout = 30 * time.Second
	// ResumeRetryTimeout is how long a failed run tries. A short outage must not leave a cluster
	// without its controllers, but the run has to end.
	ResumeRetryTimeout = 5 * time.Minute
)

// resumeDrained restarts what a drain stopped. It retries after errors that may pass.
func (d *Destroyer) resumeDrained(ctx context.Context, o recovery.Observation) error {
	bounded, cancel := context.WithTimeout(ctx, resumeTimeout)
	defer cancel()
	target, err := d.Reach(bounded, o.Scope(), *o.Run.Status.Previous, capi.RoleDestroyer)
	if err == nil {
		err = d.resumeWriters(bounded, o.Run)
	}
	if err == nil {
		err = d.Drainer.Resume(bounded, target)
	}
	if err == nil && recovery.BacksUp(o.Scope()) {
		d.Points.StoreData(bounded, o.Run)
	}
	var gone *capi.NotFoundError
	lasts := errors.As(err, &gone) || recovery.AsFault(err) != nil
	if err != nil && !lasts && d.Work.Elapsed(o.Run.UID, "resume workloads") < ResumeRetryTimeout {
		return fmt.Errorf("restart the stopped workloads of Cluster %s: %w", o.Run.Status.Previous.Name, err)
	}
	if err != nil {
		d.Event(o.Run, v1beta1.ReasonWarning, "cannot restart the stopped workloads of Cluster %s: %v", o.Run.Status.Previous.Name, err)
	}
	return d.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { teardown.RecordResumed(run, err, now) })
}
