package entry

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
)

// environmentDirs are the names of directories with one subdirectory for each cluster.
var environmentDirs = sets.New("clusters", "compiled", "env", "environments", "envs", "overlays")

// clusters splits entry points into clusters, and returns those that use dir. An entry point belongs to the cluster of
// its label, or to every cluster.
func (s *scanner) clusters(entries []*entry, dir string) (clusters []Cluster) {
	entries = s.withEnvironments(entries)
	label(entries)
	var names []string
	for _, e := range entries {
		if e.label != "" {
			names = append(names, e.label)
		}
	}
	if names = text.Distinct(names); len(names) == 0 {
		names = []string{""}
	}
	for _, e := range entries {
		for segment := range strings.SplitSeq(e.path, "/") {
			if e.label == "" && slices.Contains(names, segment) {
				e.label = segment
			}
		}
	}
	for _, name := range names {
		if slices.ContainsFunc(names, func(other string) bool { return strings.HasPrefix(other, name+"/") }) {
			continue // its entry points belong to each cluster below it
		}
		group := slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool { return !Within(name, cmp.Or(e.label, name)) })
		if slices.ContainsFunc(group, func(e *entry) bool { return e.uses(dir) }) {
			c := s.cluster(name, group)
			c.Stages = s.stages(group)
			clusters = append(clusters, c)
		}
	}
	return clusters
}

// stages returns Cluster.Stages.
func (s *scanner) stages(group []*entry) (clusters []Cluster) {
	for _, same := range text.Group(group, stageOf) {
		name := stageOf(same[0])
		ofOther := func(e *entry) bool { return stageOf(e) != "" && stageOf(e) != name }
		if name != "" && slices.ContainsFunc(same, func(e *entry) bool { return e.leads }) {
			clusters = append(clusters, s.cluster(name, slices.DeleteFunc(slices.Clone(group), ofOther)))
		}
	}
	return clusters
}

// withEnvironments replaces each chart that has values for environments by one entry point for each.
func (s *scanner) withEnvironments(entries []*entry) (all []*entry) {
	for _, e := range entries {
		var files map[string]string
		if e.form == chart {
			files = s.environments(e.path)
		}
		for name, values := range sortedmap.All(files) {
			each := *e
			each.values, each.label = values, name
			all = append(all, &each)
		}
		if len(files) == 0 {
			all = append(all, new(*e))
		}
	}
	return all
}

// label names the environment of the entry points that are alternatives. It is the directory below one of
// environmentDirs. For those with a common object or base, it is the first name in the path that the nearest rival lacks.
func label(entries []*entry) {
	own := map[*entry]string{}
	for id, rivals := range owners(entries) {
		rivals = slices.Compact(rivals)
		for i, e := range rivals { // they are sorted by path, so a neighbor is the nearest
			for _, other := range rivals[max(i-1, 0):min(i+2, len(rivals))] {
				if strings.HasPrefix(id, "Application") && e.sameRoot(other) { // only their other objects can conflict
					continue
				}
				// Two files in one directory are an error, which the rendering reports. Two roots there are not.
				name := divergence(e.path, other.path)
				if other.part != e.part && (e.form != plainFile || e.leads || name != e.path) && len(name) > len(own[e]) {
					own[e] = name
				}
			}
		}
	}
	for _, e := range entries {
		environment := environmentIn(e)
		name := strings.TrimSuffix(strings.TrimSuffix(own[e], ".yaml"), ".yml")
		if _, below, found := strings.Cut(name, "/"+environment+"/"); found && e.root { // the environment has several clusters
			environment += "/" + below
		}
		e.label = cmp.Or(e.label, environment, name[strings.LastIndex(name, "/")+1:])
	}
}

func environmentIn(e *entry) string {
	segments := strings.Split(e.path, "/")
	if e.form == plainFile {
		segments = segments[:len(segments)-1]
	}
	for i := len(segments) - 1; i > 0; i-- {
		if environmentDirs.Has(segments[i-1]) && !shared.MatchString(segments[i]) {
			return segments[i]
		}
	}
	return ""
}

// owners returns the entry points that have an object or a kustomization, by its name. Roots can share what they
// deploy, with other namespaces or values, so only their definitions count.
func owners(entries []*entry) map[string][]*entry {
	all := map[string][]*entry{}
	for _, e := range entries {
		for p := range e.reaches {
			if e.root && !p.defines {
				continue
			}
			for _, id := range p.objects {
				all[id] = append(all[id], e)
			}
			if p.form != plainFile && !p.inner {
				all[p.path] = append(all[p.path], e)
			}
		}
	}
	return all
}

// divergence returns the shortest beginning of a path that does not contain the other one.
func divergence(name, other string) string {
	for name != "." && !Within(other, path.Dir(name)) {
		name = path.Dir(name)
	}
	return name
}

// cluster returns the cluster of some entry points. It replaces files by the highest directory that has no
// other parts, but not by one above the directory that the user asked for.
func (s *scanner) cluster(name string, group []*entry) Cluster {
	c, mixed := Cluster{Name: name, Values: map[string][]string{}}, s.mixed(group)
	for _, e := range group {
		p := e.path
		for e.form == plainFile && p != "." && p != s.from && !mixed[path.Dir(p)] {
			p = path.Dir(p)
		}
		c.Paths = append(c.Paths, p)
		if e.beside && e.form == plainFile {
			c.Beside = append(c.Beside, e.path)
		}
		if e.values != "" {
			c.Values[p] = []string{e.values}
		}
		// A plain file needs nothing to render. An overlay is a cluster, and so is the only kustomization.
		if e.form == chart || e.form == kustomization && !e.root && e.label == "" && len(group) > 1 {
			c.Guessed = append(c.Guessed, p)
		}
	}
	c.Paths = text.Distinct(c.Paths)
	return c
}

// mixed returns the directories with anything but the files of a group.
func (s *scanner) mixed(group []*entry) map[string]bool {
	files := map[*part]bool{}
	for _, e := range group {
		files[e.part] = e.form == plainFile
	}
	mixed, others := map[string]bool{}, slices.Clone(s.foreign)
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
	return mixed
}
