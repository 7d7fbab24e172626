package drill

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// run applies steps from the files of products to an object. If one fails, the drill is refused, because
// the object could still affect production.
func (q *quarantine) run(i int, steps ...kinds.Step) {
	changes, err := q.steps(i, steps, kinds.Step{})
	if err != nil {
		instead := "fix the object or the file of its product, or " + disableOrKeep(q.objects[i].ID(), Omit)
		q.refuse(i, fmt.Sprintf("cannot be made harmless (%v)", err), instead)
		return
	}
	for _, c := range changes {
		q.record(i, c.Rule, c.Change, c.Why)
	}
}

// steps returns the changes to record. An omitted object has only that change, which is already recorded.
func (q *quarantine) steps(i int, steps []kinds.Step, outer kinds.Step) (all []Change, err error) {
	for _, s := range steps {
		changes, err := q.step(i, s.Within(outer))
		if err != nil || q.gone[i] {
			return nil, err
		}
		all = append(all, changes...)
	}
	return all, nil
}

func (q *quarantine) step(i int, s kinds.Step) ([]Change, error) {
	if s.When != nil {
		holds, err := s.When.Holds(q.input(i))
		if err != nil {
			return nil, fmt.Errorf("evaluate when of drill rule %s: %w", s.Rule, err)
		}
		if !holds {
			return nil, nil
		}
	}
	if s.Omit {
		q.omit(i, s.Rule, s.Why)
		return nil, nil
	}
	done, err := q.operate(i, s)
	if err != nil {
		return nil, err
	}
	var changes []Change
	for _, text := range done {
		changes = append(changes, Change{Rule: s.Rule, Change: text, Why: s.Why})
	}
	next := s.Steps
	if len(done) > 0 {
		next = slices.Concat(s.Then, s.Steps)
	}
	more, err := q.steps(i, next, s)
	if changes = append(changes, more...); len(changes) > 0 && s.Change != "" {
		changes = []Change{{Rule: s.Rule, Change: s.Change, Why: s.Why}}
	}
	return changes, err
}

// operate runs the operations of one step, and describes what they changed.
func (q *quarantine) operate(i int, s kinds.Step) (done []string, err error) {
	for _, path := range s.Remove {
		if q.rewrite(i, path, func(any) (any, bool) { return nil, true }) {
			done = append(done, "loses "+string(path))
		}
	}
	if s.Filter != nil {
		for _, path := range s.Filter.Fields {
			lost, err := q.filter(i, path, s.Filter.Keep)
			if err != nil {
				return nil, fmt.Errorf("drill rule %s: filter %s: %w", s.Rule, path, err)
			}
			done = append(done, lost...)
		}
	}
	changed, err := q.merge(i, s.Set)
	if changed {
		done = append(done, "is paused")
	}
	if s.IgnoreHealth {
		q.rules(i).HealthIgnored = true
		if len(done) == 0 {
			done = append(done, "is not checked for health")
		}
	}
	return done, err
}

// filter removes the entries at a path for which keep does not hold, and describes them. It names keys but
// no values, which can be secret.
func (q *quarantine) filter(i int, path kinds.Path, keep *kinds.DrillCondition) (lost []string, failed error) {
	in := q.input(i)
	stays := func(key, value any) bool {
		in.Key, in.Value = key, value
		holds, err := keep.Holds(in)
		failed = cmp.Or(failed, err)
		return holds
	}
	prefix := string(path) + "."
	if strings.HasSuffix(prefix, "metadata.annotations.") { // their keys are recognizable without the path
		prefix = ""
	}
	q.rewrite(i, path, func(field any) (any, bool) {
		switch entries := field.(type) {
		case map[string]any:
			kept := map[string]any{}
			for _, key := range slices.Sorted(maps.Keys(entries)) {
				if stays(key, entries[key]) {
					kept[key] = entries[key]
				} else {
					lost = append(lost, "loses "+prefix+key)
				}
			}
			return kept, len(kept) < len(entries)
		case []any:
			var kept []any
			for n, entry := range entries {
				if stays(n, entry) {
					kept = append(kept, entry)
				} else {
					lost = append(lost, fmt.Sprintf("loses %s[%d]", path, n))
				}
			}
			if len(kept) == 0 {
				return nil, len(entries) > 0
			}
			return kept, len(kept) < len(entries)
		case nil:
		default:
			failed = errors.New("it is not a list or a map")
		}
		return field, false
	})
	return lost, failed
}

// replacement returns the new value of a field, or nil to remove it. It must not modify the old value.
type replacement func(old any) (value any, changed bool)

// rewrite replaces the fields at a path, and reports whether this changed the object.
func (q *quarantine) rewrite(i int, path kinds.Path, replace replacement) bool {
	object, changed := rewritten(q.objects[i].Object, string(path), replace)
	if fields, isMap := object.(map[string]any); isMap && changed {
		q.objects[i].Unstructured = &unstructured.Unstructured{Object: fields}
	}
	return changed
}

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

// merge sets all values of nested fields below a path, and reports whether this changed the object.
func (q *quarantine) merge(i int, fields map[string]any, path ...string) (changed bool, err error) {
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		at := append(slices.Clone(path), name)
		old, _, err := unstructured.NestedFieldNoCopy(q.objects[i].Object, at...)
		if err != nil { // its text contains the value, which can be secret
			return changed, fmt.Errorf("set %s: %s is not a map", strings.Join(at, "."), strings.Join(path, "."))
		}
		inner, isMap := fields[name].(map[string]any)
		if !isMap || old == nil {
			changed = q.set(i, runtime.DeepCopyJSONValue(fields[name]), at...) || changed
			continue
		}
		below, err := q.merge(i, inner, at...)
		if changed = changed || below; err != nil {
			return changed, err
		}
	}
	return changed, nil
}

// input returns what a condition can read about an object.
func (q *quarantine) input(i int) kinds.DrillInput {
	o := q.objects[i]
	in := kinds.DrillInput{Object: o.Object, OpenEgress: q.o.OpenEgress, CloudIdentities: identities}
	if by, defined := q.defined[o.ID().GroupKind()]; defined {
		for _, v := range nested.Maps(q.objects[by].Object, "spec", "versions") {
			if nested.String(v, "name") == o.GroupVersionKind().Version {
				in.Schema = nested.Map(v, "schema", "openAPIV3Schema")
			}
		}
	}
	return in
}

// bootstrapSecrets refuses those that a step would change or omit by their name, because they are copied
// unchanged.
func (q *quarantine) bootstrapSecrets() {
	for _, id := range slices.SortedFunc(maps.Keys(q.o.BootstrapSecrets), manifests.ID.Compare) {
		if id.Kind != "Secret" || q.o.Keeps(id) {
			continue
		}
		secret := &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"namespace": id.Namespace, "name": id.Name},
		}}
		trial := newQuarantine([]manifests.Object{{Unstructured: secret}}, q.o)
		trial.run(0, kinds.SharedSteps(id.GroupKind())...)
		q.refusals = append(q.refusals, trial.refusals...)
		for _, c := range trial.changes[0] {
			q.refusals = append(q.refusals, Refusal{
				Object: id, Why: "would be copied unchanged, and " + c.Why,
				Instead: fmt.Sprintf("remove it from spec.bootstrapSecrets of the plan or move it to the repository, "+
					"or add %s with a reason to spec.drill.overrides", entryFor(id, Keep)),
			})
		}
	}
}
