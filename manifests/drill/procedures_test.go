package drill

import (
	"maps"
	"slices"
	"testing"

	"github.com/refloat-dev/refloat/manifests/kinds"
)

// TestProcedures checks that the products name all procedures, and no others.
func TestProcedures(t *testing.T) {
	named := kinds.Collect(func(p *kinds.Product) (names []string) {
		for _, e := range p.Kinds {
			if e.Drill != nil && e.Drill.Procedure != "" {
				names = append(names, e.Drill.Procedure)
			}
		}
		return names
	})
	slices.Sort(named)
	if got, want := slices.Compact(named), slices.Sorted(maps.Keys(procedures)); !slices.Equal(got, want) {
		t.Errorf("the products name %v, and there are %v", got, want)
	}
}
