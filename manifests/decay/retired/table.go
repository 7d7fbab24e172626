package retired

import (
	"path"
	"slices"
	"strings"
	"time"
)

// Table is a list of rows. It does not change, so goroutines can share it.
type Table struct {
	rows    []Row
	checked time.Time
}

// Rows returns the rows in the order of their files.
func (t *Table) Rows() []Row { return slices.Clone(t.rows) }

// Checked returns the day on which the table was last compared with its sources, or zero.
func (t *Table) Checked() time.Time { return t.checked }

// Stale reports whether the table was checked more than six months before now.
func (t *Table) Stale(now time.Time) bool { return stale(t.checked, now) }

// With returns a table with the date of t and the rows of both. A row of more replaces the rows of t
// with the same kind and pattern, unless it is limited to some tags or charts.
func (t *Table) With(more *Table) *Table {
	kept := slices.DeleteFunc(t.Rows(), func(old Row) bool {
		return slices.ContainsFunc(more.rows, func(r Row) bool { return r.Kind == old.Kind && r.key == old.key && r.Only == nil })
	})
	return &Table{rows: append(kept, more.rows...), checked: t.checked}
}

// Image returns the row for an image name as a pod has it. Like the other lookups, it returns false
// if the best row is an exception, and it ignores rate limits.
func (t *Table) Image(name string) (Row, bool) {
	repository, tag := SplitImage(name)
	return t.find(repository, []string{tag}, Image)
}

// Package returns the row for a Crossplane package.
func (t *Table) Package(name string) (Row, bool) {
	repository, tag := SplitImage(name)
	return t.find(repository, []string{tag}, Image, Package)
}

// URL returns the row for the address of a chart repository, an OCI artifact, a Git repository or a
// file. An address without a scheme is in an OCI registry. Pass the names of the charts or package
// suites, if they are known, because some rows are limited to a few of them.
func (t *Table) URL(address string, names ...string) (Row, bool) {
	key := Normalize(address)
	if !IsOCI(address) {
		return t.find(key, names, HelmRepo, URL, NodePackages)
	}
	if len(names) == 0 {
		names = []string{""}
	}
	for _, name := range names { // in a registry, the name of a chart is part of the path
		repository, _ := CutTag(path.Join(key, name))
		if r, ok := t.find(repository, []string{name}, Image, OCIChart); ok {
			return r, true
		}
	}
	return Row{}, false
}

// API returns the row for an API version, such as example.com/v1beta1.
func (t *Table) API(version, kind string) (Row, bool) { return t.find(version, []string{kind}, API) }

// Limit returns the row with the rate limit for a result of SplitImage or Normalize.
func (t *Table) Limit(key string) (Row, bool) {
	for i := range t.rows {
		if r := &t.rows[i]; r.Status == Limited && Covers(r.key, key) {
			return *r, true
		}
	}
	return Row{}, false
}

// find returns the row with the longest pattern. Among those, a row for some names wins over a row for
// all, and then the later row wins.
func (t *Table) find(key string, names []string, kinds ...Kind) (Row, bool) {
	var best *Row
	for i := range t.rows {
		r := &t.rows[i]
		if !Covers(r.key, key) || r.Status == Limited || !slices.Contains(kinds, r.Kind) || !r.includes(names) {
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

func (r *Row) includes(names []string) bool {
	for _, pattern := range r.Only {
		for _, name := range names {
			if ok, _ := path.Match(pattern, name); ok { // Parse rejects invalid patterns
				return true
			}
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
