package order

import (
	"slices"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// permissions makes workloads wait for their RBAC bindings, also those for all accounts of their namespace. A controller
// that starts without them exits, or does not retry for minutes.
func permissions(s *set, g *draft) {
	aggregation(s, g)
	granted, toGroup := map[manifests.ID][]int{}, map[string][]int{}
	for _, it := range s.OfKind(index.RoleBinding, index.ClusterRoleBinding) {
		g.prefer(it.At, s.at(it.Role(), true), Applied, reference, "role")
		for a := range it.Accounts() {
			granted[a] = append(granted[a], it.At)
		}
		for _, subject := range nested.Maps(it.Raw, "subjects") {
			if name := nested.String(subject, "name"); subject["kind"] == "Group" {
				toGroup[name] = append(toGroup[name], it.At)
			}
		}
	}
	for _, workloads := range text.Group(s.Workloads, (*index.Workload).Account) {
		account := workloads[0].Account()
		bindings := text.Distinct(slices.Concat(granted[account], toGroup["system:serviceaccounts:"+account.Namespace]))
		g.join(podPositions(workloads), bindings, Applied, reference, "permissions of "+account.String(), "permissions")
	}
}

// aggregation makes an aggregated ClusterRole wait for the roles that it selects.
func aggregation(s *set, g *draft) {
	roles := s.OfKind(index.ClusterRole)
	for _, role := range roles {
		for _, raw := range nested.Maps(role.Raw, "aggregationRule", "clusterRoleSelectors") {
			selector, ok := manifests.ParseSelector(raw)
			if !ok || selector.Empty() {
				continue
			}
			for _, c := range roles {
				if selector.Matches(labels.Set(c.Labels)) {
					g.prefer(role.At, c.At, Applied, reference, "aggregated role")
				}
			}
		}
	}
}
