package gitops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// delegate leaves those definitions to Flux whose input a controller creates on the cluster, such as
// the Secret of an ExternalSecret. Their rendering would depend on more than the commit.
func (d *driver) delegate(ctx context.Context) error {
	made := generated.Of(d.state.all(), nil)
	for id, a := range d.attempt {
		if !flux.Defines(id.GroupKind()) {
			continue
		}
		input, def := lateInput(a, made), d.state.objects[id].object
		switch maker, ok := made.Maker(input); {
		case !ok:
		case a.made():
			d.warn(fmt.Sprintf("%s: %s is rendered without the optional %s, which %s creates later. "+
				"If Flux then changes the objects, the verification fails; make the reference required",
				a.origin, unitName(id), input, maker))
		case slices.ContainsFunc(d.paths, func(u manifests.Unit) bool { return syncs(u.Name)(def) }):
			// Refloat applies a state path itself, so it needs the variables of that.
		default:
			outline, err := d.flux.Outline(ctx, def, d.state)
			if helm.Temporary(err) || ctx.Err() != nil {
				return cmp.Or(context.Cause(ctx), withMirrors(err))
			}
			a.leave(def, input, maker, outline, err)
		}
	}
	return nil
}

// lateInput returns the Secret or ConfigMap that a definition lacks; zero if there is none. An optional
// one counts only if a controller creates it.
func lateInput(a *attempt, made *generated.Index) manifests.ID {
	if a.waiting != nil {
		return a.waiting.Needs
	}
	if a.made() || errors.Is(a.fault, envsubst.ErrUnset) {
		for _, id := range slices.SortedFunc(maps.Keys(a.read.objects), manifests.ID.Compare) {
			if _, ok := made.Maker(id); ok && a.read.objects[id].object == nil {
				return id
			}
		}
	}
	return manifests.ID{}
}

// namespacesOf returns the bare namespaces of a unit that is left to Flux, because other units may use them.
func namespacesOf(u manifests.Unit) (all []manifests.Object) {
	for _, id := range u.Outline {
		if id.GroupKind() == index.Namespace && !strings.Contains(id.Name, "$") {
			all = append(all, manifests.Object{
				Unstructured: render.NewNamespace(id.Name),
				Origin:       u.Origin.In(u.Name),
			})
		}
	}
	return all
}
