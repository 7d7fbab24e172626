package handover

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/order"
)

// Argo CD renders a chart again, and gets other generated values than Refloat. It would sync at once, replace the
// passwords of running pods and repeat the hooks. So it applies such an Application itself, if it can run without it.
// The same holds for the hooks of an Application that asks for a sync, as those of a rolling sync do.

// leaveToArgoCD returns the graph without the objects of those Applications.
func (p Plan) leaveToArgoCD(objects []manifests.Object) (*order.Graph, error) {
	options := p.Order
	graph, err := order.Build(objects, options)
	if err != nil || p.ApplyAll {
		return graph, err
	}
	for _, unit := range p.unrepeatable() {
		fewer, trial, possible := p.without(objects, options, unit)
		if !possible || slices.Contains(p.takenBack, unit) {
			continue
		}
		// It has a cycle if the workloads of Argo CD wait for the unit.
		if smaller, err := order.Build(fewer, trial); err == nil {
			graph, objects, options = smaller, fewer, trial
		}
	}
	return graph, nil
}

// unrepeatable returns the units that Argo CD would sync again and that no cluster needs to start, sorted.
func (p Plan) unrepeatable() (units []string) {
	applications := p.applications()
	if len(applications) == 0 {
		return nil
	}
	members := map[string][]manifests.Object{}
	for _, o := range p.Rendering.Objects {
		members[o.Origin.Unit] = append(members[o.Origin.Unit], o)
	}
	for unit, app := range sortedmap.All(applications) {
		essential := func(o manifests.Object) bool { return isInfrastructure(o.ID(), app.GetNamespace()) }
		if syncsAgain(app, members[unit]) && !slices.ContainsFunc(members[unit], essential) {
			units = append(units, unit)
		}
	}
	return units
}

// syncsAgain reports whether Argo CD would sync an Application after Refloat has applied it, with a visible effect.
func syncsAgain(app manifests.Object, objects []manifests.Object) bool {
	isRequested := nested.Field(app.Object, "operation", "sync") != nil
	if isRequested && slices.ContainsFunc(objects, manifests.Object.IsHook) {
		return true
	}
	return (isRequested || argocd.SyncsAutomatically(app)) && slices.ContainsFunc(objects, differsForArgoCD)
}

// differsForArgoCD reports whether an object has a generated value that Argo CD compares. It does not compare hooks.
func differsForArgoCD(o manifests.Object) bool {
	if rules := o.EffectiveRules(); rules.Hook != nil || rules.Write == manifests.WriteNever {
		return false
	}
	return slices.ContainsFunc(gitops.GeneratedFields(o), func(field string) bool {
		return !slices.ContainsFunc(gitops.IgnoredByRepository(o), func(rule manifests.IgnoredFields) bool { return covers(rule, field) })
	})
}

// covers reports whether a rule ignores a field. Only a pointer counts: expressions and managers are mostly there for
// other fields, and if Argo CD applies an Application without need, that costs only time.
func covers(rule manifests.IgnoredFields, field string) bool {
	isParent := func(pointer string) bool { return strings.HasPrefix(cluster.StoredPointer(field)+"/", pointer+"/") }
	return slices.ContainsFunc(rule.Pointers, isParent)
}

// isInfrastructure reports whether the cluster or Argo CD may depend on an object.
func isInfrastructure(id manifests.ID, argoNamespace string) bool {
	switch {
	case id.Kind == "Namespace", id.Group == "rbac.authorization.k8s.io":
		return false
	case id.Kind == "DaemonSet", id.GroupKind() == index.Application, id.GroupKind() == index.ApplicationSet:
		return true
	}
	return id.Namespace == "" || id.Namespace == "kube-system" || id.Namespace == argoNamespace
}

// without delegates a unit, and removes its objects except for namespaces. That is not possible if others wait for
// a generated Application, because the run applies only its ApplicationSet, or for one that has a sync window.
func (p Plan) without(objects []manifests.Object, o order.Options, unit string) (_ []manifests.Object, _ order.Options, possible bool) {
	at := slices.IndexFunc(o.Units, func(u manifests.Unit) bool { return u.Name == unit })
	if at < 0 {
		return nil, o, false
	}
	definition := o.Units[at].Definition
	awaited := slices.ContainsFunc(o.Units, func(u manifests.Unit) bool {
		return slices.ContainsFunc(u.After, func(d manifests.Dependency) bool { return d.Unit == unit })
	})
	hasWindow := slices.ContainsFunc(p.handovers(), func(h gitops.Handover) bool { return h.Unit == unit && h.HasWindow })
	if awaited && (hasWindow || definition.GroupKind() != index.Application) {
		return nil, o, false
	}
	o.Units = slices.Clone(o.Units)
	o.Units[at].LeftToArgoCD = true
	var fewer []manifests.Object
	for _, each := range objects {
		switch id := each.ID(); {
		case id == definition:
			possible = true
			fewer = append(fewer, withRules(each, func(r *manifests.Rules) { r.HealthIgnored = !awaited }))
		case each.Origin.Unit != unit, id.Kind == "Namespace":
			fewer = append(fewer, each)
		}
	}
	return fewer, o, possible
}

// ToVerify returns the objects for a verification. The hooks of an Application that Argo CD may have applied can
// be missing, because it gives some of them other names.
func (p Plan) ToVerify() []manifests.Object {
	units := p.unrepeatable()
	if len(units) == 0 {
		return p.Objects
	}
	objects := slices.Clone(p.Objects)
	for i, o := range objects {
		if o.EffectiveRules().Hook != nil && slices.Contains(units, o.Origin.Unit) {
			objects[i] = withRules(o, func(r *manifests.Rules) { r.Optional = true })
		}
	}
	return objects
}
