package order

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// scope is the scope of a kind, if it is known without a cluster.
type scope int

const (
	unknownScope scope = iota
	clusterScope
	namespacedScope
)

// check finds objects that any API server would reject: their kind or version is not defined,
// or their namespace is missing or not allowed. Objects with the same problem are reported
// together.
func (s *set) check(o Options) (faults manifests.Problems) {
	causes := map[int]cause{}
	var rejected []int
	for i, it := range s.Items {
		if why := s.whyRejected(it, o); why != (cause{}) {
			causes[i] = why
			rejected = append(rejected, i)
		}
	}
	for _, items := range text.Group(rejected, func(i int) cause { return causes[i] }) {
		why := causes[items[0]]
		faults = append(faults, problemf(why.rule, "%s%s%s", why.before, s.sample(items), agreeing(why.after, len(items))))
	}
	return append(faults, s.outlines(o)...)
}

// cause is a problem that several objects can share. The names of the objects are inserted
// between before and after.
type cause struct {
	rule, before, after string
}

// agreeing changes the verb of a message to plural if there are several objects.
func agreeing(wrong string, of int) string {
	if of == 1 {
		return wrong
	}
	for one, several := range map[string]string{" has ": " have ", " is ": " are "} {
		if rest, ok := strings.CutPrefix(wrong, one); ok {
			return several + rest
		}
	}
	return wrong
}

// sample returns the name of the first object and the number of the others.
func (s *set) sample(items []int) string {
	return text.AndMore(s.Items[items[0]].Where(), len(items))
}

// whyRejected returns the first problem of an object, or the zero value if it has none.
func (s *set) whyRejected(it *index.Item, o Options) cause {
	if it.ID.Kind == "" || it.GetName() == "" {
		return cause{rule: manifests.OrderFault, after: " has no kind or no metadata.name. Only hooks can have a generateName instead"}
	}
	for _, key := range []string{"annotations", "labels"} {
		if _, _, err := unstructured.NestedStringMap(it.Raw, "metadata", key); err != nil {
			return cause{rule: manifests.OrderFault, after: " has a value in metadata." + key + " that is not a string. Quote it"}
		}
	}
	sc, problem := s.scope(it.GVK, o)
	if gk := it.GVK.GroupKind(); it.ID.Namespace == "" && problem == undefined(gk, "") {
		problem = undefined(gk, ":cluster")
	}
	switch {
	case problem != cause{}:
		return problem
	case sc == clusterScope && it.ID.Namespace != "":
		return cause{rule: "namespace-forbidden", after: " is cluster-scoped and cannot have a metadata.namespace. Remove the namespace"}
	case sc == namespacedScope && it.ID.Namespace == "":
		return cause{rule: "namespace-required", after: " has no metadata.namespace. " +
			"Set it in the file or the kustomization, for the path in a RecoveryPlan (spec.state), or with --default-namespace"}
	case it.ID.Namespace != "" && !s.namespaceExists(it.ID.Namespace, o):
		return cause{
			rule: "missing-namespace", before: "namespace " + it.ID.Namespace + " not found in the repository. Add a Namespace. Needed by ",
		}
	}
	return cause{}
}

func (s *set) namespaceExists(name string, o Options) bool {
	return builtin.Namespace(name) || s.namespace(name) >= 0 || s.namespaceMaker(name) >= 0 ||
		openshift.Namespace(name) && o.onOpenShift() ||
		o.ExistingNamespace != nil && o.ExistingNamespace(name)
}

// scope returns the scope of a kind, or the cause why it does not exist.
func (s *set) scope(gvk schema.GroupVersionKind, o Options) (scope, cause) {
	gk := gvk.GroupKind()
	if o.KnownKind != nil {
		if namespaced, known := o.KnownKind(gvk); known {
			return scopeOf(namespaced), cause{}
		}
	}
	if k := builtin.Lookup(gk); k != nil {
		return scopeOf(k.Namespaced), unserved(gvk, k.Versions(o.Release), func() string { return k.Served(o.Release, gvk.Version) })
	}
	if d, ok := s.Definition(gk); ok {
		return scopeOf(d.Namespaced), unserved(gvk, d.Served, func() string {
			return d.By.Where() + " has " + cmp.Or(strings.Join(d.Served, ", "), "none")
		})
	}
	if _, ok := s.Aggregated[gvk.GroupVersion()]; ok || s.installer(gk) >= 0 {
		return unknownScope, cause{}
	}
	return unknownScope, undefined(gk, "")
}

// undefined returns the cause for a kind that is not in the manifests. The message contains the
// exact flag to add.
func undefined(gk schema.GroupKind, scope string) cause {
	if !strings.Contains(gk.Group, ".") { // an API group of Kubernetes itself, which cannot be extended
		before := fmt.Sprintf("Kubernetes has no kind %s. Fix the apiVersion or kind of ", kindName(gk))
		return cause{rule: manifests.InvalidObject, before: before}
	}
	if openshift.Own(gk) {
		return cause{rule: manifests.MissingDefinition, before: fmt.Sprintf("%s is a kind of OpenShift. If the cluster runs OpenShift, pass "+
			"--known-kind %s/ClusterVersion:cluster (in a plan: spec.knownKinds). Needed by ", kindName(gk), openshift.ClusterVersion.Group)}
	}
	return cause{rule: manifests.MissingDefinition, before: fmt.Sprintf("CRD for %s not found in the repository. Add it, or pass "+
		"--known-kind %s/%s%s (in a plan: spec.knownKinds). Needed by ", kindName(gk), gk.Group, gk.Kind, scope)}
}

func scopeOf(namespaced bool) scope {
	if namespaced {
		return namespacedScope
	}
	return clusterScope
}

func unserved(gvk schema.GroupVersionKind, served []string, instead func() string) cause {
	if slices.Contains(served, gvk.Version) {
		return cause{}
	}
	return cause{
		rule: "version-not-served",
		before: fmt.Sprintf("version %s of %s is not served: %s. Change the apiVersion of ",
			gvk.Version, kindName(gvk.GroupKind()), instead()),
	}
}

func kindName(gk schema.GroupKind) string {
	return strings.TrimSpace(manifests.ID{Group: gk.Group, Kind: gk.Kind}.String())
}
