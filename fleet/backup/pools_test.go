package backup

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestPoolMismatch(t *testing.T) {
	node := func(id, pool string) (n corev1.Node) {
		if n.Spec.ProviderID = id; pool != "" {
			n.Annotations = map[string]string{"cluster.x-k8s.io/owner-kind": "MachinePool", "cluster.x-k8s.io/owner-name": pool}
		}
		return n
	}
	for name, test := range map[string]struct {
		metadata, says string
		nodes          []corev1.Node
	}{
		"the same":            {nodes: []corev1.Node{node("1", "a"), node("2", ""), node("control-plane", "")}},
		"replaced instances":  {nodes: []corev1.Node{node("3", "a"), node("4", "a")}},
		"scaled up":           {nodes: []corev1.Node{node("1", "a"), node("2", "a"), node("3", "a")}, says: "its nodes is 3"},
		"deleted":             {says: "its nodes is 0"},
		"scaled by the cloud": {metadata: "annotations: {cluster.x-k8s.io/replicas-managed-by: cloud}", nodes: []corev1.Node{node("1", "a")}},
		"being deleted":       {metadata: `deletionTimestamp: "2020-01-01T00:00:00Z"`, says: "being deleted"},
		"a new pool":          {nodes: []corev1.Node{node("1", "a"), node("2", "a"), node("3", "b")}, says: "b, which is not in the backup"},
	} {
		b := &Backup{Objects: parse(t, `
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: dev}}
{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, metadata: {name: of-prod}, spec: {clusterName: prod, replicas: 1}}
{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool, metadata: {name: a, `+test.metadata+`}, spec: {clusterName: dev, replicas: 2, providerIDList: ["1", "2"]}}`)}
		if got := b.differs(b.Objects[0], test.nodes, false); !strings.Contains(got, test.says) || (got == "") != (test.says == "") {
			t.Errorf("%s: got %q, want %q", name, got, test.says)
		}
	}
}
