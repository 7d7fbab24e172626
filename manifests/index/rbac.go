package index

import (
	"cmp"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// Role returns the Role or ClusterRole that a binding grants; the zero ID if it names another kind.
func (it *Item) Role() manifests.ID {
	switch name := nested.String(it.Raw, "roleRef", "name"); nested.String(it.Raw, "roleRef", "kind") {
	case "Role":
		return it.Beside(Role, name)
	case "ClusterRole":
		return manifests.NewID(ClusterRole, "", name)
	}
	return manifests.ID{}
}

// Accounts returns the ServiceAccounts among the subjects of a binding.
func (it *Item) Accounts() map[manifests.ID]bool {
	accounts := map[manifests.ID]bool{}
	for _, subject := range nested.Maps(it.Raw, "subjects") {
		if subject["kind"] == "ServiceAccount" {
			namespace := cmp.Or(nested.String(subject, "namespace"), it.ID.Namespace)
			accounts[manifests.NewID(ServiceAccount, namespace, nested.String(subject, "name"))] = true
		}
	}
	return accounts
}

// WriteRules returns the rules of a role that allow changes to existing objects.
func (it *Item) WriteRules() []map[string]any {
	onlyReads := func(rule map[string]any) bool { return !lists(rule, "verbs", "update", "patch") }
	return slices.DeleteFunc(nested.Maps(it.Raw, "rules"), onlyReads)
}
