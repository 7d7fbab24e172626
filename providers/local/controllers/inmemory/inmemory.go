// Package inmemory puts a real control plane behind each in-memory cluster of Cluster API's
// development provider. The in-memory API server has no /readyz, no UIDs and no server-side apply,
// so only the controllers of Cluster API use it.
package inmemory

import (
	"context"
	"fmt"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/refloat-dev/refloat/providers/local/controllers/fleet"
	"github.com/refloat-dev/refloat/providers/local/controllers/workload"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// finalizer keeps a Cluster until its control plane is removed.
const finalizer = "local.refloat.dev/control-plane"

// Hosts are the loopback addresses of all in-memory clusters.
type Hosts struct {
	// Public is in their kubeconfigs. The development provider listens on Private.
	Public, Private string
}

// reconciler handles one Cluster at a time, so proxies needs no lock.
type reconciler struct {
	client  client.Client
	direct  client.Reader
	planes  *fleet.Fleet
	hosts   Hosts
	clock   clock.PassiveClock
	proxies map[types.NamespacedName]*proxy
	// resumed has the proxies from before a restart by their ports, until a Cluster needs the port.
	// They are not in proxies, because a missing Cluster must not remove their control planes.
	resumed map[string]resumedProxy
}

// Setup adds the controller to a manager.
func Setup(ctx context.Context, mgr ctrl.Manager, planes *fleet.Fleet, hosts Hosts, clock clock.PassiveClock) error {
	clusterOf := func(_ context.Context, o client.Object) []ctrl.Request {
		return []ctrl.Request{
			{Namespace: o.GetNamespace(), Name: o.GetLabels()[clusterv1.ClusterNameLabel]},
		}
	}
	r := &reconciler{
		client:  mgr.GetClient(),
		direct:  mgr.GetAPIReader(),
		planes:  planes,
		hosts:   hosts,
		clock:   clock,
		proxies: map[types.NamespacedName]*proxy{},
	}
	if err := r.resume(ctx); err != nil {
		mgr.GetLogger().Error(err, "some in-memory clusters answer only when their Cluster exists")
	}
	return ctrl.NewControllerManagedBy(mgr).Named("inmemory").For(&clusterv1.Cluster{}).
		Watches(&clusterv1.Machine{}, handler.EnqueueRequestsFromMapFunc(clusterOf)).
		Complete(r)
}

// Reconcile starts or removes the control plane of one Cluster.
func (r *reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	key, cluster := request.NamespacedName, &clusterv1.Cluster{}
	err := r.client.Get(ctx, key, cluster)
	switch {
	case apierrors.IsNotFound(err) && r.proxies[key] != nil: // a user removed the finalizer
		return ctrl.Result{}, r.remove(ctx, key)
	case err != nil || cluster.Spec.InfrastructureRef.Kind != "DevCluster":
		return ctrl.Result{}, client.IgnoreNotFound(err)
	case cluster.DeletionTimestamp != nil && !controllerutil.ContainsFinalizer(cluster, clusterv1.ClusterFinalizer):
		if err := r.remove(ctx, key); err != nil {
			return ctrl.Result{}, err
		}
		return ctrl.Result{}, client.IgnoreNotFound(r.finalizers(ctx, cluster, controllerutil.RemoveFinalizer))
	case r.proxies[key] == nil:
		// If a Secret is still missing, the first Machine triggers the next attempt.
		if err := r.start(ctx, cluster); err != nil {
			return ctrl.Result{}, client.IgnoreNotFound(err)
		}
	}
	if ptr.Deref(cluster.Spec.Paused, false) { // during a restore, some Machines are still missing
		return ctrl.Result{}, nil
	}
	return ctrl.Result{}, r.setNodes(ctx, key)
}

func (r *reconciler) start(ctx context.Context, cluster *clusterv1.Cluster) error {
	key := client.ObjectKeyFromObject(cluster)
	port, err := r.port(ctx, cluster)
	if err != nil || port == "" || cluster.DeletionTimestamp != nil && !controllerutil.ContainsFinalizer(cluster, finalizer) {
		return err
	}
	keys, err := r.authorities(ctx, key)
	if err != nil {
		return err
	}
	if err := r.finalizers(ctx, cluster, controllerutil.AddFinalizer); err != nil {
		return err
	}
	plane, err := r.planes.Reserve(ctx, key, 0)
	if err != nil {
		return err
	}
	if err := r.planes.Ensure(key, fleet.Want{Authorities: keys, Port: plane.Port}); err != nil {
		return err
	}
	r.proxies[key], err = r.publish(ctx, fleet.Published{Cluster: key, Port: port, Plane: plane, Authorities: keys})
	return err
}

// port returns the port of an in-memory cluster; "" if it has none yet, or has another backend.
func (r *reconciler) port(ctx context.Context, cluster *clusterv1.Cluster) (string, error) {
	dev := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "infrastructure.cluster.x-k8s.io/v1beta2", "kind": "DevCluster"}}
	if err := r.direct.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: cluster.Spec.InfrastructureRef.Name}, dev); err != nil {
		return "", fmt.Errorf("read the DevCluster: %w", err)
	}
	port, _, _ := unstructured.NestedInt64(dev.Object, "spec", "controlPlaneEndpoint", "port")
	if _, inMemory, _ := unstructured.NestedMap(dev.Object, "spec", "backend", "inMemory"); !inMemory || port == 0 {
		return "", nil
	}
	return strconv.FormatInt(port, 10), nil
}

// authorities reads the CA keys that the control plane provider created.
func (r *reconciler) authorities(ctx context.Context, key types.NamespacedName) (*controlplane.Authorities, error) {
	keys := &controlplane.Authorities{}
	pairs := map[secret.Purpose]*controlplane.Pair{
		secret.ClusterCA:      &keys.CA,
		secret.FrontProxyCA:   &keys.FrontProxy,
		secret.ServiceAccount: &keys.ServiceAccount,
	}
	for purpose, pair := range pairs {
		found := &corev1.Secret{}
		if err := r.direct.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: secret.Name(key.Name, purpose)}, found); err != nil {
			return nil, fmt.Errorf("read the CA keys: %w", err)
		}
		pair.Cert, pair.Key = found.Data[secret.TLSCrtDataName], found.Data[secret.TLSKeyDataName]
	}
	return keys, nil
}

// setNodes gives the real control plane one node for each Machine that the provider has created.
func (r *reconciler) setNodes(ctx context.Context, key types.NamespacedName) error {
	machines := &clusterv1.MachineList{}
	ofCluster := client.MatchingLabels{clusterv1.ClusterNameLabel: key.Name}
	if err := r.client.List(ctx, machines, client.InNamespace(key.Namespace), ofCluster); err != nil {
		return fmt.Errorf("list the Machines: %w", err)
	}
	pool := workload.Pool{Cluster: key.String()}
	for i := range machines.Items {
		if machines.Items[i].Spec.ProviderID != "" {
			pool.Count++
		}
	}
	r.planes.SetNodes(key, pool)
	return nil
}

func (r *reconciler) remove(ctx context.Context, key types.NamespacedName) error {
	if err := r.planes.Purge(ctx, key); err != nil {
		return err
	}
	p := r.proxies[key]
	for port, old := range r.resumed {
		if old.cluster == key && p == nil {
			p = old.proxy
			delete(r.resumed, port)
		}
	}
	if delete(r.proxies, key); p == nil {
		return nil
	}
	return p.close()
}

func (r *reconciler) finalizers(ctx context.Context, cluster *clusterv1.Cluster, change func(client.Object, string) bool) error {
	before := cluster.DeepCopy()
	if !change(cluster, finalizer) {
		return nil
	}
	return r.client.Patch(ctx, cluster, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
}
