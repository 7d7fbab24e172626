package order

import (
	"cmp"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

const rbacGroup = "rbac.authorization.k8s.io"

var (
	roleKind               = schema.GroupKind{Group: rbacGroup, Kind: "Role"}
	clusterRoleKind        = schema.GroupKind{Group: rbacGroup, Kind: "ClusterRole"}
	roleBindingKind        = schema.GroupKind{Group: rbacGroup, Kind: "RoleBinding"}
	clusterRoleBindingKind = schema.GroupKind{Group: rbacGroup, Kind: "ClusterRoleBinding"}
)

type account struct{ namespace, name string }

// permissions makes workloads wait for their RBAC bindings. A controller that starts without
// them often does not retry for minutes.
func (b *builder) permissions(all []workload) {
	b.aggregation()
	granted := map[account][]int{}
	for _, gk := range []schema.GroupKind{roleBindingKind, clusterRoleBindingKind} {
		for _, i := range b.byKind[gk] {
			b.binding(i, granted)
		}
	}
	users := map[account][]int{}
	var accounts []account
	for _, w := range all {
		a := account{b.items[w.index].id.Namespace, workloads.ServiceAccount(w.spec)}
		if len(granted[a]) == 0 {
			continue
		}
		if len(users[a]) == 0 {
			accounts = append(accounts, a)
		}
		users[a] = append(users[a], w.index)
	}
	for _, a := range accounts {
		b.join(users[a], granted[a], Applied, reference,
			"permissions of ServiceAccount "+a.namespace+"/"+a.name, "permissions")
	}
}

// binding makes a binding wait for its role and adds it to the accounts in its subjects.
func (b *builder) binding(i int, granted map[account][]int) {
	it := b.items[i]
	switch role := nested.String(it.Unstructured.Object, "roleRef", "name"); nested.String(it.Unstructured.Object, "roleRef", "kind") {
	case "Role":
		b.prefer(i, b.find(roleKind, it.id.Namespace, role), Applied, reference, "role")
	case "ClusterRole":
		b.prefer(i, b.find(clusterRoleKind, "", role), Applied, reference, "role")
	}
	seen := map[account]bool{}
	for _, s := range nested.Maps(it.Unstructured.Object, "subjects") {
		a := account{cmp.Or(nested.String(s, "namespace"), it.id.Namespace), nested.String(s, "name")}
		if nested.String(s, "kind") == "ServiceAccount" && !seen[a] {
			seen[a] = true
			granted[a] = append(granted[a], i)
		}
	}
}

// aggregation makes an aggregated ClusterRole wait for the roles that it selects.
func (b *builder) aggregation() {
	roles := b.byKind[clusterRoleKind]
	byLabel := b.labeled(roles)
	for _, i := range roles {
		for _, raw := range nested.Maps(b.items[i].Unstructured.Object, "aggregationRule", "clusterRoleSelectors") {
			selector, ok := manifests.ParseSelector(raw)
			if !ok || selector.Empty() {
				continue
			}
			candidates := roles
			for k, v := range nested.StringMap(raw, "matchLabels") {
				if with := byLabel[label{key: k, value: v}]; len(with) < len(candidates) {
					candidates = with
				}
			}
			for _, c := range candidates {
				if selector.Matches(labels.Set(b.items[c].labels)) {
					b.prefer(i, c, Applied, reference, "aggregated role")
				}
			}
		}
	}
}

func (s *set) labeled(items []int) map[label][]int {
	m := map[label][]int{}
	for _, i := range items {
		for k, v := range s.items[i].labels {
			m[label{key: k, value: v}] = append(m[label{key: k, value: v}], i)
		}
	}
	return m
}
