package order

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
)

// Options of Build.
type Options struct {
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
	// Units are the units in the Origin of the objects, with their dependencies. Objects of
	// other units are ordered only by their own fields and waves.
	Units []manifests.Unit
}

// Kinds returns Options.KnownKind for the kinds in a map, in all versions. The value is true if a kind is namespaced.
func Kinds(kinds map[schema.GroupKind]bool) func(schema.GroupVersionKind) (namespaced, known bool) {
	return func(gvk schema.GroupVersionKind) (namespaced, known bool) {
		namespaced, known = kinds[gvk.GroupKind()]
		return namespaced, known
	}
}

// Build returns the graph of the objects. Its error is the manifests.Problems of Inspect.
func Build(objects []manifests.Object, o Options) (*Graph, error) {
	graph, problems := Inspect(objects, o)
	if len(problems) > 0 {
		return nil, problems
	}
	return graph, nil
}

// Inspect returns all problems of the objects: an object that is defined twice, a missing kind or namespace, an invalid
// reference, or a cycle, whose Err is a *CycleError. It orders the objects despite them, so that one problem hides no other.
// The graph is nil after a cycle or a problem of the units.
func Inspect(objects []manifests.Object, o Options) (*Graph, manifests.Problems) {
	known, problems := readUnits(o.Units)
	if len(problems) > 0 {
		return nil, problems
	}
	s, problems := newSet(objects, known)
	problems = append(problems, s.check(o)...)
	g := &draft{items: s.Items, intercepted: map[int][]int{}, warnings: s.warnings}
	hard(s, g)
	declared := declare(s, g)
	problems = append(problems, dependsOn(s, g)...)
	if cycles := g.cycles(); len(cycles) > 0 {
		return nil, append(problems, cycles...)
	}
	infer(s, g, declared)
	declared.findDeadlocks()
	installedKinds(s, g, declared, o)
	declared.lateCRDs(o)
	declared.handedLast()
	(&settler{draft: g, declared: declared}).settle()
	if !o.Partial {
		webhooksFirst(s, g)
	}
	return g.finish(s), problems
}
