package drill

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// runSteps applies steps from the files of products to an object. If one fails, the drill is refused, because
// the object could still affect production.
func runSteps(d *draft, i int, steps ...kinds.Step) {
	changes, err := applySteps(d, i, steps, kinds.Step{})
	if err != nil {
		instead := "fix the object or the file of its product, or " + disableOrKeep(d.objects[i].ID(), Omit)
		d.refuse(i, fmt.Sprintf("cannot be made harmless (%v)", err), instead)
		return
	}
	for _, c := range changes {
		d.record(i, c.Rule, c.Change, c.Why)
	}
}

// applySteps returns the changes to record. An omitted object has only that change, which is already recorded.
func applySteps(d *draft, i int, steps []kinds.Step, outer kinds.Step) (all []Change, err error) {
	for _, s := range steps {
		changes, err := applyStep(d, i, s.Within(outer))
		if err != nil || d.gone[i] {
			return nil, err
		}
		all = append(all, changes...)
	}
	return all, nil
}

func applyStep(d *draft, i int, s kinds.Step) ([]Change, error) {
	if s.When != nil {
		holds, err := s.When.Holds(input(d, i))
		if err != nil {
			return nil, fmt.Errorf("evaluate when of drill rule %s: %w", s.Rule, err)
		}
		if !holds {
			return nil, nil
		}
	}
	if s.Omit {
		d.omit(i, s.Rule, s.Why)
		return nil, nil
	}
	done, err := operate(d, i, s)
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
	more, err := applySteps(d, i, next, s)
	if changes = append(changes, more...); len(changes) > 0 && s.Change != "" {
		changes = []Change{{Rule: s.Rule, Change: s.Change, Why: s.Why}}
	}
	return changes, err
}

// operate runs the operations of one step, and describes what they changed.
func operate(d *draft, i int, s kinds.Step) (done []string, err error) {
	for _, path := range s.Remove {
		if d.rewrite(i, path, func(any) (any, bool) { return nil, true }) {
			done = append(done, "loses "+string(path))
		}
	}
	if s.Filter != nil {
		for _, path := range s.Filter.Fields {
			lost, err := filter(d, i, path, s.Filter.Keep)
			if err != nil {
				return nil, fmt.Errorf("drill rule %s: filter %s: %w", s.Rule, path, err)
			}
			done = append(done, lost...)
		}
	}
	changed, err := d.merge(i, s.Set)
	if changed {
		done = append(done, "is paused")
	}
	if s.IgnoreHealth {
		d.rules(i).HealthIgnored = true
		if len(done) == 0 {
			done = append(done, "is not checked for health")
		}
	}
	return done, err
}

// filter removes the entries at a path for which keep does not hold, and describes them. It names keys but
// no values, which can be secret.
func filter(d *draft, i int, path kinds.Path, keep *kinds.DrillCondition) (lost []string, failed error) {
	in := input(d, i)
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
	d.rewrite(i, path, func(field any) (any, bool) {
		switch entries := field.(type) {
		case map[string]any:
			kept := map[string]any{}
			for key, value := range sortedmap.All(entries) {
				if stays(key, value) {
					kept[key] = value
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

// input returns what a condition can read about an object.
func input(d *draft, i int) kinds.DrillInput {
	o := d.objects[i]
	in := kinds.DrillInput{Object: o.Object, OpenEgress: d.o.OpenEgress, CloudIdentities: identities}
	if crd, defined := d.given.Definition(o.GroupKind()); defined {
		in.Schema = crd.Schema(o.GroupVersionKind().Version)
	}
	return in
}

// bootstrapSecrets refuses those that a step would change or omit by their name, because they are copied
// unchanged.
func bootstrapSecrets(d *draft) {
	for _, id := range slices.SortedFunc(maps.Keys(d.o.BootstrapSecrets), manifests.ID.Compare) {
		if id.Kind != "Secret" || d.o.Keeps(id) {
			continue
		}
		secret := &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"namespace": id.Namespace, "name": id.Name},
		}}
		trial := newDraft([]manifests.Object{{Unstructured: secret}}, d.o)
		runSteps(trial, 0, kinds.SharedSteps(id.GroupKind())...)
		d.refusals = append(d.refusals, trial.refusals...)
		for _, c := range trial.changes[0] {
			instead := fmt.Sprintf("remove it from spec.bootstrapSecrets of the plan or move it to the repository, "+
				"or add %s with a reason to spec.drill.overrides", entryFor(id, Keep))
			d.refusals = append(d.refusals, Refusal(id, manifests.Origin{}, "would be copied unchanged, and "+c.Why, instead))
		}
	}
}
