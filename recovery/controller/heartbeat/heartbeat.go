// Package heartbeat lets each cluster record who manages it. The controller renews a Lease in the
// cluster, and a restore of the management cluster looks whether another one still does.
package heartbeat

import (
	"context"
	"fmt"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	coordinationac "k8s.io/client-go/applyconfigurations/coordination/v1"
	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/providers/capi"
)

const (
	// Interval is the time between two renewals.
	Interval = 30 * time.Second
	// Timeout is how long a manager has to be silent to count as stopped. It may miss one renewal.
	Timeout = 2*Interval + requestTimeout
	// longAgo is an age of a renewal that no difference between clocks explains.
	longAgo        = 15 * time.Minute
	requestTimeout = 5 * time.Second
	// workers is high, because clusters that do not answer must not delay the others.
	workers = 64
)

// Renewer renews the Lease in each cluster that names a plan and is not paused.
type Renewer struct {
	// Cache reads the metadata of Clusters.
	Cache    client.Client
	Clusters *capi.Clusters
	// connections has a connection for each key of a Cluster, so that a renewal is one request.
	connections sync.Map
}

type connection struct {
	uid        types.UID
	generation int64
	holder     string
	leases     coordinationclient.LeaseInterface
}

// SetupWithManager adds the controller to a manager.
func (r *Renewer) SetupWithManager(mgr ctrl.Manager) error {
	changed := predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{})
	return ctrl.NewControllerManagedBy(mgr).Named("heartbeat").
		For(capi.ClusterMetadata(mgr.GetRESTMapper()), builder.WithPredicates(changed)).
		WithOptions(ctrlopts.New(workers, time.Second, Interval)).
		Complete(r)
}

// Reconcile implements reconcile.Reconciler. A cluster that does not answer is not an error here.
func (r *Renewer) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	held, _ := r.connections.LoadAndDelete(request.NamespacedName)
	cluster := capi.ClusterMetadata(r.Cache.RESTMapper())
	if err := r.Cache.Get(ctx, request.NamespacedName, cluster); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if cluster.Annotations[keys.AnnotationPlan] == "" || cluster.DeletionTimestamp != nil {
		return ctrl.Result{}, nil
	}
	now := r.Clusters.Clock.Now()
	if age := now.Sub(cluster.CreationTimestamp.Time); age < Interval { // it is still starting
		return ctrl.Result{RequeueAfter: min(Interval-age, Interval)}, nil
	}
	var err error
	c, _ := held.(*connection)
	if c == nil || c.uid != cluster.UID || c.generation != cluster.Generation {
		c, err = r.connect(ctx, cluster)
	}
	if c != nil {
		lease := coordinationac.Lease(capi.ManagerLease, metav1.NamespaceSystem).WithLabels(map[string]string{keys.LabelAccess: "true"}).
			WithSpec(coordinationac.LeaseSpec().WithHolderIdentity(c.holder).WithRenewTime(metav1.NewMicroTime(now)))
		if _, err = c.leases.Apply(ctx, lease, metav1.ApplyOptions{FieldManager: "refloat-access", Force: true}); err == nil {
			r.connections.Store(request.NamespacedName, c)
		}
	}
	if err != nil {
		ctrl.LoggerFrom(ctx).V(1).Info("cannot renew the Lease of the manager", "detail", err.Error())
	}
	return ctrl.Result{RequeueAfter: Interval}, nil
}

// connect returns nil if the Cluster is paused, or if no run has identified its cluster.
func (r *Renewer) connect(ctx context.Context, cluster *metav1.PartialObjectMetadata) (*connection, error) {
	obs, err := r.Clusters.Observe(ctx, cluster.Namespace, cluster.Name)
	if err != nil || obs.UID != cluster.UID || obs.Paused || obs.KubeSystemUID == "" {
		return nil, err
	}
	holder, err := r.Clusters.Management(ctx)
	if err != nil || holder == obs.KubeSystemUID {
		return nil, err
	}
	config, err := r.Clusters.Workloads().Connect(ctx, obs.Incarnation)
	if err != nil {
		return nil, err
	}
	if config, err = r.Clusters.Workloads().AssumeRole(ctx, config, capi.RoleProber); err != nil {
		return nil, err
	}
	config.Timeout = requestTimeout
	// This connection stays open. With HTTP/2, it would be the one of runs and checks, and keep their large buffers.
	config.NextProtos = []string{"http/1.1"}
	api, err := coordinationclient.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	return &connection{uid: obs.UID, generation: obs.Generation, holder: string(holder), leases: api.Leases(metav1.NamespaceSystem)}, nil
}

// RenewedByAnother reads the Lease of a cluster twice, Timeout apart, and reports whether a management
// cluster other than self has renewed it in between. It does not wait if the Lease is very old. No
// event shows that a manager has stopped, and a stalled watch would look the same.
func RenewedByAnother(ctx context.Context, leases coordinationclient.LeaseInterface, self types.UID, c clock.Clock) (bool, error) {
	before, err := renewal(ctx, leases)
	if err != nil || before.RenewTime != nil && c.Since(before.RenewTime.Time) > longAgo {
		return false, err
	}
	select {
	case <-c.After(Timeout):
	case <-ctx.Done():
		return false, ctx.Err()
	}
	after, err := renewal(ctx, leases)
	return after.RenewTime != nil && !after.RenewTime.Equal(before.RenewTime) && ptr.Deref(after.HolderIdentity, "") != string(self), err
}

// renewal returns an empty spec if there is no Lease.
func renewal(ctx context.Context, leases coordinationclient.LeaseInterface) (coordinationv1.LeaseSpec, error) {
	ctx, cancel := context.WithTimeout(ctx, Interval)
	defer cancel()
	lease, err := leases.Get(ctx, capi.ManagerLease, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return coordinationv1.LeaseSpec{}, nil
	}
	if err != nil {
		return coordinationv1.LeaseSpec{}, fmt.Errorf("read Lease kube-system/%s: %w", capi.ManagerLease, err)
	}
	return lease.Spec, nil
}
