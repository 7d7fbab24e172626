package order

import (
	"cmp"
	"fmt"
	"net"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// Stuck returns the Deadlocks as an error, except warnings and those for which the cluster has the object from the start.
func (g *Graph) Stuck(existing []manifests.ID) error {
	var stuck manifests.Problems
	for _, d := range g.Deadlocks {
		if d.Severity != manifests.Warning && !slices.Contains(existing, d.Missing) {
			d.Message += ". " + cmp.Or(d.Fix, "Move the dependency to an earlier wave or unit")
			stuck = append(stuck, d)
		}
	}
	return stuck.Err()
}

// deadlock records that an object can never become ready, because it needs one that waits for it.
func (g *draft) deadlock(object, needs manifests.ID, format string, args ...any) {
	d := manifests.Problem{Object: object, Missing: needs, Message: fmt.Sprintf(format, args...)}
	if kinds.Of(needs.GroupKind()).Hosts != "" {
		d.Severity, d.Message = manifests.Warning, d.Message+"; this assumes that no other cluster serves its host"
	}
	g.add(d)
}

func (g *draft) add(d manifests.Problem) {
	if !slices.Contains(g.deadlocks, d) {
		g.deadlocks = append(g.deadlocks, d)
	}
}

func (o *declaredOrder) findDeadlocks() {
	out := adjacency(o.graph.nodes(), o.graph.strong)
	check := func(it *index.Item, needs manifests.ID, providers ...int) {
		inTime := func(by int) bool {
			return by >= 0 && (o.whyBefore(it.At, by) == "" || !o.graph.awaits(by, it.At, out))
		}
		if by := slices.Max(providers); by >= 0 && !slices.ContainsFunc(providers, inTime) {
			o.graph.deadlock(it.ID, needs, "%s can never become ready: it needs %s, but %s", it.Where(), o.graph.name(by), o.whyBefore(it.At, by))
		}
	}
	for _, w := range o.Workloads {
		if !startsPods(w.Item) {
			continue
		}
		for _, r := range workloads.References(w.Pod) {
			if id := manifests.NewID(r.Kind, r.Namespace(w.ID.Namespace), r.Name); required(r) {
				check(w.Item, id, o.at(id, true), o.at(o.products.Maker(id)))
				o.checkOwnServer(w, id)
			}
		}
		if pool := o.nodePoolOf(w); pool >= 0 {
			check(w.Item, o.Items[pool].ID, pool)
		}
	}
	for _, it := range o.Items {
		for _, server := range o.serversOf(it) {
			if awaitsHealth(it) {
				check(it, o.Items[server].ID, server)
			}
		}
	}
	o.lateNetwork(out)
}

// checkOwnServer finds a workload that needs an object which only it could deliver, such as a secret store that reads its own key.
func (o *declaredOrder) checkOwnServer(w *index.Workload, needs manifests.ID) {
	at := o.at(o.products.Maker(needs))
	if _, inGit := o.Position(needs); inGit || at < 0 {
		return
	}
	maker := o.Items[at]
	for _, need := range maker.Facts().Needs {
		for _, id := range need.IDs(maker.Raw, maker.ID.Namespace) {
			if store := o.at(id, true); store >= 0 && o.onlyServer(w, o.Items[store]) {
				o.graph.add(manifests.Problem{
					Object: w.ID, Missing: needs,
					Message: fmt.Sprintf("%s can never become ready: it needs %s, which reads from it through %s", w.Where(), maker.Where(), id),
					Fix:     "Add the Secret to spec.bootstrapSecrets or spec.keptSecrets of a RecoveryPlan.",
				})
			}
		}
	}
}

// onlyServer reports whether a workload alone is behind a Service that an object needs. Services can share an IP address.
func (s *set) onlyServer(w *index.Workload, of *index.Item) bool {
	return slices.ContainsFunc(of.Facts().Servers, func(path kinds.Path) bool {
		host := index.HostOf(of.Text(path))
		id, certain := s.Hosts.Serving(host)
		if !certain || id.GroupKind() != index.Service || net.ParseIP(host) != nil {
			return false
		}
		_, behind := s.Backend(map[string]any{"namespace": id.Namespace, "name": id.Name})
		return len(behind) == 1 && behind[0].At == w.At
	})
}

// awaitsHealth reports whether a run waits for the usual health of an object.
func awaitsHealth(it *index.Item) bool {
	r := it.Rules
	return r == nil || !r.HealthIgnored && !r.Optional && r.Health == nil
}

func required(r workloads.Reference) bool {
	return !r.Optional && r.Use != workloads.ImagePull && (r.Use != workloads.Account || r.Name != "default")
}

// startsPods reports whether the readiness of a workload certainly depends on a running pod.
func startsPods(it *index.Item) bool {
	if !awaitsHealth(it) {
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
