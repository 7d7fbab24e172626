package text

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Count returns a number with a noun whose plural ends in s: "1 object", "2 objects".
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// List joins the first items, at most limit, and counts the others: "a, b and 3 more".
func List(items []string, limit int, separator string) string {
	if len(items) <= limit {
		return strings.Join(items, separator)
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:limit], separator), len(items)-limit)
}

// First returns the first items, at most limit, and then one that counts the others: "and 3 more".
func First(items []string, limit int) []string {
	if len(items) <= limit {
		return items
	}
	return append(items[:limit:limit], fmt.Sprintf("and %d more", len(items)-limit))
}

// Distinct returns a sorted copy of the items in which each occurs once.
func Distinct[T cmp.Ordered](items []T) []T {
	return slices.Compact(slices.Sorted(slices.Values(items)))
}

// SplitList splits at commas, trims the items and drops the empty ones.
func SplitList(list string) (items []string) {
	for item := range strings.SplitSeq(list, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}

// Some joins the first items, at most limit, and marks that there are others: "a, b, …".
func Some(items []string, limit int) string {
	if len(items) <= limit {
		return strings.Join(items, ", ")
	}
	return strings.Join(items[:limit], ", ") + ", …"
}

// AndMore names the first of n objects, and counts the others: "a and 2 more objects".
func AndMore(first string, n int) string {
	if n == 1 {
		return first
	}
	return first + " and " + Count(n-1, "more object")
}

// Without returns a copy of the items in which one of them does not occur.
func Without[T comparable](items []T, unwanted T) []T {
	return slices.DeleteFunc(slices.Clone(items), func(item T) bool { return item == unwanted })
}
