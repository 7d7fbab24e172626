package drill

import (
	"fmt"
	"maps"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// Apply returns the objects for a drill. It does not modify the given objects. The error is a
// manifests.Problems.
func Apply(objects []manifests.Object, units []manifests.Unit, o Options) (*Result, error) {
	d := newDraft(objects, o)
	t := newTriage(d)
	t.workloads()
	bootstrapSecrets(d)
	if len(d.refusals) > 0 {
		return nil, d.refusals
	}
	t.accounts()
	byKind(d, t)
	unknownKinds(d)
	unused(d)
	routes(d)
	withoutRealStorage(d, t.pods)
	if len(d.refusals) > 0 {
		return nil, d.refusals
	}
	(&backends{d, t.deadServices(), outsideServices(d)}).disconnect()
	t.unanswered()
	t.withoutNodePools()
	t.withoutDevices()
	withoutStorageClasses(d)
	withoutRestores(d)
	withoutFlux(d, units)
	guards := admissionGuards(d)
	return d.result(d.unitsOf(units, len(guards) > 0), append(guards, egress(d, t.pods)...)), nil
}

// Acting names the workloads that a drill would stop, because they act on their own outside of the cluster.
func Acting(objects []manifests.Object) (names []string) {
	t := newTriage(newDraft(objects, Options{}))
	t.workloads()
	for _, w := range t.pods {
		runs := len(t.changes[w.at]) > 0 && nested.Field(objects[w.at].Object, "spec", "replicas") != int64(0)
		if w.treatment == stopped && runs && (w.product == nil || !w.product.InitializesNodes) {
			names = append(names, w.id.String())
		}
	}
	return names
}

// unused warns about patterns in the plan that match no object. They can be typos, so that
// something runs that should be stopped.
func unused(d *draft) {
	for i, entry := range d.o.Overrides {
		found := slices.ContainsFunc(d.objects, func(o manifests.Object) bool { return entry.Matches(o.ID()) }) ||
			slices.ContainsFunc(slices.Collect(maps.Keys(d.o.BootstrapSecrets)), entry.Matches) || slices.ContainsFunc(d.o.Elsewhere, entry.Matches)
		if !found {
			d.warnings = append(d.warnings, fmt.Sprintf("spec.drill.overrides[%d] of the plan matches no object", i))
		}
	}
}
