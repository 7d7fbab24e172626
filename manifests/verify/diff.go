package verify

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/internal/sortedmap"
)

// difference is a path with different values in two objects.
type difference struct {
	path       []string
	want, have any
	// wantAbsent and haveAbsent are true if the path does not exist on that side.
	wantAbsent, haveAbsent bool
	// manager is who set the live value, and time is when, if this is recorded.
	manager string
	time    time.Time
	// addition is true for a value that was added to a guarded field.
	addition bool
	// hidden values are not shown.
	hidden bool
}

// maxDifferences limits the differences that are shown for one object. mostDifferences limits
// those that are collected for one object in a listing.
const (
	maxDifferences  = 5
	mostDifferences = 200
)

// diff returns the differences between want and have, sorted by path, at most maxDifferences.
// It skips ignored paths.
func diff(want, have any, ignored ignores) []difference {
	d := differ{ignored: ignored}
	d.walk(nil, want, have)
	return d.found
}

type differ struct {
	found   []difference
	ignored ignores
	// used collects the rules that ignored a difference.
	used uses
	// subset compares only the fields of want. lenient also allows have to lack empty fields.
	subset, lenient bool
	// most limits the collected differences. 0 means maxDifferences.
	most int
}

// full reports whether the limit is reached.
func (d *differ) full() bool { return len(d.found) >= cmp.Or(d.most, maxDifferences) }

// walk uses the spare capacity of path as a stack, because a copy for each field would be as large as the objects.
func (d *differ) walk(path []string, want, have any) {
	if d.full() {
		return
	}
	if rule := d.ignored.match(path); rule != nil {
		if !reflect.DeepEqual(want, have) {
			d.used.add(rule.reason, path)
		}
		return
	}
	switch w := want.(type) {
	case map[string]any:
		if h, ok := have.(map[string]any); ok {
			d.maps(path, w, h)
			return
		}
	case []any:
		if h, ok := have.([]any); ok {
			d.lists(path, w, h)
			return
		}
	}
	if !equal(want, have) {
		d.found = append(d.found, difference{path: slices.Clone(path), want: want, have: have})
	}
}

func (d *differ) maps(path []string, want, have map[string]any) {
	path = slices.Grow(path, 1)
	for k, wanted := range sortedmap.All(want) {
		below := append(path, k) //nolint:gocritic // path is a stack
		if v, ok := have[k]; ok {
			d.walk(below, wanted, v)
		} else if !d.lenient || !empty(wanted) {
			d.missing(difference{path: below, want: wanted, haveAbsent: true})
		}
	}
	if d.subset {
		return
	}
	for k, value := range sortedmap.All(have) {
		if _, ok := want[k]; !ok {
			d.missing(difference{path: append(path, k), have: value, wantAbsent: true})
		}
	}
}

func (d *differ) lists(path []string, want, have []any) {
	for i := range max(len(want), len(have)) {
		below := atIndex(path, i)
		switch {
		case i >= len(have):
			d.missing(difference{path: below, want: want[i], haveAbsent: true})
		case i >= len(want):
			d.missing(difference{path: below, have: have[i], wantAbsent: true})
		default:
			d.walk(below, want[i], have[i])
		}
	}
}

func (d *differ) missing(found difference) {
	if d.full() {
		return
	}
	if rule := d.ignored.match(found.path); rule != nil {
		d.used.add(rule.reason, found.path)
		return
	}
	found.path = slices.Clone(found.path)
	d.found = append(d.found, found)
}

// equal compares two values. It compares numbers by value, because decoders return different
// types.
func equal(a, b any) bool {
	x, isInt := a.(int64)
	y, areInts := b.(int64)
	if isInt && areInts {
		return x == y // a float64 would round large numbers
	}
	if x, ok := number(a); ok {
		y, ok := number(b)
		return ok && x == y
	}
	return reflect.DeepEqual(a, b)
}

func number(v any) (float64, bool) {
	switch n := v.(type) {
	case int:
		return float64(n), true
	case int64:
		return float64(n), true
	case float64:
		return n, true
	}
	return 0, false
}

// empty reports whether a value is empty. The API server can drop such values.
func empty(v any) bool {
	switch e := v.(type) {
	case nil:
		return true
	case map[string]any:
		for _, below := range e {
			if !empty(below) {
				return false
			}
		}
		return true
	case []any:
		return len(e) == 0
	case string:
		return e == ""
	case bool:
		return !e
	}
	n, ok := number(v)
	return ok && n == 0
}
