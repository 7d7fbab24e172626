package manifests

import "slices"

// Reachable returns the nodes of a graph that the edges lead to from starts, and starts themselves.
func Reachable[T comparable](starts []T, next func(T) []T) map[T]bool {
	seen := map[T]bool{}
	for queue := slices.Clone(starts); len(queue) > 0; queue = queue[1:] {
		if at := queue[0]; !seen[at] {
			seen[at] = true
			queue = append(queue, next(at)...)
		}
	}
	return seen
}
