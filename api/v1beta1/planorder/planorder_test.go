package planorder

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// graphOf reads edges such as "a>b", which means that a waits for b.
func graphOf(edges string) Graph {
	g := Graph{}
	for edge := range strings.FieldsSeq(edges) {
		plan, before, _ := strings.Cut(edge, ">")
		g[plan] = append(g[plan], v1beta1.PlanReference{Name: before})
	}
	return g
}

func TestOrderAndCycles(t *testing.T) {
	for edges, want := range map[string]string{
		"":                "[a b c d]",
		"a>b b>c":         "[c d b a]",
		"a>b a>c b>d c>d": "[d b c a]",
		"a>missing":       "[b c d a]",
		"c>d d>c":         "no cycle for a",
		"a>b b>c c>b":     "b waits for c waits for b.",
		"a>a":             "a waits for a.",
	} {
		g, plans := graphOf(edges), []string{"a", "b", "c", "d"}
		slices.SortStableFunc(plans, g.Compare())
		got := fmt.Sprint(plans, " no cycle for a")
		if err := g.Cycle("a"); err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%q: got %s, want %s", edges, got, want)
		}
	}
}
