package lint

import (
	"errors"
	"fmt"
	"slices"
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

// inEarlierWave reports whether the declared order of a unit puts one object before another.
func inEarlierWave(it, other *item) bool {
	a, b := it.EffectiveRules(), other.EffectiveRules()
	return a.Phase < b.Phase || a.Phase == b.Phase && a.Wave < b.Wave
}

var phaseNames = map[manifests.Phase]string{
	manifests.PhaseBefore: "PreSync", manifests.PhaseMain: "Sync", manifests.PhaseAfter: "PostSync",
}

// waveName returns the name of an object's wave. It includes the phase if the other object has a different one.
func waveName(it, other *item) string {
	rules := it.EffectiveRules()
	if rules.Phase == other.EffectiveRules().Phase {
		return fmt.Sprintf("wave %d", rules.Wave)
	}
	return fmt.Sprintf("phase %s, wave %d", phaseNames[rules.Phase], rules.Wave)
}

// waves reports sync waves that put an object before one that it needs.
func waves(c *checker) {
	for _, it := range c.Items {
		if _, err := manifests.WaveOf(it.Unstructured); err != nil {
			c.report(it, finding{rule: "sync-wave-contradiction", severity: Warning, subject: manifests.SyncWave,
				message: fmt.Sprintf("sync-wave %q of %s is not a whole number and counts as 0", it.Annotations[manifests.SyncWave], it.ID)})
		}
		if ns := c.Find(index.Namespace, "", it.ID.Namespace); ns != nil && !createdByUnit(c.units[ns.Origin.Unit], ns) {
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
		if !r.holdsPods() || r.soft || runsJobsLater(r.from) { // the wave is healthy without pods
			severity = Warning
		}
		contradiction(c, r.from, c.target(r.to), severity, r.how)
	}
}

// createdByUnit reports whether the definition of a unit creates the namespace, for example
// with CreateNamespace=true. Such a namespace is created before all its objects, regardless of
// their waves.
func createdByUnit(u manifests.Unit, ns *item) bool {
	at := u.Origin
	return at.File != "" && at.File == ns.Origin.File && at.Line == ns.Origin.Line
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
	if !it.NeverWritten() && !needed.NeverWritten() && inEarlierWave(it, needed) {
		c.report(it, finding{rule: "sync-wave-contradiction", severity: severity, subject: needed.ID.String(),
			message: fmt.Sprintf("%s goes in %s, but %s %s, which goes in %s",
				it.ID, waveName(it, needed), how, needed.ID, waveName(needed, it))})
	}
}

// cycles reports what keeps the objects from being ordered. Missing kinds, namespaces and dependencies have rules of their own,
// which know what an unread chart may bring.
func cycles(c *checker) {
	fluxCycles(c)
	var objects []manifests.Object
	for _, it := range c.Items {
		objects = append(objects, it.Object)
	}
	graph, problems := order.Inspect(objects, order.Options{Units: c.in.Units, KnownKind: order.Kinds(c.known)})
	if graph != nil {
		deadlocks(c, graph)
		refusedDefinitions(c, graph)
	}
	for _, p := range problems {
		if cycle, ok := errors.AsType[*order.CycleError](p.Err); ok {
			reportCycle(c, cycle.Steps)
		} else if p.Rule == manifests.OrderFault {
			c.found = append(c.found, withoutObject(p.Rule, p.Origin, p.Message))
		}
	}
}

// reportCycle reports a cycle at its object with the lowest ID.
func reportCycle(c *checker, steps []order.CycleStep) {
	var path []string
	var at *item
	for _, s := range steps {
		if it := c.Get(s.ID); it != nil && (at == nil || it.ID.Compare(at.ID) < 0) {
			at = it
		}
		path = append(path, fmt.Sprintf("%s (%s)", s.Name(), s.Reason))
	}
	if at == nil { // a cycle of units
		at = &item{Origin: steps[0].Origin}
	}
	c.report(at, finding{rule: "dependency-cycle", message: "these wait for each other: " + strings.Join(path, " → ")})
}

// fluxCycles reports cycles of dependsOn. Flux waits forever in this case.
func fluxCycles(c *checker) {
	visited := map[*item]bool{}
	var visit func(it *item, path []order.CycleStep)
	visit = func(it *item, path []order.CycleStep) {
		visited[it] = true
		path = append(path, order.CycleStep{ID: it.ID, Reason: "spec.dependsOn"})
		for _, id := range fluxDependencies(it) {
			start := slices.IndexFunc(path, func(s order.CycleStep) bool { return s.ID == id })
			if start >= 0 {
				reportCycle(c, path[start:])
			} else if next := c.Get(id); next != nil && !visited[next] {
				visit(next, path)
			}
		}
	}
	for _, it := range c.Items {
		if !visited[it] {
			visit(it, nil)
		}
	}
}
