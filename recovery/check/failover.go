package check

import (
	"context"
	"fmt"
	"slices"
	"time"

	apiequality "k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/report"
)

// hooksUsable checks the Secrets and the manifests of the hooks.
func hooksUsable(ctx context.Context, s *Subject) []Finding {
	if err := s.Hooks.CheckSecrets(ctx, s.run); err != nil {
		return failure(err)
	}
	return failure(s.Hooks.CheckDirectories(ctx, s.run.Namespace, s.Manifests.Rendered.Directories))
}

// bothClusters checks the new and the old cluster in parallel, because users wait for a failover and
// the old one may be dead.
func bothClusters(ctx context.Context, s *Subject) []Finding {
	old := s.subject(s.run)
	old.Previous, old.Manifests, old.Standby = s.Previous, s.Manifests, s.Standby
	var names []string
	err := work.Parallel(ctx,
		func() error { names = s.namesTakenOver(ctx, s.run, old.Manifests); return nil },
		func() error { return errorOf(standbyCreatable(ctx, s)) },
		func() error { return errorOf(lossOfOld(ctx, old)) },
	)
	s.Loss, s.Notes = old.Loss, slices.Concat(s.Notes, old.Notes, names)
	s.Warnings = append(s.Warnings, names...)
	return failure(err)
}

// standbyCreatable checks that a cluster that does not exist yet can be created.
func standbyCreatable(ctx context.Context, s *Subject) []Finding {
	if s.Target != nil {
		return nil
	}
	return s.inTurn(ctx, clusterAccepted, findBlockers, noLeftovers)
}

// findStandby finds the cluster that takes over, if it exists: a matching standby, or the cluster of an
// unfinished failover, which this one continues.
func findStandby(ctx context.Context, s *Subject) []Finding {
	var err error
	if s.Target, err = standby(ctx, s); err == nil && s.Target == nil {
		return nil
	}
	if err == nil {
		err = verifyStandby(ctx, s)
	}
	if err == nil {
		s.Standby = true
		return nil
	}
	fault := recovery.AsFault(err)
	if fault == nil || fault.Reason != v1beta1.ReasonStandbyDiffers && fault.Reason != v1beta1.ReasonStandbyNotReady {
		return failure(err)
	}
	pending, uid, readErr := unfinishedFailover(ctx, s)
	if readErr != nil {
		return failure(readErr)
	}
	if uid == "" {
		s.Target = nil
		s.badCommit = fault.Reason == v1beta1.ReasonStandbyDiffers // it may still match its last point
		return failure(err)
	}
	return failure(continueFailover(ctx, s, pending, uid))
}

// unfinishedFailover returns the failover that a run completes, and the UID of the Cluster that it left, if any.
func unfinishedFailover(ctx context.Context, s *Subject) (v1beta1.PendingFailover, types.UID, error) {
	pending, err := s.Active.Unfinished(ctx, s.run)
	if err != nil || pending.Cluster == "" {
		return pending, "", err
	}
	_, obs, err := s.Observe(ctx, s.scope(), pending.Cluster)
	return pending, record.Continues(pending, s.Manifests.Rendered.ClusterDigest, obs), err
}

// continueFailover makes the Cluster that a failed failover left the target of the run.
func continueFailover(ctx context.Context, s *Subject, pending v1beta1.PendingFailover, uid types.UID) error {
	known, err := s.record(ctx)
	if err != nil {
		return err
	}
	simulated := s.Target != nil && s.Target.Simulated
	s.Target = &v1beta1.Incarnation{
		Name: pending.Cluster, UID: uid, KubeSystemUID: known.IncarnationOf(uid).KubeSystemUID, Simulated: simulated,
	}
	s.Retried = &v1beta1.RetriedRun{Name: pending.Run.Name, StartedAt: pending.StartedAt}

	// The passwords that charts have generated are deleted with their run. Without it, the cluster gets new ones.
	failed, err := record.FindRun(ctx, s.Reader, s.run.Namespace, pending.Run)
	if failed == nil || failed.Status.Failure == nil || failed.Status.Pinned == nil {
		return err
	}
	if failed.Status.Pinned.FrozenSecret != "" && failed.Status.Pinned.Commit == s.Manifests.Rendered.Commit {
		s.Manifests, err = s.Renderer.RenderAs(ctx, s.scope(), failed)
	}
	return err
}

// standby returns the cluster that takes over if it already exists; nil if it has to be created.
func standby(ctx context.Context, s *Subject) (*v1beta1.Incarnation, error) {
	run := s.run
	clusters, obs, err := s.Observe(ctx, s.scope(), run.Status.Pinned.Plan.Cluster.Name)
	if err == nil {
		err = s.ownCluster(ctx, s.scope(), obs)
	}
	if err != nil || !obs.Exists {
		return nil, err
	}
	switch {
	case !obs.DeletingSince.IsZero():
		return nil, recovery.Faultf(v1beta1.ReasonRequestRefused,
			"standby Cluster %s is being deleted; start the failover again afterwards", obs.Incarnation)
	case obs.Paused:
		return nil, recovery.Faultf(v1beta1.ReasonClusterPaused, "standby Cluster %s is paused; unpause it first", obs.Incarnation)
	}
	return usable(ctx, s, clusters, obs)
}

// usable checks the identity of a standby, and that it answers.
func usable(ctx context.Context, s *Subject, clusters *capi.Clusters, obs capi.Observation) (*v1beta1.Incarnation, error) {
	run := s.run
	unusable := func(err error) error {
		return cannotTakeOver(run, v1beta1.ReasonStandbyNotReady, obs.Incarnation.String(), err.Error())
	}
	if ok, why := obs.Reachable(); !ok {
		return nil, unusable(fmt.Errorf("waiting for %s", why))
	}
	config, err := clusters.Workloads().Connect(ctx, obs.Incarnation)
	if err != nil {
		return nil, unusable(err)
	}
	health, err := clusters.Workloads().Probe(ctx, config, recovery.MinReadyNodes(run.Status.Pinned.Plan))
	if wrong := recovery.AsFault(err); wrong != nil {
		return nil, wrong
	}
	if err != nil {
		return nil, unusable(err)
	}
	if err := s.NeverManagement(ctx, clusters, run.Namespace, config, health.KubeSystemUID); err != nil {
		return nil, err
	}
	switch {
	case s.Previous != nil && s.Previous.KubeSystemUID == health.KubeSystemUID:
		return nil, recovery.Faultf(v1beta1.ReasonInvalid,
			"the kubeconfigs of Clusters %s and %s connect to the same cluster (kube-system UID %s); correct their Secrets",
			s.Previous.Name, obs.Name, health.KubeSystemUID)
	case health.ReadyNodes < recovery.MinReadyNodes(run.Status.Pinned.Plan):
		return nil, unusable(fmt.Errorf("%d of %d required nodes are Ready", health.ReadyNodes, recovery.MinReadyNodes(run.Status.Pinned.Plan)))
	}
	return &v1beta1.Incarnation{
		Name:          obs.Name,
		UID:           obs.UID,
		KubeSystemUID: health.KubeSystemUID,
		Simulated:     health.Simulated,
	}, nil
}

// cannotTakeOver refuses a standby.
func cannotTakeOver(run *v1beta1.RecoveryRun, reason, cluster, why string) error {
	fault := recovery.Faultf(reason, "standby Cluster %s cannot take over: %s; nothing was fenced. %s", cluster, why, remedy(run))
	return fault.WithRemedy(fmt.Sprintf("see what differs: refloat verify %s -n %s", recovery.IncomingSide(run).Plan, run.Namespace))
}

// remedy returns what to do about a cluster that cannot take over.
func remedy(run *v1beta1.RecoveryRun) string {
	if f := run.Status.Failover; f.FromIdle { // it may be active, because it is uncertain whether it was fenced
		return fmt.Sprintf("Fix it and start this run again, or fail over to plan %s to complete the unfinished failover", f.FromPlan)
	}
	return fmt.Sprintf("Fix it, or delete it (refloat teardown %s); then start the failover again", recovery.IncomingSide(run).Plan)
}

// verifyStandby compares a standby with the rendered manifests before anything is fenced. The
// comparison is repeated after the fence.
func verifyStandby(ctx context.Context, s *Subject) error {
	run := s.run
	target, err := s.Reach(ctx, s.scope(), *s.Target, capi.RoleApplier, capi.RoleVerifier)
	if err != nil {
		return err
	}
	settings, err := s.Manifests.VerifySettings(ctx, s.Access, s.scope(), s.Target.Name, false)
	if err != nil {
		return err
	}
	suspension, m, err := likeStandby(ctx, s)
	if err != nil {
		return err
	}
	v, err := s.Engine.Verify(ctx, m.Rendered, target, settings, func(recovery.Activity) {})
	if err != nil {
		return err
	}
	if n := len(m.Rendered.State); v.Rendered != n || !v.Matches() {
		return cannotTakeOver(run, v1beta1.ReasonStandbyDiffers, s.Target.Name, report.Mismatch(v.Verification, n))
	}
	run.Status.Pinned.Suspension, s.Manifests = suspension, m
	return nil
}

// Time limits for checks of a cluster that was declared dead. The failover does not depend on them.
const (
	ungracefulProbe = 3 * time.Second
	ungracefulLook  = 20 * time.Second
	// rebuildProbe leaves time to report within ten seconds that the API server does not answer.
	rebuildProbe = 8 * time.Second
)

// lookAtOld returns how long the cluster that a run has to delete may take to identify itself.
func lookAtOld(run *v1beta1.RecoveryRun) time.Duration {
	if recovery.FailsOver(run) && !recovery.IntentOf(run).Graceful() {
		return ungracefulProbe
	}
	return rebuildProbe
}

// withTimeoutIfDead limits a check of the old cluster if the run declares it dead, because users wait.
func withTimeoutIfDead(ctx context.Context, run *v1beta1.RecoveryRun, limit time.Duration) (context.Context, context.CancelFunc) {
	if recovery.IntentOf(run).Graceful() {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, limit)
}

// lossOfOld lists what would be lost with the old cluster, by the manifests of its own plan. In an
// ungraceful failover these are only notes.
func lossOfOld(ctx context.Context, s *Subject) []Finding {
	run := s.run
	intent := recovery.IntentOf(run)
	if !s.Previous.HasCluster() {
		return nil
	}
	if !intent.Deletes() {
		return failure(keepSecrets(ctx, s))
	}
	if s.skipsLoss() {
		return nil
	}
	bounded, cancel := withTimeoutIfDead(ctx, run, ungracefulLook)
	defer cancel()
	old := s.subject(run)
	old.Previous, old.successor = s.Previous, successorOf(s)
	var err error
	old.Manifests, err = s.OutgoingManifests(bounded, run, s.Manifests)
	if err == nil {
		err = errorOf(checkLoss(bounded, old))
	}
	s.Loss, s.Notes = old.Loss, append(s.Notes, old.Notes...)
	fault := recovery.AsFault(err)
	switch {
	case err == nil, intent.Graceful(), ctx.Err() != nil, fault != nil && fault.Reason == v1beta1.ReasonIdentityChanged:
		return failure(err)
	}
	note := fmt.Sprintf("data loss unknown for Cluster %s: %v", s.Previous.Name, err)
	if s.Loss.Preview == nil && s.Loss.Unreadable == "" {
		s.Loss.Unreadable = note
	}
	s.Notes = append(s.Notes, note)
	return nil
}

// OutgoingManifests returns the manifests of the cluster that a run replaces, given those of the new one.
func (c *Checker) OutgoingManifests(ctx context.Context, run *v1beta1.RecoveryRun, incoming *rendering.Result) (*rendering.Result, error) {
	plan, from := run.Status.Pinned.Plan, run.Status.Pinned.FromPlan
	if run.Status.Failover == nil || sameState(plan, from, incoming.Rendered) && (plan.Data == nil) == (from.Data == nil) {
		return incoming, nil
	}
	return c.renderOld(render.Urgent(ctx), run)
}

// renderOld renders the plan of the old cluster. A run that does without Git does so for this plan, too, if
// that has a recovery point.
func (c *Checker) renderOld(ctx context.Context, run *v1beta1.RecoveryRun) (*rendering.Result, error) {
	old := recovery.ScopeOf(run).Outgoing()
	if distrusted := old.AfterAttack(); distrusted || run.Status.Pinned.Point != "" {
		if m, err := c.replay(ctx, old, ""); err == nil || distrusted {
			return m, err
		}
	}
	return c.Renderer.Render(ctx, old, "")
}

// sameState reports whether one rendering is valid for both plans. With charts it is not, because
// their output may depend on the cluster's version.
func sameState(a, b v1beta1.RecoveryPlanSpec, rendered *engine.Rendered) bool {
	asks := func(p v1beta1.RecoveryPlanSpec) v1beta1.RecoveryPlanSpec {
		return v1beta1.RecoveryPlanSpec{
			Source: p.Source, State: p.State, BootstrapSecrets: p.BootstrapSecrets, KnownKinds: p.KnownKinds, ArgoCD: p.ArgoCD,
			DependencyMirrors: p.DependencyMirrors, Waves: v1beta1.WavePolicy{Optional: p.Waves.Optional},
		}
	}
	return len(source.Charts(rendered.Pins)) == 0 && apiequality.Semantic.DeepEqual(asks(a), asks(b))
}
