package gitops

import (
	"fmt"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/products"
)

// delegate leaves those definitions to Flux whose input a controller creates on the cluster, such as
// the Secret of an ExternalSecret. Their rendering would depend on more than the commit.
func (d *driver) delegate() {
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
		input := a.waiting.Needs
		if maker, ok := made.LikelyMaker(input); ok {
			a.delegated = new(flux.Delegated(d.state.objects[id].object, input))
			a.waiting = &notYetError{Theirs: true, Err: fmt.Errorf("%s: %s is left to Flux, because it needs %s, which %s creates on the cluster", a.origin, unitName(id), input, maker)}
		}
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

// mayDeclare reports whether a Kustomization is left to Flux. It can contain further definitions.
func (d *driver) mayDeclare() bool {
	for id, a := range d.attempt {
		if a.delegated != nil && id.Kind == "Kustomization" {
			return true
		}
	}
	return false
}
