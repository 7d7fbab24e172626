package capi

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/owners"
)

// Observation is the state of one Cluster on the management cluster, from one read.
type Observation struct {
	// Exists is false if there is no Cluster with this name. Then all other fields are empty.
	Exists bool
	Incarnation
	CreatedAt time.Time
	// Generation is the generation of the spec.
	Generation int64
	// DeletingSince is when the deletion was requested. It is zero if it was not.
	DeletingSince time.Time
	// Stamp of the run that created or last claimed the Cluster. It is zero if there is none.
	Stamp Stamp
	// Foreign is the reason why Refloat may not delete the Cluster. It is nil if it may.
	Foreign *ForeignError
	// Plan is the plan that the Cluster names, or "".
	Plan string
	// Built is true if Refloat created the Cluster.
	Built bool
	// Adopted is true if a user allowed Refloat to delete the Cluster.
	Adopted bool
	// Owner is the Flux or Argo CD object that the labels of the Cluster name, if any.
	Owner owners.Ref
	// KubeSystemUID is the last known UID of the kube-system namespace in the cluster, or "".
	KubeSystemUID types.UID
	// Paused is true if a user has to unpause the Cluster. Refloat starts those that it created paused,
	// unless a user deletes them first.
	Paused bool
	// Active is true if the Cluster became active in a failover or failback and was not recreated
	// since.
	Active bool
	// Endpoint of the API server, as host:port. It is empty until it is known.
	Endpoint   string
	Conditions []metav1.Condition
	// Gated is true if Available waits for v1beta1.ConditionGitStateApplied. Then Refloat cannot wait for Available
	// before the workloads are applied.
	Gated bool
	// Initialized is true when the infrastructure is provisioned and the control plane has answered
	// for the first time, according to Cluster API.
	Initialized bool
	// Kubeconfig is true if the kubeconfig Secret exists.
	Kubeconfig bool

	// gates are the availabilityGates of the Cluster. topology is true if the Cluster has a
	// topology.
	gates    []clusterv1.ClusterAvailabilityGate
	topology bool
}

// Observe reads one Cluster without a cache. If it does not exist, Observe returns no error.
func (c *Clusters) Observe(ctx context.Context, namespace, name string) (Observation, error) {
	cluster := &clusterv1.Cluster{}
	err := c.Reader.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, cluster)
	if apierrors.IsNotFound(err) {
		return Observation{Namespace: namespace, Name: name}, nil
	}
	if err != nil {
		return Observation{}, fmt.Errorf("read Cluster %s/%s: %w", namespace, name, err)
	}
	stamp, _ := stampOf(cluster.Annotations)
	obs := Observation{
		Exists:    true,
		Namespace: namespace, Name: name, UID: cluster.UID,
		CreatedAt:  cluster.CreationTimestamp.Time,
		Generation: cluster.Generation,
		Stamp:      stamp,
		Plan:       cluster.Annotations[keys.AnnotationPlan],
		Built:      hasKey(cluster.Annotations, keys.AnnotationObjects),
		Adopted:    adopted(cluster),
		Owner:      owners.Of(cluster),
		Active:     cluster.Annotations[keys.AnnotationActive] == "true",
		Paused: ptr.Deref(cluster.Spec.Paused, false) && (!unstarted(cluster) || cluster.DeletionTimestamp != nil) ||
			hasKey(cluster.Annotations, clusterv1.PausedAnnotation),
		Conditions: cluster.Status.Conditions,
		Initialized: ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false) &&
			ptr.Deref(cluster.Status.Initialization.ControlPlaneInitialized, false),
	}
	if obs.KubeSystemUID, obs.Foreign, err = c.ownership(ctx, cluster); err != nil {
		return Observation{}, err
	}
	if obs.gates, err = c.gates(ctx, cluster); err != nil {
		return Observation{}, err
	}
	for _, gate := range obs.gates {
		obs.Gated = obs.Gated || gate.ConditionType == v1beta1.ConditionGitStateApplied
	}
	obs.topology = cluster.Spec.Topology.IsDefined()
	if cluster.DeletionTimestamp != nil {
		obs.DeletingSince = cluster.DeletionTimestamp.Time
	}
	if e := cluster.Spec.ControlPlaneEndpoint; e.Host != "" {
		obs.Endpoint = net.JoinHostPort(e.Host, strconv.Itoa(int(e.Port)))
	}
	// If only the Secret cannot be read, callers get the rest together with the error.
	obs.Kubeconfig, err = c.hasKubeconfig(ctx, namespace, name)
	return obs, err
}

func (c *Clusters) hasKubeconfig(ctx context.Context, namespace, name string) (bool, error) {
	key := types.NamespacedName{Namespace: namespace, Name: secret.Name(name, secret.Kubeconfig)}
	about := newMetadata(corev1.SchemeGroupVersion.WithKind("Secret"))
	err := c.Reader.Get(ctx, key, about)
	if err != nil && !apierrors.IsNotFound(err) {
		return false, fmt.Errorf("look for Secret %s: %w", key, err)
	}
	return err == nil, nil
}

// Reachable reports whether the control plane is reachable according to Cluster API, and why not.
// Workers may still be missing, because they may need the pod network from the workloads. Also call
// Probe, because the condition alone does not prove it.
func (o Observation) Reachable() (bool, string) {
	if why := o.notWorkedOn(); why != "" {
		return false, why
	}
	if !o.Initialized {
		return false, fmt.Sprintf("the control plane of %s to start%s", o.Name, o.heldUpBy(
			clusterv1.ClusterInfrastructureReadyCondition, clusterv1.ClusterControlPlaneInitializedCondition, clusterv1.ClusterAvailableCondition))
	}
	if !o.Kubeconfig {
		return false, kubeconfigOf(o.Incarnation)
	}
	return true, ""
}

// notWorkedOn returns what has to change before Cluster API works on the Cluster, or "".
func (o Observation) notWorkedOn() string {
	if !o.Exists {
		return fmt.Sprintf("Cluster %s to be created", o.Incarnation)
	}
	if o.Paused {
		return fmt.Sprintf("Cluster %s to be unpaused, because Cluster API ignores paused Clusters", o.Incarnation)
	}
	return ""
}

// heldUpBy returns the first of these conditions that is not True, for messages.
func (o Observation) heldUpBy(kinds ...string) string {
	for _, kind := range kinds {
		c := meta.FindStatusCondition(o.Conditions, kind)
		if c != nil && c.Status != metav1.ConditionTrue {
			return fmt.Sprintf(" (%s: %s)", c.Type, cmp.Or(oneLine(c.Message), c.Reason))
		}
	}
	return ""
}

// Available reports whether the cluster is available according to Cluster API, for its current
// spec, and why not. Also call Probe, because the condition alone does not prove it.
func (o Observation) Available() (bool, string) {
	if why := o.notWorkedOn(); why != "" {
		return false, why
	}
	available := meta.FindStatusCondition(o.Conditions, clusterv1.ClusterAvailableCondition)
	switch {
	case available == nil:
		return false, fmt.Sprintf("Cluster API to report the status of Cluster %s", o.Incarnation)
	case available.ObservedGeneration != o.Generation:
		return false, fmt.Sprintf("Cluster API to report the status of generation %d of Cluster %s", o.Generation, o.Incarnation)
	case available.Status != metav1.ConditionTrue && o.Gated && o.availableButForUs():
	case available.Status != metav1.ConditionTrue:
		return false, fmt.Sprintf("Cluster %s to be Available (%s: %s)", o.Incarnation, available.Reason, oneLine(available.Message))
	}
	if !o.Kubeconfig {
		return false, kubeconfigOf(o.Incarnation)
	}
	return true, ""
}

// availableButForUs reports whether everything except Refloat's own condition is true that
// Available depends on.
func (o Observation) availableButForUs() bool {
	parts := []string{
		clusterv1.ClusterRemoteConnectionProbeCondition, clusterv1.ClusterInfrastructureReadyCondition,
		clusterv1.ClusterControlPlaneAvailableCondition, clusterv1.ClusterWorkersAvailableCondition,
	}
	if o.topology {
		parts = append(parts, clusterv1.ClusterTopologyReconciledCondition)
	}
	for _, part := range parts {
		if !meta.IsStatusConditionTrue(o.Conditions, part) {
			return false
		}
	}
	for _, gate := range o.gates {
		normal := metav1.ConditionTrue
		if gate.Polarity == clusterv1.NegativePolarityCondition {
			normal = metav1.ConditionFalse
		}
		ours := gate.ConditionType == v1beta1.ConditionGitStateApplied
		if !ours && !meta.IsStatusConditionPresentAndEqual(o.Conditions, gate.ConditionType, normal) {
			return false
		}
	}
	return true
}

// gates returns the availabilityGates of the Cluster, or else of its class, as Cluster API does.
func (c *Clusters) gates(ctx context.Context, cluster *clusterv1.Cluster) ([]clusterv1.ClusterAvailabilityGate, error) {
	topology := cluster.Spec.Topology
	if len(cluster.Spec.AvailabilityGates) > 0 || !topology.IsDefined() || topology.ClassRef.Name == "" {
		return cluster.Spec.AvailabilityGates, nil
	}
	class, err := c.class(ctx, cluster.GetClassKey())
	return class.AvailabilityGates, err
}

// class reads the spec of a ClusterClass. It is empty if Refloat may not read the class, or if the class
// is missing, which Cluster API reports in its own conditions.
func (c *Clusters) class(ctx context.Context, key types.NamespacedName) (clusterv1.ClusterClassSpec, error) {
	class := &clusterv1.ClusterClass{}
	err := c.Reader.Get(ctx, key, class)
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
		return class.Spec, fmt.Errorf("read ClusterClass %s: %w", key, err)
	}
	return class.Spec, nil
}

// MarkApplied sets a condition on the Cluster that can be used in its availabilityGates. Cluster
// API keeps conditions of other controllers.
func (c *Clusters) MarkApplied(ctx context.Context, inc Incarnation, condition metav1.Condition) error {
	for range attempts {
		cluster, err := c.getCluster(ctx, inc)
		if err != nil {
			return err
		}
		before := cluster.DeepCopy()
		condition.ObservedGeneration = cluster.Generation
		condition.LastTransitionTime = metav1.NewTime(c.Clock.Now())
		if !meta.SetStatusCondition(&cluster.Status.Conditions, condition) {
			return nil
		}
		err = c.Client.Status().Patch(ctx, cluster, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
		if err == nil {
			return nil
		}
		if !apierrors.IsConflict(err) {
			return ifGone(err, inc, "mark")
		}
	}
	return notReadyf(v1beta1.ReasonConflict, "Cluster %s changed %d times while its condition was being set", inc, attempts)
}

func hasKey(m map[string]string, key string) bool {
	_, ok := m[key]
	return ok
}
