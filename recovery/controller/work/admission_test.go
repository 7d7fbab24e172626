package work

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestAdmit(t *testing.T) {
	// Each demand is "name bytes", in the order of their start. Those with the name "has" were admitted.
	for name, test := range map[string]struct{ demands, want string }{
		"all fit":                          {"a 50, b 50", "a b"},
		"older runs first":                 {"b 40, c 40, a 40", "b c"},
		"an outage passes everything":      {"has 100, a 1, outage 50", "outage"},
		"an outage counts":                 {"a 30, b 30, outage 50", "a outage"},
		"a full budget admits nothing":     {"has 50, has 50, a 1", ""},
		"small ones do not starve a large": {"has 60, a 50, b 1", ""},
	} {
		var all []*demand
		for i, text := range strings.Split(test.demands, ",") {
			d := &demand{started: time.Unix(int64(i), 0)}
			if _, err := fmt.Sscan(text, &d.run.Name, &d.bytes); err != nil {
				t.Fatal(err)
			}
			d.outage, d.admitted = d.run.Name == "outage", d.run.Name == "has"
			all = append(all, d)
		}
		var got []string
		for _, d := range admit(all, 100) {
			got = append(got, d.run.Name)
		}
		if slices.Sort(got); strings.Join(got, " ") != test.want {
			t.Errorf("%s: %v are admitted, want %s", name, got, test.want)
		}
	}
}
