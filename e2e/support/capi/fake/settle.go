package fake

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

const infraFinalizer = "fake.infrastructure.cluster.x-k8s.io"

// Settle runs the fake controllers of Cluster API, the provider and the garbage collector until
// nothing changes. It uses the Store without injected faults.
func (m *Management) Settle(ctx context.Context) error {
	clusters := &clusterv1.ClusterList{}
	if err := m.Store.List(ctx, clusters); err != nil {
		return err
	}
	for i := range clusters.Items {
		cluster := &clusters.Items[i]
		step := m.provision
		if cluster.DeletionTimestamp != nil {
			step = m.takeDown
		}
		if err := step(ctx, cluster); err != nil {
			return fmt.Errorf("settle %s: %w", cluster.Name, err)
		}
	}
	return m.collect(ctx)
}

func (m *Management) provision(ctx context.Context, cluster *clusterv1.Cluster) error {
	if controllerutil.AddFinalizer(cluster, clusterv1.ClusterFinalizer) {
		if err := m.Store.Update(ctx, cluster); err != nil {
			return err
		}
	}
	if ptr.Deref(cluster.Spec.Paused, false) {
		return nil
	}
	m.mu.Lock()
	reason := m.held[cluster.Name]
	workload := m.workloads[cluster.UID]
	m.mu.Unlock()
	parts, missing, err := m.partsOf(ctx, cluster)
	if err != nil {
		return err
	}
	reason = cmp.Or(reason, missing)
	condition := metav1.Condition{
		Type:               clusterv1.ClusterAvailableCondition,
		Status:             metav1.ConditionTrue,
		Reason:             "Available",
		ObservedGeneration: cluster.Generation,
	}
	if reason != "" {
		condition.Status, condition.Reason, condition.Message = metav1.ConditionFalse, "NotAvailable", reason
	} else {
		if workload == nil {
			workload = m.addWorkload(cluster.UID)
		}
		if err := m.provider(ctx, cluster, parts, workload); err != nil {
			return err
		}
	}
	changed := meta.SetStatusCondition(&cluster.Status.Conditions, condition)
	if reason == "" && cluster.Status.Initialization.ControlPlaneInitialized == nil {
		cluster.Status.Initialization = clusterv1.ClusterInitializationStatus{
			InfrastructureProvisioned: ptr.To(true),
			ControlPlaneInitialized:   ptr.To(true),
		}
		changed = true
	}
	if !changed {
		return nil
	}
	return m.Store.Status().Update(ctx, cluster)
}

// addWorkload starts the API server of a cluster. The kernel can offer the port of a stopped or deleted one,
// whose kubeconfig would then reach the new cluster. Tests also keep the content of a cluster by its address.
func (m *Management) addWorkload(cluster types.UID) *Workload {
	m.mu.Lock()
	defer m.mu.Unlock()
	for {
		// A restore would replace a whole UID.
		w := newWorkload("kube-system-of-"+types.UID(strings.TrimLeft(string(cluster), "0-")), m.Clock.Now())
		if !m.addresses[w.server.URL] {
			w.simulated = !m.containers
			m.addresses[w.server.URL] = true
			m.t.Cleanup(w.server.Close)
			m.workloads[cluster] = w
			return w
		}
		defer w.server.Close() // until then, the kernel cannot offer this port again
	}
}

// partsOf returns the objects that a Cluster refers to, or which one is missing.
func (m *Management) partsOf(
	ctx context.Context, cluster *clusterv1.Cluster,
) (parts []*unstructured.Unstructured, missing string, err error) {
	for gvk, name := range refsOf(cluster) {
		u := &unstructured.Unstructured{}
		u.SetGroupVersionKind(gvk)
		err := m.Store.Get(ctx, types.NamespacedName{Namespace: cluster.Namespace, Name: name}, u)
		if client.IgnoreNotFound(err) != nil {
			return nil, "", err
		}
		if err != nil {
			return nil, gvk.Kind + " " + name + " does not exist", nil
		}
		parts = append(parts, u)
	}
	return parts, "", nil
}

// provider writes what an infrastructure provider and a control plane provider write.
func (m *Management) provider(
	ctx context.Context, cluster *clusterv1.Cluster, parts []*unstructured.Unstructured, workload *Workload,
) error {
	for _, u := range parts {
		// Like Cluster API v1.14.2 without a ClusterClass, it does not ask whether another Cluster has the object.
		owns := slices.ContainsFunc(u.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return ref.UID == cluster.UID })
		if !controllerutil.AddFinalizer(u, infraFinalizer) && owns && u.GetLabels()[clusterv1.ClusterNameLabel] == cluster.Name {
			continue
		}
		if !owns {
			u.SetOwnerReferences(append(u.GetOwnerReferences(), metav1.OwnerReference{
				APIVersion: clusterv1.GroupVersion.String(),
				Kind:       "Cluster",
				Name:       cluster.Name,
				UID:        cluster.UID,
			}))
		}
		u.SetLabels(labels.Merge(u.GetLabels(), labels.Set{clusterv1.ClusterNameLabel: cluster.Name}))
		if err := m.Store.Update(ctx, u); err != nil {
			return err
		}
	}
	kubeconfig, err := workload.kubeconfig()
	if err != nil {
		return err
	}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: cluster.Namespace, Name: cluster.Name + "-kubeconfig",
		Labels: map[string]string{clusterv1.ClusterNameLabel: cluster.Name},
		OwnerReferences: []metav1.OwnerReference{
			{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: cluster.Name, UID: cluster.UID},
		},
	}, Data: map[string][]byte{"value": kubeconfig}, Type: clusterv1.ClusterSecretType}
	if err := m.Store.Create(ctx, secret); err == nil || client.IgnoreAlreadyExists(err) != nil {
		if err != nil {
			return err
		}
	}
	if cluster.Spec.ControlPlaneEndpoint.Host != "" {
		return nil
	}
	host, port, err := net.SplitHostPort(workload.server.Listener.Addr().String())
	if err != nil {
		return err
	}
	number, err := strconv.ParseInt(port, 10, 32)
	if err != nil {
		return err
	}
	cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: host, Port: int32(number)}
	return m.Store.Update(ctx, cluster)
}

func refsOf(cluster *clusterv1.Cluster) map[schema.GroupVersionKind]string {
	return map[schema.GroupVersionKind]string{
		InfraClusterKind: cluster.Spec.InfrastructureRef.Name,
		ControlPlaneKind: cluster.Spec.ControlPlaneRef.Name,
	}
}

func (m *Management) takeDown(ctx context.Context, cluster *clusterv1.Cluster) error {
	if ptr.Deref(cluster.Spec.Paused, false) {
		return nil
	}
	m.mu.Lock()
	stuck := m.stuck[cluster.Name]
	workload := m.workloads[cluster.UID]
	delete(m.workloads, cluster.UID)
	m.mu.Unlock()
	if workload != nil {
		workload.server.Close()
	}
	for gvk, name := range refsOf(cluster) {
		u := &unstructured.Unstructured{}
		u.SetGroupVersionKind(gvk)
		err := m.Store.Get(ctx, types.NamespacedName{Namespace: cluster.Namespace, Name: name}, u)
		if client.IgnoreNotFound(err) != nil {
			return err
		}
		if err != nil {
			continue
		}
		if u.GetDeletionTimestamp() == nil {
			if err := m.Store.Delete(ctx, u); err != nil {
				return err
			}
			if err := m.Store.Get(ctx, client.ObjectKeyFromObject(u), u); err != nil {
				if client.IgnoreNotFound(err) == nil {
					continue
				}
				return err
			}
		}
		if stuck && gvk == InfraClusterKind {
			continue
		}
		controllerutil.RemoveFinalizer(u, infraFinalizer)
		if err := m.Store.Update(ctx, u); err != nil {
			return err
		}
	}
	if stuck {
		return nil
	}
	controllerutil.RemoveFinalizer(cluster, clusterv1.ClusterFinalizer)
	return m.Store.Update(ctx, cluster)
}

// collect deletes objects of Clusters that are gone.
func (m *Management) collect(ctx context.Context) error {
	clusters := &clusterv1.ClusterList{}
	if err := m.Store.List(ctx, clusters); err != nil {
		return err
	}
	alive := map[types.UID]bool{}
	for i := range clusters.Items {
		alive[clusters.Items[i].UID] = true
	}
	kinds := []schema.GroupVersionKind{InfraClusterKind, ControlPlaneKind, MachineTemplateKind, corev1.SchemeGroupVersion.WithKind("Secret")}
	for _, gvk := range kinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
		if err := m.Store.List(ctx, list); err != nil {
			return err
		}
		for i := range list.Items {
			u := &list.Items[i]
			orphan := len(u.GetOwnerReferences()) > 0 // it stays while any owner may exist
			for _, ref := range u.GetOwnerReferences() {
				orphan = orphan && ref.Kind == "Cluster" && !alive[ref.UID]
			}
			if !orphan || u.GetDeletionTimestamp() != nil {
				continue
			}
			if controllerutil.RemoveFinalizer(u, infraFinalizer) { // its Cluster no longer referred to it
				if err := m.Store.Update(ctx, u); err != nil {
					return err
				}
			}
			if err := m.Store.Delete(ctx, u); client.IgnoreNotFound(err) != nil {
				return err
			}
		}
	}
	return nil
}
