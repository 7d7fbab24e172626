// Package text helps to write messages: it finds similar names, and shortens texts and durations.
package text

import (
	"cmp"
	"slices"
	"strings"
)

// maxCompared limits the work for a message about a remote with very many references.
const maxCompared = 20_000

// Near returns up to five names that resemble the wanted one, the most similar first.
func Near(want string, names []string) []string {
	type scored struct {
		name string
		cost int
	}
	if len(names) > maxCompared {
		names = names[:maxCompared]
	}
	var alike []scored
	for _, n := range names {
		if len(n) > 250 {
			continue
		}
		cost := Distance(want, n)
		if strings.Contains(n, want) || strings.Contains(want, n) {
			cost = min(cost, 2)
		}
		if cost <= max(2, len(want)/2) {
			alike = append(alike, scored{n, cost})
		}
	}
	slices.SortFunc(alike, func(a, b scored) int {
		return cmp.Or(cmp.Compare(a.cost, b.cost), strings.Compare(a.name, b.name))
	})
	var best []string
	for _, s := range alike[:min(5, len(alike))] {
		best = append(best, s.name)
	}
	return best
}

// Distance is the number of single-character edits between two short strings.
func Distance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := 1; i <= len(a); i++ {
		previous := row[0]
		row[0] = i
		for j := 1; j <= len(b); j++ {
			cost := previous
			if a[i-1] != b[j-1] {
				cost++
			}
			previous = row[j]
			row[j] = min(cost, row[j]+1, row[j-1]+1)
		}
	}
	return row[len(b)]
}
