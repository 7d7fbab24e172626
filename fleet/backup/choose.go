package backup

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/recovery"
)

// Labels of clusterctl's contract with providers.
const (
	labelClusterctl    = "clusterctl.cluster.x-k8s.io"
	labelMove          = labelClusterctl + "/move"
	labelMoveHierarchy = labelClusterctl + "/move-hierarchy"
)

var (
	namespaceKind = schema.GroupKind{Kind: "Namespace"}
	secretKind    = schema.GroupKind{Kind: "Secret"}
	configMapKind = schema.GroupKind{Kind: "ConfigMap"}
	clusterKind   = schema.GroupKind{Group: clusterv1.GroupVersion.Group, Kind: "Cluster"}
	classKind     = schema.GroupKind{Group: clusterv1.GroupVersion.Group, Kind: "ClusterClass"}
	machineKind   = schema.GroupKind{Group: clusterv1.GroupVersion.Group, Kind: "Machine"}
	poolKind      = schema.GroupKind{Group: clusterv1.GroupVersion.Group, Kind: "MachinePool"}
	addonsKind    = schema.GroupKind{Group: "addons." + clusterv1.GroupVersion.Group, Kind: "ClusterResourceSet"}
	planKind      = schema.GroupKind{Group: v1beta1.GroupVersion.Group, Kind: "RecoveryPlan"}
	runKind       = schema.GroupKind{Group: v1beta1.GroupVersion.Group, Kind: "RecoveryRun"}
	recordKind    = schema.GroupKind{Group: v1beta1.GroupVersion.Group, Kind: "ClusterRecord"}
	scheduleKind  = schema.GroupKind{Group: v1beta1.GroupVersion.Group, Kind: "RecoverySchedule"}
	policyKind    = schema.GroupKind{Group: v1beta1.GroupVersion.Group, Kind: "FailoverPolicy"}
	approvalKind  = schema.GroupKind{Group: v1beta1.GroupVersion.Group, Kind: "RunApproval"}
	requestKind   = schema.GroupKind{Group: v1beta1.GroupVersion.Group, Kind: "PlanRequest"}
)

// kinds has the kinds that a backup reads. The value is true if it keeps all their objects.
type kinds map[schema.GroupVersionKind]bool

// wanted reports whether a backup reads a custom kind, and whether it keeps all its objects. labels
// are those of the definition.
func wanted(kind schema.GroupKind, labels map[string]string) (read, all bool) {
	provider, ofClusterAPI := strings.CutSuffix("."+kind.Group, "."+clusterv1.GroupVersion.Group)
	switch {
	case kind == approvalKind: // an approval is for one run, and no run continues
		return false, false
	case kind == requestKind: // its user no longer waits for the answer
		return false, false
	case ofClusterAPI && slices.Contains([]string{".clusterctl", ".operator", ".runtime"}, provider): // they describe the installation
		return false, false
	case ofClusterAPI, kind.Group == v1beta1.GroupVersion.Group, moves(labels):
		return true, true
	}
	_, read = labels[labelClusterctl]
	return read, false
}

func moves(labels map[string]string) bool {
	_, alone := labels[labelMove]
	_, withOwned := labels[labelMoveHierarchy]
	return alone || withOwned
}

func kindOf(o *object) schema.GroupKind { return o.GroupVersionKind().GroupKind() }

func ours(o *object) bool { return kindOf(o).Group == v1beta1.GroupVersion.Group }

func holdsData(o *object) bool { return kindOf(o) == secretKind || kindOf(o) == configMapKind }

func keyOf(o *object) types.NamespacedName {
	return client.ObjectKeyFromObject(o)
}

// nameOf returns the name of an object for messages.
func nameOf(o *object) string {
	return o.GetKind() + " " + strings.TrimPrefix(keyOf(o).String(), "/")
}

// choice has the objects that were chosen so far.
type choice struct {
	kinds kinds
	uids  map[types.UID]bool
	// named has the names in their specs, which may be those of Secrets or ConfigMaps.
	named      map[types.NamespacedName]bool
	clusters   map[types.NamespacedName]bool
	namespaces map[string]bool
}

// choose returns the objects that belong in a backup, in the given order.
func choose(all []*object, k kinds) []*object {
	c := choice{k, map[types.UID]bool{}, map[types.NamespacedName]bool{}, map[types.NamespacedName]bool{}, map[string]bool{}}
	for before := -1; before != len(c.uids); {
		before = len(c.uids)
		for _, o := range all {
			if !c.uids[o.GetUID()] && c.needs(o) {
				c.add(o)
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(o *object) bool { return !c.uids[o.GetUID()] })
}

func (c choice) needs(o *object) bool {
	switch {
	case kindOf(o) == namespaceKind:
		return c.namespaces[o.GetName()]
	case kindOf(o) == configMapKind && strings.HasPrefix(o.GetName(), recovery.InventoryName("")):
		return true
	case o.Object["type"] == string(corev1.SecretTypeServiceAccountToken): // only valid in the old cluster
		return false
	case c.kinds[o.GroupVersionKind()], moves(o.GetLabels()), holdsData(o) && (c.named[keyOf(o)] || c.ofCluster(o)):
		return true
	}
	return slices.ContainsFunc(o.GetOwnerReferences(), func(r metav1.OwnerReference) bool { return c.uids[r.UID] })
}

// ofCluster reports whether an object has the label of a Cluster, or a name such as CLUSTER-ca.
// Secrets that users provide for a cluster have no owner.
func (c choice) ofCluster(o *object) bool {
	is := func(name string) bool {
		return c.clusters[types.NamespacedName{Namespace: o.GetNamespace(), Name: name}]
	}
	name := o.GetName()
	cluster, found := strings.CutSuffix(name, "-apiserver-etcd-client")
	if !found {
		cluster = name[:max(strings.LastIndex(name, "-"), 0)]
	}
	return is(o.GetLabels()[clusterv1.ClusterNameLabel]) || kindOf(o) == secretKind && is(cluster)
}

func (c choice) add(o *object) {
	c.uids[o.GetUID()], c.namespaces[o.GetNamespace()] = true, true
	if kindOf(o) == clusterKind {
		c.clusters[keyOf(o)] = true
	}
	c.addNames(o.GetNamespace(), o.Object["spec"])
}

// addNames records each string as a possible name, because every provider has its own fields for
// references.
func (c choice) addNames(namespace string, value any) {
	switch v := value.(type) {
	case string:
		c.named[types.NamespacedName{Namespace: namespace, Name: v}] = true
	case []any:
		for _, item := range v {
			c.addNames(namespace, item)
		}
	case map[string]any:
		if other, ok := v["namespace"].(string); ok {
			c.addNames(other, nested.String(v, "name"))
		}
		for _, field := range v {
			c.addNames(namespace, field)
		}
	}
}
