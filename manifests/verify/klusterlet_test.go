package verify

import (
	"testing"

	"github.com/refloat-dev/refloat/manifests"
)

func TestAgentOfAHub(t *testing.T) {
	const agent, roles = "open-cluster-management-agent", "rbac.authorization.k8s.io"
	for _, c := range []struct {
		id      manifests.ID
		manager string
		want    Class
	}{
		{manifests.ID{Kind: "Namespace", Name: agent}, "import", Expected},
		{manifests.ID{Kind: "Secret", Namespace: agent, Name: "hub-kubeconfig-secret"}, "registration", Expected},
		{manifests.ID{Group: roles, Kind: "ClusterRole", Name: "open-cluster-management:klusterlet-admin-aggregate-clusterrole"}, "import", Expected},
		{manifests.ID{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition", Name: "clusterclaims.cluster.open-cluster-management.io"}, "operator", Expected},
		{manifests.ID{Group: "policy.open-cluster-management.io", Kind: "Policy", Namespace: "dev", Name: "a.audit"}, "sync", Expected},
		{manifests.ID{Kind: "ConfigMap", Namespace: agent, Name: "notes"}, "kubectl-create", Extra},
		{manifests.ID{Kind: "PersistentVolumeClaim", Namespace: agent, Name: "data"}, "operator", Extra},
		{manifests.ID{Kind: "ConfigMap", Namespace: "shop", Name: "klusterlet"}, "operator", Extra},
	} {
		s := stray{id: c.id, managers: []string{c.manager}}
		if got, _ := classify(s, newMakers(nil, nil, nil), map[manifests.ID]bool{Klusterlet(): true}); got != c.want {
			t.Errorf("%s: %s, want %s", c.id, got, c.want)
		}
		if got, _ := classify(s, newMakers(nil, nil, nil), nil); got != Extra {
			t.Errorf("%s without a hub: %s", c.id, got)
		}
	}
}
