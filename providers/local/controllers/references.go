package controllers

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	controlplanev1 "github.com/refloat-dev/refloat/providers/local/api/controlplane/v1alpha1"
	infrav1 "github.com/refloat-dev/refloat/providers/local/api/infrastructure/v1alpha1"
)

var (
	localClusterKind      = schema.GroupKind{Group: infrav1.GroupVersion.Group, Kind: "LocalCluster"}
	localControlPlaneKind = schema.GroupKind{Group: controlplanev1.GroupVersion.Group, Kind: "LocalControlPlane"}
)

// clusterKey returns the Cluster of an object, which may no longer exist. It reads the owner
// reference that Cluster API sets or, if that was removed, the label. ok is false if the object has
// neither.
func clusterKey(o client.Object) (key types.NamespacedName, ok bool) {
	key.Namespace = o.GetNamespace()
	for _, owner := range o.GetOwnerReferences() {
		group, err := schema.ParseGroupVersion(owner.APIVersion)
		if err == nil && group.Group == clusterv1.GroupVersion.Group && owner.Kind == clusterv1.ClusterKind {
			key.Name = owner.Name
			return key, true
		}
	}
	key.Name = o.GetLabels()[clusterv1.ClusterNameLabel]
	return key, key.Name != "" && !o.GetDeletionTimestamp().IsZero()
}

// ownerCluster returns the Cluster that owns an object. If the object is being deleted, the Cluster
// may be gone. Then the result is nil without an error.
func ownerCluster(ctx context.Context, c client.Reader, o client.Object, key types.NamespacedName) (*clusterv1.Cluster, error) {
	cluster := &clusterv1.Cluster{}
	err := c.Get(ctx, key, cluster)
	if apierrors.IsNotFound(err) && !o.GetDeletionTimestamp().IsZero() {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the Cluster %s that owns %s: %w", key, o.GetName(), err)
	}
	return cluster, nil
}

func refersTo(ref clusterv1.ContractVersionedObjectReference, kind schema.GroupKind) bool {
	return ref.APIGroup == kind.Group && ref.Kind == kind.Kind && ref.Name != ""
}

// fromCluster maps a Cluster to the object of this kind that it refers to.
func fromCluster(kind schema.GroupKind) handler.MapFunc {
	return func(_ context.Context, o client.Object) []reconcile.Request {
		cluster, _ := o.(*clusterv1.Cluster)
		if key, ok := referenceTo(cluster, kind); ok {
			return []reconcile.Request{{NamespacedName: key}}
		}
		return nil
	}
}

// referenceTo returns the name of the infrastructure or the control plane of a Cluster, if it has this kind.
func referenceTo(cluster *clusterv1.Cluster, kind schema.GroupKind) (types.NamespacedName, bool) {
	if cluster == nil {
		return types.NamespacedName{}, false
	}
	ref := cluster.Spec.InfrastructureRef
	if kind == localControlPlaneKind {
		ref = cluster.Spec.ControlPlaneRef
	}
	return types.NamespacedName{Namespace: cluster.Namespace, Name: ref.Name}, refersTo(ref, kind)
}

// referenced returns the LocalCluster or the LocalControlPlane of a Cluster. It returns nil if the Cluster refers
// to another kind, or if one of the two objects does not exist.
func referenced[T any](ctx context.Context, c client.Reader, cluster *clusterv1.Cluster, kind schema.GroupKind) (*T, error) {
	key, ok := referenceTo(cluster, kind)
	if !ok {
		return nil, nil
	}
	found := new(T)
	err := c.Get(ctx, key, any(found).(client.Object))
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read %s %s: %w", kind.Kind, key, err)
	}
	return found, nil
}

// fromSibling maps a LocalCluster to the LocalControlPlane of the same Cluster, or the other way
// round.
func fromSibling(c client.Reader, kind schema.GroupKind) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		key, ok := clusterKey(o)
		if !ok {
			return nil
		}
		return fromClusterKey(ctx, c, key, kind)
	}
}

func fromClusterKey(ctx context.Context, c client.Reader, key types.NamespacedName, kind schema.GroupKind) []reconcile.Request {
	cluster := &clusterv1.Cluster{}
	if err := c.Get(ctx, key, cluster); err != nil {
		if client.IgnoreNotFound(err) != nil && ctx.Err() == nil {
			ctrl.LoggerFrom(ctx).Error(err, "find the objects of a Cluster", "cluster", key.String())
		}
		return nil
	}
	return fromCluster(kind)(ctx, cluster)
}

// planeEvents triggers a reconcile when the observation of a control plane changes.
func planeEvents(planes Planes, c client.Reader, kind schema.GroupKind) source.Source {
	return source.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		planes.Listen(func(key types.NamespacedName) {
			for _, request := range fromClusterKey(ctx, c, key, kind) {
				queue.Add(request)
			}
		})
		return nil
	})
}

func condition(kind string, status metav1.ConditionStatus, reason, message string) metav1.Condition {
	return metav1.Condition{Type: kind, Status: status, Reason: reason, Message: message}
}
