package hub

import (
	"slices"
	"strconv"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1/crds"
)

func TestEveryTypeOfTheAPIHasItsKind(t *testing.T) {
	definitions, err := crds.All()
	if err != nil {
		t.Fatal(err)
	}
	var accepted []string
	for _, d := range definitions {
		if d.Spec.Names.Kind != "RecoveryPlan" {
			continue
		}
		spec := d.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
		for _, value := range spec.Properties["hubs"].Items.Schema.Properties["type"].Enum {
			accepted = append(accepted, string(value.Raw))
		}
	}
	known := []string{`"Hook"`} // it has no API server, and so no kind
	for name := range kinds {
		known = append(known, strconv.Quote(string(name)))
	}
	slices.Sort(accepted)
	slices.Sort(known)
	if !slices.Equal(accepted, known) {
		t.Errorf("a plan can name the types %v, but kinds.go has %v; correct it or HubType, and run make generate", accepted, known)
	}
}
