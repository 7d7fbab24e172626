package order

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	podspec "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

var constraintsKind = schema.GroupKind{Group: "security.openshift.io", Kind: "SecurityContextConstraints"}

// onOpenShift reports whether the target is declared to run OpenShift.
func (o Options) onOpenShift() bool { return o.knows(openshift.ClusterVersion.WithVersion("v1")) }

// namespace returns the Namespace or Project with a name, or -1.
func (s *set) namespace(name string) int {
	if i := s.find(index.Namespace, "", name); i >= 0 {
		return i
	}
	return s.find(openshift.Project, "", name)
}

// namespaceMaker returns the Subscription whose operator creates a namespace, or -1.
func (s *set) namespaceMaker(name string) int { return s.at(s.products.NamespaceMaker(name)) }

// approvers returns the Jobs that approve the InstallPlan of an item. Most look for Subscriptions only once.
func (s *set) approvers(i int) (jobs []int) {
	if s.Items[i].ID.GroupKind() != openshift.Subscription {
		return nil
	}
	for _, job := range s.OfKind(index.Job) {
		if openshift.Approves(job.Unstructured, s.Items[i].Unstructured) {
			jobs = append(jobs, job.At)
		}
	}
	return jobs
}

// sharedGroup makes an item wait for all operators that are known to have kinds in its API group.
func sharedGroup(s *set, g *draft, declared *declaredOrder, i, first int) {
	for _, by := range s.OfKind(openshift.Subscription) {
		if by.At != first && declared.whyBefore(i, by.At) == "" && kinds.PackageOf(by.Unstructured).Has(s.Items[i].ID.Group) {
			g.prefer(i, by.At, Ready, reference, "may install the CRD")
		}
	}
}

// operators orders the objects of OLM, and the objects in namespaces that operators create.
func operators(s *set, g *draft, declared *declaredOrder) {
	for _, it := range s.OfKind(openshift.Subscription) {
		for _, job := range s.approvers(it.At) {
			if declared.whyBefore(job, it.At) == "" { // a Job in an earlier wave is not meant for it
				g.prefer(job, it.At, Applied, reference, "approves its InstallPlan")
			}
		}
		g.prefer(it.At, s.at(openshift.CatalogOf(it.Unstructured), true), Ready, reference, "catalog")
		for _, group := range s.OfKind(openshift.OperatorGroup) {
			if group.ID.Namespace == it.ID.Namespace {
				g.prefer(it.At, group.At, Applied, reference, "OperatorGroup")
			}
		}
	}
	for _, it := range s.OfKind(openshift.ClusterExtension) {
		account := s.find(index.ServiceAccount, nested.String(it.Spec, "namespace"), nested.String(it.Spec, "serviceAccount", "name"))
		g.prefer(it.At, account, Applied, reference, "ServiceAccount")
		for _, catalog := range s.OfKind(openshift.ClusterCatalog) {
			g.prefer(it.At, catalog.At, Applied, reference, "catalog")
		}
	}
	for i, it := range s.Items {
		if by := s.namespaceMaker(it.ID.Namespace); by >= 0 && s.namespace(it.ID.Namespace) < 0 {
			g.prefer(i, by, Ready, reference, "creates the namespace")
		}
	}
}

// constraints makes pods wait for the SecurityContextConstraints that name their ServiceAccount, and
// roles and bindings for those that they grant. OpenShift chooses the constraints only once, when a
// pod is created.
func constraints(s *set, g *draft) {
	const reason = "SecurityContextConstraints"
	if len(s.OfKind(constraintsKind)) == 0 {
		return
	}
	byUser := map[string][]int{}
	for _, it := range s.OfKind(constraintsKind) {
		for _, user := range nested.Strings(it.Raw, "users") {
			byUser[user] = append(byUser[user], it.At)
		}
	}
	for _, w := range s.Workloads {
		for _, i := range byUser["system:serviceaccount:"+w.ID.Namespace+":"+podspec.ServiceAccount(w.Pod)] {
			g.prefer(w.At, i, Applied, reference, reason)
		}
	}
	for i, it := range s.Items {
		if it.ID.Group == "rbac.authorization.k8s.io" {
			for _, name := range grantedConstraints(it.Raw) {
				g.prefer(i, s.find(constraintsKind, "", name), Applied, reference, reason)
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
