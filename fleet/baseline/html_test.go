package baseline

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/manifests/verify"
)

func TestPage(t *testing.T) {
	const hostile = "<script>"
	changed := Deviation{ID: hostile, Fields: []verify.Change{{Path: "data.token"}, {Path: "data.k", Live: hostile}}}
	r := &Report{Result: Unknown, Clusters: []Cluster{
		{Plan: "eu", Changes: slices.Repeat([]Deviation{changed}, mostRows+3), Allowed: []Deviation{{Reason: "by design"}}},
		{Plan: "us", Error: "not running"},
	}}
	var page strings.Builder
	if err := WriteHTML(&page, r, time.Time{}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"Unknown", "not running", "values not shown", "by design", "3 more are not shown", "&lt;script&gt;"} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	if strings.Contains(page.String(), hostile) {
		t.Error("the page is not escaped")
	}
}
