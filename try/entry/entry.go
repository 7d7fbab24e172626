// Package entry guesses the entry points of a repository: the paths that a plan would list for each
// of its clusters. It only reads files, and renders nothing.
package entry

import (
	"cmp"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
)

// Find returns the paths of each cluster that uses the directory dir. If none does, it returns those
// of the whole repository.
//
// A directory that Flux syncs is a cluster. Without one, the entry points are the kustomizations,
// charts and files that no other part refers to. They form one cluster, unless some are alternatives,
// such as overlays of one base.
func Find(files fs.FS, dir string) [][]string {
	s := &scanner{files: files, from: dir}
	s.scan(".", false)
	if len(s.synced) > 0 {
		return s.fluxClusters(dir)
	}
	s.skipCredentials()
	all := s.entries()
	chosen := slices.DeleteFunc(slices.Clone(all), func(e *entry) bool { return !e.uses(dir) })
	if len(chosen) == 0 {
		if slices.ContainsFunc(s.parts, func(p *part) bool { return within(p.path, dir) }) && dir != "." {
			return [][]string{{dir}}
		}
		chosen = all
	}
	var clusters [][]string
	for _, group := range grouped(chosen) {
		clusters = append(clusters, s.shortened(group))
	}
	return clusters
}

func (s *scanner) fluxClusters(dir string) (clusters [][]string) {
	all := slices.Compact(slices.Sorted(slices.Values(s.synced)))
	near := slices.DeleteFunc(slices.Clone(all), func(p string) bool { return !within(p, dir) && !within(dir, p) })
	if len(near) > 0 {
		all = near
	}
	for _, p := range all {
		clusters = append(clusters, []string{p})
	}
	return clusters
}

// entry is a part with all parts that it leads to, including itself.
type entry struct {
	*part
	reaches map[*part]bool
}

// uses reports whether the entry point leads to a part in dir.
func (e *entry) uses(dir string) bool {
	for p := range e.reaches {
		if within(p.path, dir) {
			return true
		}
	}
	return false
}

// entries returns the parts that no other part leads to. Of a cycle, it returns the first.
func (s *scanner) entries() (entries []*entry) {
	next := s.references()
	for _, p := range s.parts {
		if p.inner || slices.ContainsFunc(entries, func(e *entry) bool { return e.reaches[p] }) {
			continue
		}
		e := &entry{p, map[*part]bool{p: true}}
		for queue := []*part{p}; len(queue) > 0; queue = queue[1:] {
			for _, to := range next[queue[0]] {
				if !e.reaches[to] {
					e.reaches[to], queue = true, append(queue, to)
				}
			}
		}
		entries = append(slices.DeleteFunc(entries, func(old *entry) bool { return e.reaches[old.part] }), e)
	}
	return entries
}

// references returns the parts that each part refers to.
func (s *scanner) references() map[*part][]*part {
	// A path means the part with this path, else the parts below it.
	at := map[string][]*part{}
	for _, p := range s.parts {
		for dir := path.Dir(p.path); !p.inner && dir != "."; dir = path.Dir(dir) {
			at[dir] = append(at[dir], p)
		}
	}
	for _, p := range s.parts {
		at[p.path] = []*part{p}
	}
	next := map[*part][]*part{}
	for _, p := range s.parts {
		for _, pattern := range p.refers {
			next[p] = append(next[p], at[pattern]...)
			if !strings.Contains(pattern, "*") {
				continue
			}
			for name, parts := range at {
				if ok, _ := path.Match(pattern, name); ok {
					next[p] = append(next[p], parts...)
				}
			}
		}
	}
	return next
}

// grouped splits entry points into clusters. Those with a common object are alternatives. The
// directory in which their paths differ, such as dev or prod, selects the cluster. All others belong
// to the cluster in whose directory they are, or to every cluster.
func grouped(entries []*entry) (groups [][]*entry) {
	label := labels(entries)
	names := slices.Compact(slices.Sorted(maps.Values(label)))
	if len(names) == 0 && len(entries) > 0 {
		return [][]*entry{entries}
	}
	for _, e := range entries {
		for segment := range strings.SplitSeq(e.path, "/") {
			if label[e] == "" && slices.Contains(names, segment) {
				label[e] = segment
			}
		}
	}
	for _, name := range names {
		groups = append(groups, slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool { return cmp.Or(label[e], name) != name }))
	}
	return groups
}

// labels returns, for each alternative, the first name in its path that its nearest rival lacks.
func labels(entries []*entry) map[*entry]string {
	owners := map[string][]*entry{}
	for _, e := range entries {
		for p := range e.reaches {
			for _, id := range p.objects {
				owners[id] = append(owners[id], e)
			}
			if !p.plain && !p.inner {
				owners[p.path] = append(owners[p.path], e)
			}
		}
	}
	label := map[*entry]string{}
	for _, rivals := range owners {
		rivals = slices.Compact(rivals)
		for i, e := range rivals { // they are sorted by path, so a neighbor is the nearest
			for _, other := range rivals[max(i-1, 0):min(i+2, len(rivals))] {
				// Two files in one directory are an error, which the rendering reports.
				if own := divergence(e.path, other.path); other != e && (!e.plain || own != e.path) && len(own) > len(label[e]) {
					label[e] = own
				}
			}
		}
	}
	for e, own := range label {
		label[e] = path.Base(own)
	}
	return label
}

// divergence returns the shortest beginning of a path that does not contain the other one.
func divergence(name, other string) string {
	for name != "." && !within(other, path.Dir(name)) {
		name = path.Dir(name)
	}
	return name
}

// shortened returns the paths of a cluster. It replaces files by the highest directory that has no
// other parts, but not by one above the directory that the user asked for.
func (s *scanner) shortened(group []*entry) (paths []string) {
	files := map[*part]bool{}
	for _, e := range group {
		files[e.part] = e.plain
	}
	mixed := map[string]bool{}
	others := slices.Clone(s.foreign)
	for _, p := range s.parts {
		if !files[p] {
			others = append(others, p.path)
		}
	}
	for _, name := range others {
		for ; !mixed[name]; name = path.Dir(name) {
			mixed[name] = true
		}
	}
	for _, e := range group {
		name := e.path
		for e.plain && name != "." && name != s.from && !mixed[path.Dir(name)] {
			name = path.Dir(name)
		}
		paths = append(paths, name)
	}
	return slices.Compact(slices.Sorted(slices.Values(paths)))
}
