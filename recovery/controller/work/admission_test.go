package work

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestAdmit(t *testing.T) {
	ranks := map[string]Rank{"outage": Outage, "manual": Manual, "scheduled": Scheduled, "drill": ScheduledDrill}
	// Each demand is "namespace name rank bytes", in the order of their start. Those with the name "has" were admitted.
	for name, test := range map[string]struct{ demands, want string }{
		"all fit":                          {"a 1 manual 50, a 2 manual 50", "1 2"},
		"older runs first":                 {"a 2 manual 50, a 3 manual 50, a 1 manual 50", "2 3"},
		"a failover passes everything":     {"a has manual 100, a 1 manual 1, a 2 outage 50", "2"},
		"users before schedules":           {"a has manual 40, a 1 drill 30, a 2 scheduled 30, a 3 manual 30", "3"},
		"a morning leaves a quarter":       {"a 1 scheduled 25, a 2 scheduled 25, a 3 scheduled 25, a 4 scheduled 25", "1 2 3"},
		"another namespace gets that":      {"a has scheduled 75, a 1 scheduled 25, b 2 scheduled 25", "2"},
		"and so does a user":               {"a has scheduled 75, a 1 scheduled 25, a 2 manual 25", "2"},
		"namespaces take turns":            {"a 1 manual 30, a 2 manual 30, a 3 manual 30, b 4 manual 30", "1 2 4"},
		"small ones do not starve a large": {"a has manual 60, a 1 manual 50, a 2 manual 1", ""},
		"a large one leaves room":          {"a has scheduled 50, a 1 scheduled 10, a 2 scheduled 10", "1 2"},
	} {
		var all []*demand
		for i, text := range strings.Split(test.demands, ",") {
			d, rank := &demand{started: time.Unix(int64(i), 0)}, ""
			if _, err := fmt.Sscan(text, &d.run.Namespace, &d.run.Name, &rank, &d.bytes); err != nil {
				t.Fatal(err)
			}
			d.rank, d.admitted = ranks[rank], d.run.Name == "has"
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
