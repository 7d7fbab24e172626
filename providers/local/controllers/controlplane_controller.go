package controllers

import (
	"context"
	"errors"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	controlplanev1 "github.com/refloat-dev/refloat/providers/local/api/controlplane/v1alpha1"
	infrav1 "github.com/refloat-dev/refloat/providers/local/api/infrastructure/v1alpha1"
	"github.com/refloat-dev/refloat/providers/local/controllers/fleet"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

const (
	// purgeTimeout is the time limit of one attempt to delete a control plane. The next attempt
	// continues.
	purgeTimeout = 30 * time.Second
	// foreignStateRecheck is the interval at which a directory is checked that a user must remove.
	// There is no event for that.
	foreignStateRecheck = time.Minute
)

// controlPlaneReconciler reconciles LocalControlPlanes.
type controlPlaneReconciler struct {
	client client.Client
	// direct reads without a cache. It is used for Secrets and for objects whose conditions are
	// merged.
	direct client.Client
	planes Planes
	clock  clock.PassiveClock
	// version is the Kubernetes version of the control planes, with a leading v.
	version string
}

// Reconcile reconciles one LocalControlPlane.
func (r *controlPlaneReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	controlPlane := &controlplanev1.LocalControlPlane{}
	if err := r.client.Get(ctx, request.NamespacedName, controlPlane); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	key, owned := clusterKey(controlPlane)
	if !owned {
		return reconcile.Result{}, nil
	}
	cluster, err := ownerCluster(ctx, r.client, controlPlane, key)
	if err != nil {
		return reconcile.Result{}, err
	}
	local, err := referenced[infrav1.LocalCluster](ctx, r.client, cluster, localClusterKind)
	if err != nil {
		return reconcile.Result{}, err
	}
	addPrefix := func() bool {
		full := versionOf(controlPlane.Spec.Version)
		changed := controlPlane.Spec.Version != full
		controlPlane.Spec.Version = full
		return changed
	}
	taken, err := takeOn(ctx, r.client, controlPlane, controlplanev1.ControlPlaneFinalizer, runsContainers(local), addPrefix)
	if err != nil || taken {
		return reconcile.Result{}, err
	}
	owns := []string{
		controlplanev1.AvailableCondition, controlplanev1.CertificatesAvailableCondition, controlplanev1.KubeconfigAvailableCondition,
	}
	return unlessPaused(ctx, r.direct, cluster, controlPlane, owns, func() (reconcile.Result, error) {
		if !controlPlane.DeletionTimestamp.IsZero() {
			return reconcile.Result{}, r.delete(ctx, controlPlane, key)
		}
		want := fleet.Want{Containers: runsContainers(local), ServiceRanges: cluster.Spec.ClusterNetwork.Services.CIDRBlocks}
		return r.normal(ctx, controlPlane, endpointOf(cluster, local), want, key)
	})
}

func (r *controlPlaneReconciler) normal(
	ctx context.Context,
	controlPlane *controlplanev1.LocalControlPlane,
	endpoint controlplane.Endpoint,
	want fleet.Want,
	key types.NamespacedName,
) (reconcile.Result, error) {
	controlPlane.Status.ExternalManagedControlPlane = new(true)
	seen := r.planes.Observe(key)
	if refused := obstacle(endpoint, seen.Served, controlPlane.Spec.Version, r.version); refused != nil {
		conditions.Set(controlPlane, *refused)
		return reconcile.Result{}, nil
	}
	secrets := r.secretsOf(controlPlane, key)
	authorities, err := secrets.authorities(ctx, r.clock.Now())
	conditions.Set(controlPlane, usable(controlplanev1.CertificatesAvailableCondition, err))
	if err != nil {
		return reconcile.Result{}, err
	}
	// Create the kubeconfig only after the CA keys were checked against the data directory.
	want.Authorities, want.Port = authorities, endpoint.Port
	err = r.planes.Ensure(key, want)
	if errors.Is(err, fleet.ErrForeignState) {
		conditions.Set(controlPlane, condition(controlplanev1.AvailableCondition, metav1.ConditionFalse,
			controlplanev1.ForeignStateReason, bounded(err.Error())))
		return reconcile.Result{RequeueAfter: foreignStateRecheck}, nil
	}
	if err != nil {
		return reconcile.Result{}, err
	}
	renewAt, err := secrets.kubeconfig(ctx, authorities, endpoint, r.clock.Now())
	conditions.Set(controlPlane, usable(controlplanev1.KubeconfigAvailableCondition, err))
	if err != nil {
		return reconcile.Result{}, err
	}
	r.report(controlPlane, r.planes.Observe(key))
	return reconcile.Result{RequeueAfter: max(renewAt.Sub(r.clock.Now()), time.Minute)}, nil
}

// report writes an observation to the status.
func (r *controlPlaneReconciler) report(controlPlane *controlplanev1.LocalControlPlane, seen fleet.Observation) {
	initialized := ptr.Deref(controlPlane.Status.Initialization.ControlPlaneInitialized, false)
	if seen.Healthy() {
		controlPlane.Status.Initialization.ControlPlaneInitialized = new(true)
		controlPlane.Status.Versions = []clusterv1.StatusVersion{{Version: r.version}}
	}
	// After a restart of this program, running control planes are adopted. Keep the old condition
	// until that ends.
	adopting := initialized && seen.Phase == fleet.Starting && seen.Problem == nil
	if adopting && conditions.Has(controlPlane, controlplanev1.AvailableCondition) {
		return
	}
	available := availability(seen)
	if available.Message == "" {
		available.Message = versionProblem(controlPlane.Spec.Version, r.version)
	}
	conditions.Set(controlPlane, available)
}

func usable(kind string, err error) metav1.Condition {
	if err != nil {
		return condition(kind, metav1.ConditionFalse, controlplanev1.SecretsFailedReason, bounded(err.Error()))
	}
	return condition(kind, metav1.ConditionTrue, controlplanev1.SecretsUsableReason, "")
}

// endpointOf returns the address for the API server, or port 0 if it is not known yet. The Cluster has
// the address only when its infrastructure is provisioned, and a LocalCluster is provisioned only
// when this control plane answers. So the LocalCluster counts, too. While it is missing, the runtime of
// the nodes is unknown, and the control plane must not start.
func endpointOf(cluster *clusterv1.Cluster, local *infrav1.LocalCluster) controlplane.Endpoint {
	switch e := cluster.Spec.ControlPlaneEndpoint; {
	case e.IsValid() && (local != nil || !refersTo(cluster.Spec.InfrastructureRef, localClusterKind) ||
		ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false)):
		return controlplane.Endpoint{Host: e.Host, Port: int(e.Port)}
	case local != nil:
		return controlplane.Endpoint{Host: local.Spec.ControlPlaneEndpoint.Host, Port: int(local.Spec.ControlPlaneEndpoint.Port)}
	}
	return controlplane.Endpoint{}
}

// delete stops the processes, and deletes their data and then the keys. It needs neither the
// Cluster nor the API server.
func (r *controlPlaneReconciler) delete(
	ctx context.Context, controlPlane *controlplanev1.LocalControlPlane, key types.NamespacedName,
) error {
	conditions.Set(controlPlane, condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, controlplanev1.DeletingReason, ""))
	limited, cancel := context.WithTimeout(ctx, purgeTimeout)
	defer cancel()
	if err := r.planes.Purge(limited, key); err != nil {
		return err
	}
	if err := r.secretsOf(controlPlane, key).remove(ctx); err != nil {
		return err
	}
	controllerutil.RemoveFinalizer(controlPlane, controlplanev1.ControlPlaneFinalizer)
	return nil
}

func (r *controlPlaneReconciler) secretsOf(controlPlane *controlplanev1.LocalControlPlane, key types.NamespacedName) *clusterSecrets {
	return &clusterSecrets{
		client: r.direct,
		key:    key,
		owner:  *metav1.NewControllerRef(controlPlane, controlplanev1.GroupVersion.WithKind(localControlPlaneKind.Kind)),
	}
}
