package retired

import (
	"path"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
)

// Table is a list of rows. It does not change, so goroutines can share it.
type Table struct {
	rows    []Row
	checked time.Time
}

// Checked returns the day on which the table was last compared with its sources.
func (t *Table) Checked() time.Time { return t.checked }

// Stale reports whether the table was checked more than six months before now.
func (t *Table) Stale(now time.Time) bool { return now.After(t.checked.AddDate(0, 6, 0)) }

// Doubt returns why a row that says gone is not certain; empty if it is.
func (t *Table) Doubt(r Row, now time.Time) string {
	switch {
	case len(r.Sources) < 2:
		return "fewer than two reports confirm this"
	case t.Stale(now):
		return "this was last checked on " + t.checked.Format(time.DateOnly) + ", more than six months ago"
	}
	return ""
}

// Image returns the row for an image name as a pod has it. Like the other lookups, it returns false
// if the best row is an exception.
func (t *Table) Image(name string) (Row, bool) {
	repository, tag := SplitImage(name)
	if row, _ := t.find(repository, byDigest, Image); strings.Contains(name, byDigest) && slices.Contains(row.Only, byDigest) {
		return row, true
	}
	return t.find(repository, tag, Image)
}

// byDigest stands in Row.Only for the images that have a digest. A registry that has only removed tags may still serve them.
const byDigest = "@"

// URL returns the row for the address of a chart repository or an OCI artifact. An address without a scheme is in
// an OCI registry. Pass the name of the chart if it is known, because some rows are limited to a few charts.
func (t *Table) URL(address, chart string) (Row, bool) {
	key := Normalize(address)
	if !IsOCI(address) {
		return t.find(key, chart, HelmRepo)
	}
	repository, _ := text.CutTag(path.Join(key, chart)) // in a registry, the name of a chart is part of the path
	return t.find(repository, chart, Image, OCIChart)
}

// API returns the row for an API version, such as example.com/v1beta1.
func (t *Table) API(version, kind string) (Row, bool) { return t.find(version, kind, API) }

// find returns the row with the longest pattern. Among those, a row for some names wins over a row for
// all, and then the later row wins.
func (t *Table) find(key, name string, kinds ...Kind) (Row, bool) {
	var best *Row
	for i := range t.rows {
		r := &t.rows[i]
		if !Covers(r.key, key) || !slices.Contains(kinds, r.Kind) || !r.includes(name) {
			continue
		}
		if best == nil || r.rank() >= best.rank() {
			best = r
		}
	}
	if best == nil || best.Status == Served {
		return Row{}, false
	}
	return *best, true
}

func (r *Row) rank() int { return 2*len(r.key) + min(len(r.Only), 1) }

func (r *Row) includes(name string) bool {
	for _, pattern := range r.Only {
		if ok, _ := path.Match(pattern, name); ok { // a test rejects invalid patterns
			return true
		}
	}
	return r.Only == nil
}

// Covers reports whether key is prefix or is below it. Both are normalized.
func Covers(prefix, key string) bool {
	if open, ok := strings.CutSuffix(prefix, "*"); ok {
		return strings.HasPrefix(key, open)
	}
	rest, ok := strings.CutPrefix(key, prefix)
	return ok && (rest == "" || rest[0] == '/')
}
