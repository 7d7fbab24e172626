package index

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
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

// Creators returns the ServiceAccounts that may create an object: by a rule that names its resource, and by a broader one.
func (x *Index) Creators(id manifests.ID) (named, broad map[manifests.ID]bool) {
	resource := x.Resource(id.GroupKind())
	named, broad = map[manifests.ID]bool{}, map[manifests.ID]bool{}
	for _, binding := range x.OfKind(RoleBinding, ClusterRoleBinding) {
		if binding.Is(RoleBinding) && binding.ID.Namespace != id.Namespace {
			continue
		}
		if slices.Contains([]string{"cluster-admin", "admin", "edit"}, binding.Role().Name) {
			maps.Copy(broad, binding.Accounts())
		}
		for _, rule := range nested.Maps(cmp.Or(x.Get(binding.Role()), &Item{}).Raw, "rules") {
			switch {
			case !lists(rule, "apiGroups", id.Group) || !lists(rule, "verbs", "create"):
			case slices.Contains(nested.Strings(rule, "resources"), resource):
				maps.Copy(named, binding.Accounts())
			case lists(rule, "resources"):
				maps.Copy(broad, binding.Accounts())
			}
		}
	}
	return named, broad
}

// Operators returns the workloads that may write the status of each custom kind. Rules for all API
// groups do not count, because tools such as Flux have them without being the operator.
func (x *Index) Operators() map[schema.GroupKind][]*Workload {
	rules := map[manifests.ID][]map[string]any{}
	for _, binding := range x.OfKind(RoleBinding, ClusterRoleBinding) {
		if role := x.Get(binding.Role()); role != nil {
			for account := range binding.Accounts() {
				rules[account] = append(rules[account], role.WriteRules()...)
			}
		}
	}
	all := map[schema.GroupKind][]*Workload{}
	for _, crd := range x.CRDs {
		status := []string{crd.Plural + "/status", "*", "*/status"}
		writes := func(rule map[string]any) bool {
			return slices.Contains(nested.Strings(rule, "apiGroups"), crd.Kind.Group) && text.Overlap(nested.Strings(rule, "resources"), status)
		}
		for _, w := range x.Workloads {
			// The pods of Jobs do not keep running.
			if w.ID.Group != "batch" && slices.ContainsFunc(rules[w.Account()], writes) {
				all[crd.Kind] = append(all[crd.Kind], w)
			}
		}
	}
	return all
}
