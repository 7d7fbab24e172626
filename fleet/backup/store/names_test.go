package store

import (
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

var start = time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)

func entry(after time.Duration, source types.UID) Entry {
	e, _ := parseName(nameOf(start.Add(after), source))
	return e
}

func TestExpired(t *testing.T) {
	const s, h, day = time.Second, time.Hour, 24 * time.Hour
	for name, test := range map[string]struct {
		all, want []time.Duration
		added     time.Duration
		newest    int
	}{
		"the newest stay":           {all: []time.Duration{0, s, 2 * s, 3 * s}, added: 3 * s, newest: 2, want: []time.Duration{0, s}},
		"fewer than the limit":      {all: []time.Duration{0, s}, added: s, newest: 100},
		"the last of an hour stays": {all: []time.Duration{0, h - s, h, h + s}, added: h + s, newest: 1, want: []time.Duration{0, h}},
		"after a long pause":        {all: []time.Duration{0, h, 400 * day}, added: 400 * day, newest: 1},
		"the clock was set back":    {all: []time.Duration{0, s, 2 * s}, added: 0, newest: 1},
		"names from the future":     {all: []time.Duration{0, s, 400 * day, 401 * day}, added: s, newest: 2},
	} {
		var all []Entry
		for _, after := range test.all {
			all = append(all, entry(after, "a"), entry(after, "b"))
		}
		var got []time.Duration
		for _, e := range expired(all, entry(test.added, "a"), test.newest) {
			got = append(got, e.TakenAt.Sub(start))
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: deletes %v, want %v", name, got, test.want)
		}
	}
}

// TestFortyDaysOfBackups prunes after each backup, as --watch does.
func TestFortyDaysOfBackups(t *testing.T) {
	var kept []Entry
	for after := time.Duration(0); after < 40*24*time.Hour; after += 20 * time.Minute {
		added := entry(after, "a")
		kept = append(kept, added)
		old := expired(kept, added, 3)
		kept = slices.DeleteFunc(kept, func(e Entry) bool { return slices.Contains(old, e) })
	}
	// Three in the last hour, one in each other hour of the last day, and one on each day before.
	if len(kept) != 3+23+29 || kept[0].Name != "20200111T234000.000Z-a.age" || kept[29].Name != "20200209T004000.000Z-a.age" {
		t.Errorf("%d stay: %v", len(kept), kept)
	}
}

func TestMisnamed(t *testing.T) {
	at := time.Unix(1e9, 0)
	for address, want := range map[string]bool{
		"s3://bucket/" + nameOf(at, "a"): false, "renamed.age": false, "dir/" + nameOf(at.Add(time.Hour), "a"): true, nameOf(at, "b"): true,
	} {
		if got := Misnamed(address, at, "a"); got != want {
			t.Errorf("%s: %t, want %t", address, got, want)
		}
	}
}
