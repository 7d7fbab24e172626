package order

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	podspec "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

var constraintsKind = schema.GroupKind{Group: "security.openshift.io", Kind: "SecurityContextConstraints"}

// onOpenShift reports whether the target is declared to run OpenShift.
func (o Options) onOpenShift() bool { return o.knows(openshift.ClusterVersion.WithVersion("v1")) }

// namespace returns the Namespace or Project with a name, or -1.
func (s *set) namespace(name string) int {
	if i := s.find(namespaceKind, "", name); i >= 0 {
		return i
	}
	return s.find(openshift.Project, "", name)
}

// namespaceMaker returns the Subscription whose operator creates a namespace, or -1.
func (s *set) namespaceMaker(name string) int { return s.at(s.products.NamespaceMaker(name)) }

// approvers returns the Jobs that approve the InstallPlan of an item. Most look for Subscriptions only once.
func (s *set) approvers(i int) (jobs []int) {
	if s.items[i].id.GroupKind() != openshift.Subscription {
		return nil
	}
	for _, job := range s.byKind[schema.GroupKind{Group: "batch", Kind: "Job"}] {
		if openshift.Approves(s.items[job].Unstructured, s.items[i].Unstructured) {
			jobs = append(jobs, job)
		}
	}
	return jobs
}

// approvedLater reports whether an item cannot become ready before a later wave of its unit.
func (b *builder) approvedLater(i int) bool {
	return slices.ContainsFunc(b.approvers(i), func(job int) bool { return b.unit[job] == b.unit[i] && b.later(job, i) })
}

// sharedGroup makes an item wait for all operators that are known to have kinds in its API group.
func (b *builder) sharedGroup(i, first int) {
	for _, by := range b.byKind[openshift.Subscription] {
		if by != first && b.declaredBetween(i, by) == "" && kinds.PackageOf(b.items[by].Unstructured).Has(b.items[i].id.Group) {
			b.prefer(i, by, Ready, reference, "may install the CRD")
		}
	}
}

// operators orders the objects of OLM, and the objects in namespaces that operators create.
func (b *builder) operators() {
	for _, i := range b.byKind[openshift.Subscription] {
		for _, job := range b.approvers(i) {
			if b.declaredBetween(job, i) == "" { // a Job in an earlier wave is not meant for it
				b.prefer(job, i, Applied, reference, "approves its InstallPlan")
			}
		}
		b.prefer(i, b.at(openshift.CatalogOf(b.items[i].Unstructured), true), Ready, reference, "catalog")
		for _, group := range b.byKind[openshift.OperatorGroup] {
			if b.items[group].id.Namespace == b.items[i].id.Namespace {
				b.prefer(i, group, Applied, reference, "OperatorGroup")
			}
		}
	}
	for _, i := range b.byKind[openshift.ClusterExtension] {
		spec := nested.Map(b.items[i].Unstructured.Object, "spec")
		account := b.find(serviceAccountKind, nested.String(spec, "namespace"), nested.String(spec, "serviceAccount", "name"))
		b.prefer(i, account, Applied, reference, "ServiceAccount")
		for _, catalog := range b.byKind[openshift.ClusterCatalog] {
			b.prefer(i, catalog, Applied, reference, "catalog")
		}
	}
	for i, it := range b.items {
		if by := b.namespaceMaker(it.id.Namespace); by >= 0 && b.namespace(it.id.Namespace) < 0 {
			b.prefer(i, by, Ready, reference, "creates the namespace")
		}
	}
}

// constraints makes pods wait for the SecurityContextConstraints that name their ServiceAccount, and
// roles and bindings for those that they grant. OpenShift chooses the constraints only once, when a
// pod is created.
func (b *builder) constraints(workloads []workload) {
	const reason = "SecurityContextConstraints"
	if len(b.byKind[constraintsKind]) == 0 {
		return
	}
	byUser := map[string][]int{}
	for _, i := range b.byKind[constraintsKind] {
		for _, user := range nested.Strings(b.items[i].Unstructured.Object, "users") {
			byUser[user] = append(byUser[user], i)
		}
	}
	for _, w := range workloads {
		for _, i := range byUser["system:serviceaccount:"+b.items[w.index].id.Namespace+":"+podspec.ServiceAccount(w.spec)] {
			b.prefer(w.index, i, Applied, reference, reason)
		}
	}
	for i, it := range b.items {
		if it.id.Group == "rbac.authorization.k8s.io" {
			for _, name := range grantedConstraints(it.Unstructured.Object) {
				b.prefer(i, b.find(constraintsKind, "", name), Applied, reference, reason)
			}
		}
	}
}

// grantedConstraints returns the names of the SecurityContextConstraints in a role or a binding.
func grantedConstraints(object map[string]any) (names []string) {
	if name, ok := strings.CutPrefix(nested.String(object, "roleRef", "name"), "system:openshift:scc:"); ok {
		names = append(names, name)
	}
	for _, rule := range nested.Maps(object, "rules") {
		if slices.Contains(nested.Strings(rule, "resources"), "securitycontextconstraints") {
			names = append(names, nested.Strings(rule, "resourceNames")...)
		}
	}
	return names
}
