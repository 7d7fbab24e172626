package order

import (
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// Stuck returns the Deadlocks as an error, except those for which the cluster has the object from the start.
func (g *Graph) Stuck(existing []manifests.ID) error {
	var stuck manifests.Problems
	for _, d := range g.Deadlocks {
		if !slices.Contains(existing, d.Missing) {
			d.Message += ". Move the dependency to an earlier wave or unit"
			stuck = append(stuck, d)
		}
	}
	return stuck.Err()
}

// deadlock records that an object can never become ready, because it needs one that waits for it.
func (g *draft) deadlock(object, needs manifests.ID, format string, args ...any) {
	if d := (manifests.Problem{Object: object, Missing: needs, Message: fmt.Sprintf(format, args...)}); !slices.Contains(g.deadlocks, d) {
		g.deadlocks = append(g.deadlocks, d)
	}
}

func (o *declaredOrder) findDeadlocks() {
	out := adjacency(o.graph.nodes(), o.graph.strong)
	for _, w := range o.Workloads {
		if !startsPods(w.Item) {
			continue
		}
		inTime := func(by int) bool {
			return by >= 0 && (o.whyBefore(w.At, by) == "" || !o.graph.awaits(by, w.At, out))
		}
		check := func(needs manifests.ID, providers ...int) {
			by := slices.Max(providers)
			if by < 0 || slices.ContainsFunc(providers, inTime) {
				return
			}
			o.graph.deadlock(w.ID, needs, "%s can never become ready: it needs %s, but %s", w.Where(), o.graph.name(by), o.whyBefore(w.At, by))
		}
		for _, r := range workloads.References(w.Pod) {
			if id := manifests.NewID(r.Kind, r.Namespace(w.ID.Namespace), r.Name); required(r) {
				check(id, o.at(id, true), o.at(o.products.Maker(id)))
			}
		}
		if pool := o.nodePoolOf(w); pool >= 0 {
			check(o.Items[pool].ID, pool)
		}
	}
}

func required(r workloads.Reference) bool {
	return !r.Optional && r.Use != workloads.ImagePull && (r.Use != workloads.Account || r.Name != "default")
}

// startsPods reports whether the readiness of a workload certainly depends on a running pod.
func startsPods(it *index.Item) bool {
	if r := it.Rules; r != nil && (r.HealthIgnored || r.Optional || r.Health != nil) {
		return false
	}
	spec := it.Spec
	if it.ID.Kind == "DaemonSet" { // it may select no node
		return nested.Field(spec, "template", "spec", "nodeSelector") == nil && nested.Field(spec, "template", "spec", "affinity") == nil
	}
	return slices.Contains([]string{"Deployment", "StatefulSet", "Job", "Pod"}, it.ID.Kind) &&
		spec["replicas"] != int64(0) &&
		spec["suspend"] != true
}

// lateCRDs finds units that are left to Flux and must be ready before the maker of their input can exist.
func (o *declaredOrder) lateCRDs(options Options) {
	for _, u := range o.units.list {
		maker := o.at(o.products.Maker(u.Input))
		definition, applied := o.Position(u.Definition)
		if !u.Delegated() || !applied || maker < 0 || options.knows(o.Items[maker].GVK) {
			continue
		}
		by := o.installer(o.Items[maker].ID.GroupKind())
		follows := func(other manifests.Unit) bool {
			return other.Definition == o.Items[by].ID && o.units.after(other.Name, u.Name)
		}
		if by >= 0 && (by == definition || o.units.after(o.unit[by], u.Name) || slices.ContainsFunc(o.units.list, follows)) {
			o.graph.deadlock(u.Definition, u.Input,
				"%s can never become ready: it needs %s, whose CRD exists only after it", o.graph.name(definition), o.graph.name(maker))
		}
	}
}
