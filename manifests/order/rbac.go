package order

import (
	"cmp"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

type account struct{ namespace, name string }

// permissions makes workloads wait for their RBAC bindings. A controller that starts without
// them often does not retry for minutes.
func permissions(s *set, g *draft) {
	aggregation(s, g)
	granted := map[account][]int{}
	for _, it := range s.OfKind(index.RoleBinding, index.ClusterRoleBinding) {
		binding(s, g, it, granted)
	}
	users := map[account][]int{}
	var accounts []account
	for _, w := range s.Workloads {
		a := account{w.ID.Namespace, workloads.ServiceAccount(w.Pod)}
		if len(granted[a]) == 0 {
			continue
		}
		if len(users[a]) == 0 {
			accounts = append(accounts, a)
		}
		users[a] = append(users[a], w.At)
	}
	for _, a := range accounts {
		g.join(users[a], granted[a], Applied, reference,
			"permissions of ServiceAccount "+a.namespace+"/"+a.name, "permissions")
	}
}

// binding makes a binding wait for its role and adds it to the accounts in its subjects.
func binding(s *set, g *draft, it *index.Item, granted map[account][]int) {
	switch role := nested.String(it.Raw, "roleRef", "name"); nested.String(it.Raw, "roleRef", "kind") {
	case "Role":
		g.prefer(it.At, s.find(index.Role, it.ID.Namespace, role), Applied, reference, "role")
	case "ClusterRole":
		g.prefer(it.At, s.find(index.ClusterRole, "", role), Applied, reference, "role")
	}
	seen := map[account]bool{}
	for _, subject := range nested.Maps(it.Raw, "subjects") {
		a := account{cmp.Or(nested.String(subject, "namespace"), it.ID.Namespace), nested.String(subject, "name")}
		if nested.String(subject, "kind") == "ServiceAccount" && !seen[a] {
			seen[a] = true
			granted[a] = append(granted[a], it.At)
		}
	}
}

// aggregation makes an aggregated ClusterRole wait for the roles that it selects.
func aggregation(s *set, g *draft) {
	roles := s.OfKind(index.ClusterRole)
	type label struct{ key, value string }
	byLabel := map[label][]*index.Item{}
	for _, role := range roles {
		for k, v := range role.Labels {
			byLabel[label{k, v}] = append(byLabel[label{k, v}], role)
		}
	}
	for _, role := range roles {
		for _, raw := range nested.Maps(role.Raw, "aggregationRule", "clusterRoleSelectors") {
			selector, ok := manifests.ParseSelector(raw)
			if !ok || selector.Empty() {
				continue
			}
			candidates := roles
			for k, v := range nested.StringMap(raw, "matchLabels") {
				if with := byLabel[label{k, v}]; len(with) < len(candidates) {
					candidates = with
				}
			}
			for _, c := range candidates {
				if selector.Matches(labels.Set(c.Labels)) {
					g.prefer(role.At, c.At, Applied, reference, "aggregated role")
				}
			}
		}
	}
}
