package loss

import (
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// losingMistakes returns the mistakes because of which the next cluster lacks something that this one has.
func losingMistakes(objects []manifests.Object, kept []manifests.ID) map[manifests.ID]kinds.Found {
	found := map[manifests.ID]kinds.Found{}
	for _, m := range kinds.MistakesIn(objects, kept...) {
		if m.Rule == kinds.KeptButNotFound || m.Rule == kinds.GeneratedValue {
			found[m.ID] = m
		}
	}
	return found
}

// generator returns the owner of a Secret that would generate another value; nil if there is none.
func (j *judge) generator(l *verify.Live) *verify.Live {
	for _, o := range l.Owners {
		id := manifests.ID{Group: schema.FromAPIVersionAndKind(o.APIVersion, o.Kind).Group, Kind: o.Kind, Namespace: l.ID.Namespace, Name: o.Name}
		if l.ID.Kind == "Secret" && j.mistakes[id].Rule == kinds.GeneratedValue {
			return j.byID[id]
		}
	}
	return nil
}

// filledIn reports whether a generator has added values to a Secret of the repository.
func (j *judge) filledIn(l *verify.Live) bool {
	if l.ID.Kind != "Secret" || j.mistakes[l.ID].Rule != kinds.GeneratedValue {
		return false
	}
	manifest := j.inCommit[l.ID].Object // only a manifest has a mistake
	given := len(nested.Map(manifest, "data")) + len(nested.Map(manifest, "stringData"))
	return given == 0 || l.Object != nil && len(nested.Map(l.Object.Object, "data")) > given
}

func (j *judge) generatedClass(l *verify.Live) (Class, string) {
	owner := j.generator(l)
	class, reason := j.orDisposable(owner, owner.ID.String()+" "+withFix(j.mistakes[owner.ID]))
	if class == Disposable {
		return class, reason
	}
	return j.orDisposable(l, reason)
}

func withFix(m kinds.Found) string { return m.Message + ". " + strings.TrimSuffix(m.Fix, ".") }

// unfound returns why the next cluster would not use the external resource that an object keeps; empty if it would.
func (j *judge) unfound(l *verify.Live, kind *kinds.ExternalKind) string {
	var manifest map[string]any
	where := "what creates the object"
	if o, rendered := j.inCommit[l.ID]; rendered {
		manifest, where = o.Object, o.Origin.String()
	}
	if field := kind.Unfound(l.Object, manifest); field != "" {
		return "its external resource is kept, but the next cluster would create another; commit this to " + where + ": " + bounded(field)
	}
	if m := j.mistakes[l.ID]; m.Rule == kinds.KeptButNotFound && !kind.FoundByID { // the live object knows better
		return "it " + withFix(m)
	}
	return ""
}
