package order

import (
	"fmt"
	"maps"
	"slices"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// declaredOrder is the order that the repository declares with units and sync waves. It adds their edges to a graph,
// and then tells whether it puts one item before another.
type declaredOrder struct {
	*set
	graph *draft
	// unit and place set where each item is applied: as declared, or earlier if another item needs it. See pullForward.
	unit  []string
	place []place
	// ahead contains items that a unit applies first. See manifests.Unit.First.
	ahead map[int]bool
	// waved units have more than one place.
	waved map[string]bool
	// whole contains definitions that are part of the unit that they define.
	whole []int
	// counted items must be ready before their unit is ready.
	counted []bool
}

// declare adds the declared order to a graph that has only its hard edges.
func declare(s *set, g *draft) *declaredOrder {
	o := &declaredOrder{set: s, graph: g, ahead: map[int]bool{}, waved: map[string]bool{}, counted: make([]bool, len(s.Items))}
	o.declaredWaves()
	o.declaredUnits()
	return o
}

// whyBefore explains why declared order puts first before second. It returns an empty
// string if neither waves nor units do.
func (o *declaredOrder) whyBefore(first, second int) string {
	n := len(o.Items)
	if first >= n || second >= n {
		return ""
	}
	one, other := o.unit[first], o.unit[second]
	switch {
	case one == other && o.waved[one] && o.place[first].compare(o.place[second]) < 0:
		return puts(o.place[first], o.place[second])
	case one != other && o.counted[first] && o.units.after(other, o.Items[first].Origin.Unit):
		return fmt.Sprintf("%s waits for %s", other, o.Items[first].Origin.Unit)
	}
	return ""
}

// declaredWaves makes each place of a unit wait until all earlier places are ready. Places in
// different units are independent.
func (o *declaredOrder) declaredWaves() {
	o.readPlaces()
	o.pullForward()
	places := map[string]map[place][]int{}
	for i := range o.Items {
		unit := o.unit[i]
		if places[unit] == nil {
			places[unit] = map[place][]int{}
		}
		places[unit][o.place[i]] = append(places[unit][o.place[i]], i)
	}
	for unit, all := range sortedmap.All(places) {
		if len(all) > 1 {
			o.waved[unit] = true
			o.chain(unit, all)
		}
	}
}

// readPlaces reads the place from the rules, or from the annotation if the object has no rules.
func (o *declaredOrder) readPlaces() {
	o.place, o.unit = make([]place, len(o.Items)), make([]string, len(o.Items))
	for i, it := range o.Items {
		o.unit[i] = it.Origin.Unit
		if it.Rules != nil {
			o.place[i] = place{phase: it.Rules.Phase, wave: it.Rules.Wave}
			continue
		}
		n, err := manifests.WaveOf(it.Unstructured)
		if err != nil {
			o.graph.warn("%s: %v", it.Where(), err)
		}
		o.place[i] = place{wave: n}
	}
	// The units of ResourceSets have steps instead of sync-waves.
	for i, unit := range o.unit {
		at, known := o.units.index[unit]
		o.place[i].step = known && o.units.list[at].Definition.Kind == "ResourceSet"
	}
	o.moveFirst()
}

// moveFirst moves the objects in Unit.First to the earliest place of the unit.
func (o *declaredOrder) moveFirst() {
	earliest := map[string]place{}
	for i, it := range o.Items {
		if p, ok := earliest[it.Origin.Unit]; !ok || o.place[i].compare(p) < 0 {
			earliest[it.Origin.Unit] = o.place[i]
		}
	}
	for _, u := range o.units.list {
		for _, id := range u.First {
			if i, ok := o.Position(id); ok {
				o.unit[i], o.place[i], o.ahead[i] = u.Name, earliest[u.Name], true
			}
		}
	}
}

// pullForward moves the dependencies of hard edges to the earliest place that needs them, if
// necessary to another unit. It does the same for their own dependencies.
func (o *declaredOrder) pullForward() {
	needs := predecessors(o.graph.nodes(), o.graph.strong)
	declared, by := slices.Clone(o.place), map[int]int{}
	var queue []int
	for i := range o.Items {
		if len(needs[i]) > 0 {
			queue = append(queue, i)
		}
	}
	for len(queue) > 0 {
		user := queue[0]
		queue = queue[1:]
		for _, dep := range needs[user] {
			if o.later(dep, user) {
				o.unit[dep], o.place[dep], by[dep] = o.unit[user], o.place[user], user
				queue = append(queue, dep)
			}
		}
	}
	for dep, needer := range sortedmap.All(by) {
		if own := o.Items[dep].Origin.Unit; o.unit[dep] != own {
			o.graph.warn("%s is applied with %s instead of %s, because %s needs it",
				o.graph.name(dep), o.unit[dep], own, o.graph.name(needer))
			continue
		}
		o.graph.warn("%s is applied in %s instead of %s, because %s needs it",
			o.graph.name(dep), o.place[dep], declared[dep], o.graph.name(needer))
	}
}

// later reports whether declared order puts an item after one that needs it.
func (o *declaredOrder) later(dep, user int) bool {
	if o.unit[dep] == o.unit[user] {
		return o.place[user].compare(o.place[dep]) < 0
	}
	return o.units.after(o.unit[dep], o.unit[user])
}

// chain adds a barrier after each place of a unit except the last one.
func (o *declaredOrder) chain(unit string, places map[place][]int) {
	sequence := slices.SortedFunc(maps.Keys(places), place.compare)
	for k, p := range sequence[:len(sequence)-1] {
		next := sequence[k+1]
		members := places[p]
		done := o.graph.barrier(fmt.Sprintf("%s of %s%s", text.Count(len(members), "object"), p, of(unit)))
		for _, i := range members {
			reason := p.String()
			if o.ahead[i] {
				reason = "needed first, regardless of its own wave"
			}
			gate := Ready
			if o.Items[i].EffectiveRules().NotAwaited || o.approvedLater(i) {
				gate = Applied
			}
			o.graph.need(done, i, gate, Declared, reason)
		}
		for _, i := range places[next] {
			o.graph.need(i, done, Ready, Declared, next.String())
		}
	}
}

// approvedLater reports whether an item cannot become ready before a later wave of its unit.
func (o *declaredOrder) approvedLater(i int) bool {
	return slices.ContainsFunc(o.approvers(i), func(job int) bool { return o.unit[job] == o.unit[i] && o.later(job, i) })
}

// declaredUnits makes all objects of a unit wait for the units in After. It makes the
// definition of a unit wait for the unit.
func (o *declaredOrder) declaredUnits() {
	own, members := map[string][]int{}, map[string][]int{}
	// definitions maps each definition to whether its unit is delegated.
	definitions := map[int]bool{}
	for i, it := range o.Items {
		own[o.unit[i]] = append(own[o.unit[i]], i)
		members[it.Origin.Unit] = append(members[it.Origin.Unit], i)
	}
	for unit, copies := range o.copies {
		members[unit] = append(members[unit], copies...)
	}
	for _, u := range o.units.list {
		if d, ok := o.Position(u.Definition); ok {
			definitions[d] = definitions[d] || u.Delegated()
		}
	}
	done := map[string]int{}
	for _, u := range o.units.sorted() {
		start := o.begin(u, own[u.Name], done)
		if u.Delegated() {
			done[u.Name] = o.delegated(u, start)
			continue
		}
		definition, handed := o.Position(u.Definition)
		handed = handed && len(members[u.Name]) > 0
		if handed && o.Items[definition].Origin.Unit == u.Name {
			o.whole = append(o.whole, definition)
			handed = false
		}
		if !handed && len(o.units.dependants[o.units.index[u.Name]]) == 0 {
			continue
		}
		end := o.end(u, start, members[u.Name], definitions)
		done[u.Name] = end
		if handed {
			o.graph.handOver(definition, end, Ready, handover, "handover to Flux or Argo CD")
			o.innerFirst(definition, members[u.Name], definitions)
		}
	}
}

// innerFirst makes a definition wait for the definitions in its unit. Otherwise its tool would create them, and
// apply their objects a second time.
func (o *declaredOrder) innerFirst(definition int, members []int, definitions map[int]bool) {
	for _, i := range members {
		if _, inner := definitions[i]; inner {
			o.graph.handOver(definition, i, Applied, nesting, "inner handover")
		}
	}
}

// begin makes the objects of a unit wait for the units in After. It returns the node that
// represents these units, or -1 if there are none.
func (o *declaredOrder) begin(u manifests.Unit, objects []int, done map[string]int) int {
	if len(u.After) == 0 {
		return -1
	}
	start, reason := done[u.After[0].Unit], u.After[0].ReasonIn(u.Name)
	if len(u.After) > 1 {
		start, reason = o.graph.barrier("dependencies of "+u.Name), "part of "+u.Name
		for _, d := range u.After {
			o.graph.need(start, done[d.Unit], Ready, Declared, d.Reason)
		}
	}
	for _, i := range objects {
		o.graph.need(i, start, Ready, Declared, reason)
	}
	return start
}

// end adds the barrier that opens when a unit is ready. It does not wait for definitions of other units, because
// those are ordered separately. The exception is the health of a delegated unit, which only its definition shows.
func (o *declaredOrder) end(u manifests.Unit, start int, members []int, definitions map[int]bool) int {
	gate, how := Applied, "applied"
	switch {
	case u.Ready.All:
		gate, how = Ready, "healthy"
	case len(u.Ready.Objects) > 0:
		how = fmt.Sprintf("applied, %d healthy", len(u.Ready.Objects))
	}
	done := o.graph.barrier(fmt.Sprintf("%s: %s %s", u.Name, text.Count(len(members), "object"), how))
	if start >= 0 {
		o.graph.need(done, start, Ready, Declared, "dependency of "+u.Name)
	}
	for _, i := range members {
		g := gate
		if o.Items[i].IsHook() {
			g = Ready // a hook must finish its work
		}
		delegated, inner := definitions[i]
		if inner && (g == Applied || !delegated) {
			continue
		}
		o.counted[i] = true
		o.graph.need(done, i, g, Declared, "part of "+u.Name)
	}
	for _, id := range u.Ready.Objects {
		if i, ok := o.Position(id); ok {
			o.graph.need(done, i, Ready, Declared, "health check of "+u.Name)
		} else {
			o.graph.warn("%s: the health check of %s is ignored, because the object is not in the repository", whereUnit(u), id)
		}
	}
	return done
}

// handedLast handles definitions that are part of their own unit, as "flux bootstrap" creates
// them. They and their dependents are applied last. With such a definition, the tool starts to
// apply the latest commit, while a run applies one fixed commit.
func (o *declaredOrder) handedLast() {
	if len(o.whole) == 0 {
		return
	}
	after := successors(o.graph.nodes(), o.graph.with(o.graph.strong, handover))
	behind := manifests.Reachable(o.whole, func(n int) []int { return after[n] })
	var rest []int
	for i := range o.Items {
		if !behind[i] {
			rest = append(rest, i)
		}
	}
	if len(rest) == 0 {
		return
	}
	done := o.graph.barrier(text.Count(len(rest), "other object") + " applied")
	for _, i := range rest {
		o.graph.handOver(done, i, Applied, handover, "before the sync from Git starts")
	}
	for _, d := range o.whole {
		o.graph.handOver(d, done, Ready, handover, "start of the sync from Git")
	}
}

// delegated orders the definition of a unit that is left to its tool. It returns the barrier that opens
// when the tool reports the unit as ready.
func (o *declaredOrder) delegated(u manifests.Unit, start int) int {
	tool := "Flux"
	if u.LeftToArgoCD {
		tool = "Argo CD"
	}
	done := o.graph.barrier(u.Name + ": applied by " + tool)
	if start >= 0 {
		o.graph.need(done, start, Ready, Declared, "dependency of "+u.Name)
	}
	definition, applied := o.Position(u.Definition)
	if !applied {
		return done
	}
	if u.LeftToArgoCD {
		o.leftToArgoCD(u, start, definition, done)
		return done
	}
	maker := o.at(o.products.Maker(u.Input))
	if maker >= 0 && o.units.after(o.unit[maker], u.Name) {
		o.graph.deadlock(u.Definition, u.Input,
			"%s can never become ready: it needs %s, but %s waits for it", o.graph.name(definition), o.graph.name(maker), o.unit[maker])
	}
	o.graph.prefer(definition, maker, Ready, reference, "creates "+u.Input.String())
	// Flux waits for their definitions, not for their objects.
	for _, on := range slices.Sorted(maps.Keys(ancestors(o.units.index[u.Name], o.units.before))) {
		o.graph.prefer(definition, o.at(o.units.list[on].Definition, true), Applied, handover, "spec.dependsOn")
	}
	o.graph.handOver(done, definition, Ready, handover, "left to Flux")
	return done
}

// leftToArgoCD applies a definition after its dependencies, because Argo CD does not wait for them, and after the
// workloads of Argo CD. The edges are firm, so that the graph has a cycle if those workloads wait for the unit.
func (o *declaredOrder) leftToArgoCD(u manifests.Unit, start, definition, done int) {
	if start >= 0 {
		o.graph.need(definition, start, Ready, Declared, "dependency of "+u.Name)
	}
	for i, it := range o.Items {
		if it.ID.Group == "apps" && it.ID.Namespace == u.Definition.Namespace {
			o.graph.need(definition, i, Ready, Declared, "applies "+u.Name)
		}
	}
	o.graph.need(done, definition, Ready, Declared, "left to Argo CD")
}

func of(unit string) string {
	if unit == "" {
		return ""
	}
	return " of " + unit
}
