package unpulled

import (
	"cmp"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// template is the pod template of an object.
type template struct {
	object    int
	namespace string
	labels    labels.Set
	spec      map[string]any
}

// index finds objects and the workloads that serve them.
type index struct {
	objects []manifests.Object
	byID    map[manifests.ID]int
	// servers are the pods that keep running, unlike those of Jobs.
	servers []template
	// rules are the permissions of each ServiceAccount, by namespace/name.
	rules map[string][]rbacv1.PolicyRule
}

// usersOf returns the objects that need each object: webhooks and APIServices need their backends,
// custom resources need their operators, and pods need the objects that their Secrets come from.
func usersOf(objects []manifests.Object) map[int][]int {
	x := &index{objects: objects, byID: map[manifests.ID]int{}, rules: map[string][]rbacv1.PolicyRule{}}
	for i, o := range objects {
		x.byID[o.ID()] = i
	}
	users, made := map[int][]int{}, generated.Of(objects, nil)
	for i, o := range objects {
		x.addBinding(o)
		for _, t := range templatesOf(i, o) {
			if o.ID().Group != "batch" {
				x.servers = append(x.servers, t)
			}
			for _, maker := range x.makers(t, made) {
				users[maker] = append(users[maker], i)
			}
		}
	}
	operators := x.operators()
	for i, o := range objects {
		for _, server := range append(x.behind(backends(o)), operators[o.GroupKind()]...) {
			users[server] = append(users[server], i)
		}
	}
	return users
}

func templatesOf(i int, o manifests.Object) (all []template) {
	for _, t := range workload.Templates(o.Unstructured) {
		set, _, _ := unstructured.NestedStringMap(t, "metadata", "labels")
		spec := nested.Map(t, "spec")
		all = append(all, template{object: i, namespace: o.GetNamespace(), labels: set, spec: spec})
	}
	return all
}

// makers returns the objects from which an operator creates something that the pods require.
func (x *index) makers(t template, made *generated.Index) (all []int) {
	for _, r := range workload.References(t.spec) {
		id := manifests.NewID(r.Kind, t.namespace, r.Name)
		_, rendered := x.byID[id]
		maker, _ := made.LikelyMaker(id)
		if i, ok := x.byID[maker]; ok && !rendered && !r.Optional {
			all = append(all, i)
		}
	}
	return all
}

// backends returns the Services that the API server calls because of an object.
func backends(o manifests.Object) (services []manifests.ID) {
	add := func(service map[string]any) {
		if name := nested.String(service, "name"); name != "" {
			services = append(services, manifests.ID{Kind: "Service", Namespace: nested.String(service, "namespace"), Name: name})
		}
	}
	switch o.ID().Group {
	case "apiregistration.k8s.io":
		add(nested.Map(o.Object, "spec", "service"))
	case "admissionregistration.k8s.io":
		for _, w := range nested.Maps(o.Object, "webhooks") {
			add(nested.Map(w, "clientConfig", "service"))
		}
	}
	return services
}

func (x *index) behind(services []manifests.ID) (all []int) {
	for _, id := range services {
		i, ok := x.byID[id]
		if !ok {
			continue
		}
		selector, _, _ := unstructured.NestedStringMap(x.objects[i].Object, "spec", "selector")
		for _, t := range x.servers {
			if t.namespace == id.Namespace && len(selector) > 0 && labels.SelectorFromValidatedSet(selector).Matches(t.labels) {
				all = append(all, t.object)
			}
		}
	}
	return all
}

func (x *index) addBinding(o manifests.Object) {
	var binding rbacv1.RoleBinding
	if id := o.ID(); id.Group != rbacv1.GroupName || !strings.HasSuffix(id.Kind, "Binding") || !convert(o, &binding) {
		return
	}
	id := manifests.ID{Group: rbacv1.GroupName, Kind: binding.RoleRef.Kind, Name: binding.RoleRef.Name}
	if id.Kind == "Role" {
		id.Namespace = o.GetNamespace()
	}
	var role rbacv1.Role
	if i, ok := x.byID[id]; !ok || !convert(x.objects[i], &role) {
		return
	}
	for _, s := range binding.Subjects {
		if account := cmp.Or(s.Namespace, o.GetNamespace()) + "/" + s.Name; s.Kind == rbacv1.ServiceAccountKind {
			x.rules[account] = append(x.rules[account], role.Rules...)
		}
	}
}

// operators returns the workloads that may write the status of each custom kind. Rules for all API
// groups do not count, because tools such as Flux have them without being the operator.
func (x *index) operators() map[schema.GroupKind][]int {
	all := map[schema.GroupKind][]int{}
	for _, o := range x.objects {
		if o.GetKind() != "CustomResourceDefinition" {
			continue
		}
		gk := manifests.DefinedKind(o.Object)
		status := nested.String(o.Object, "spec", "names", "plural") + "/status"
		writes := func(r rbacv1.PolicyRule) bool {
			return hasAny(r.APIGroups, gk.Group) && hasAny(r.Resources, status, "*", "*/status") && hasAny(r.Verbs, "update", "patch", "*")
		}
		for _, t := range x.servers {
			if slices.ContainsFunc(x.rules[t.namespace+"/"+workload.ServiceAccount(t.spec)], writes) {
				all[gk] = append(all[gk], t.object)
			}
		}
	}
	return all
}

func hasAny(list []string, wanted ...string) bool {
	return text.Overlap(list, wanted)
}

func convert(o manifests.Object, into any) bool {
	return runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, into) == nil
}
