package argocd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
)

// place sets the namespace of an object. Objects without one get that of the destination.
// Cluster-scoped objects get none.
func (x *expansion) place(o manifests.Object) {
	namespaced, known := x.options.Scope(o.GroupKind())
	switch {
	case known && !namespaced:
		o.SetNamespace("")
	case o.GetNamespace() == "":
		o.SetNamespace(x.app.Spec.Destination.Namespace)
	}
}

// finish adds rules and tracking marks to the rendered objects, as Argo CD would.
func (x *expansion) finish() error {
	differences, err := x.differences()
	if err != nil {
		return err
	}
	policy := x.app.Spec.SyncPolicy
	for i := range x.objects {
		o := &x.objects[i]
		o.Origin.Unit = x.unit
		rules, warnings := RulesOf(*o)
		x.warnings = append(x.warnings, manifests.Warnings(warnings...)...)
		if rules == nil {
			rules = &manifests.Rules{}
		}
		if rules.Write == manifests.WriteCreate && appliesServerSide(x.object, *o) {
			rules.Write = manifests.WriteApply // after a create, Argo CD could not remove a field
		}
		rules.Manager, rules.SelfHealed = Manager, policy.automatic() && policy.Automated.SelfHeal
		rules.ClientSide = KeepsLastApplied(x.object, *o)
		var known []manifests.IgnoredFields // fields that differ in each rendering
		if o.Rules != nil {
			known = o.Rules.Ignore
		}
		o.Rules = rules
		x.track(*o)
		x.leaveToUser(*o)
		NameHook(*o, rules, cmp.Or(x.revisions...))
		if o.GetName() == "" && rules.Write != manifests.WriteNever {
			return fmt.Errorf("%s at %s has no name: only hooks can use generateName", o.GetKind(), o.Origin)
		}
		if why := x.settings.ignores(*o, x.app.Spec.Destination); why != "" && rules.Write != manifests.WriteNever {
			rules.Write = manifests.WriteNever
			x.warn("%s is skipped, because %s", o.ID(), why)
		}
		if !rules.HealthIgnored {
			rules.Health = x.settings.Health(o.GroupKind())
		}
		rules.Ignore = slices.Concat(known, x.settings.Ignored(o.ID()), ignored(differences, o.ID()))
	}
	advance(x.objects)
	x.warnOfManualSync()
	return nil
}

// advance moves namespaces and CRDs to the wave of the first object that needs them, as Argo CD does.
func advance(objects []manifests.Object) {
	namespaces, kinds := map[string]*manifests.Rules{}, map[schema.GroupKind]*manifests.Rules{}
	for _, o := range objects {
		switch o.GroupKind() {
		case index.Namespace:
			namespaces[o.GetName()] = o.Rules
		case index.CRD:
			kinds[manifests.ReadCRD(o.Object).Kind] = o.Rules
		}
	}
	for _, o := range objects {
		for _, needed := range []*manifests.Rules{namespaces[o.GetNamespace()], kinds[o.GroupKind()]} {
			r := o.Rules
			beforeNeeded := needed != nil && cmp.Or(cmp.Compare(r.Phase, needed.Phase), cmp.Compare(r.Wave, needed.Wave)) < 0
			if beforeNeeded && r.Write != manifests.WriteNever {
				needed.Phase, needed.Wave = r.Phase, r.Wave
			}
		}
	}
}

// track marks an object as Argo CD does, so that Argo CD changes nothing. As in Argo CD, the mark
// of a cluster-scoped object contains the namespace of the destination, and CRDs have no mark.
func (x *expansion) track(o manifests.Object) {
	id := o.ID()
	if id.GroupKind() == index.CRD {
		return
	}
	method, name := x.settings.TrackingMethod, x.instance()
	if method == trackLabel || method == trackBoth {
		value := strings.TrimRight(short(name, 63), "-_.")
		render.SetMetadata(o, map[string]string{x.settings.InstanceLabel(): value}, nil)
	}
	if method == trackLabel {
		return
	}
	ns := cmp.Or(id.Namespace, x.app.Spec.Destination.Namespace)
	annotations := map[string]string{annotationTracking: fmt.Sprintf("%s:%s/%s:%s/%s", name, id.Group, id.Kind, ns, o.GetName())}
	if x.settings.InstallationID != "" {
		annotations[annotationInstallation] = x.settings.InstallationID
	}
	render.SetMetadata(o, nil, annotations)
}

// differences returns the checked ignoreDifferences of the Application.
func (x *expansion) differences() ([]ignoreRule, error) {
	var all []ignoreRule
	for i, d := range x.app.Spec.IgnoreDifferences {
		rule, err := newIgnoreRule(d, fmt.Sprintf("spec.ignoreDifferences[%d] of %s (%s)", i, x.unit, x.object.Origin), x.object.Origin)
		if err != nil {
			return nil, fmt.Errorf("spec.ignoreDifferences[%d]: %w", i, err)
		}
		all = append(all, rule)
	}
	return all, nil
}

// ignoreRule is one entry of ignoreDifferences.
type ignoreRule struct {
	group, kind     func(string) bool
	name, namespace string
	fields          manifests.IgnoredFields
}

func newIgnoreRule(d differenceOf, from string, at manifests.Origin) (ignoreRule, error) {
	r := ignoreRule{name: d.Name, namespace: d.Namespace, fields: manifests.IgnoredFields{
		From: from, At: at, Pointers: d.JSONPointers, JQ: d.JQPathExpressions, Managers: d.ManagedFieldsManagers,
	}}
	var err error
	if r.group, err = compileGlob(d.Group, globOptions{braces: true}); err != nil {
		return r, fmt.Errorf("group: %w", err)
	}
	if r.kind, err = compileGlob(d.Kind, globOptions{braces: true}); err != nil {
		return r, fmt.Errorf("kind: %w", err)
	}
	return r, nil
}

func (r ignoreRule) matches(id manifests.ID) bool {
	return r.group(id.Group) && r.kind(id.Kind) && (r.name == "" || r.name == id.Name) &&
		(r.namespace == "" || r.namespace == id.Namespace)
}

// ignored returns the fields of an object that the rules exclude.
func ignored(rules []ignoreRule, id manifests.ID) []manifests.IgnoredFields {
	var all []manifests.IgnoredFields
	for _, r := range rules {
		if r.matches(id) {
			all = append(all, r.fields)
		}
	}
	return slices.Clip(all)
}
