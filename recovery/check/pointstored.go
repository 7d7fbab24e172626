package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/point"
)

// maxBlockers is the limit of RecoveryRunStatus.Blockers.
const maxBlockers = 16

// pointStored adds a blocker unless the store returns a point that brings the cluster back (design rule 18).
func (c *Checker) pointStored(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if c.Renderer.Points == nil || !f.needsPoint(ctx, run, c.Renderer.Points) {
		return nil
	}
	bounded, cancel := context.WithTimeout(ctx, storeLimit)
	defer cancel()
	m := f.Manifests
	if recovery.FailsOver(run) { // the manifests are those of the other cluster
		run, m = asOutgoing(run), nil
	}
	if err := c.ensurePoint(bounded, run, m); err != nil {
		others := slices.DeleteFunc(slices.Clone(f.Blockers), aboutPoint)
		f.Blockers = slices.Insert(others[:min(len(others), maxBlockers-1)], 0, v1beta1.Finding{
			Check: string(verdict.CheckRecoveryPoint), Severity: v1beta1.SeverityBlocker,
			Message: text.Shorten(fmt.Sprintf("no recovery point is stored for plan %s: %v", run.Spec.PlanRef.Name, err), recovery.MaxWaiting),
		})
	}
	return ctx.Err()
}

func aboutPoint(b v1beta1.Finding) bool {
	return b.Check == string(verdict.CheckRecoveryPoint)
}

// needsPoint reports whether a point has yet to be read back for the cluster that a run deletes.
func (f *Findings) needsPoint(ctx context.Context, run *v1beta1.RecoveryRun, points *point.Library) bool {
	switch {
	case !f.atStake().Protected(run):
		return false
	case len(f.Blockers) > 0 && !run.Spec.Ignores(v1beta1.OverrideUnrecoverable): // the run ends anyway
		return false
	case recovery.FailsOver(run): // a store that failed together with the cluster must not stop its failover
		return recovery.IntentOf(run).Graceful() || f.Previous.KubeSystemUID != ""
	}
	return f.point == nil || points.CheckKey(ctx) != nil // otherwise this preflight has just rendered one
}

// ensurePoint reads the last verified point back and renders it. It does the same with a new point of the run's
// manifests if that fails, and before a teardown of other manifests, because the cluster may have followed Git
// for months since it was verified. If m is nil, it is rendered when it is needed.
func (c *Checker) ensurePoint(ctx context.Context, run *v1beta1.RecoveryRun, m *rendering.Result) error {
	if err := c.Renderer.Points.CheckKey(ctx); err != nil {
		return err
	}
	last, err := c.replay(ctx, run, "")
	switch {
	case err != nil && recovery.AsFault(err) == nil:
		return err
	case err == nil && (run.Spec.Operation != v1beta1.OperationTeardown || last.Rendered.RebuildDigest == m.Rendered.RebuildDigest):
		return nil
	}
	if m == nil {
		if m, err = c.Renderer.Render(ctx, run, ""); err != nil {
			return err
		}
	}
	p, err := c.Renderer.Point(ctx, run, m, run.Status.StartedAt.Time)
	if err != nil {
		return err
	}
	name, err := c.Renderer.AddPoint(ctx, p)
	if err != nil {
		return err
	}
	_, err = c.replay(ctx, run, name)
	return err
}

// replay renders the point of a name, or the last verified one if the name is empty.
func (c *Checker) replay(ctx context.Context, run *v1beta1.RecoveryRun, name string) (*rendering.Result, error) {
	q, err := c.Renderer.Query(ctx, run)
	if err != nil {
		return nil, err
	}
	q.Name = name
	p, _, err := c.Renderer.ChoosePoint(ctx, q)
	if err != nil {
		return nil, err
	}
	return c.Renderer.With(p).Render(ctx, rendering.PinPoint(run, p), "")
}

// pointReadable reads the last point back. A deletion would store a new one if it cannot be used, so only a
// lost key or a store that does not answer is a blocker.
func (e *evaluation) pointReadable(ctx context.Context) error {
	points := e.Renderer.Points
	if points == nil {
		return nil
	}
	q, err := e.Renderer.Query(ctx, e.run)
	if err != nil {
		return err
	}
	err = points.CheckKey(ctx)
	if err == nil {
		_, damaged, failed := points.Choose(ctx, q)
		err = cmp.Or(failed, damaged)
	}
	_, none := errors.AsType[*point.NoPointError](err)
	made := e.plan.Status.Rebuilt
	if err == nil || none && made == nil {
		return nil
	}
	fault := verdict.Fault{Check: verdict.CheckRecoveryPoint, Message: err.Error(), Warning: errors.Is(err, point.ErrUnusable)}
	if none { // a store that has lost its files looks like a new one
		fault.Message = fmt.Sprintf("the store has no usable recovery point, although run %s verified a cluster, so a rebuild needs Git. "+
			"Check that the store has its files, or run a drill",
			made.Run)
	}
	e.facts.Faults = append(e.facts.Faults, fault)
	return nil
}

// storeHasItsFiles refuses a run after which the cluster would lack a kept Secret. A store that does not answer is
// left to the steps that need it, and nothing of this delays the failover from a dead cluster.
func (c *Checker) storeHasItsFiles(ctx context.Context, run *v1beta1.RecoveryRun, _ *Findings) error {
	if c.Renderer.Points == nil || recovery.FailsOver(run) && recovery.IntentOf(run).Dead() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, storeLook)
	defer cancel()
	if _, err := c.Renderer.KeptSecrets(ctx, run); recovery.AsFault(err) != nil {
		return err
	}
	return nil
}

// storeLook limits a question to the store whose answer a run can do without.
const storeLook = 10 * time.Second

// storeComplete only warns while the cluster exists, because its deletion saves the Secrets again.
func (e *evaluation) storeComplete(ctx context.Context) error {
	err := e.storeHasItsFiles(ctx, e.run, e.found)
	if err != nil && e.found.previousExists() {
		e.warn(verdict.CheckRecoveryPoint, err.Error())
		return nil
	}
	return err
}

// recordKnowsTheStore notices a new record for a name that the store knows: the old one was deleted, alone or with its
// namespace or management cluster. No working cluster is deleted then, and only a user may start one without its state.
func (c *Checker) recordKnowsTheStore(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if c.Renderer.Points == nil {
		return nil
	}
	q, err := c.Renderer.Query(ctx, run)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, storeLook)
	defer cancel()
	if earlier, _ := c.Renderer.Points.OnlyOfNamesake(ctx, q.ID); !earlier { // other checks report a store that fails
		return nil
	}
	plan, intent := run.Status.Pinned.Plan, recovery.IntentOf(run)
	message := fmt.Sprintf("ClusterRecord %s is newer than the recovery points and kept Secrets of that name, so they are not used; "+
		"if they are yours, run refloat cluster restore %s -n %s", plan.Cluster.Name, q.Plan.Name, q.Plan.Namespace)
	deletes := f.previousExists() && intent.Graceful()
	hasState := plan.Data != nil || len(plan.KeptSecrets) > 0 || plan.Cluster.CA == v1beta1.CAKeep
	if (deletes || hasState && intent.Automated()) && !run.Spec.Ignores(v1beta1.OverrideUnrecoverable) {
		return recovery.Faultf(v1beta1.ReasonPointUnusable, "%s, and otherwise refloat drill %s", message, q.Plan.Name)
	}
	f.Warnings = append(f.Warnings, message)
	return nil
}

func (e *evaluation) recordComplete(ctx context.Context) error {
	f := &Findings{Previous: e.found.Previous}
	err := e.recordKnowsTheStore(ctx, e.run, f)
	for _, warning := range f.Warnings {
		e.warn(verdict.CheckRecoveryPoint, warning)
	}
	return err
}
