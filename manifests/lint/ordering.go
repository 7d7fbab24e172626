package lint

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/order"
)

// dependsOn reports dependencies on missing objects and invalid references.
func dependsOn(c *checker) {
	for _, it := range c.Items {
		ids := fluxDependencies(it)
		for _, text := range order.References(it) {
			if id, err := order.ParseReference(text); err == nil {
				ids = append(ids, id)
				continue
			}
			c.report(it, finding{rule: "missing-dependency", subject: text,
				message: fmt.Sprintf("%s declares that it depends on %q, which is not an object", it.ID, text),
				fix:     "Write group/kind/name, or group/namespaces/namespace/kind/name, with an empty group for core kinds."})
		}
		for _, id := range ids {
			if c.target(id) == nil {
				c.report(it, finding{rule: "missing-dependency", subject: id.String(), by: c.brings(id.Namespace, append(c.cannotContain(id), it)...),
					message: fmt.Sprintf("%s declares that it depends on %s, which is missing", it.ID, id)})
			}
		}
	}
}

// place is the position of an object in the declared order of its unit.
type place struct{ phase, wave int }

func (p place) before(q place) bool {
	return p.phase < q.phase || p.phase == q.phase && p.wave < q.wave
}

// beside returns the name of the place. It includes the phase if the other place has a
// different one.
func (p place) beside(other place) string {
	wave := "wave " + strconv.Itoa(p.wave)
	if p.phase == other.phase {
		return wave
	}
	return map[int]string{-1: "phase PreSync, ", 0: "phase Sync, ", 1: "phase PostSync, "}[p.phase] + wave
}

// placed returns the declared place of an object. It returns false if the object is not part of
// a normal sync.
func placed(it *item) (place, bool) {
	rules := it.EffectiveRules()
	return place{int(rules.Phase), rules.Wave}, !it.NeverWritten()
}

// waves reports sync waves that put an object before one that it needs.
func waves(c *checker) {
	for _, it := range c.Items {
		if _, err := manifests.WaveOf(it.Unstructured); err != nil {
			c.report(it, finding{rule: "sync-wave-contradiction", severity: Warning, subject: manifests.SyncWave,
				message: fmt.Sprintf("sync-wave %q of %s is not a whole number and counts as 0", it.Annotations[manifests.SyncWave], it.ID)})
		}
		if ns := c.Find(index.Namespace, "", it.ID.Namespace); ns != nil && !createdByUnit(c, ns) {
			contradiction(c, it, ns, Warning, "it is in")
		}
		if d, ok := c.Definition(it.ID.GroupKind()); ok {
			contradiction(c, it, d.By, Warning, "it is defined by")
		}
	}
	for _, r := range c.refs {
		if r.optional || !blocking[r.to.GroupKind()] {
			continue
		}
		severity := Error
		if !plainPods(r.from) || r.soft {
			severity = Warning
		}
		contradiction(c, r.from, c.target(r.to), severity, r.how)
	}
}

// createdByUnit reports whether the definition of a unit creates the namespace, for example
// with CreateNamespace=true. Such a namespace is created before all its objects, regardless of
// their waves.
func createdByUnit(c *checker, ns *item) bool {
	at, ok := c.definedAt[ns.Origin.Unit]
	return ok && at.File != "" && at.File == ns.Origin.File && at.Line == ns.Origin.Line
}

// blocking contains kinds that pods need to start.
var blocking = map[schema.GroupKind]bool{
	index.Secret: true, index.ConfigMap: true, index.ServiceAccount: true, index.Claim: true,
	index.PriorityClass: true, index.RuntimeClass: true,
}

func contradiction(c *checker, it, needed *item, severity Severity, how string) {
	if needed == nil || needed == it || needed.Origin.Unit != it.Origin.Unit || it.EffectiveRules().NotAwaited {
		return
	}
	first, ok := placed(it)
	second, known := placed(needed)
	if ok && known && first.before(second) {
		c.report(it, finding{rule: "sync-wave-contradiction", severity: severity, subject: needed.ID.String(),
			message: fmt.Sprintf("%s goes in %s, but %s %s, which goes in %s", it.ID, first.beside(second), how, needed.ID, second.beside(first))})
	}
}

// cycles reports cycles in the declared order. It leaves out problems that other rules
// report, so that the graph can be built.
func cycles(c *checker) {
	fluxCycles(c)
	graphed := make([]manifests.Object, 0, len(c.Items))
	scopes := map[schema.GroupKind]bool{}
	for _, it := range c.Items {
		namespaced, seen := scopes[it.ID.GroupKind()]
		if !seen {
			namespaced = it.ID.Namespace != ""
			scopes[it.ID.GroupKind()] = namespaced
		}
		if namespaced == (it.ID.Namespace != "") {
			graphed = append(graphed, it.Object)
		}
	}
	graph, err := order.Build(graphed, order.Options{
		Units: c.in.Units,
		KnownKind: func(gvk schema.GroupVersionKind) (bool, bool) {
			return scopes[gvk.GroupKind()], !c.installedLater(gvk.GroupKind())
		},
		ExistingNamespace: func(string) bool { return true },
		SkipReference: func(from manifests.ID, text string) bool {
			to, err := order.ParseReference(text)
			return err != nil || to == from || c.Get(to) == nil
		},
	})
	if err == nil {
		deadlocks(c, graph)
		refusedDefinitions(c, graph)
	}
	var faults order.Faults
	if err != nil && !errors.As(err, &faults) {
		faults = order.Faults{err}
	}
	for _, fault := range faults {
		orderFault(c, fault)
	}
}

func orderFault(c *checker, fault error) {
	var cycle *order.CycleError
	if !errors.As(fault, &cycle) {
		c.found = append(c.found, Finding{Rule: "order-fault", Severity: Error, Message: strings.ReplaceAll(fault.Error(), "\n", " "),
			Why: rule("order-fault").Why, Fix: rule("order-fault").Fix})
		return
	}
	path := make([]string, 0, len(cycle.Steps)+1)
	var at *item
	for _, s := range cycle.Steps {
		name := s.Barrier
		if name == "" {
			name = s.ID.String()
			if it := c.Get(s.ID); it != nil && (at == nil || it.ID.Compare(at.ID) < 0) {
				at = it
			}
		}
		path = append(path, fmt.Sprintf("%s (%s)", name, s.Reason))
	}
	if at == nil { // a cycle of units
		at = &item{Object: manifests.Object{Origin: cycle.Steps[0].Origin}}
	}
	c.report(at, finding{rule: "dependency-cycle", message: "these wait for each other: " + strings.Join(path, " → ")})
}

// fluxCycles reports cycles of dependsOn. Flux waits forever in this case.
func fluxCycles(c *checker) {
	const walking, done = 1, 2
	state := map[*item]int{}
	var path []*item
	var visit func(it *item)
	visit = func(it *item) {
		state[it] = walking
		path = append(path, it)
		for _, id := range fluxDependencies(it) {
			switch next := c.Get(id); {
			case next == nil || state[next] == done:
			case state[next] == walking:
				circle(c, path, next)
			default:
				visit(next)
			}
		}
		path = path[:len(path)-1]
		state[it] = done
	}
	for _, it := range c.Items {
		if state[it] == 0 && len(fluxDependencies(it)) > 0 {
			visit(it)
		}
	}
}

func circle(c *checker, path []*item, start *item) {
	for path[0] != start {
		path = path[1:]
	}
	names, at := make([]string, 0, len(path)), path[0]
	for _, it := range path {
		names = append(names, it.ID.String()+" (spec.dependsOn)")
		if it.ID.Compare(at.ID) < 0 {
			at = it
		}
	}
	c.report(at, finding{rule: "dependency-cycle", message: "these wait for each other: " + strings.Join(names, " → ")})
}
