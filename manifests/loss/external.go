package loss

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// holdsOutside returns the external resource type of a kind if it can contain data, or nil.
func holdsOutside(gk schema.GroupKind, categories []string) *kinds.ExternalKind {
	if kind := kinds.ExternalOf(gk, categories); kind != nil && kind.HoldsData() {
		return kind
	}
	return nil
}

// externalResources returns items for the data of external resources. It includes objects in Git, because
// a drain deletes a database with its object, and the repository only recreates an empty one.
func (j *judge) externalResources() []Item {
	var out []Item
	for i := range j.Live {
		l := &j.Live[i]
		kind := holdsOutside(l.ID.GroupKind(), l.Categories)
		if kind == nil || l.Object == nil {
			continue
		}
		item := Item{What: Data, ID: l.ID, By: last(l.Writers), Outside: string(kind.Type)}
		stays := kind.Stays(l.Object, j.namespaceAnnotations(l))
		item.Class, item.Reason = j.orDisposable(l, "the drain deletes its external resource with all data (to keep it, set "+kind.Keep+")")
		if stays == "" && kind.IsIdentity() && item.Class == Lost && !j.WaivesData(l.ID) && len(l.Owners) == 0 { // else it would keep its owner
			stays = "it is an identity"
		}
		switch {
		case stays != "" && item.Class == Lost && j.unfound(l, kind) != "":
			item.Reason = j.unfound(l, kind)
		case stays != "":
			item.Class, item.Reason = Retained, stays+": its external resource is kept and may cost money"
		case l.Deleting:
			item.Class, item.Reason = Derived, "it is already being deleted"
		case j.Undrained:
			item.Class, item.Reason = Retained, "the plan skips the drain: its external resource is kept and may cost money"
		}
		out = append(out, item)
	}
	return out
}

func (j *judge) namespaceAnnotations(l *verify.Live) map[string]string {
	if ns := j.byID[manifests.ID{Kind: "Namespace", Name: l.ID.Namespace}]; ns != nil {
		return ns.Annotations
	}
	return nil
}

// WaivesData reports whether a waiver allows the loss of an object's data.
func (r Rules) WaivesData(id manifests.ID) bool {
	for _, w := range r.Waivers {
		if r.Now.Before(w.Until) && w.covers(Item{What: Data, ID: id}) {
			return true
		}
	}
	return false
}
