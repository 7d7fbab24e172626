package retired

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	maxBytes = 1 << 20
	maxRows  = 2000
	// datePrefix starts the comment with the date of a file.
	datePrefix = "# checked:"
)

var (
	columns  = []string{"kind", "pattern", "only", "status", "since", "reason", "replacement", "sources"}
	kinds    = []Kind{Image, Package, HelmRepo, OCIChart, URL, NodePackages, API}
	statuses = []Status{Gone, Partial, Announced, Frozen, Moved, Login, Limited, Served}
)

//go:embed sources.tsv
var embedded string

var builtin = sync.OnceValue(func() *Table {
	t, err := Parse(embedded)
	if err != nil {
		return &Table{} // a test parses the file
	}
	return t
})

// Builtin returns the table that comes with Refloat.
func Builtin() *Table { return builtin() }

// Load returns the built-in table with the rows of a user's file. An empty name adds no rows.
func Load(file string) (*Table, error) {
	if file == "" {
		return Builtin(), nil
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, maxBytes+1))
	if err != nil {
		return nil, err
	}
	more, err := Parse(string(text))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return Builtin().With(more), nil
}

// Parse reads rows of tab-separated columns. It skips comments, empty lines and the header.
func Parse(text string) (*Table, error) {
	if len(text) > maxBytes {
		return nil, errors.New("the file is larger than 1 MiB")
	}
	t := &Table{}
	for i, line := range strings.Split(strings.TrimPrefix(text, "\ufeff"), "\n") {
		if err := t.add(strings.TrimRight(line, " \r")); err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
	}
	for i := range t.rows {
		t.rows[i].Checked = t.checked
	}
	return t, nil
}

func (t *Table) add(line string) (err error) {
	if date, ok := strings.CutPrefix(line, datePrefix); ok {
		if t.checked, err = time.Parse(time.DateOnly, strings.TrimSpace(date)); err != nil {
			return errors.New("write the date as YYYY-MM-DD")
		}
	}
	if strings.TrimSpace(line) == "" || line[0] == '#' || line == strings.Join(columns, "\t") {
		return nil
	}
	if len(t.rows) == maxRows {
		return fmt.Errorf("the file has more than %d rows", maxRows)
	}
	cells := strings.Split(line, "\t")
	if len(cells) != len(columns) {
		return fmt.Errorf("expected %d columns separated by tabs (%s), found %d", len(columns), strings.Join(columns, ", "), len(cells))
	}
	r := rowOf(cells)
	t.rows = append(t.rows, r)
	return r.check()
}

func rowOf(cells []string) Row {
	for i, cell := range cells {
		if cells[i] = strings.TrimSpace(cell); cells[i] == "-" {
			cells[i] = ""
		}
	}
	r := Row{
		Kind: Kind(cells[0]), Pattern: cells[1], Status: Status(cells[3]), Since: cells[4],
		Reason: cells[5], Replacement: cells[6], Sources: strings.Fields(cells[7]), key: Normalize(cells[1]),
	}
	if cells[2] != "" {
		r.Only = strings.Split(strings.ReplaceAll(cells[2], " ", ""), ",")
	}
	return r
}

func (r Row) check() error {
	switch {
	case !slices.Contains(kinds, r.Kind):
		return fmt.Errorf("unknown kind %q; use one of %v", r.Kind, kinds)
	case !slices.Contains(statuses, r.Status):
		return fmt.Errorf("unknown status %q; use one of %v", r.Status, statuses)
	case r.Date().IsZero() && (r.Since != "" || r.Status == Announced):
		return errors.New("write the column since as YYYY-MM-DD, YYYY-MM or YYYY")
	case r.Reason == "":
		return errors.New("the column reason is required")
	}
	for _, pattern := range r.Only {
		if _, err := path.Match(pattern, ""); err != nil || pattern == "" {
			return fmt.Errorf("invalid name %q in the column only", pattern)
		}
	}
	return r.checkPattern()
}

func (r Row) checkPattern() error {
	host, rest, _ := strings.Cut(r.key, "/")
	web := r.Kind == HelmRepo || r.Kind == URL || r.Kind == NodePackages
	switch {
	case !HasRegistry(host + "/"):
		return errors.New("the pattern must start with a host, such as docker.io/library/nginx")
	case strings.ContainsAny(strings.TrimSuffix(r.Pattern, "*"), "*@ "):
		return errors.New("the pattern cannot contain spaces or @, and * only at its end")
	case web && IsOCI(r.Pattern):
		return errors.New("the pattern must start with https://; use the kind oci-chart for a registry")
	case !web && strings.Contains(rest, ":"):
		return errors.New("put the tag in the column only")
	}
	return nil
}
