package order

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// place is the position of an object in its unit. A place starts when all objects in earlier
// places are ready.
type place struct {
	phase manifests.Phase
	wave  int
	// step is true for the steps of a ResourceSet.
	step bool
}

func (p place) compare(q place) int {
	return cmp.Or(cmp.Compare(p.phase, q.phase), cmp.Compare(p.wave, q.wave))
}

func (p place) String() string {
	switch {
	case p.step:
		return fmt.Sprintf("step %d", p.wave)
	case p.phase < manifests.PhaseMain:
		return fmt.Sprintf("pre-sync-wave %d", p.wave)
	case p.phase > manifests.PhaseMain:
		return fmt.Sprintf("post-sync-wave %d", p.wave)
	}
	return fmt.Sprintf("sync-wave %d", p.wave)
}

// declaredWaves makes each place of a unit wait until all earlier places are ready. Places in
// different units are independent.
func (b *builder) declaredWaves() {
	b.readPlaces()
	b.pullForward()
	places := map[string]map[place][]int{}
	for i := range b.items {
		if b.late[i] {
			continue
		}
		unit := b.unit[i]
		if places[unit] == nil {
			places[unit] = map[place][]int{}
		}
		places[unit][b.place[i]] = append(places[unit][b.place[i]], i)
	}
	for _, unit := range slices.Sorted(maps.Keys(places)) {
		if len(places[unit]) > 1 {
			b.waved[unit] = true
			b.chain(unit, places[unit])
		}
	}
}

// readPlaces reads the place from the rules, or from the annotation if the object has no rules.
func (b *builder) readPlaces() {
	b.place, b.unit = make([]place, len(b.items)), make([]string, len(b.items))
	for i, it := range b.items {
		b.unit[i] = it.Origin.Unit
		if it.Rules != nil {
			b.place[i] = place{phase: it.Rules.Phase, wave: it.Rules.Wave}
			continue
		}
		n, err := manifests.WaveOf(it.Unstructured)
		if err != nil {
			b.warn("%s: %v", it.where(), err)
		}
		b.place[i] = place{wave: n}
	}
	b.markSteps()
	b.moveFirst()
}

// markSteps marks the places in the units of ResourceSets, which have steps instead of sync-waves.
func (b *builder) markSteps() {
	sets := map[string]bool{}
	for _, u := range b.units.list {
		sets[u.Name] = u.Definition.Kind == "ResourceSet"
	}
	for i, unit := range b.unit {
		b.place[i].step = sets[unit]
	}
}

// moveFirst moves the objects in Unit.First to the earliest place of the unit.
func (b *builder) moveFirst() {
	earliest := map[string]place{}
	for i, it := range b.items {
		if p, ok := earliest[it.Origin.Unit]; !b.late[i] && (!ok || b.place[i].compare(p) < 0) {
			earliest[it.Origin.Unit] = b.place[i]
		}
	}
	for _, u := range b.units.list {
		for _, id := range u.First {
			if i, ok := b.byID[id]; ok {
				b.unit[i], b.place[i], b.ahead[i] = u.Name, earliest[u.Name], true
			}
		}
	}
}

// pullForward moves the dependencies of hard edges to the earliest place that needs them, if
// necessary to another unit. It does the same for their own dependencies.
func (b *builder) pullForward() {
	needs := map[int][]int{}
	for _, l := range b.strong {
		needs[l.to] = append(needs[l.to], l.from)
	}
	declared, by := slices.Clone(b.place), map[int]int{}
	queue := make([]int, 0, len(needs))
	for i := range b.items {
		if len(needs[i]) > 0 && !b.late[i] {
			queue = append(queue, i)
		}
	}
	for len(queue) > 0 {
		user := queue[0]
		queue = queue[1:]
		for _, dep := range needs[user] {
			if b.later(dep, user) {
				b.unit[dep], b.place[dep], by[dep] = b.unit[user], b.place[user], user
				queue = append(queue, dep)
			}
		}
	}
	for _, dep := range slices.Sorted(maps.Keys(by)) {
		if own := b.items[dep].Origin.Unit; b.unit[dep] != own {
			b.warn("%s is applied with %s instead of %s, because %s needs it",
				b.name(dep), b.unit[dep], own, b.name(by[dep]))
			continue
		}
		b.warn("%s is applied in %s instead of %s, because %s needs it",
			b.name(dep), b.place[dep], declared[dep], b.name(by[dep]))
	}
}

// later reports whether declared order puts an item after one that needs it.
func (b *builder) later(dep, user int) bool {
	if b.unit[dep] == b.unit[user] {
		return b.place[user].compare(b.place[dep]) < 0
	}
	return b.units.after(b.unit[dep], b.unit[user])
}

// chain adds a barrier after each place of a unit except the last one.
func (b *builder) chain(unit string, places map[place][]int) {
	sequence := slices.SortedFunc(maps.Keys(places), place.compare)
	for k, p := range sequence[:len(sequence)-1] {
		next := sequence[k+1]
		members := places[p]
		done := b.barrier(fmt.Sprintf("%s of %s%s", text.Count(len(members), "object"), p, of(unit)))
		for _, i := range members {
			reason := p.String()
			if b.ahead[i] {
				reason = "needed first, regardless of its own wave"
			}
			gate := Ready
			if rules := b.items[i].Rules; rules != nil && rules.NotAwaited || b.approvedLater(i) {
				gate = Applied
			}
			b.need(done, i, gate, Declared, reason)
		}
		for _, i := range places[next] {
			b.need(i, done, Ready, Declared, next.String())
		}
	}
}

func of(unit string) string {
	if unit == "" {
		return ""
	}
	return " of " + unit
}
