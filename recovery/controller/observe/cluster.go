package observe

import (
	"context"
	"errors"
	"slices"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/rebuild"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Fenced is like ClustersOf, but first sets the epoch on the cluster if that failed when this process
// claimed the run. An earlier process may still have a deletion on its way.
func (r *Observer) Fenced(ctx context.Context, run *v1beta1.RecoveryRun, inc *v1beta1.Incarnation) (*capi.Clusters, error) {
	clusters, err := r.ClustersOf(ctx, recovery.ScopeOf(run), inc.Name)
	epoch := r.Claims.Of(run.UID)
	if err != nil || epoch == 0 || !r.Claims.Unfenced(run.UID, inc.Name) {
		return clusters, err
	}
	if err := clusters.Fence(ctx, access.Incarnation(run.Namespace, inc), capi.Stamp{Run: run.UID, Epoch: epoch}); err != nil {
		return nil, err
	}
	r.Claims.SetFenced(run.UID)
	return clusters, nil
}

// lastLedger returns the last known external resources of a cluster that is gone and was not
// drained.
func (r *Observer) lastLedger(ctx context.Context, run *v1beta1.RecoveryRun, inc *v1beta1.Incarnation) (*v1beta1.OutsideLedger, error) {
	if inc.UID == "" || !teardown.Ledgerless(run.Status.Deletion.Drain) {
		return nil, nil //nolint:nilnil // nothing is asked
	}
	known, err := r.ClusterRecord(ctx, run.Namespace, inc.Name)
	return known.IncarnationOf(inc.UID).Ledger, err
}

func (r *Observer) cluster(ctx context.Context, run *v1beta1.RecoveryRun, phase v1beta1.Phase) (recovery.Cluster, error) {
	pinned := run.Status.Target
	if recovery.Deletes(phase) || phase == v1beta1.PhaseApproval {
		pinned = run.Status.Previous
	}
	if pinned == nil || phase == v1beta1.PhasePreflight {
		return recovery.Cluster{}, nil
	}
	clusters, err := r.Fenced(ctx, run, pinned)
	if toleratesSilence(run, phase) && capi.Silent(err) && ctx.Err() == nil {
		return recovery.Cluster{Silent: err.Error()}, nil
	}
	if err != nil {
		return recovery.Cluster{}, err
	}
	obs, err := clusters.Observe(ctx, run.Namespace, pinned.Name)
	if err != nil {
		return recovery.Cluster{}, err
	}
	cluster := recovery.Cluster{Observation: obs}
	switch phase {
	case v1beta1.PhaseTeardown, v1beta1.PhaseCleanup, v1beta1.PhaseFence:
		err = r.remains(ctx, clusters, &cluster, run, access.Incarnation(run.Namespace, pinned))
		if err == nil && !cluster.Exists && recovery.Deletes(phase) && !slices.ContainsFunc(cluster.Leftovers, capi.Item.Goes) {
			cluster.AnswersAt, err = r.FactsOf(run.Namespace, pinned.Name).AnswersAt(ctx, pinned.UID)
		}
		if err == nil && !cluster.Exists && recovery.Deletes(phase) {
			cluster.Ledger, err = r.lastLedger(ctx, run, pinned)
		}
	case v1beta1.PhaseBootstrap:
		err = healthOf(ctx, clusters, &cluster, run)
	case v1beta1.PhaseProvision, v1beta1.PhaseVerify:
		r.trouble(ctx, clusters, &cluster)
	}
	return cluster, err
}

// toleratesSilence reports whether the run continues although the management cluster does not answer: a
// failover does, because both may be in the region that is lost.
func toleratesSilence(run *v1beta1.RecoveryRun, phase v1beta1.Phase) bool {
	return phase == v1beta1.PhaseFence || phase == v1beta1.PhaseApproval && recovery.FailsOver(run)
}

// blockedAfter is how long a deletion may take before Refloat looks for what blocks it. That takes one
// request for each kind.
const blockedAfter = 3 * time.Second

func (r *Observer) remains(
	ctx context.Context, clusters *capi.Clusters, cluster *recovery.Cluster, run *v1beta1.RecoveryRun, inc capi.Incarnation,
) error {
	if !cluster.Exists {
		dependents, err := r.FactsOfDeleted(run, inc.Name).Dependents(ctx, inc.Name)
		if err != nil {
			return err
		}
		cluster.Unlisted = dependents.Incomplete
		cluster.Leftovers, err = clusters.Catalog().Leftovers(ctx, inc, dependents)
		return err
	}
	if cluster.DeletingSince.IsZero() || r.Clock.Since(cluster.DeletingSince) < blockedAfter {
		return nil
	}
	blocker, err := clusters.Catalog().Blocker(ctx, inc)
	if err != nil { // the deletion does not depend on the explanation
		ctrl.LoggerFrom(ctx).Error(err, "cannot find what blocks the deletion")
	}
	cluster.Blocker = blocker
	return nil
}

func (r *Observer) trouble(ctx context.Context, clusters *capi.Clusters, cluster *recovery.Cluster) {
	if available, _ := cluster.Available(); available || !cluster.Exists || r.Clock.Since(cluster.CreatedAt) < rebuild.TroubleEvery {
		return
	}
	var err error
	if cluster.Trouble, err = clusters.Catalog().Trouble(ctx, cluster.Incarnation); err != nil { // the run does not depend on the explanation
		ctrl.LoggerFrom(ctx).Error(err, "cannot find what holds the cluster up")
	}
}

func healthOf(ctx context.Context, clusters *capi.Clusters, cluster *recovery.Cluster, run *v1beta1.RecoveryRun) error {
	target := run.Status.Target
	if !cluster.Exists || cluster.UID != target.UID {
		return nil
	}
	config, err := clusters.Workloads().Connect(ctx, access.Incarnation(run.Namespace, target))
	var health capi.Health
	if err == nil {
		health, err = clusters.Workloads().Probe(ctx, config, recovery.MinReadyNodes(run.Status.Pinned.Plan))
	}
	var notReady *capi.NotReadyError
	switch {
	case err == nil:
		cluster.Health = &health
	case errors.As(err, &notReady) || recovery.AsFault(err) != nil:
		cluster.HealthErr = err
	default:
		return err
	}
	return nil
}
