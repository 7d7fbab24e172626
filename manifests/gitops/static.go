package gitops

import (
	"errors"
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/render"
)

// ruled reads the rules from the annotations of objects in state paths, and names hooks that use
// generateName. Any other object without a name is an error.
func ruled(objects []manifests.Object, commit string) (warnings []string, err error) {
	var faults []error
	for i := range objects {
		o := &objects[i]
		if o.Rules != nil {
			continue // set by a chart in the path
		}
		rules, more := argocd.RulesOf(*o)
		warnings = append(warnings, more...)
		o.Rules = rules
		argocd.NameHook(*o, rules, commit)
		if o.GetName() == "" && (rules == nil || rules.Write != manifests.WriteNever) {
			faults = append(faults, render.ErrorAt(o.Origin, nil,
				"%s has generateName, so its name would change each time: give it a fixed name", o.GetKind()))
		}
	}
	if len(faults) > 0 {
		return nil, render.JoinFirst(faults)
	}
	return append(warnings, leftAlone(objects)...), twice(objects)
}

// twice returns an error if two objects got the same name.
func twice(objects []manifests.Object) error {
	seen := map[manifests.ID]manifests.Object{}
	var faults []error
	for _, o := range objects {
		id := o.ID()
		if first, ok := seen[id]; ok {
			message := fmt.Sprintf("%s is also rendered from %s: keep one, or give the paths different namespaces", id, first.Origin)
			if o.IsHook() && o.Origin.Unit == first.Origin.Unit {
				message = fmt.Sprintf("%s gets the same name as the one at %s: use different prefixes in generateName", id, first.Origin)
			}
			faults = append(faults, new(manifests.Problemf(manifests.DuplicateObject, o.Origin, "%s", message)))
			continue
		}
		seen[id] = o
	}
	return errors.Join(faults...)
}

// leftAlone lists the objects of each unit that must not be written.
func leftAlone(objects []manifests.Object) []string {
	byUnit := map[string][]string{}
	for _, o := range objects {
		if o.NeverWritten() {
			byUnit[o.Origin.Unit] = append(byUnit[o.Origin.Unit], fmt.Sprintf("%s (%s)", o.ID(), o.Origin))
		}
	}
	var all []string
	for unit, names := range byUnit {
		const shown = 5
		all = append(all, fmt.Sprintf("%s: not applied, because of annotations or settings: %s", unit, text.List(names, shown, ", ")))
	}
	slices.Sort(all)
	return all
}
