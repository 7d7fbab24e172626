package argocd

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
)

// mostDependencies limits the number of dependencies that Gates returns.
const mostDependencies = 200_000

// GateSet contains the dependencies of the definitions in one unit.
type GateSet struct {
	// Units have no objects of their own. Each is ready when a wave of the unit is ready.
	Units []manifests.Unit
	// After lists the dependencies for the unit of each definition. Ignore names of units that do
	// not exist.
	After map[manifests.ID][]manifests.Dependency
}

// Gates reads the phases and waves of one unit's objects. Argo CD creates an Application of wave 1
// only when the objects of wave 0 are healthy. The objects of that Application cannot exist
// earlier.
//
// Argo CD has no health check for Applications unless argocd-cm sets one. Without it, its waves do
// not wait for the objects of the Applications in earlier waves. Gates does the same.
func (e *Expander) Gates(unit manifests.Unit, objects []manifests.Object) GateSet {
	steps := inSteps(objects)
	set := GateSet{After: map[manifests.ID][]manifests.Dependency{}}
	after := slices.Clone(unit.After)
	total := 0
	var children []manifests.Dependency
	for i, step := range steps {
		for _, id := range step.definitions {
			set.After[id] = slices.Concat(after, children)
			total += len(set.After[id])
		}
		if i == len(steps)-1 {
			break
		}
		if len(step.others) > 0 {
			gate := manifests.Unit{
				Name:   fmt.Sprintf("%s, %s", unit.Name, step),
				Origin: unit.Origin, After: slices.Clone(after),
				Ready: manifests.Readiness{Objects: step.others},
			}
			set.Units = append(set.Units, gate)
			after = append(after, manifests.Dependency{Unit: gate.Name, Reason: fmt.Sprintf("%s declares %s first", unit.Name, step)})
		}
		if e.settings.ApplicationHealth && len(step.applications) > 0 {
			if total > mostDependencies {
				// The nearest wave already waits for the waves before it.
				children = nil
			}
			for _, name := range step.applications {
				children = append(children, manifests.Dependency{Unit: name, Reason: fmt.Sprintf("%s declares %s first", unit.Name, step)})
			}
		}
	}
	return set
}

// step contains the objects of one phase and wave.
type step struct {
	phase        manifests.Phase
	wave         int
	definitions  []manifests.ID
	applications []string // names of their units
	others       []manifests.ID
}

func (s step) String() string {
	if s.phase == manifests.PhaseMain {
		return fmt.Sprintf("sync-wave %d", s.wave)
	}
	name := hookPreSync
	if s.phase == manifests.PhaseAfter {
		name = hookPostSync
	}
	return fmt.Sprintf("sync-wave %d of %s", s.wave, name)
}

// inSteps groups objects by phase and wave and sorts the groups.
func inSteps(objects []manifests.Object) (steps []step) {
	for _, o := range objects {
		rules := cmp.Or(o.Rules, &manifests.Rules{})
		if rules.Write == manifests.WriteNever {
			continue
		}
		own := step{phase: rules.Phase, wave: rules.Wave}
		at, found := slices.BinarySearchFunc(steps, own, func(a, b step) int {
			return cmp.Or(cmp.Compare(a.phase, b.phase), cmp.Compare(a.wave, b.wave))
		})
		if !found {
			steps = slices.Insert(steps, at, own)
		}
		s, id := &steps[at], o.ID()
		if !isDefinition(id) {
			s.others = append(s.others, id)
			continue
		}
		s.definitions = append(s.definitions, id)
		if id.Kind == KindApplication {
			s.applications = append(s.applications, UnitName(o))
		}
	}
	return steps
}
