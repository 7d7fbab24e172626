package retired

import (
	_ "embed"
	"fmt"
	"strings"
	"sync"
	"time"
)

const (
	columns = 8
	// datePrefix starts the comment with the date of the table.
	datePrefix = "# checked:"
)

//go:embed sources.tsv
var embedded string

var builtin = sync.OnceValue(func() *Table {
	t, err := parse(embedded)
	if err != nil {
		return &Table{} // a test parses the file
	}
	return t
})

// Builtin returns the table that comes with Refloat.
func Builtin() *Table { return builtin() }

// parse reads rows of tab-separated columns. A test checks their values.
func parse(text string) (*Table, error) {
	t := &Table{}
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if date, ok := strings.CutPrefix(line, datePrefix); ok {
			checked, err := time.Parse(time.DateOnly, strings.TrimSpace(date))
			if err != nil {
				return nil, fmt.Errorf("read the date of the table: %w", err)
			}
			t.checked = checked
		}
		if line == "" || line[0] == '#' {
			continue
		}
		cells := strings.Split(line, "\t")
		if len(cells) != columns {
			return nil, fmt.Errorf("row %q needs %d columns, separated by tabs", line, columns)
		}
		t.rows = append(t.rows, rowOf(cells))
	}
	return t, nil
}

func rowOf(cells []string) Row {
	for i, cell := range cells {
		if cell == "-" {
			cells[i] = ""
		}
	}
	r := Row{
		Kind: Kind(cells[0]), Pattern: cells[1], Status: Status(cells[3]), Since: cells[4],
		Reason: cells[5], Replacement: cells[6], Sources: strings.Fields(cells[7]), key: Normalize(cells[1]),
	}
	if cells[2] != "" {
		r.Only = strings.Split(cells[2], ",")
	}
	return r
}
