package argocd

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// RulesOf returns the rules from the annotations of one object; nil if there are none. It is used
// for objects of Applications and for those in state paths, which are often written for Argo CD
// too.
func RulesOf(o manifests.Object) (*manifests.Rules, []string) {
	if o.Unstructured == nil {
		return nil, nil
	}
	r := &reading{object: o, annotations: o.GetAnnotations()}
	r.wave()
	r.hook()
	r.syncOptions()
	if strings.EqualFold(r.annotations[annotationIgnoreHealth], "true") || isDefinition(o.ID()) {
		r.rules.HealthIgnored = true
	}
	if reflect.DeepEqual(r.rules, manifests.Rules{}) {
		return nil, r.warnings
	}
	return &r.rules, r.warnings
}

// isDefinition reports whether the object declares a unit. Refloat checks each object of that unit
// itself, so it does not wait until Argo CD reports the definition as healthy.
func isDefinition(id manifests.ID) bool {
	return id.Group == Group && (id.Kind == KindApplication || id.Kind == KindApplicationSet)
}

// reading is the state of one call of RulesOf.
type reading struct {
	object      manifests.Object
	annotations map[string]string
	rules       manifests.Rules
	warnings    []string
}

func (r *reading) warn(format string, args ...any) {
	r.warnings = append(r.warnings, where(r.object)+": "+fmt.Sprintf(format, args...))
}

// where returns the object and its location for messages.
func where(o manifests.Object) string { return o.Origin.Describe(o.ID().String()) }

// wave reads the sync wave, or the weight of a Helm hook. Argo CD also reads the weight of objects
// that are not hooks.
func (r *reading) wave() {
	for _, name := range []string{annotationWave, annotationHelmWeight} {
		text, ok := r.annotations[name]
		if !ok {
			continue
		}
		n, err := strconv.Atoi(text)
		if err == nil {
			r.rules.Wave = n
			return
		}
		r.warn("annotation %s is not a whole number and is ignored: %q", name, cut(text))
	}
}

// cut shortens a quote from a repository.
func cut(s string) string {
	const most = 60
	return words.Shorten(s, most)
}
