package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const (
	tableFile   = suitesDir + "/passed.txt"
	tableHeader = "# Suite, commit, date and minutes of its last pass. Only make test-real writes this file.\n"
)

// pass is the last time that a suite passed.
type pass struct {
	commit  string
	date    string
	minutes int
}

// readTable returns the passes by suite.
func (r repository) readTable() (map[string]pass, error) {
	text, err := os.ReadFile(filepath.Join(r.dir, tableFile))
	if err != nil {
		return nil, err
	}
	passes := map[string]pass{}
	for i, line := range strings.Split(strings.TrimSpace(string(text)), "\n") {
		if strings.HasPrefix(line, "#") {
			continue
		}
		var name string
		var p pass
		if _, err := fmt.Sscan(line, &name, &p.commit, &p.date, &p.minutes); err != nil {
			return nil, fmt.Errorf("%s:%d: %w; delete the line, and run the suite again", tableFile, i+1, err)
		}
		passes[name] = p
	}
	return passes, nil
}

// record replaces the row of a suite.
func (r repository) record(suite string, p pass) error {
	passes, err := r.readTable()
	if err != nil {
		return err
	}
	passes[suite] = p
	var text strings.Builder
	text.WriteString(tableHeader)
	for _, name := range slices.Sorted(maps.Keys(passes)) {
		row := passes[name]
		fmt.Fprintf(&text, "%-12s %s %s %d\n", name, row.commit, row.date, row.minutes)
	}
	return os.WriteFile(filepath.Join(r.dir, tableFile), []byte(text.String()), 0o644)
}
