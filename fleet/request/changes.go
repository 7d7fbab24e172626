package request

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// Change is one field or list item in which two plans differ.
type Change struct {
	// Field is its path, such as spec.teardown.policy or spec.hubs[0].timeout.
	Field string
	// From and To are its values as JSON; empty if it is not set. Both are empty for a list in another order.
	From, To string
}

func (c Change) String() string {
	const width = 100
	from, to := text.Line(cmp.Or(c.From, "not set"), width), text.Line(cmp.Or(c.To, "not set"), width)
	switch {
	case c.From == c.To:
		return c.Field + ": the order changes"
	case from == to:
		return c.Field + ": changes after " + from
	}
	return fmt.Sprintf("%s: %s -> %s", c.Field, from, to)
}

// Changes returns the differences between two plans.
func Changes(from, to v1beta1.RecoveryPlanSpec) ([]Change, error) {
	before, fromErr := runtime.DefaultUnstructuredConverter.ToUnstructured(&from)
	after, toErr := runtime.DefaultUnstructuredConverter.ToUnstructured(&to)
	if err := cmp.Or(fromErr, toErr); err != nil {
		return nil, fmt.Errorf("compare the plans: %w", err)
	}
	return compare("spec", before, after), nil
}

// compare returns the differences between two values of a field. One that is not set is nil.
func compare(path string, from, to any) (changes []Change) {
	if reflect.DeepEqual(from, to) {
		return nil
	}
	oldItems, _ := from.([]any)
	newItems, _ := to.([]any)
	if oldItems != nil || newItems != nil {
		return compareLists(path, oldItems, newItems)
	}
	before, _ := from.(map[string]any)
	after, _ := to.(map[string]any)
	if before == nil && after == nil {
		return []Change{{Field: path, From: asJSON(from), To: asJSON(to)}}
	}
	names := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	for _, name := range text.Distinct(names) {
		changes = append(changes, compare(path+"."+name, before[name], after[name])...)
	}
	return changes
}

// compareLists ignores the items that both lists have. Of the others, it compares those with the same name or none.
func compareLists(path string, from, to []any) (changes []Change) {
	at := func(i int) string { return fmt.Sprintf("%s[%d]", path, i) }
	added := missingIn(from, to)
	for _, i := range missingIn(to, from) {
		edited := slices.IndexFunc(added, func(j int) bool { return nameOf(to[j]) == nameOf(from[i]) })
		if edited < 0 {
			changes = append(changes, Change{Field: at(i), From: asJSON(from[i])})
			continue
		}
		changes = append(changes, compare(at(i), from[i], to[added[edited]])...)
		added = slices.Delete(added, edited, edited+1)
	}
	for _, j := range added {
		changes = append(changes, Change{Field: at(j), To: asJSON(to[j])})
	}
	if len(changes) == 0 {
		return []Change{{Field: path}}
	}
	return changes
}

// missingIn returns the indexes of the items that a list lacks.
func missingIn(list, items []any) (indexes []int) {
	for i, item := range items {
		if !slices.ContainsFunc(list, func(other any) bool { return reflect.DeepEqual(item, other) }) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

func nameOf(item any) any {
	fields, _ := item.(map[string]any)
	return fields["name"]
}

func asJSON(value any) string {
	if value == nil {
		return ""
	}
	raw, _ := json.Marshal(value) // an unstructured object has only JSON values
	return string(raw)
}
