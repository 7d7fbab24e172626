package point

import (
	"slices"
	"testing"
	"time"
)

func TestPointsOfAnAttack(t *testing.T) {
	day := func(n int) time.Time { return time.Date(2026, 3, n, 0, 0, 0, 0, time.UTC) }
	entries := []Entry{
		{Name: "released", Time: day(6)},
		{Name: "clean", Time: day(5), compromisedSince: day(3)},
		{Name: "attacker", Time: day(4)},
		{Name: "good", Time: day(2)},
		{Name: "old", Time: day(1)},
	}
	markSuspects(entries)
	named := Query{
		Name: "attacker"}
	for name, test := range map[string]struct {
		q    Query
		want []string
	}{
		"after the release":        {Query{}, []string{"released", "clean", "good", "old"}},
		"by name":                  {named, []string{"attacker"}},
		"while the plan is marked": {Query{CompromisedSince: day(3)}, []string{"clean", "good", "old"}},
		"it began earlier":         {Query{CompromisedSince: day(2)}, []string{"old"}},
		"by name, while marked":    {Query{PointSelector: named.PointSelector, CompromisedSince: day(3)}, nil},
	} {
		var got []string
		for _, e := range test.q.Candidates(entries) {
			got = append(got, e.Name)
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}
