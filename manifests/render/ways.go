package render

import "github.com/refloat-dev/refloat/internal/sortedmap"

// mostBuilds limits how many kustomizations kustomize builds for one path.
const mostBuilds = 5_000

// builds rejects small kustomizations that take too long to build. kustomize builds a directory
// again for each path that leads to it, and the number of paths multiplies.
func (s *survey) builds() {
	ways := map[string]int{}
	if s.ways(s.dir, ways) <= mostBuilds {
		return
	}
	by := map[string][]string{}
	for dir, targets := range sortedmap.All(s.names) {
		for _, target := range targets {
			by[target] = append(by[target], dir)
		}
	}
	shared := ""
	for dir, parents := range sortedmap.All(by) {
		if len(parents) > 1 && (shared == "" || ways[dir] > ways[shared]) {
			shared = dir
		}
	}
	s.fault(place{file: s.root}, "needs more than %d kustomize builds, because a kustomization is built again for each reference to it: "+
		"%s is used by %s and by %s; use it in one place", mostBuilds, shared, by[shared][0], by[shared][1])
}

// ways returns how many kustomizations are built for a directory, including itself. A cycle counts
// once, because kustomize reports it.
func (s *survey) ways(dir string, known map[string]int) int {
	if n, ok := known[dir]; ok {
		return n
	}
	known[dir] = 0
	sum := 1
	for _, target := range s.names[dir] {
		sum = min(sum+s.ways(target, known), mostBuilds+1)
	}
	known[dir] = sum
	return sum
}
