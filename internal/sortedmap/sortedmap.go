// Package sortedmap visits maps in a fixed order, so that results and messages are the same each time.
package sortedmap

import (
	"cmp"
	"iter"
	"maps"
	"slices"
)

// All returns the entries of a map in the order of their keys. The loop may change the map: the keys are
// those at its start, and each value is read when its turn comes.
func All[K cmp.Ordered, V any](m map[K]V) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for _, key := range slices.Sorted(maps.Keys(m)) {
			if !yield(key, m[key]) {
				return
			}
		}
	}
}
