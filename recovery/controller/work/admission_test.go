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
		"all fit":                           {"a 1 manual 50, a 2 manual 25", "1 2"},
		"older runs first":                  {"a 2 manual 30, a 3 manual 30, a 1 manual 30", "2 3"},
		"a failover passes everything":      {"a has manual 100, a 1 manual 1, a 2 outage 50", "2"},
		"users before schedules":            {"a has manual 40, a 1 drill 30, a 2 scheduled 30, a 3 manual 30", "3"},
		"a morning leaves a quarter":        {"a 1 scheduled 25, a 2 scheduled 25, a 3 scheduled 25, a 4 scheduled 25", "1 2 3"},
		"so do the runs of users":           {"a 1 manual 25, a 2 manual 25, a 3 manual 25, a 4 manual 25", "1 2 3"},
		"another namespace gets that":       {"a has scheduled 75, a 1 scheduled 25, b 2 scheduled 25", "2"},
		"also from users":                   {"a has manual 75, a 1 manual 25, b 2 scheduled 25", "2"},
		"its users get all of it":           {"a has manual 75, b 1 manual 10, b 2 manual 15", "1 2"},
		"drills leave it, too":              {"a 1 drill 25, a 2 drill 25, a 3 drill 25, a 4 drill 25", "1 2 3"},
		"a morning does not starve a user":  {"a has scheduled 65, b has manual 5, b 1 manual 25, a 2 scheduled 1", "1"},
		"nor a smaller morning":             {"a has scheduled 65, b has scheduled 5, b 1 scheduled 10, a 2 scheduled 1, a 3 manual 1", "3"},
		"an equal share need not wait":      {"a has scheduled 40, b has scheduled 20, b 1 scheduled 20, a 2 scheduled 1", "2"},
		"a user gets it beside a failover":  {"a has outage 75, a 1 manual 25", "1"},
		"a user gets it in a morning":       {"a has scheduled 75, a 1 scheduled 25, a 2 manual 25", "2"},
		"a full budget admits nothing":      {"a has manual 50, b has manual 50, c 1 manual 1", ""},
		"namespaces take turns":             {"a 1 manual 35, a 2 manual 35, b 3 manual 35", "1 3"},
		"small ones do not starve a large":  {"a has manual 60, a 1 manual 50, a 2 manual 1", ""},
		"nor the first of a namespace":      {"a has manual 60, b 1 manual 50, a 2 manual 1", ""},
		"a second large one stops no other": {"a has scheduled 30, b has scheduled 5, b 1 scheduled 50, a 2 scheduled 1", "2"},
		"a large one leaves room":           {"a has scheduled 50, a 1 scheduled 10, a 2 scheduled 10", "1 2"},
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
