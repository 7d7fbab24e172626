package validate

import (
	"cmp"

	merge "sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/render"
)

// DropUnknownFields replaces each selected object that has unknown fields by a copy without them, as an API server stores it
// without strict validation. It returns a warning for each. release is as for Schemas.
func DropUnknownFields(objects []manifests.Object, release string, selected func(manifests.Object) bool) (warnings []manifests.Problem) {
	custom := definitionsIn(objects)
	nearest, supported := builtin.Minor(release)
	knowsFields := supported || nearest == builtin.Oldest // a later release can have further ones
	for i, o := range objects {
		if !selected(o) || o.GroupKind() == index.CRD || render.Sealed(o.Object) { // CRDs are large, and have no schema here
			continue
		}
		of := custom.of(o.GroupVersionKind())
		if knowsFields && builtin.Lookup(o.GroupKind()) != nil {
			of = new(typeOf(o.GroupVersionKind(), release))
		}
		if of == nil {
			continue
		}
		o.Unstructured = o.DeepCopy()
		dropped := append(prune(o.Object, *of), prune(map[string]any{"metadata": o.Object["metadata"]}, commonType())...)
		if len(dropped) > 0 {
			objects[i] = o
			warnings = append(warnings, manifests.Problemf(manifests.UnknownField, o.Origin,
				"the API server drops the unknown fields of %s: %s", o.ID(), text.List(text.Distinct(dropped), 3, ", ")))
		}
	}
	return warnings
}

// prune removes the fields that the type of a value does not have, and returns their names.
func prune(value any, of typed.ParseableType) (dropped []string) {
	atom, _ := of.Schema.Resolve(of.TypeRef) // an unknown type is neither a list nor a map
	if list, ok := value.([]any); ok && atom.List != nil {
		of.TypeRef = atom.List.ElementType
		for _, element := range list {
			dropped = append(dropped, prune(element, of)...)
		}
	}
	if fields, ok := value.(map[string]any); ok && atom.Map != nil {
		for name, child := range sortedmap.All(fields) {
			field, _ := atom.Map.FindField(name)
			of.TypeRef = cmp.Or(field.Type, atom.Map.ElementType)
			if of.TypeRef == (merge.TypeRef{}) {
				delete(fields, name)
				dropped = append(dropped, name)
			}
			dropped = append(dropped, prune(child, of)...)
		}
	}
	return dropped
}
