package controller

import (
	"context"
	"errors"
	"fmt"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// Drainer releases the external resources of a cluster. Package drain describes each method.
type Drainer interface {
	// Rights returns the rights that the destroyer role needs in this cluster besides its own.
	Rights(ctx context.Context, admin *rest.Config) ([]rbacv1.PolicyRule, error)
	Survey(ctx context.Context, target engine.Target, m drain.Mandate) (drain.Survey, error)
	Drain(ctx context.Context, target engine.Target, o drain.Options) (drain.Outcome, error)
	Resume(ctx context.Context, target engine.Target) error
}

type drainer struct{}

func drainClient(target engine.Target) (drain.Client, error) {
	config := rest.CopyConfig(target.Config)
	config.Timeout = 0 // watches stay open; each request has its own limit
	access, err := kubernetes.NewForConfig(config)
	if err != nil {
		return drain.Client{}, fmt.Errorf("create a client for the drain: %w", err)
	}
	objects, err := dynamic.NewForConfig(config)
	if err != nil {
		return drain.Client{}, fmt.Errorf("create a client for the drain: %w", err)
	}
	return drain.Client{
		Kubernetes: access,
		Dynamic:    objects,
		Served:     func(ctx context.Context) ([]*metav1.APIResourceList, error) { return kindsServed(ctx, target.Config) },
	}, nil
}

// discoveryTimeout limits discovery, which takes no context.
const discoveryTimeout = 15 * time.Second

// kindsServed returns the kinds that a cluster serves. It skips API services that do not answer,
// because the kinds that stand for external resources are served by the cluster itself.
func kindsServed(ctx context.Context, config *rest.Config) ([]*metav1.APIResourceList, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	config = rest.CopyConfig(config)
	config.Timeout = discoveryTimeout
	asks, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("create a client for discovery: %w", err)
	}
	lists, err := asks.ServerPreferredResources()
	if err != nil && !discovery.IsGroupDiscoveryFailedError(err) {
		return nil, fmt.Errorf("list the kinds of the cluster: %w", err)
	}
	return lists, nil
}

func (drainer) Rights(ctx context.Context, admin *rest.Config) ([]rbacv1.PolicyRule, error) {
	lists, err := kindsServed(ctx, admin)
	return drain.Rights(lists), err
}

func (drainer) Survey(ctx context.Context, target engine.Target, m drain.Mandate) (drain.Survey, error) {
	c, err := drainClient(target)
	if err != nil {
		return drain.Survey{}, err
	}
	return c.Survey(ctx, m)
}

func (drainer) Drain(ctx context.Context, target engine.Target, o drain.Options) (drain.Outcome, error) {
	c, err := drainClient(target)
	if err != nil {
		return drain.Outcome{}, err
	}
	return c.Drain(ctx, o)
}

func (drainer) Resume(ctx context.Context, target engine.Target) error {
	c, err := drainClient(target)
	if err != nil {
		return err
	}
	return c.Resume(ctx)
}

func (r *Reconciler) recordSurvey(ctx context.Context, o recovery.Observation) error {
	found, err := resultOf[teardown.Surveyed](r, o.Run, recovery.JobSurvey)
	if err != nil {
		return err
	}
	return r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { teardown.RecordSurvey(run, found, now) })
}

func (r *Reconciler) recordDrain(ctx context.Context, o recovery.Observation) error {
	out, err := resultOf[drain.Outcome](r, o.Run, recovery.JobDrain)
	if err != nil {
		return err
	}
	err = r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { teardown.RecordDrain(run, out, now) })
	if err == nil && !out.Complete {
		r.event(o.Run, v1beta1.ReasonWarning,
			"the drain of Cluster %s timed out while waiting for %s", recovery.Outgoing(o.Run).Name, out.Waiting)
	}
	return err
}

func (r *Reconciler) recordHeld(ctx context.Context, o recovery.Observation) error {
	return r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { teardown.RecordLedger(run, o.Cluster.Ledger, now) })
}

// survey lists the external resources of the cluster. A dead cluster is deleted without a drain. So
// is a drill's after any fault, because nothing else would delete it.
func (r *Reconciler) survey(ctx context.Context, a attempt) (any, error) {
	began := r.Clock.Now()
	target, err := r.outgoing(ctx, a.Observation)
	var found drain.Survey
	if err == nil {
		bounded, cancel := context.WithTimeout(ctx, recovery.SilenceTimeout)
		defer cancel()
		found, err = r.Drainer.Survey(bounded, target, teardown.DrainMandate(a.Run, r.Clock.Now()))
	}
	silent := r.work.Silence(a.Run.UID, err != nil, began)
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
	if l := a.Run.Status.Loss; recovery.BacksUp(a.Run) && (l == nil || l.Unreadable == "") { // the check for losses counted on the backup
		return teardown.Surveyed{}, recovery.Faultf(v1beta1.ReasonNotBackedUp,
			"Cluster %s was not deleted, because it does not answer and so got no last backup: %v",
			a.Run.Status.Previous.Name, err)
	}
	return teardown.Surveyed{Outcome: v1beta1.DrainUnreachable, Message: "not drained: " + err.Error()}, nil
}

// drain drains until the plan's time limit, which counts from the first attempt.
func (r *Reconciler) drain(ctx context.Context, a attempt) (any, error) {
	record := recovery.Outgoing(a.Run).Drain
	limit := recovery.DrainTimeout(recovery.OutgoingPlan(a.Run))
	until := recovery.DrainEnd(record, limit)
	left := until.Sub(r.Clock.Now())
	if left <= 0 {
		return drain.Outcome{Unreadable: true, Waiting: "a running controller"}, nil
	}
	target, err := r.outgoing(ctx, a.Observation)
	if err != nil {
		return drain.Outcome{}, err
	}
	// The new epoch is set before the drain, so a process that lost the run notices at its next
	// step.
	if err := r.Stamp(ctx, a.Run, recovery.Outgoing(a.Run), access.StampOf(a.Observation)); err != nil {
		return drain.Outcome{}, err
	}
	bounded, cancel := context.WithTimeout(ctx, left)
	defer cancel()
	r.points.KeepSecretsAgain(bounded, a.Run)
	since := r.Clock.Now()
	return r.Drainer.Drain(bounded, target, drain.Options{
		Newest: newest(record), Limit: limit, Mandate: teardown.DrainMandate(a.Run, r.Clock.Now()), Kept: teardown.KeptOutside(record),
		Guard: r.guard(a.Observation, target),
		Progress: func(reason, waiting string) {
			a.tell(work.Progress{Reason: reason, Waiting: waiting, Since: since, Until: until})
		},
	})
}

// guard returns a check that this process still has the run, and that target is still its cluster.
func (r *Reconciler) guard(o recovery.Observation, target engine.Target) func(context.Context) error {
	return func(ctx context.Context) error {
		if err := r.OwnsRun(ctx, o); err != nil {
			return err
		}
		return target.Guard(ctx)
	}
}

func newest(record *v1beta1.DrainRecord) time.Time {
	if record.Newest == nil {
		return time.Time{}
	}
	return record.Newest.Time
}

// outgoing returns access to the cluster that the phase deletes, after a check that it is the pinned
// one.
func (r *Reconciler) outgoing(ctx context.Context, o recovery.Observation) (engine.Target, error) {
	return r.Reach(ctx, o.Run, *recovery.Outgoing(o.Run), capi.RoleDestroyer)
}

const (
	// resumeTimeout limits one attempt to restart what a drain stopped.
	resumeTimeout = 30 * time.Second
	// resumeRetryTimeout is how long a failed run tries. A short outage must not leave a cluster
	// without its controllers, but the run has to end.
	resumeRetryTimeout = 5 * time.Minute
)

// resumeDrained restarts what a drain stopped. It retries after errors that may pass.
func (r *Reconciler) resumeDrained(ctx context.Context, o recovery.Observation) error {
	bounded, cancel := context.WithTimeout(ctx, resumeTimeout)
	defer cancel()
	target, err := r.Reach(bounded, o.Run, *o.Run.Status.Previous, capi.RoleDestroyer)
	if err == nil {
		err = r.resumeWriters(bounded, o.Run)
	}
	if err == nil {
		err = r.Drainer.Resume(bounded, target)
	}
	if err == nil && recovery.BacksUp(o.Run) {
		r.points.StoreData(bounded, o.Run)
	}
	var gone *capi.NotFoundError
	lasts := errors.As(err, &gone) || recovery.AsFault(err) != nil
	if err != nil && !lasts && r.work.Elapsed(o.Run.UID, "resume workloads") < resumeRetryTimeout {
		return fmt.Errorf("restart the stopped workloads of Cluster %s: %w", o.Run.Status.Previous.Name, err)
	}
	if err != nil {
		r.event(o.Run, v1beta1.ReasonWarning, "cannot restart the stopped workloads of Cluster %s: %v", o.Run.Status.Previous.Name, err)
	}
	return r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) { teardown.RecordResumed(run, err, now) })
}
