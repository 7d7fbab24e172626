package backup

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
)

// poolMismatch returns how the MachinePools of a backup differ from the nodes that run. It compares
// only their number, because a cloud replaces the instances of a pool without Cluster API.
func poolMismatch(pools []*object, nodes []corev1.Node, simulated bool) string {
	known := map[string]bool{}
	for _, pool := range pools {
		known[pool.GetName()] = true
		replicas, set, _ := unstructured.NestedInt64(pool.Object, "spec", "replicas")
		switch running := nodesOf(pool, nodes); {
		case pool.GetDeletionTimestamp() != nil:
			return fmt.Sprintf("MachinePool %s was being deleted when the backup was taken", pool.GetName())
		case set && running != replicas && !simulated && !annotations.ReplicasManagedByExternalAutoscaler(pool):
			return fmt.Sprintf("MachinePool %s has spec.replicas %d, but the number of its nodes is %d; it may have been scaled after the backup",
				pool.GetName(), replicas, running)
		}
	}
	for i := range nodes {
		if pool := poolOf(&nodes[i]); pool != "" && !known[pool] {
			return fmt.Sprintf("node %s belongs to MachinePool %s, which is not in the backup", nodes[i].Name, pool)
		}
	}
	return ""
}

// nodesOf returns the number of nodes that a pool lists, or that name the pool.
func nodesOf(pool *object, nodes []corev1.Node) (n int64) {
	ids, _, _ := unstructured.NestedStringSlice(pool.Object, "spec", "providerIDList")
	for i := range nodes {
		if poolOf(&nodes[i]) == pool.GetName() || slices.Contains(ids, nodes[i].Spec.ProviderID) {
			n++
		}
	}
	return n
}

// poolOf returns the MachinePool that Cluster API recorded on a node; empty if there is none.
func poolOf(node *corev1.Node) string {
	if node.Annotations[clusterv1.OwnerKindAnnotation] != poolKind.Kind {
		return ""
	}
	return node.Annotations[clusterv1.OwnerNameAnnotation]
}
