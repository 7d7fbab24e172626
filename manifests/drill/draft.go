package drill

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// draft contains the objects while the rules change them, and records each change. It copies an object before the first.
type draft struct {
	o       Options
	objects []manifests.Object
	// given has the objects as they were before all changes, at the same positions.
	given *index.Index
	// copied objects can be modified.
	copied map[int]bool
	// gone objects are omitted from the drill.
	gone     map[int]bool
	changes  map[int][]Change
	refusals manifests.Problems
	warnings []string
}

func newDraft(objects []manifests.Object, o Options) *draft {
	return &draft{
		o: o, objects: slices.Clone(objects), given: index.Of(objects),
		copied: map[int]bool{}, gone: map[int]bool{}, changes: map[int][]Change{},
	}
}

// mine reports whether the rules apply to an object. They do not if the plan has a setting for
// it.
func (d *draft) mine(i int) bool {
	return !d.gone[i] && d.o.OverrideOf(d.objects[i].ID()) == nil
}

// edit returns a copy of the object that can be modified.
func (d *draft) edit(i int) map[string]any {
	if !d.copied[i] {
		d.objects[i].Unstructured = d.objects[i].DeepCopy()
		d.copied[i] = true
	}
	return d.objects[i].Object
}

// editPod is like edit for the spec of a workload's pods.
func (d *draft) editPod(w *workload) map[string]any {
	d.edit(w.at)
	return workloadOf(d.objects[w.at], w.at).pod
}

func (d *draft) record(i int, rule, change, why string) {
	o := d.objects[i]
	d.changes[i] = append(d.changes[i], Change{Object: o.ID(), Origin: o.Origin.String(), Rule: rule, Change: change, Why: why})
}

func (d *draft) omit(i int, rule, why string) {
	if !d.gone[i] {
		d.gone[i] = true
		d.record(i, rule, "is omitted", why)
	}
}

func (d *draft) refuse(i int, why, instead string) {
	o := d.objects[i]
	d.refusals = append(d.refusals, Refusal(o.ID(), o.Origin, why, instead))
}

// set sets a field and reports whether this changed the object. It does nothing if a parent
// field is not a map. The API server reports such an object.
func (d *draft) set(i int, value any, path ...string) bool {
	was, found, err := unstructured.NestedFieldNoCopy(d.objects[i].Object, path...)
	if err != nil || found && reflect.DeepEqual(was, value) {
		return false
	}
	at := d.edit(i)
	for _, field := range path[:len(path)-1] {
		if at[field] == nil { // also if the field is null
			at[field] = map[string]any{}
		}
		next, ok := at[field].(map[string]any)
		if !ok {
			return false
		}
		at = next
	}
	at[path[len(path)-1]] = value
	return true
}

// drop removes a field and reports whether it existed.
func (d *draft) drop(i int, path ...string) bool {
	_, found, err := unstructured.NestedFieldNoCopy(d.objects[i].Object, path...)
	if err != nil || !found {
		return false
	}
	unstructured.RemoveNestedField(d.edit(i), path...)
	return true
}

func (d *draft) annotate(i int, key, value string) {
	d.set(i, value, "metadata", "annotations", key)
}

// rules returns rules that can be modified.
func (d *draft) rules(i int) *manifests.Rules {
	d.objects[i].Rules = new(d.objects[i].EffectiveRules())
	return d.objects[i].Rules
}

// rewrite replaces the fields at a path, and reports whether this changed the object.
func (d *draft) rewrite(i int, path kinds.Path, replace replacement) bool {
	object, changed := rewritten(d.objects[i].Object, string(path), replace)
	if fields, isMap := object.(map[string]any); isMap && changed {
		d.objects[i].Unstructured = &unstructured.Unstructured{Object: fields}
	}
	return changed
}

// merge sets all values of nested fields below a path, and reports whether this changed the object.
func (d *draft) merge(i int, fields map[string]any, path ...string) (changed bool, err error) {
	for name, value := range sortedmap.All(fields) {
		at := append(slices.Clone(path), name)
		old, _, err := unstructured.NestedFieldNoCopy(d.objects[i].Object, at...)
		if err != nil { // its text contains the value, which can be secret
			return changed, fmt.Errorf("set %s: %s is not a map", strings.Join(at, "."), strings.Join(path, "."))
		}
		inner, isMap := value.(map[string]any)
		if !isMap || old == nil {
			changed = d.set(i, runtime.DeepCopyJSONValue(value), at...) || changed
			continue
		}
		below, err := d.merge(i, inner, at...)
		if changed = changed || below; err != nil {
			return changed, err
		}
	}
	return changed, nil
}

// unitsOf removes omitted objects from the units and makes each unit wait for the guards.
func (d *draft) unitsOf(units []manifests.Unit, guarded bool) []manifests.Unit {
	gone := func(id manifests.ID) bool {
		i, known := d.given.Position(id)
		return known && d.gone[i]
	}
	out := slices.Clone(units)
	for n := range out {
		if gone(out[n].Definition) {
			out[n].Definition = manifests.ID{}
		}
		out[n].Ready.Objects = slices.DeleteFunc(slices.Clone(out[n].Ready.Objects), gone)
		if guarded && len(out[n].After) == 0 { // other units wait indirectly
			out[n].After = []manifests.Dependency{{Unit: UnitName, Reason: "the guards of a drill go before all objects"}}
		}
	}
	if guarded {
		out = append([]manifests.Unit{{Name: UnitName}}, out...)
	}
	return out
}

// unreferenced removes omitted objects from these annotations.
func (d *draft) unreferenced() {
	gone := map[string]bool{}
	for i := range d.gone {
		id := d.objects[i].ID()
		gone[strings.Join([]string{id.Group, "namespaces", id.Namespace, id.Kind, id.Name}, "/")] = true
		gone[strings.Join([]string{id.Group, id.Kind, id.Name}, "/")] = true
	}
	for i, o := range d.objects {
		text, found := o.GetAnnotations()[dependsOn]
		if !found || d.gone[i] || len(gone) == 0 {
			continue
		}
		refs := strings.Split(text, ",")
		kept := slices.DeleteFunc(slices.Clone(refs), func(ref string) bool { return gone[strings.TrimSpace(ref)] })
		switch {
		case len(kept) == len(refs):
			continue
		case len(kept) == 0:
			d.drop(i, "metadata", "annotations", dependsOn)
		default:
			d.annotate(i, dependsOn, strings.Join(kept, ","))
		}
		d.record(i, "Order", "waits for fewer objects", "the others are omitted")
	}
}

func (d *draft) result(units []manifests.Unit, extra []manifests.Object) *Result {
	r := &Result{Units: units, Warnings: d.warnings}
	d.unreferenced()
	for i, o := range d.objects {
		if !d.gone[i] {
			r.Objects = append(r.Objects, o)
		}
		r.Changes = append(r.Changes, d.changes[i]...)
	}
	for _, o := range extra {
		r.Objects = append(r.Objects, o)
		r.Changes = append(r.Changes, Change{Object: o.ID(), Rule: "Guard", Change: "is added", Why: purpose(o)})
	}
	slices.SortStableFunc(r.Objects, func(a, b manifests.Object) int {
		return cmp.Or(a.ID().Compare(b.ID()), cmp.Compare(a.GetAPIVersion(), b.GetAPIVersion()))
	})
	return r
}

// dependsOn is the annotation that lists the dependencies of an object.
const dependsOn = "config.kubernetes.io/depends-on"

// replacement returns the new value of a field, or nil to remove it. It must not modify the old value.
type replacement func(old any) (value any, changed bool)

// rewritten returns a value with the fields at a path replaced. It copies the maps and lists on the way.
func rewritten(value any, path string, replace replacement) (result any, changed bool) {
	switch v := value.(type) {
	case []any:
		elements := slices.Clone(v)
		for n := range elements {
			if element, differs := rewritten(elements[n], path, replace); differs {
				elements[n], changed = element, true
			}
		}
		return elements, changed
	case map[string]any:
		fields := maps.Clone(v)
		if name, rest, deeper := strings.Cut(path, "."); deeper {
			if field, differs := rewritten(fields[name], rest, replace); differs {
				fields[name], changed = field, true
			}
		}
		if old, found := fields[path]; found { // the last name can contain dots, as in annotations
			if field, differs := replace(old); differs {
				fields[path], changed = field, true
				if field == nil {
					delete(fields, path)
				}
			}
		}
		return fields, changed
	}
	return value, false
}
