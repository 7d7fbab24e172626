package rebuilder

import (
	"context"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/controller/action"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/rebuild"
)

const (
	// censusTimeout limits one attempt to read both clusters.
	censusTimeout = 3 * time.Minute
	// mostMissing limits what the condition names.
	mostMissing = 20
)

// recount is the comparison of a new cluster with the one that lived.
type recount struct {
	// before is nil if there is nothing to compare with. from says where it is from.
	before loss.Census
	from   string
	// living is set if a drill has read that cluster.
	living  *check.PlanLoss
	missing []string
	mayCome bool
	err     error
}

// compareWithOld finds what ran in the old cluster and does not run in the new one (design rule 22). It never fails the run.
// Operators get some time to start their workloads.
func (r *Rebuilder) compareWithOld(ctx context.Context, a action.Attempt) (any, error) {
	c, _ := a.Previous.(recount)
	bounded, cancel := context.WithTimeout(ctx, censusTimeout)
	defer cancel()
	if c.err = nil; c.before == nil {
		c = r.oldCensus(bounded, a.Run)
	}
	if c.before != nil {
		c.missing, c.mayCome, c.err = r.missing(bounded, a.Observation, c.before)
	}
	since := a.Run.Status.RecoveredAt
	if register := recovery.Entered(a.Run, v1beta1.PhaseRegister); register != nil && register.FinishedAt != nil {
		since = register.FinishedAt
	}
	waits := r.Clock.Since(since.Time) < settleTimeout
	switch {
	case waits && c.err != nil && c.before != nil:
		return c, errors.New(c.err.Error()) // a Fault would fail the run
	case waits && c.mayCome:
		return c, fmt.Errorf("these do not run yet: %s", recovery.Some(c.missing))
	}
	return c, ctx.Err()
}

// oldCensus returns what ran before. A drill reads the living cluster, if there is one.
func (r *Rebuilder) oldCensus(ctx context.Context, run *v1beta1.RecoveryRun) recount {
	scope := recovery.ScopeOf(run)
	if scope.Intent.Dead() { // it has no snapshot, and the store may have failed with it
		return recount{}
	}
	if scope.Operation == v1beta1.OperationDrill {
		living, err := r.Checker.Living(ctx, run)
		if err == nil {
			before := living.Census
			living.Preview, living.Rendered = nil, nil // the result stays in memory while the run waits
			return recount{before: before, from: "Cluster " + scope.Cluster, living: living}
		}
		if !errors.Is(err, check.ErrNothingToLose) {
			return recount{err: err}
		}
	}
	before, name, err := r.Points.LastCensus(ctx, scope.Old)
	return recount{before: before, from: "snapshot " + name, err: err}
}

func (r *Rebuilder) missing(ctx context.Context, o recovery.Observation, before loss.Census) (missing []string, mayCome bool, err error) {
	m, err := r.Renderer.Verified(ctx, r.Work, o.Run)
	if err != nil {
		return nil, false, err
	}
	target, err := r.OwnedTarget(ctx, o, capi.RoleVerifier)
	if err != nil {
		return nil, false, err
	}
	now, err := r.Engine.Loss(ctx, m.Rendered, target, engine.LossSettings{})
	if err != nil {
		return nil, false, err
	}
	missing, mayCome = before.Missing(now.Census, explainedBy(m.Rendered, o.Run.Status.Pinned.Point != ""))
	for i := range missing {
		missing[i] = m.Rendered.Scrub(missing[i])
	}
	return missing, mayCome, nil
}

// explainedBy returns a function that reports whether manifests remove an object or stop it, or a drill changes it. To be
// absent from a recovery point is not to be removed.
func explainedBy(rendered *engine.Rendered, fromPoint bool) func(manifests.ID) bool {
	stopped := map[manifests.ID]bool{}
	for _, o := range rendered.State {
		stopped[o.ID()] = nested.Int(o.Object, 1, "spec", "replicas") == 0
	}
	for _, change := range rendered.Drilled {
		stopped[change.Object] = true
	}
	return func(id manifests.ID) bool {
		isStopped, exists := stopped[id]
		return isStopped || !exists && !fromPoint
	}
}

func (r *Rebuilder) recordRecount(ctx context.Context, o recovery.Observation) error {
	c, err := action.ResultOf[recount](r.Env, o.Run, rebuild.JobAsBefore)
	if err != nil {
		return err
	}
	if c.living != nil && c.err == nil && o.Scope().Point == "" { // the next cluster comes from Git
		if err := r.Checker.RecordCompared(ctx, c.living); err != nil {
			return err
		}
	}
	status, reason := metav1.ConditionTrue, v1beta1.ReasonAsExpected
	message := "all that runs in " + c.from + " runs here, unless a commit or the rules of a drill have ended it"
	switch {
	case c.err != nil:
		status, reason, message = metav1.ConditionUnknown, v1beta1.ReasonFailed, "the clusters were not compared: "+c.err.Error()
	case c.before == nil:
		status, reason, message = metav1.ConditionUnknown, v1beta1.ReasonUnknown, "there is no snapshot of the cluster that ran last"
	case len(c.missing) > 0:
		status, reason = metav1.ConditionFalse, v1beta1.ReasonNotMatching
		message = fmt.Sprintf("%s has what this cluster lacks, and no commit explains it: %s", c.from, text.List(c.missing, mostMissing, ", "))
	}
	return r.Update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		recovery.SetCondition(run, now, v1beta1.ConditionRunsAsBefore, status, reason, message)
	})
}
