package verify

import (
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// attribute sets who changed the live value of each difference, according to managedFields. The
// paths refer to the lists of live. ours is the manager that applied the object. It is used
// only if no other manager owns the field.
func attribute(found []difference, live map[string]any, record []metav1.ManagedFieldsEntry, ours string) {
	for i := range found {
		if found[i].haveAbsent || found[i].manager != "" {
			continue
		}
		found[i].manager, found[i].time = lastOwner(found[i].path, live, record, ours)
	}
}

// lastOwner returns the last manager that wrote the path or a part of it.
func lastOwner(path []string, live map[string]any, record []metav1.ManagedFieldsEntry, ours string) (string, time.Time) {
	var manager string
	var at time.Time
	for _, m := range record {
		fields, ok := fieldsOf(m)
		if !ok || len(fields) == 0 || !owns(fields, path, live) {
			continue
		}
		when := writerOf(m).Time
		if manager == "" || manager == ours || m.Manager != ours && when.After(at) {
			manager, at = m.Manager, when
		}
	}
	return manager, at
}

// owns reports whether the recorded fields contain the path, a path below it, or a parent that
// is owned as a whole.
func owns(fields map[string]any, path []string, value any) bool {
	if len(path) == 0 || len(fields) == 0 {
		return true
	}
	next, key := path[0], "f:"+path[0]
	if !strings.HasPrefix(next, "[") {
		below, ok := fields[key].(map[string]any)
		object, _ := value.(map[string]any)
		return ok && owns(below, path[1:], object[next])
	}
	list, _ := value.([]any)
	i, err := strconv.Atoi(strings.Trim(next, "[]"))
	if err != nil || i < 0 || i >= len(list) {
		return false
	}
	for key, below := range fields {
		if deeper, ok := below.(map[string]any); ok && names(key, list[i], i) && owns(deeper, path[1:], list[i]) {
			return true
		}
	}
	return false
}

// names reports whether an element of managedFields refers to this list element.
func names(key string, element any, index int) bool {
	if position, ok := strings.CutPrefix(key, "i:"); ok {
		return position == strconv.Itoa(index)
	}
	_, found := step(key, []any{element}, false)
	return found
}
