package gitops

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/products"
)

// delegate leaves those definitions to Flux whose input a controller creates on the cluster, such as
// the Secret of an ExternalSecret. Their rendering would depend on more than the commit.
func (d *driver) delegate(ctx context.Context) {
	objects := make([]manifests.Object, 0, len(d.state.objects))
	for _, e := range d.state.objects {
		objects = append(objects, e.object)
	}
	made := products.Of(objects, nil)
	for id, a := range d.attempt {
		if a.waiting == nil {
			d.warnOfOptionalInputs(id, a, made)
			continue
		}
		input, def := a.waiting.Needs, d.state.objects[id].object
		t, byFlux := d.tool(id.GroupKind()).(fluxTool)
		maker, ok := made.Maker(input)
		// Refloat applies a state path itself, so it needs the variables of that.
		if !ok || !byFlux || slices.ContainsFunc(d.paths, func(u manifests.Unit) bool { return syncs(u.Name)(def) }) {
			continue
		}
		outline, err := t.Outline(ctx, def, d.state)
		if err != nil && !errors.As(err, new(*notYetError)) && !errors.As(err, new(*skippedError)) {
			a.waiting, a.fault = nil, err
			continue
		}
		a.delegated = new(flux.Delegated(def, input))
		a.delegated.Outline = outline
		a.waiting = &notYetError{Theirs: true, Err: fmt.Errorf("%s: %s is left to Flux, because it needs %s, which %s creates on the cluster", a.origin, unitName(id), input, maker)}
	}
}

func (d *driver) warnOfOptionalInputs(id manifests.ID, a *attempt, made *products.Index) {
	t, ok := d.tool(id.GroupKind()).(fluxTool)
	if !ok || !a.made() || t.read[id] == nil {
		return
	}
	for input, found := range t.read[id].objects {
		if maker, ok := made.Maker(input); ok && found.object == nil {
			d.warn(fmt.Sprintf("%s: %s is rendered without the optional %s, which %s creates later. If Flux then changes the objects, the verification fails; make the reference required",
				a.origin, unitName(id), input, maker))
		}
	}
}

// mayDeclare reports whether a unit that is left to Flux has the definition of a unit, or further
// Kustomizations, whose content is unknown.
func (d *driver) mayDeclare(unit string) bool {
	declares := func(id manifests.ID) bool { return id.Kind == "Kustomization" || unitName(id) == unit }
	for _, a := range d.attempt {
		if a.delegated != nil && slices.ContainsFunc(a.delegated.Outline, declares) {
			return true
		}
	}
	return false
}

// namespacesOf returns the bare namespaces of a unit that is left to Flux, because other units may use them.
func namespacesOf(u manifests.Unit) (all []manifests.Object) {
	for _, id := range u.Outline {
		if id.GroupKind().String() == "Namespace" && !strings.Contains(id.Name, "$") {
			all = append(all, manifests.Object{
				Unstructured: &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": id.Kind, "metadata": map[string]any{"name": id.Name}}},
				Origin:       manifests.Origin{Unit: u.Name, File: u.Origin.File, Line: u.Origin.Line},
			})
		}
	}
	return all
}

// awaited reports whether Refloat applies a definition although only the Flux Operator installs its
// kind. It could not wait for the unit otherwise.
func (d *driver) awaited(id manifests.ID) bool {
	a := d.attempt[id]
	return a != nil && a.delegated != nil && d.operated(id.GroupKind())
}
