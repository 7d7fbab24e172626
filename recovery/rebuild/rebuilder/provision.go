package rebuilder

import (
	"context"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
)

// create creates the cluster and pins its UID. If it is interrupted, the next attempt finds what it
// created.
func (r *Rebuilder) create(ctx context.Context, o recovery.Observation) error {
	if err := r.clear(ctx, o); err != nil {
		return err
	}
	m, err := rendering.Held(r.Work, o.Run.UID)
	if err != nil {
		return err
	}
	clusters, err := r.ofTarget(ctx, o)
	if err != nil {
		return err
	}
	keys, err := r.Points.CAKeysForNewCluster(ctx, o.Run)
	if err != nil {
		return err
	}
	manifests, err := clusters.Catalog().WithCAKeys(ctx, m.Cluster, keys, access.StampOf(o))
	if err != nil {
		return err
	}
	for _, owner := range o.Run.Status.GitOpsOwners {
		if owner.Cluster == manifests.Name {
			manifests = capi.CreatedFor(manifests, recovery.OwnerRef(owner))
		}
	}
	if err := r.expectData(ctx, o.Run); err != nil {
		return err
	}
	inc, err := clusters.CreateWhile(ctx, manifests, access.StampOf(o), func(ctx context.Context) error { return r.OwnsRun(ctx, o) })
	if err != nil {
		return err
	}
	return r.pinTarget(ctx, o, inc)
}

// StartUnrecorded starts a Cluster that the run created but did not record before it ended, so that
// a retry or a user can continue with it.
func (r *Rebuilder) StartUnrecorded(ctx context.Context, run *v1beta1.RecoveryRun) {
	target := run.Status.Target
	if target == nil || target.UID != "" {
		return
	}
	clusters, seen, err := r.Observe(ctx, recovery.ScopeOf(run), target.Name)
	if err == nil && seen.Exists && seen.Stamp.Run == run.UID {
		err = clusters.Pin(ctx, seen.Incarnation, "")
	}
	if err != nil { // a later run can still delete it
		ctrl.LoggerFrom(ctx).Error(err, "cannot start the Cluster that the run created", "cluster", target.Name)
	}
}

// clear deletes what an unfinished failover may have left in the place of the new cluster. A
// rebuild has its teardown for that.
func (r *Rebuilder) clear(ctx context.Context, o recovery.Observation) error {
	if !recovery.FailsOver(o.Run) || o.Cluster.Exists {
		return nil
	}
	if err := r.OwnsRun(ctx, o); err != nil {
		return err
	}
	clusters, err := r.ofTarget(ctx, o)
	if err != nil {
		return err
	}
	return clusters.Clear(ctx, capi.Incarnation{Namespace: o.Run.Namespace, Name: o.Run.Status.Target.Name}, o.Run.UID)
}

func (r *Rebuilder) pinTarget(ctx context.Context, o recovery.Observation, inc capi.Incarnation) error {
	return r.Update(ctx, o, func(run *v1beta1.RecoveryRun, _ time.Time) {
		run.Status.Target.UID = inc.UID
	})
}

// pinSystem pins the kube-system UID of the new cluster, unless it is that of the management
// cluster or of another cluster.
func (r *Rebuilder) pinSystem(ctx context.Context, o recovery.Observation) error {
	clusters, err := r.ofTarget(ctx, o)
	if err != nil {
		return err
	}
	config, err := clusters.Workloads().Connect(ctx, access.Incarnation(o.Run.Namespace, o.Run.Status.Target))
	if err != nil {
		return err
	}
	health := o.Cluster.Health
	if err := clusters.Workloads().RefuseManagement(ctx, config, health.KubeSystemUID); err != nil {
		return err
	}
	if err := capi.RefuseOlder(o.Cluster.Observation, *health); err != nil {
		return err
	}
	if err := r.RefuseKnownCluster(ctx, o.Run, health.KubeSystemUID); err != nil {
		return err
	}
	if err := clusters.Pin(ctx, access.Incarnation(o.Run.Namespace, o.Run.Status.Target), health.KubeSystemUID); err != nil {
		return err
	}
	if err := rotated(ctx, clusters, o.Run); err != nil {
		return err
	}
	r.Points.CompareCA(ctx, o.Run, config.CAData)
	return r.Update(ctx, o, func(run *v1beta1.RecoveryRun, _ time.Time) {
		run.Status.Target.KubeSystemUID = health.KubeSystemUID
		run.Status.Target.Simulated = health.Simulated
	})
}

// rotated fails a run whose new cluster has the CA of the old one, although the plan wants a new one.
func rotated(ctx context.Context, clusters *capi.Clusters, run *v1beta1.RecoveryRun) error {
	old := run.Status.Pinned.OldCAFingerprint
	if old == "" {
		return nil
	}
	certificate, err := clusters.Catalog().CACertificate(ctx, access.Incarnation(run.Namespace, run.Status.Target))
	if err != nil || capi.Fingerprint(certificate) != old {
		return err
	}
	return recovery.Faultf(v1beta1.ReasonCANotRotated,
		"the new Cluster %s/%s has the CA of the old one (SHA-256 %s), so old credentials still work; no workload was applied. "+
			"Find out what writes Secret %[2]s-ca, or set spec.cluster.ca to Keep",
		run.Namespace, run.Status.Target.Name, old)
}

// RefuseKnownCluster refuses the kube-system UID of another known cluster: the previous one, the live one
// in a drill, or one that another run created.
func (r *Rebuilder) RefuseKnownCluster(ctx context.Context, run *v1beta1.RecoveryRun, system types.UID) error {
	taken := func(whose string) error {
		return recovery.Faultf(v1beta1.ReasonIdentityChanged,
			"the kubeconfig of Cluster %s/%s connects to %s (kube-system UID %s); nothing was written",
			run.Namespace, run.Status.Target.Name, whose, system)
	}
	if p := run.Status.Previous; p != nil && p.KubeSystemUID == system {
		return taken("the cluster that it replaces")
	}
	creator, err := r.CreatorOf(ctx, run, system)
	if err != nil {
		return err
	}
	if creator != "" {
		return taken("the cluster that run " + creator + " created")
	}
	live := run.Status.Pinned.Plan.Cluster.Name
	if live == run.Status.Target.Name {
		return nil
	}
	known, err := r.identity(ctx, run, live)
	if err == nil && known == system {
		return taken("the live cluster " + live)
	}
	return err
}

// identity returns the kube-system UID of a cluster; empty if the cluster does not exist or has not
// answered for a minute.
func (r *Rebuilder) identity(ctx context.Context, run *v1beta1.RecoveryRun, name string) (types.UID, error) {
	clusters, obs, err := r.Observe(ctx, recovery.ScopeOf(run), name)
	if err != nil || !obs.Exists {
		return "", err
	}
	config, err := clusters.Workloads().Connect(ctx, obs.Incarnation)
	var notReady *capi.NotReadyError
	var gone *capi.NotFoundError
	if errors.As(err, &notReady) || errors.As(err, &gone) || recovery.AsFault(err) != nil {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	health, err := clusters.Workloads().Probe(ctx, config, 0)
	const timer work.Timer = "live"
	if err != nil && r.Work.Elapsed(run.UID, timer) < recovery.SilenceTimeout {
		return "", err // it may have answered a moment ago, and be the cluster in question
	}
	r.Work.Reset(run.UID, timer)
	if err != nil {
		return "", nil //nolint:nilerr // one that is dead cannot be the one that answered
	}
	return health.KubeSystemUID, nil
}

// markApplied sets a condition that users can add to the availability gates of a Cluster, so that
// Available also means rebuilt and verified.
func (r *Rebuilder) markApplied(ctx context.Context, o recovery.Observation) error {
	clusters, err := r.ofTarget(ctx, o)
	if err != nil {
		return err
	}
	return clusters.MarkApplied(ctx, access.Incarnation(o.Run.Namespace, o.Run.Status.Target), metav1.Condition{
		Type: v1beta1.ConditionGitStateApplied, Status: metav1.ConditionTrue, Reason: v1beta1.ReasonSucceeded,
		Message: fmt.Sprintf("run %s applied and verified commit %s", o.Run.Name, o.Run.Status.Pinned.Commit),
	})
}

// pinFoundTarget pins a Cluster that this run created just before a crash. Pin also starts it,
// because Cluster API does not delete paused Clusters.
func (r *Rebuilder) pinFoundTarget(ctx context.Context, o recovery.Observation) error {
	clusters, err := r.ofTarget(ctx, o)
	if err != nil {
		return err
	}
	if err := clusters.Pin(ctx, o.Cluster.Incarnation, ""); err != nil {
		return err
	}
	return r.pinTarget(ctx, o, o.Cluster.Incarnation)
}

// ofTarget returns the management cluster that has the run's new cluster.
func (r *Rebuilder) ofTarget(ctx context.Context, o recovery.Observation) (*capi.Clusters, error) {
	return r.ClustersOf(ctx, o.Scope(), o.Run.Status.Target.Name)
}
