package gitops

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// steady returns the content of an object without the fields that differ in each rendering, so that
// two renderings of the same input have the same digest.
func steady(o manifests.Object) map[string]any {
	pointers := GeneratedFields(o)
	if len(pointers) == 0 {
		return o.Object
	}
	object := runtime.DeepCopyJSON(o.Object)
	for _, pointer := range pointers {
		blank(object, strings.Split(strings.TrimPrefix(pointer, "/"), "/"))
	}
	return object
}

func isUnsteady(f manifests.IgnoredFields) bool { return strings.HasPrefix(f.From, unsteadily) }

// GeneratedFields returns the JSON pointers of the fields that a chart gives a new value in each rendering.
func GeneratedFields(o manifests.Object) (pointers []string) {
	if o.Rules == nil {
		return nil
	}
	for _, f := range o.Rules.Ignore {
		if isUnsteady(f) {
			pointers = append(pointers, f.Pointers...)
		}
	}
	return pointers
}

// lookupOf returns what the function lookup finds. It leaves out generated values, because a later verification could
// not know that the chart has copied them.
func lookupOf(r flux.ChartRequest) func(manifests.ID) (helm.Existing, bool) {
	if r.OfOtherUnits == nil {
		return nil
	}
	return func(id manifests.ID) (helm.Existing, bool) {
		o, data, found := r.OfOtherUnits(id)
		if !found || len(GeneratedFields(o)) > 0 {
			return helm.Existing{}, false
		}
		return helm.Existing{Labels: o.GetLabels(), Annotations: o.GetAnnotations(), Data: data}, true
	}
}

// IgnoredByRepository returns the other rules for fields that are not compared. The tool of the object has them, too.
func IgnoredByRepository(o manifests.Object) []manifests.IgnoredFields {
	if o.Rules == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(o.Rules.Ignore), isUnsteady)
}

// Generated reports whether the field at a JSON pointer is one of them, or is inside of one.
func Generated(o manifests.Object, pointer string) bool {
	return slices.ContainsFunc(GeneratedFields(o), func(p string) bool { return strings.HasPrefix(pointer+"/", p+"/") })
}

var unescape = strings.NewReplacer("~1", "/", "~0", "~")

// blank clears the field that a JSON pointer names, if it exists. It changes the value in place, and returns it.
func blank(in any, path []string) any {
	if len(path) == 0 {
		return nil
	}
	key := unescape.Replace(path[0])
	switch in := in.(type) {
	case map[string]any:
		if below, ok := in[key]; ok {
			in[key] = blank(below, path[1:])
		}
	case []any:
		if i, err := strconv.Atoi(key); err == nil && i >= 0 && i < len(in) {
			in[i] = blank(in[i], path[1:])
		}
	}
	return in
}
