package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// lossTimeout limits reading one whole cluster.
const lossTimeout = 3 * time.Minute

// untouchedFor is how long a cluster counts as a failed run has left it. Later, it may have been repaired and used.
const untouchedFor = time.Hour

// checkLoss lists what would be lost with the cluster that a run has to delete, and refuses the
// run by the plan's policy. The subject gets the losses even then, for the report.
//
// A silent cluster counts as unreachable after two failed checks in one phase, at least a minute
// apart. One that is already being deleted counts sooner, and one that a FailoverPolicy found dead
// at once.
func checkLoss(ctx context.Context, s *Subject) []Finding {
	run := s.run
	if !s.Previous.HasCluster() || s.skipsLoss() {
		return nil // there is nothing to lose, or it is unknown what
	}
	began := s.Clock.Now()
	next := *cmp.Or(s.successor, successorOf(s))
	found, err := s.findLoss(ctx, s.scope(), s.Previous, s.Manifests, next)
	if err == nil && found.Preview != nil {
		found, err = lossBesideGit(ctx, s, next, found), identifiedSince(ctx, s)
	}
	if err != nil {
		return failure(err)
	}
	if found.Preview == nil && found.Unreadable == "" {
		return nil
	}
	incomplete := found.Preview == nil || found.Preview.Partial
	silent := s.Work.Silence(run.UID, incomplete, began)
	if !found.Silent { // a partial answer that took long is as good as several
		silent = max(silent, s.Clock.Since(began))
	}
	if incomplete && recovery.IntentOf(run).Graceful() && silent < teardown.LossCheckTimeout(run, found) {
		why := cmp.Or(found.Unreadable, "an aggregated API does not answer")
		return failure(fmt.Errorf("check Cluster %s for data loss: %s", s.Previous.Name, why))
	}
	found.LongAfterFailure = longAfterFailure(ctx, s)
	fault, note := teardown.JudgeLoss(run, s.Previous.Name, found)
	s.Loss = found
	if note != "" {
		s.Notes = append(s.Notes, note)
	}
	if fault != nil {
		return failure(fault)
	}
	if found.Silent { // the policy has let a dead cluster go
		return nil
	}
	return failure(keepSecrets(ctx, s))
}

// keepSecrets saves the Secrets of the cluster that a run replaces, if it answers. If that fails, only an
// ungraceful run continues.
func keepSecrets(ctx context.Context, s *Subject) error {
	intent := recovery.IntentOf(s.run)
	if s.Previous.KubeSystemUID == "" {
		return nil
	}
	bounded, cancel := context.WithTimeout(ctx, s.saveLimit())
	defer cancel()
	err := s.Renderer.KeepSecrets(bounded, s.scope(), *s.Previous)
	if err != nil && !intent.Graceful() {
		s.Notes = append(s.Notes, fmt.Sprintf("the kept Secrets may be outdated: %v", err))
		return ctx.Err()
	}
	return err
}

// saveLimit returns how long a run waits for the store to take something of the old cluster.
func (s *Subject) saveLimit() time.Duration {
	if recovery.IntentOf(s.run).Graceful() {
		return storeLimit
	}
	return ungracefulLook
}

// longAfterFailure reports whether the run that a repetition follows failed long ago, as after a hold or a late approval.
// It is also true if that is unknown.
func longAfterFailure(ctx context.Context, s *Subject) bool {
	if !recovery.Repeats(s.run) {
		return false
	}
	known, _ := s.record(ctx)
	return known.FailedCommit == nil || s.Clock.Since(known.FailedCommit.FinishedAt.Time) > untouchedFor
}

// skipsLoss skips the check for a cluster that was declared dead and did not answer, and notes that.
func (s *Subject) skipsLoss() bool {
	if recovery.IntentOf(s.run).Graceful() || s.Previous.KubeSystemUID != "" {
		return false
	}
	s.Loss.Unreadable = "the cluster does not answer"
	s.Notes = append(s.Notes, fmt.Sprintf("data loss unknown for Cluster %s: %s", s.Previous.Name, s.Loss.Unreadable))
	return true
}

// identifiedSince adds the identity of a cluster that did not answer at first and does now. Only a
// cluster with a known identity is drained.
func identifiedSince(ctx context.Context, s *Subject) error {
	if s.Previous.KubeSystemUID != "" {
		return nil
	}
	clusters, obs, err := s.Observe(ctx, s.scope(), s.Previous.Name)
	if err != nil {
		return err
	}
	if obs.UID != s.Previous.UID {
		return &capi.IdentityChangedError{Object: "Cluster " + obs.Incarnation.String(), Want: s.Previous.UID, Got: obs.UID}
	}
	answer, err := s.identifyPrevious(ctx, clusters, s.run, obs)
	if err == nil && answer.uid == "" {
		return fmt.Errorf("Cluster %s answered before, but its identity cannot be read now", obs.Incarnation)
	}
	s.Previous.KubeSystemUID = answer.uid
	return err
}

// findLoss checks the live cluster. An unreadable cluster is not an error, because the plan may
// allow that. Errors are Faults, or may pass.
func (c *Checker) findLoss(
	ctx context.Context, scope recovery.Scope, previous *v1beta1.Incarnation, m *rendering.Result, next data.Successor,
) (teardown.LossFound, error) {
	none, inc := teardown.LossFound{}, access.Incarnation(scope.Namespace, previous)
	clusters, obs, err := c.Observe(ctx, scope, inc.Name)
	if err != nil {
		return none, err
	}
	config, health, unreadable, err := reached(ctx, scope, clusters, obs)
	if err != nil || config == nil {
		return unreadable, err
	}
	if pinned := previous.KubeSystemUID; pinned != "" && health.KubeSystemUID != pinned {
		return none, recovery.Faultf(v1beta1.ReasonIdentityChanged,
			"the kubeconfig of Cluster %s connects to a different cluster than before (kube-system UID %s, not %s)",
			inc, health.KubeSystemUID, pinned)
	}
	plan := scope.Old.Spec
	addOns, err := m.AddOns(ctx, clusters, inc.Name)
	if err != nil {
		return none, err
	}
	settings := engine.LossSettings{
		Rules:     teardown.LossRules(plan, c.Clock.Now()),
		Expected:  append(teardown.ExpectedOn(plan), addOns...),
		ClusterID: health.KubeSystemUID,
		Save:      scope.Run != "" && c.Renderer.Points != nil,
	}
	settings.Rules.MayBePartial = scope.IgnoresLoss // so that the rest still gets into the snapshot
	if settings.Inventory, err = c.FactsOf(inc.Namespace, inc.Name).Inventory(ctx); err != nil {
		return none, err
	}
	if m.Rendered.Replayed {
		known, err := c.ClusterRecord(ctx, inc.Namespace, inc.Name)
		if err != nil {
			return none, err
		}
		settings.Rules.MayBeNewer = mayFollowGit(known, previous, c.Clock.Now())
	}
	bounded, cancel := context.WithTimeout(ctx, lossTimeout)
	defer cancel()
	target, limited := c.Readable(bounded, config, previous)
	target.Simulated = health.Simulated
	var preview *loss.Preview
	if settings.Rules.Backups, err = c.surveyData(bounded, scope, target, m, next); err == nil {
		preview, err = c.Engine.Loss(bounded, m.Rendered, target, settings)
	}
	switch {
	case err == nil:
		if limited != "" {
			preview.Notes = append(preview.Notes, limited)
		}
		return teardown.LossFound{Preview: preview}, nil
	case recovery.AsFault(err) != nil || ctx.Err() != nil:
		return none, err
	}
	return teardown.LossFound{Unreadable: err.Error(), Going: !obs.DeletingSince.IsZero()}, nil
}

// mayFollowGit is false for a cluster in which GitOps is suspended, and for one that has just failed to come up.
func mayFollowGit(known v1beta1.ClusterRecordSpec, cluster *v1beta1.Incarnation, now time.Time) bool {
	failed := known.FailedCommit
	justFailed := failed != nil && failed.ClusterUID == cluster.UID && now.Sub(failed.FinishedAt.Time) <= untouchedFor
	return !justFailed && known.IncarnationOf(cluster.UID).Suspended == nil
}

// reached connects to a cluster that is about to be deleted. If config is nil, the cluster cannot
// be read for the reason in unreadable, or there is nothing to lose.
func reached(
	ctx context.Context, scope recovery.Scope, clusters *capi.Clusters, obs capi.Observation,
) (config *rest.Config, health capi.Health, unreadable teardown.LossFound, err error) {
	config, err = access.ConnectAnyway(ctx, clusters, obs)
	going := !obs.DeletingSince.IsZero()
	var notReady *capi.NotReadyError
	switch {
	case access.LacksKubeconfig(err) && !obs.Initialized:
		return nil, health, unreadable, nil // it never became a cluster
	case errors.As(err, &notReady):
		return nil, health, teardown.LossFound{Unreadable: notReady.Error(), Silent: true, Going: going}, nil
	case err != nil:
		return nil, health, unreadable, err
	}
	health, err = clusters.Workloads().Identify(ctx, config)
	_, lost := errors.AsType[*capi.IdentityChangedError](err)
	if recovery.AsFault(err) != nil && !(lost && scope.Intent.Dead()) {
		return nil, health, unreadable, err
	}
	if err != nil {
		// A cluster that denies access is alive.
		return nil, health, teardown.LossFound{Unreadable: err.Error(), Silent: !access.Denied(err), Going: going}, ctx.Err()
	}
	return config, health, unreadable, nil
}
