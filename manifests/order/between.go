package order

import (
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// declaredUnits makes all objects of a unit wait for the units in After. It makes the
// definition of a unit wait for the unit.
func (b *builder) declaredUnits() {
	own, members := map[string][]int{}, map[string][]int{}
	// definitions maps each definition to whether its unit is delegated.
	definitions := map[int]bool{}
	for i, it := range b.items {
		own[b.unit[i]] = append(own[b.unit[i]], i)
		members[it.Origin.Unit] = append(members[it.Origin.Unit], i)
	}
	for unit, copies := range b.copies {
		members[unit] = append(members[unit], copies...)
	}
	for _, u := range b.units.list {
		if d, ok := b.byID[u.Definition]; ok {
			definitions[d] = definitions[d] || u.Delegated()
		}
	}
	done := map[string]int{}
	for _, u := range b.units.sorted() {
		start := b.begin(u, own[u.Name], done)
		if u.Delegated() {
			done[u.Name] = b.delegated(u, start)
			continue
		}
		definition, handed := b.byID[u.Definition]
		handed = handed && !b.late[definition] && len(members[u.Name]) > 0
		if handed && b.items[definition].Origin.Unit == u.Name {
			b.whole = append(b.whole, definition)
			handed = false
		}
		if !handed && len(b.units.dependants[b.units.index[u.Name]]) == 0 {
			continue
		}
		end := b.end(u, start, members[u.Name], definitions)
		done[u.Name] = end
		if handed {
			b.soft = append(b.soft, link{
				from:     end,
				to:       definition,
				gate:     Ready,
				kind:     Declared,
				reason:   "handover to Flux or Argo CD",
				strength: handover,
			})
			b.innerFirst(definition, members[u.Name], definitions)
		}
	}
}

// innerFirst makes a definition wait for the definitions in its unit. Otherwise its tool would create them, and
// apply their objects a second time.
func (b *builder) innerFirst(definition int, members []int, definitions map[int]bool) {
	for _, i := range members {
		if _, inner := definitions[i]; inner && !b.late[i] {
			b.soft = append(b.soft, link{from: i, to: definition, gate: Applied, kind: Declared, reason: "inner handover", strength: nesting})
		}
	}
}

// begin makes the objects of a unit wait for the units in After. It returns the node that
// represents these units, or -1 if there are none.
func (b *builder) begin(u manifests.Unit, objects []int, done map[string]int) int {
	if len(u.After) == 0 {
		return -1
	}
	start, reason := done[u.After[0].Unit], u.After[0].Reason+" of "+u.Name
	if len(u.After) > 1 {
		start, reason = b.barrier("dependencies of "+u.Name), "part of "+u.Name
		for _, d := range u.After {
			b.need(start, done[d.Unit], Ready, Declared, d.Reason)
		}
	}
	for _, i := range objects {
		if !b.late[i] {
			b.need(i, start, Ready, Declared, reason)
		}
	}
	return start
}

// end adds the barrier that opens when a unit is ready. It does not wait for definitions of other units, because
// those are ordered separately. The exception is the health of a delegated unit, which only its definition shows.
func (b *builder) end(u manifests.Unit, start int, members []int, definitions map[int]bool) int {
	gate, how := Applied, "applied"
	switch {
	case u.Ready.All:
		gate, how = Ready, "healthy"
	case len(u.Ready.Objects) > 0:
		how = fmt.Sprintf("applied, %d healthy", len(u.Ready.Objects))
	}
	done := b.barrier(fmt.Sprintf("%s: %s %s", u.Name, text.Count(len(members), "object"), how))
	if start >= 0 {
		b.need(done, start, Ready, Declared, "dependency of "+u.Name)
	}
	for _, i := range members {
		g := gate
		if rules := b.items[i].Rules; rules != nil && rules.Hook != nil {
			g = Ready // a hook must finish its work
		}
		delegated, inner := definitions[i]
		if b.late[i] || inner && (g == Applied || !delegated) {
			continue
		}
		b.counted[i] = true
		b.need(done, i, g, Declared, "part of "+u.Name)
	}
	for _, id := range u.Ready.Objects {
		i, ok := b.byID[id]
		switch {
		case !ok:
			b.warn("%s: the health check of %s is ignored, because the object is not in the repository", whereUnit(u), id)
		case b.late[i]:
			b.warn("%s: the health check of %s is ignored, because the object is applied last on a simulated cluster", whereUnit(u), b.name(i))
		default:
			b.need(done, i, Ready, Declared, "health check of "+u.Name)
		}
	}
	return done
}

// handedLast handles definitions that are part of their own unit, as "flux bootstrap" creates
// them. They and their dependents are applied last. With such a definition, the tool starts to
// apply the latest commit, while a run applies one fixed commit.
func (b *builder) handedLast() {
	if len(b.whole) == 0 {
		return
	}
	links := b.with(b.strong, handover)
	out := adjacency(b.nodes(), links)
	behind := make([]bool, b.nodes())
	queue := slices.Clone(b.whole)
	for len(queue) > 0 {
		n := queue[0]
		queue = queue[1:]
		if behind[n] {
			continue
		}
		behind[n] = true
		for _, k := range out[n] {
			queue = append(queue, links[k].to)
		}
	}
	var rest []int
	for i := range b.items {
		if !behind[i] && !b.late[i] {
			rest = append(rest, i)
		}
	}
	if len(rest) == 0 {
		return
	}
	done := b.barrier(text.Count(len(rest), "other object") + " applied")
	for _, i := range rest {
		b.soft = append(b.soft, link{
			from:     i,
			to:       done,
			gate:     Applied,
			kind:     Declared,
			reason:   "before the sync from Git starts",
			strength: handover,
		})
	}
	for _, d := range b.whole {
		b.soft = append(b.soft, link{from: done, to: d, gate: Ready, kind: Declared, reason: "start of the sync from Git", strength: handover})
	}
}

// keptInPlace warns that a definition is not applied after the objects of its unit.
func (b *builder) keptInPlace(definition int) {
	b.warn("%s is not applied last in its unit, because other objects of the unit need it", b.name(definition))
}
