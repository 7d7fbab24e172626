package order

import (
	"errors"
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// Deadlock is a workload whose pods need an object that waits until the workload is ready. A running
// cluster does not show it, because the object exists there.
type Deadlock struct {
	Workload, Needs manifests.ID
	Message         string
}

// Stuck returns the Deadlocks as Faults, except those for which the cluster has the object from the start.
func (g *Graph) Stuck(existing []manifests.ID) error {
	var faults Faults
	for _, d := range g.Deadlocks {
		if !slices.Contains(existing, d.Needs) {
			faults = append(faults, errors.New(d.Message+". Move the dependency to an earlier wave or unit"))
		}
	}
	if len(faults) == 0 {
		return nil
	}
	return faults
}

func (b *builder) findDeadlocks(all []workload) {
	out := adjacency(b.nodes(), b.strong)
	for _, w := range all {
		if !b.startsPods(w.index) {
			continue
		}
		it := b.items[w.index]
		inTime := func(by int) bool {
			return by >= 0 && (b.declaredBetween(w.index, by) == "" || !b.awaits(by, w.index, out))
		}
		check := func(needs manifests.ID, providers ...int) {
			by := slices.Max(providers)
			if by < 0 || slices.ContainsFunc(providers, inTime) {
				return
			}
			d := Deadlock{
				it.id,
				needs,
				fmt.Sprintf("%s can never become ready: it needs %s, but %s", it.where(), b.name(by), b.declaredBetween(w.index, by)),
			}
			if !slices.Contains(b.deadlocks, d) {
				b.deadlocks = append(b.deadlocks, d)
			}
		}
		for _, r := range workloads.References(w.spec) {
			if id := manifests.NewID(r.Kind, r.Namespace(it.id.Namespace), r.Name); required(r) {
				check(id, b.at(id, true), b.at(b.products.Maker(id)))
			}
		}
		if pool := b.nodePoolOf(w); pool >= 0 {
			check(b.items[pool].id, pool)
		}
	}
}

func required(r workloads.Reference) bool {
	return !r.Optional && r.Use != workloads.ImagePull && (r.Use != workloads.Account || r.Name != "default")
}

// startsPods reports whether the readiness of a workload certainly depends on a running pod.
func (s *set) startsPods(i int) bool {
	it := s.items[i]
	if r := it.Rules; r != nil && (r.HealthIgnored || r.Optional || r.Health != nil) {
		return false
	}
	spec, _ := it.Unstructured.Object["spec"].(map[string]any)
	if it.id.Kind == "DaemonSet" { // it may select no node
		return nested.Field(spec, "template", "spec", "nodeSelector") == nil && nested.Field(spec, "template", "spec", "affinity") == nil
	}
	return slices.Contains([]string{"Deployment", "StatefulSet", "Job", "Pod"}, it.id.Kind) &&
		spec["replicas"] != int64(0) &&
		spec["suspend"] != true
}

// awaits reports whether declared and hard edges make a node wait until an object is ready.
func (b *builder) awaits(node, object int, out [][]int) bool {
	return slices.ContainsFunc(out[object], func(k int) bool {
		l := b.strong[k]
		return l.gate == Ready && (l.to == node || b.lastOnPath(l.to, node, out) != nil)
	})
}
