package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/point"
)

// maxBlockers is the limit of RecoveryRunStatus.Blockers.
const maxBlockers = 16

// pointStored adds a blocker unless the store returns a point that brings the cluster back (design rule 18).
func pointStored(ctx context.Context, s *Subject) []Finding {
	scope := s.scope()
	if s.Renderer.Points == nil || !s.needsPoint(ctx) {
		return nil
	}
	bounded, cancel := context.WithTimeout(ctx, storeLimit)
	defer cancel()
	m := s.Manifests
	if scope.FailsOver() { // the manifests are those of the other cluster
		scope, m = scope.Outgoing(), nil
	}
	err := s.ensurePoint(bounded, scope, m)
	if _, ok := errors.AsType[access.RecordError](err); ok && bounded.Err() == nil {
		return failure(err) // the preflight tries again
	}
	if err != nil {
		others := slices.DeleteFunc(slices.Clone(s.Blockers), aboutPoint)
		s.Blockers = slices.Insert(others[:min(len(others), maxBlockers-1)], 0, v1beta1.Finding{
			Check: checkRecoveryPoint, Severity: v1beta1.SeverityBlocker,
			Message: text.Shorten(fmt.Sprintf("no recovery point is stored for plan %s: %v", scope.Plan, err), recovery.MaxWaiting),
		})
	}
	return failure(ctx.Err())
}

func aboutPoint(b v1beta1.Finding) bool {
	return b.Check == checkRecoveryPoint
}

// needsPoint reports whether a point has yet to be read back for the cluster that a run deletes.
func (s *Subject) needsPoint(ctx context.Context) bool {
	run := s.run
	switch {
	case !s.atStake().Protected(run):
		return false
	case len(s.Blockers) > 0 && !run.Spec.Ignores(v1beta1.OverrideUnrecoverable): // the run ends anyway
		return false
	case recovery.FailsOver(run): // a store that failed together with the cluster must not stop its failover
		return recovery.IntentOf(run).Graceful() || s.Previous.KubeSystemUID != ""
	}
	return s.point == nil || s.Renderer.Points.CheckKey(ctx) != nil // otherwise this preflight has just rendered one
}

// ensurePoint reads the best point back and renders it. It does the same with a new point of the run's manifests if that
// fails. It also does so if the best point has other manifests than a teardown or a cluster that matches them, because the
// cluster may have followed Git for months. If m is nil, it is rendered when it is needed.
func (s *Subject) ensurePoint(ctx context.Context, scope recovery.Scope, m *rendering.Result) error {
	if err := s.Renderer.Points.CheckKey(ctx); err != nil {
		return err
	}
	// For a run from a point, the losses may be those of a comparison with Git.
	matches := s.Loss.Preview != nil && s.Loss.Preview.Matches && scope.Point == ""
	ran := matches && m != nil && len(s.Blockers) == 0
	last, err := s.replay(ctx, scope, "")
	switch {
	case err != nil && recovery.AsFault(err) == nil:
		return err
	case err != nil, ran && !s.ranLast(ctx):
	case scope.Operation != v1beta1.OperationTeardown, last.Rendered.RebuildDigest == m.Rendered.RebuildDigest:
		return nil
	}
	if m == nil {
		if m, err = s.Renderer.Render(ctx, scope, ""); err != nil {
			return err
		}
	}
	name, err := s.Renderer.Store(ctx, scope, m, s.run.Status.StartedAt.Time, ran)
	if err != nil {
		return err
	}
	_, err = s.replay(ctx, scope, name)
	return err
}

// ranLast reports whether the store has the manifests as those that the cluster ran last, with the present plan and its
// Secrets. Otherwise a restore would bring back old ones, such as a plan that calls the cluster disposable.
func (s *Subject) ranLast(ctx context.Context) bool {
	entries, _ := s.points(ctx)
	i := slices.IndexFunc(entries, point.Entry.RanForReal)
	if i < 0 || entries[i].Digest != s.Manifests.Rendered.RebuildDigest {
		return false
	}
	saved, _ := s.Renderer.Points.Setting(ctx, entries[i]) // storing a new point reports these errors
	present, _ := s.SecretsOfPlan(ctx, s.scope())
	samePlan := equality.Semantic.DeepEqual(saved.Spec, new(s.scope().Spec))
	return samePlan && equality.Semantic.DeepEqual(saved.Secrets, present)
}

// storeWhatRuns stores a point when the cluster has followed Git to new manifests or the plan or its Secrets have changed, so
// that it can come back as it was after an outage of both. It is only for manifests without blockers, because the point becomes
// the best one.
func storeWhatRuns(ctx context.Context, s *Subject) []Finding {
	if s.Renderer.Points == nil || s.present == nil || s.scope().AfterAttack() {
		return nil
	}
	// The first point would hide that a lost record had others: see recordKnowsTheStore.
	if s.ranLast(ctx) || !s.hasPoint(ctx) {
		return nil
	}
	if known, err := s.record(ctx); err != nil || known.Incarnation.Suspended != nil {
		return nil
	}
	if found, err := s.lossOfPlan(ctx, s.plan, s.Manifests); err != nil || !found.Matches {
		return nil // the next check looks again
	}
	// A check renders without keeping the inputs.
	checked := s.Manifests.Rendered
	m, err := s.Renderer.RenderFrozen(ctx, s.Manifests.Pin(s.scope()), checked.Commit, checked.Frozen)
	if err == nil {
		_, err = s.Renderer.Store(ctx, s.scope(), m, s.now, true)
	}
	if err != nil {
		return warning("the commit that the cluster runs was not stored as a recovery point: "+err.Error(), "")
	}
	return nil
}

// replay renders the point of a name, or the best one if the name is empty.
func (c *Checker) replay(ctx context.Context, scope recovery.Scope, name string) (*rendering.Result, error) {
	q, err := c.Renderer.Query(ctx, scope.Side)
	if err != nil {
		return nil, err
	}
	q.Name = name
	p, _, err := c.Renderer.ChoosePoint(ctx, q)
	if err != nil {
		return nil, err
	}
	scope.Spec, scope.Point = recovery.UsePoint(scope.Spec, p.Spec), p.Name
	return c.Renderer.With(p).Render(ctx, scope, "")
}

// pointReadable reads the last point back. A deletion would store a new one if it cannot be used, so only a
// lost key or a store that does not answer is a blocker.
func pointReadable(ctx context.Context, s *Subject) []Finding {
	points := s.Renderer.Points
	if points == nil {
		return nil
	}
	q, err := s.Renderer.Query(ctx, s.scope().Side)
	if err != nil {
		return failure(err)
	}
	known, err := s.record(ctx)
	if err != nil {
		return failure(err)
	}
	err = points.CheckKey(ctx)
	if err == nil {
		_, damaged, failed := points.Choose(ctx, q)
		err = cmp.Or(failed, damaged)
	}
	_, none := errors.AsType[*point.NoPointError](err)
	if err == nil || none && known.RecoveredAt.IsZero() {
		return nil
	}
	message := err.Error()
	if none { // a store that has lost its files looks like a new one
		message = "the store has no usable recovery point, although a run has verified a cluster, so a rebuild needs Git. " +
			"Check that the store has its files, or run a drill"
	}
	if errors.Is(err, point.ErrUnusable) {
		return warning(message, "")
	}
	return blocker(message, "")
}

// asksStore reports whether there is a store, and time to ask it. Nothing may delay the failover from a dead cluster.
func asksStore(s *Subject) bool {
	urgent := s.scope().FailsOver() && s.scope().Intent.Dead()
	return s.Renderer.Points != nil && !urgent
}

// storeHasItsFiles refuses a run after which the cluster would lack a kept Secret. A store that does not answer is
// left to the steps that need it.
func storeHasItsFiles(ctx context.Context, s *Subject) []Finding {
	if !asksStore(s) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, storeLook)
	defer cancel()
	if _, err := s.Renderer.KeptSecrets(ctx, s.scope()); recovery.AsFault(err) != nil {
		return failure(err)
	}
	return nil
}

// storeLook limits a question to the store whose answer a run can do without.
const storeLook = 10 * time.Second

// storeComplete only warns while the cluster exists, because its deletion saves the Secrets again.
func storeComplete(ctx context.Context, s *Subject) []Finding {
	found := storeHasItsFiles(ctx, s)
	if len(found) > 0 && s.Previous.HasCluster() {
		return warning(found[0].Message, "")
	}
	return found
}

// recordKnowsTheStore notices a new record for a name that the store knows: the old one was deleted, alone or with its
// namespace or management cluster. No working cluster is deleted then, and only a user may start one without its state.
func recordKnowsTheStore(ctx context.Context, s *Subject) []Finding {
	if !asksStore(s) {
		return nil
	}
	scope := s.scope()
	plan, intent := scope.Old.Spec, scope.Intent
	q, err := s.Renderer.Query(ctx, scope.Old)
	if err != nil {
		return failure(err)
	}
	formerName := plan.Cluster.OriginalName()
	if plan.Cluster.NameInGit != "" {
		if others, _ := s.SharingPlans(ctx, scope.Namespace, q.Plan.Name, formerName); len(others) > 0 {
			formerName = plan.Cluster.Name // the cluster is a copy of another plan's
		}
	}
	ctx, cancel := context.WithTimeout(ctx, storeLook)
	defer cancel()
	// Other checks report a store that fails.
	if earlier, _ := s.Renderer.Points.OnlyOfNamesake(ctx, q.ID, scope.Namespace, formerName); !earlier {
		return nil
	}
	message := fmt.Sprintf("ClusterRecord %s is newer than the recovery points and kept Secrets of that name, so they are not used; "+
		"if they are yours, run refloat cluster restore %s -n %s", plan.Cluster.Name, q.Plan.Name, q.Plan.Namespace)
	deletes := s.Previous.HasCluster() && intent.Graceful() && intent.Deletes()
	hasState := plan.Data != nil || len(plan.KeptSecrets) > 0 || plan.Cluster.CA == v1beta1.CAKeep
	overridden := s.run != nil && s.run.Spec.Ignores(v1beta1.OverrideUnrecoverable)
	if (deletes || hasState && intent.Automated()) && !overridden {
		return refusal(v1beta1.ReasonPointUnusable, "%s, and otherwise refloat drill %s", message, q.Plan.Name)
	}
	s.Warnings = append(s.Warnings, message)
	return warning(message, "")
}
