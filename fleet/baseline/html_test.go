package baseline

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/manifests/verify"
)

func TestComparisonPages(t *testing.T) {
	const hostile = "<script>"
	var pair, fleet strings.Builder
	d := verify.Difference{ID: hostile, Fields: []verify.Field{{Path: "data.k", A: hostile}}}
	p := &verify.Pair{Differences: slices.Repeat([]verify.Difference{d}, mostRows+3), Allowed: []verify.Difference{{OnlyIn: "eu", Reason: "by design"}}}
	if err := WritePairHTML(&pair, p, time.Time{}); err != nil {
		t.Fatal(err)
	}
	r := &Report{Result: Unknown, Clusters: []Cluster{
		{Plan: "eu", Changes: []Deviation{{ID: hostile, Fields: []verify.Change{{Path: "data.token"}}}}}, {Plan: "us", Error: "not running"},
	}}
	if err := WriteHTML(&fleet, r, time.Time{}); err != nil {
		t.Fatal(err)
	}
	for page, wanted := range map[string][]string{
		pair.String(): {"Different", "only in eu", "by design", "3 more are not shown"}, fleet.String(): {"Unknown", "not running", "values not shown"},
	} {
		for _, want := range append(wanted, "&lt;script&gt;") {
			if !strings.Contains(page, want) || strings.Contains(page, hostile) {
				t.Errorf("the page lacks %q, or is not escaped", want)
			}
		}
	}
}
