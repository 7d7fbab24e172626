package order

import (
	"cmp"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
)

type units struct {
	list  []manifests.Unit
	index map[string]int
	// level is the length of the longest chain of units that ends with each unit.
	level []int
	// before has the direct dependencies of each unit.
	before [][]int
	// dependants of each unit.
	dependants [][]int
	// waits caches the direct and indirect dependencies of each unit.
	waits []map[int]bool
}

// readUnits returns an error for units with the same name, missing dependencies and cycles.
func readUnits(list []manifests.Unit) (*units, manifests.Problems) {
	u := &units{list: list, index: make(map[string]int, len(list)), waits: make([]map[int]bool, len(list))}
	var faults manifests.Problems
	for i, unit := range list {
		if first, taken := u.index[unit.Name]; taken {
			faults = append(faults, problemf(manifests.OrderFault,
				"%s is defined twice: in %s and %s. Keep one of them", unit.Name, list[first].Origin, unit.Origin))
			continue
		}
		u.index[unit.Name] = i
	}
	if len(faults) > 0 {
		return nil, faults
	}
	links, faults := u.links()
	if len(faults) > 0 {
		return nil, faults
	}
	for _, path := range shortestCycles(len(list), links) {
		faults = append(faults, u.cycleError(path, links).problem())
	}
	if len(faults) > 0 {
		return nil, faults
	}
	u.level = levels(len(list), len(list), links)
	u.before = predecessors(len(list), links)
	u.dependants = successors(len(list), links)
	return u, nil
}

func (u *units) links() (links []link, faults manifests.Problems) {
	for i, unit := range u.list {
		for _, d := range unit.After {
			on, ok := u.index[d.Unit]
			switch {
			case !ok:
				faults = append(faults, problemf(manifests.OrderFault, "%s: %s: %s not found in the repository. Add it, or remove the dependency",
					whereUnit(unit), d.Reason, d.Unit))
			case on == i:
				faults = append(faults, problemf(manifests.OrderFault,
					"%s: %s refers to the unit itself. Remove the dependency", whereUnit(unit), d.Reason))
			default:
				links = append(links, link{from: on, to: i, gate: Ready, kind: Declared, reason: d.Reason})
			}
		}
	}
	return links, faults
}

func whereUnit(unit manifests.Unit) string {
	return unit.Origin.Describe(unit.Name)
}

func (u *units) cycleError(path []int, links []link) *CycleError {
	c := &CycleError{}
	for _, k := range path {
		unit := u.list[links[k].to]
		c.Steps = append(c.Steps, CycleStep{Barrier: unit.Name, Origin: unit.Origin, Kind: Declared, Gate: Ready, Reason: links[k].reason})
	}
	return c
}

// rank is 0 for a unit without dependencies. A unit has a higher rank than its dependencies.
func (u *units) rank(name string) int {
	if i, ok := u.index[name]; ok {
		return u.level[i] - 1
	}
	return 0
}

// after reports whether a unit depends on another one, directly or indirectly.
func (u *units) after(name, other string) bool {
	i, ok := u.index[name]
	on, known := u.index[other]
	if !ok || !known || u.level[i] <= u.level[on] {
		return false
	}
	if u.waits[i] == nil {
		u.waits[i] = ancestors(i, u.before)
	}
	return u.waits[i][on]
}

// sorted returns the units, each after its dependencies.
func (u *units) sorted() []manifests.Unit {
	out := slices.Clone(u.list)
	slices.SortStableFunc(out, func(a, b manifests.Unit) int {
		return cmp.Or(cmp.Compare(u.rank(a.Name), u.rank(b.Name)), cmp.Compare(a.Name, b.Name))
	})
	return out
}
