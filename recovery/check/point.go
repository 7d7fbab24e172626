package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// storeLimit limits one use of the store, so that a slow one does not take the time of the preflight.
const storeLimit = 2 * time.Minute

// fetchTimeout is how long a run waits for Git or a chart server before it falls back.
const fetchTimeout = time.Minute

// checkSource makes the checks of a run with Git or with a recovery point.
func (c *Checker) checkSource(ctx context.Context, run *v1beta1.RecoveryRun) (*Subject, error) {
	if run.Spec.Point != nil || recovery.AfterAttack(run) {
		q, err := c.Renderer.Query(ctx, recovery.IncomingSide(run))
		if err != nil {
			return c.subject(run), err
		}
		q.PointSelector = ptr.Deref(run.Spec.Point, v1beta1.PointSelector{})
		return c.checkPoint(ctx, run, q, nil)
	}
	if skipped := run.Spec.Skipped; skipped != nil {
		s, err := c.checkRepetition(ctx, run, skipped)
		if err == nil {
			err = s.findRepeated(ctx)
		}
		return s, err
	}
	s := c.subject(run)
	err := s.untilBlocked(ctx, occasionOf(run))
	switch {
	case c.Renderer.Points == nil:
		return s, err
	case recovery.MayFallBack(run) && s.unusableCommit(err) != nil && pointMayDecide(ctx, s):
		return c.fallBack(ctx, run, s, err)
	case recovery.IntentOf(run).Automated(), run.IsTeardown():
	case (s.badCommit || s.silent) && s.hasPoint(ctx):
		return s, withRemark(err, "To use the last verified recovery point instead, start a run with --last-verified")
	}
	return s, err
}

// leaveTimeForPoint keeps a server that hangs from using up the time in which a run could fall back.
func leaveTimeForPoint(ctx context.Context, s *Subject) (context.Context, context.CancelFunc) {
	run := s.run
	deadline := recovery.Deadline(run)
	if deadline.IsZero() || s.Renderer.Points == nil || run.Status.Pinned.Point != "" || !recovery.MayFallBack(run) {
		return context.WithCancel(ctx)
	}
	replacesWorking := !run.IsTeardown() && onlyFailedCluster(ctx, s) != nil
	if replacesWorking || !s.hasPoint(ctx) {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, deadline.Sub(s.Clock.Now())/2)
}

// checkPoint makes the checks of a run with a recovery point in place of Git. skipped is the commit that the
// point replaces; nil if a user asked for the point.
func (c *Checker) checkPoint(
	ctx context.Context, run *v1beta1.RecoveryRun, q point.Query, skipped *v1beta1.SkippedCommit,
) (*Subject, error) {
	bounded, cancel := context.WithTimeout(ctx, storeLimit)
	defer cancel()
	p, damaged, err := c.Renderer.ChoosePoint(bounded, q)
	if err != nil {
		return c.subject(run), err
	}
	fromGit := run // the point has the reference of its time
	run = run.DeepCopy()
	pinned := run.Status.Pinned
	pinned.Plan, pinned.Point, pinned.Unpromoted = recovery.UsePoint(pinned.Plan, p.Spec), p.Name, ""
	use := recovery.PointUse{Commit: p.Commit, Verified: p.Verified, Skipped: skipped}
	recovery.RecordPointUsed(run, use, c.Clock.Now())
	pinned.Suspension = recovery.SuspensionFor(run, use, func() string { return c.head(ctx, recovery.ScopeOf(fromGit)) })
	s := c.subject(run)
	s.point, s.PointUse = p, use
	if err = s.untilBlocked(ctx, occasionOf(run)); err == nil && damaged != nil {
		s.Manifests.Rendered.Warn("a recovery point was passed over: " + damaged.Error())
	}
	if err == nil && !s.Manifests.Suspends(recovery.ScopeOf(run)) {
		pinned.Suspension = nil
	}
	return s, err
}

// checkLastPoint checks the best point. If that has blockers and was never rebuilt, it also checks the next one. If the
// point no longer renders, for example with a rotated key, it checks the newest, which the last deletion has stored for
// this reason.
func (c *Checker) checkLastPoint(ctx context.Context, run *v1beta1.RecoveryRun, skipped *v1beta1.SkippedCommit) (*Subject, error) {
	q, err := c.Renderer.Query(ctx, recovery.IncomingSide(run))
	if err != nil {
		return c.subject(run), err
	}
	if recovery.Repeats(run) && recovery.FailsOver(run) { // no record remembers a commit that failed in a failover
		q = q.After(skipped.Commit)
	}
	s, err := c.checkPoint(ctx, run, q, skipped)
	if s.point != nil && s.point.Rank() != v1beta1.RankRebuilt && s.unusableCommit(err) != nil {
		if next, nextErr := c.checkPoint(ctx, run, q.After(s.point.Digest), skipped); nextErr == nil && next.isBetterThan(s, err) {
			return next, nil
		}
	}
	if s.badCommit {
		q.Newest = true
		return c.checkPoint(ctx, run, q, skipped)
	}
	return s, err
}

// checkRepetition checks a run that takes the place of one whose commit did not come up.
func (c *Checker) checkRepetition(ctx context.Context, run *v1beta1.RecoveryRun, skipped *v1beta1.SkippedCommit) (*Subject, error) {
	if !recovery.MayFallBack(run) {
		return c.subject(run), recovery.Faultf(v1beta1.ReasonRequestRefused,
			"the run was to use a recovery point, but plan %s no longer allows that (spec.source.fallback); nothing was deleted",
			recovery.IncomingSide(run).Plan)
	}
	if recovery.FailsOver(run) {
		if err := c.onlyOpenFailover(ctx, run); err != nil {
			return c.subject(run), err
		}
		return c.checkLastPoint(ctx, run, skipped)
	}
	s, err := c.checkLastPoint(ctx, run, skipped)
	if err == nil {
		err = onlyFailedCluster(ctx, s)
	}
	return s, err
}

// findRepeated finds the run that a repetition replaces, because users have waited since that one started.
func (s *Subject) findRepeated(ctx context.Context) error {
	runs := &v1beta1.RecoveryRunList{}
	err := s.Reader.List(ctx, runs, client.InNamespace(s.run.Namespace), queue.OfPlan(s.run.Spec.PlanRef.Name), queue.Present())
	var last time.Time
	for _, run := range runs.Items {
		if run.Status.FallbackCause != "" && !run.Status.FinishedAt.Time.Before(last) {
			last, s.Retried = run.Status.FinishedAt.Time, queue.Retried(&run)
		}
	}
	return err
}

// onlyOpenFailover keeps a repetition from starting a new failover after a user has completed or undone the failed one.
func (c *Checker) onlyOpenFailover(ctx context.Context, run *v1beta1.RecoveryRun) error {
	pending, err := c.Active.Unfinished(ctx, run)
	if err != nil || pending.Stage == v1beta1.StageCommitFailed {
		return err
	}
	return recovery.Faultf(v1beta1.ReasonOutageOver,
		"the run was to complete a failover from a recovery point, but another run has continued or undone that failover; nothing was changed")
}

// onlyFailedCluster keeps a fallback from replacing a cluster that may work with an older one.
func onlyFailedCluster(ctx context.Context, s *Subject) error {
	if recovery.IntentOf(s.run).Dead() || !s.Previous.HasCluster() {
		return nil
	}
	known, err := s.record(ctx)
	if err != nil || known.FailedCommit != nil && known.FailedCommit.ClusterUID == s.Previous.UID {
		return err
	}
	return recovery.Faultf(v1beta1.ReasonClusterExists,
		"Cluster %s/%s was not left by a failed rebuild, so only a user who chooses a recovery point can replace it; nothing was deleted",
		s.run.Namespace, s.Previous.Name)
}

// fallBack returns the subject with the best recovery point if its checks end better than those of the
// current commit. Otherwise it returns the current one.
func (c *Checker) fallBack(ctx context.Context, run *v1beta1.RecoveryRun, current *Subject, failed error) (*Subject, error) {
	skipped := current.unusableCommit(failed)
	s, err := c.checkLastPoint(ctx, run, skipped)
	storeAtFault := slices.ContainsFunc(current.Blockers, aboutPoint)
	switch {
	case err == nil && s.isBetterThan(current, failed):
		return s, nil
	case err != nil && failed != nil && s.Loss.Preview != nil && !s.Loss.Preview.Clean():
		return s, withRemark(err, "The cluster was compared with a recovery point, because "+skipped.Message)
	case failed != nil && storeAtFault: // the run is refused for that reason, so it does not wait for a point
	case err != nil && failed != nil && err.Error() == failed.Error(): // the commit is not the obstacle
	case err != nil && failed != nil && recovery.AsFault(err) == nil:
		// The store or the cluster may answer later, so the failure of the commit does not end the run.
		return current, fmt.Errorf("the recovery point: %w. It is needed because %s", err, skipped.Message)
	case err != nil && failed != nil: // the notes of a failed preflight are not kept
		return current, withRemark(failed, "The run cannot fall back: "+err.Error())
	case err != nil:
		current.Notes = append(current.Notes, "the run cannot fall back to a recovery point: "+err.Error())
	}
	return current, failed
}

// isBetterThan compares a subject that has passed its checks with one that has blockers, or has failed.
func (s *Subject) isBetterThan(other *Subject, failed error) bool {
	return failed != nil || len(s.Blockers) < len(other.Blockers)
}

// pointMayDecide reports whether a run may delete the cluster that it found on the strength of a recovery point.
// A bad commit still stops a teardown, unless the cluster was already made from a point: a cluster that has
// followed Git is newer than what the next morning would bring.
func pointMayDecide(ctx context.Context, s *Subject) bool {
	if !s.run.IsTeardown() {
		return onlyFailedCluster(ctx, s) == nil
	}
	if s.silent {
		return true
	}
	known, err := s.record(ctx)
	if err != nil || s.Previous == nil {
		return false
	}
	made := known.IncarnationOf(s.Previous.UID).Rebuilt
	return made != nil && made.Point != ""
}

// unusableCommit returns why the commit of a preflight is a reason to fall back; nil if it is not.
func (s *Subject) unusableCommit(failed error) *v1beta1.SkippedCommit {
	var commit, author, why string
	switch {
	case s.badCommit:
		why = failed.Error()
	case len(s.Blockers) > 0:
		why = s.Blockers[0].Message
	default:
		return nil
	}
	if s.Manifests != nil {
		commit, author = s.Manifests.Rendered.Commit, s.Manifests.Rendered.Author
	} else if bad, ok := errors.AsType[*engine.CommitError](failed); ok {
		commit, author = bad.Commit, bad.Author
	}
	return recovery.Skip(commit, author, why)
}

// ofCommit marks a check whose Fault is that of the commit, so that a run may fall back to a recovery point.
func ofCommit(do Func) Func {
	return func(ctx context.Context, s *Subject) []Finding {
		found := do(ctx, s)
		s.badCommit = recovery.AsFault(errorOf(found)) != nil
		return found
	}
}

// lossBesideGit replaces losses that would stop a run from a recovery point by those of a run from Git, if these
// would not. The objects of later commits are missing in the point, but Git still has them.
func lossBesideGit(ctx context.Context, s *Subject, next data.Successor, found teardown.LossFound) teardown.LossFound {
	run := s.run
	refused, _ := teardown.JudgeLoss(run, s.Previous.Name, found)
	if refused == nil || run.Status.Pinned.Point == "" || recovery.AfterAttack(run) {
		return found
	}
	plan, err := s.PlanNamed(ctx, run.Namespace, recovery.OutgoingSide(run).Plan)
	if err != nil || plan == nil {
		return found
	}
	bounded, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	var commit string
	if failed := run.Spec.Skipped; failed != nil && !recovery.FailsOver(run) { // the branch may have moved on
		commit = failed.Commit
	}
	current, err := s.Renderer.RenderFrozen(bounded, recovery.PlanScope(plan), commit, nil)
	if err != nil {
		return found
	}
	fromGit, err := s.findLoss(ctx, s.scope(), s.Previous, current, next)
	if refused, _ := teardown.JudgeLoss(run, s.Previous.Name, fromGit); err != nil || fromGit.Preview == nil || refused != nil {
		return found
	}
	return fromGit
}

// points returns the points that a run could use, the newest first, and the query for them. It has little time, because
// the answer must not delay the run.
func (s *Subject) points(ctx context.Context) ([]point.Entry, point.Query) {
	ctx, cancel := context.WithTimeout(ctx, storeLook)
	defer cancel()
	q, err := s.Renderer.Query(ctx, s.scope().Side)
	if err != nil {
		return nil, q
	}
	entries, _ := s.Renderer.Points.List(ctx, q.ID) // after an error, the rest is unknown
	return slices.DeleteFunc(entries, func(e point.Entry) bool { return e.Rank == "" || !q.Allows(e) }), q
}

func (s *Subject) hasPoint(ctx context.Context) bool {
	entries, _ := s.points(ctx)
	return len(entries) > 0
}

// fallbackFrom returns PinnedInputs.FallbackFrom for a run that has passed its checks.
func (s *Subject) fallbackFrom(ctx context.Context) v1beta1.Phase {
	run, m := s.run, s.Manifests.Rendered
	if s.Renderer.Points == nil || !recovery.MayFallBack(run) || run.IsTeardown() {
		return ""
	}
	entries, q := s.points(ctx)
	q.Tried = recovery.TriedBefore(run, q.Tried)
	if recovery.Repeats(run) && recovery.FailsOver(run) || len(q.Tried)+1 >= v1beta1.MaxTried {
		return ""
	}
	// next returns the point that follows if this run fails, too.
	next := func(failed string) (point.Entry, bool) {
		q := q.After(failed)
		if best := q.Candidates(entries); len(best) > 0 {
			return best[0], !q.HasFailed(best[0])
		}
		return point.Entry{}, false
	}
	e, ok := next(m.RebuildDigest)
	// A user can give the same manifests their second try on the same cluster, with refloat run retry.
	canRetry := !recovery.IntentOf(run).Automated() && run.Status.Pinned.Point == "" && e.Digest == m.RebuildDigest
	if !ok || canRetry {
		return ""
	}
	// A failover continues on the cluster that it has created.
	if e, ok := next(m.ClusterDigest); ok && e.ClusterDigest != m.ClusterDigest && !recovery.FailsOver(run) {
		return v1beta1.PhaseProvision
	}
	return v1beta1.PhaseWaves
}
