package schedules

import (
	"testing"
	"time"
)

// TestRounds checks that 200 clusters, of which 20 are rebuilt at a time, are all ready in time.
func TestRounds(t *testing.T) {
	const takes = 10 * time.Minute
	for name, test := range map[string]struct {
		number, plans int
		concurrency   int32
		maxActive     int
		want          time.Duration
	}{
		"alone":              {0, 1, 20, 0, 0},
		"all at once":        {0, 20, 20, 0, 0},
		"first of two":       {19, 21, 20, 0, takes},
		"last of two":        {20, 21, 20, 0, 0},
		"first of ten":       {0, 200, 20, 0, 9 * takes},
		"last of ten":        {199, 200, 20, 0, 0},
		"one by one":         {0, 3, 1, 0, 2 * takes},
		"without a limit":    {0, 3, 0, 0, 0},
		"more than in a day": {0, 5000, 1, 0, maxExpected},
		"of the controller":  {0, 20, 20, 5, 3 * takes},
		"the schedule's own": {0, 20, 2, 5, 9 * takes},
	} {
		if got := Behind(Rounds(test.number, test.plans, test.concurrency, test.maxActive), takes); got != test.want {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
}
