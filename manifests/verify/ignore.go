package verify

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// ignore is a path that can differ between the live and the rendered object. "*" matches any
// element. It is reported as an exemption unless reason is empty, as for fields that the API
// server always sets.
type ignore struct {
	path   []string
	reason string
}

// ignores are the ignored paths of one object.
type ignores []ignore

// match returns the rule that ignores a path or one of its parents, or nil.
func (g ignores) match(path []string) *ignore {
	for i := range g {
		if len(path) >= len(g[i].path) && matches(g[i].path, path) {
			return &g[i]
		}
	}
	return nil
}

func matches(pattern, path []string) bool {
	for i, p := range pattern {
		if p != "*" && p != path[i] {
			return false
		}
	}
	return true
}

// uses contains the rules that ignored a difference, with the affected fields.
type uses map[string][]string

// add does nothing if the map is nil.
func (u uses) add(rule string, path []string) {
	if u == nil || rule == "" {
		return
	}
	if at := pathOf(path); len(u[rule]) < maxDifferences && !slices.Contains(u[rule], at) {
		u[rule] = append(u[rule], at)
	}
}

// each iterates over the sorted rules with a description of their fields.
func (u uses) each(yield func(rule, detail string) bool) {
	for rule, paths := range sortedmap.All(u) {
		fields := slices.Sorted(slices.Values(paths))
		detail := strings.Join(fields, ", ") + " differs"
		if len(fields) > 1 {
			detail = strings.TrimSuffix(detail, "s")
		}
		if len(fields) == maxDifferences {
			detail += "; perhaps more"
		}
		if !yield(rule, detail) {
			return
		}
	}
}

// always contains the fields that the API server sets on every object.
var always = ignores{
	{path: []string{"metadata", "managedFields"}}, {path: []string{"metadata", "resourceVersion"}},
	{path: []string{"metadata", "generation"}}, {path: []string{"metadata", "uid"}},
	{path: []string{"metadata", "creationTimestamp"}}, {path: []string{"metadata", "selfLink"}},
	{path: []string{"status"}},
}

// Scaled returns the objects whose replicas another object of the set controls. The value is
// the scaler.
func Scaled(objects []manifests.Object) map[manifests.ID]manifests.ID {
	out := map[manifests.ID]manifests.ID{}
	for _, o := range objects {
		path := kinds.Of(o.GroupKind()).ScaleTarget
		if path == "" {
			continue
		}
		ref := nested.Map(o.Object, path.Fields()...)
		kind, name, version := nested.String(ref, "kind"), nested.String(ref, "name"), nested.String(ref, "apiVersion")
		if kind == "" { // the default of KEDA
			kind, version = "Deployment", "apps/v1"
		}
		gv, err := schema.ParseGroupVersion(version)
		if err != nil {
			continue
		}
		out[manifests.ID{Group: gv.Group, Kind: kind, Namespace: o.GetNamespace(), Name: name}] = o.ID()
	}
	return out
}

// ignoredIn returns the built-in ignores for a rendered object.
func ignoredIn(o manifests.Object, scaled map[manifests.ID]manifests.ID) ignores {
	out := slices.Clone(always)
	id := o.ID()
	if scaler, ok := scaled[id]; ok {
		out = append(out, ignore{[]string{"spec", "replicas"}, scaler.String() + " sets the replicas"})
	}
	// A field that a product adds to an atomic map, such as a selector, would otherwise count as a change of that map.
	for _, path := range kinds.OwnPaths(id) {
		if nested.Field(o.Object, path...) == nil {
			out = append(out, ignore{path, "an operator adds the field"})
		}
	}
	if path := caBundles[id.Group]; path != nil && injected(o.Unstructured) {
		out = append(out, ignore{path, "a controller sets the caBundle"})
	}
	switch id.Group {
	case openshift.DeploymentConfig.Group:
		out = append(out, setByTriggers(o)...)
	case "rbac.authorization.k8s.io":
		if o.Object["aggregationRule"] != nil {
			out = append(out, ignore{[]string{"rules"}, aggregated})
		}
	}
	return out
}

const aggregated = "a controller sets the rules of an aggregated role"

// caBundles has the path of the caBundle in each API group that has one.
var caBundles = map[string][]string{
	"admissionregistration.k8s.io": {"webhooks", "*", "clientConfig", "caBundle"},
	"apiextensions.k8s.io":         {"spec", "conversion", "webhook", "clientConfig", "caBundle"},
	"apiregistration.k8s.io":       {"spec", "caBundle"},
}

// injected reports whether a controller fills in the caBundle. This is the case if an
// annotation requests it or if the rendered caBundle is empty.
func injected(u *unstructured.Unstructured) bool {
	hasBundle := func(fields map[string]any) bool { return nested.String(fields, "caBundle") != "" }
	return kinds.InjectsCA(u.GetAnnotations()) || !slices.ContainsFunc(nested.AllMaps(u.Object), hasBundle)
}
