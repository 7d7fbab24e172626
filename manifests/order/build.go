package order

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
)

// Options of Build.
type Options struct {
	// Simulated is true if the target cluster runs no containers. Webhook configurations and
	// APIServices are then applied last, and nothing waits for them.
	Simulated bool
	// Partial is true if a backend may never run, as in apply.Options. No webhook configuration then comes
	// before its backend, because it would reject objects for good.
	Partial bool
	// Release is the Kubernetes version of the target. If it is empty, the kinds of all supported ones count.
	Release string
	// KnownKind reports kinds that exist on the target but are not in the repository. It does
	// not need to include built-in kinds. Optional.
	KnownKind func(schema.GroupVersionKind) (namespaced, known bool)
	// ExistingNamespace reports namespaces that exist on the target but are not in the
	// repository. It does not need to include those of every new cluster. Optional.
	ExistingNamespace func(name string) bool
	// SkipReference reports entries of the depends-on annotation that the caller has dealt with. They cause
	// neither an edge nor a fault. Optional.
	SkipReference func(from manifests.ID, reference string) bool
	// Units are the units in the Origin of the objects, with their dependencies. Objects of
	// other units are ordered only by their own fields and waves.
	Units []manifests.Unit
}

// Build returns the graph of the objects, or all problems as Faults: an object that is defined
// twice, a missing kind or namespace, an invalid reference, or a cycle (CycleError).
func Build(objects []manifests.Object, o Options) (*Graph, error) {
	known, faults := readUnits(o.Units)
	if len(faults) > 0 {
		return nil, Faults(faults)
	}
	s, faults := newSet(objects, known)
	faults = append(faults, s.check(o)...)
	if len(faults) > 0 {
		return nil, Faults(faults)
	}
	g := newDraft(s, o.Simulated)
	hard(s, g)
	declared := declare(s, g)
	if faults := dependsOn(s, g, o); len(faults) > 0 {
		return nil, Faults(faults)
	}
	if cycles := g.cycles(); len(cycles) > 0 {
		return nil, Faults(cycles)
	}
	infer(s, g, declared)
	declared.findDeadlocks()
	installedKinds(s, g, declared, o)
	declared.lateCRDs(o)
	declared.handedLast()
	(&settler{draft: g, declared: declared}).settle()
	if o.Simulated {
		g.simulatedLast()
	} else if !o.Partial {
		webhooksFirst(s, g)
	}
	return g.finish(s), nil
}
