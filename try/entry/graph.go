package entry

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
)

// graph has the references between parts.
type graph struct {
	parts []*part
	// byPath has the part with a path, else the parts below it.
	byPath map[string][]*part
	// includes has the parts that a kustomization lists. next has those that definitions deploy too.
	includes, next map[*part][]*part
	// included are the parts that a kustomization lists.
	included map[*part]bool
	// named are the parts that a definition deploys without a wildcard.
	named map[*part]bool
	// excluded has, for each part that an Application excludes, the part with that Application.
	excluded map[*part]*part
}

func newGraph(parts []*part) graph {
	g := graph{
		parts:    parts,
		byPath:   map[string][]*part{},
		includes: map[*part][]*part{},
		next:     map[*part][]*part{},
		included: map[*part]bool{},
		excluded: map[*part]*part{},
		named:    map[*part]bool{},
	}
	for _, p := range parts {
		for dir := p.path; !p.inner && dir != "."; {
			dir = path.Dir(dir)
			g.byPath[dir] = append(g.byPath[dir], p)
		}
	}
	for _, p := range parts {
		g.byPath[p.path] = []*part{p}
	}
	for _, p := range parts {
		for _, name := range p.includes {
			for _, to := range g.byPath[name] {
				g.includes[p], g.included[to] = append(g.includes[p], to), true
			}
		}
		g.next[p] = slices.Clone(g.includes[p])
		for _, pattern := range text.Distinct(p.deploys) {
			for _, to := range slices.Concat(g.at(pattern), g.picked(p, pattern)) {
				if p.selects(pattern, to) {
					g.next[p] = append(g.next[p], to)
					g.named[to] = g.named[to] || !strings.Contains(pattern, "*")
				} else {
					g.excluded[to] = p
				}
			}
		}
	}
	return g
}

// selects reports whether the options of a source with this pattern let Argo CD read another part.
func (p *part) selects(pattern string, to *part) bool {
	file := strings.TrimPrefix(to.path, pattern+"/")
	reads := func(directory map[string]any) bool {
		include, exclude := nested.String(directory, "include"), nested.String(directory, "exclude")
		unknown := strings.Contains(pattern, "*") || variable.MatchString(include)
		return (include == "" || unknown || argocd.Matches(include, file)) && !argocd.Matches(exclude, file)
	}
	return p.directories[pattern] == nil || slices.ContainsFunc(p.directories[pattern], reads)
}

// picked returns the definitions beside or below kustomizations that a source of Argo CD names in directory.include. Argo CD does
// not build those kustomizations, but reads single files.
func (g graph) picked(p *part, dir string) (files []*part) {
	for _, directory := range p.directories[dir] {
		include := nested.String(directory, "include")
		if include == "" {
			continue
		}
		for _, to := range g.parts {
			candidate := to.inner && to.defines && to.form == plainFile && Within(to.path, dir)
			if candidate && argocd.Matches(include, strings.TrimPrefix(to.path, dir+"/")) {
				files = append(files, to)
			}
		}
	}
	return files
}

// at returns the parts that a pattern means.
func (g graph) at(pattern string) (parts []*part) {
	if !strings.Contains(pattern, "*") {
		return g.byPath[pattern]
	}
	for name, found := range g.byPath {
		if matches, _ := path.Match(pattern, name); matches {
			parts = append(parts, found...)
		}
	}
	return parts
}

// closure returns some parts with all that they lead to.
func closure(next map[*part][]*part, queue ...*part) map[*part]bool {
	reached := map[*part]bool{}
	for queue = slices.Clone(queue); len(queue) > 0; queue = queue[1:] {
		if !reached[queue[0]] {
			reached[queue[0]], queue = true, append(queue, next[queue[0]]...)
		}
	}
	return reached
}

// entry is a part with all parts that it leads to, including itself.
type entry struct {
	*part
	reaches map[*part]bool
	// root is true if it has definitions, and leads if those deploy other parts of the repository.
	root, leads bool
	// beside is true if it is no root, and is probably applied with one.
	beside bool
	// values is the file of one environment of a chart, and label the name of the environment that the entry is for.
	values, label string
}

// from returns an entry without a part that reaches what some parts lead to.
func (g graph) from(parts ...*part) *entry { return &entry{reaches: closure(g.next, parts...)} }

// uses reports whether the entry point leads to a part in or around dir.
func (e *entry) uses(dir string) bool {
	for p := range e.reaches {
		if Within(p.path, dir) || p.form == chart && Within(dir, p.path) {
			return true
		}
	}
	return false
}

// defines reports whether a part has definitions, or includes one that has.
func (g graph) defines(p *part) bool {
	for each := range closure(g.includes, p) {
		if each.defines {
			return true
		}
	}
	return false
}

// syncsItself reports whether a kustomization includes a Kustomization of Flux whose path can mean its directory.
func (g graph) syncsItself(p *part) bool {
	for each := range closure(g.includes, p) {
		syncs := func(pattern string) bool {
			matches, _ := path.Match(pattern, p.path)
			return matches && pattern != "."
		}
		if slices.ContainsFunc(each.syncs, syncs) {
			return true
		}
	}
	return false
}

// sharing returns the clusters that use the files of flux bootstrap in a directory: the kustomizations outside of it that
// include them and patch their path, and the directory itself, unless it is only a base for those.
func (g graph) sharing(dir string) (clusters []string) {
	isSync := func(p *part) bool { return path.Base(p.path) == "gotk-sync.yaml" && path.Dir(path.Dir(p.path)) == dir }
	at := slices.IndexFunc(g.parts, isSync)
	if at < 0 {
		return []string{dir}
	}
	for _, p := range g.parts {
		if p.form == kustomization && !g.included[p] && !Within(p.path, dir) && closure(g.includes, p)[g.parts[at]] {
			clusters = append(clusters, strings.TrimSuffix(p.path, "/"+flux.Bootstrap))
		}
	}
	isBase := shared.MatchString(path.Base(dir)) || !slices.Contains(g.parts[at].syncs, dir)
	if len(clusters) == 0 || !isBase {
		clusters = append(clusters, dir)
	}
	return clusters
}

// entries returns the parts that no other part leads to. Of a cycle, it returns the most likely start.
func (g graph) entries() (entries []*entry) {
	// A cycle starts at a part that nothing includes, and rather in a directory for the bootstrap. A wildcard may match a
	// root by accident, so a part that is deployed by its name comes later.
	rank := func(p *part) int {
		n := 0
		if g.included[p] {
			n += 4
		}
		if !startsCycle.MatchString(p.path) {
			n += 2
		}
		if g.named[p] {
			n++
		}
		return n
	}
	reachedByOther := map[*part]bool{}
	for _, p := range slices.SortedStableFunc(slices.Values(g.parts), func(a, b *part) int { return rank(a) - rank(b) }) {
		if p.inner || reachedByOther[p] {
			continue
		}
		e := &entry{part: p, reaches: closure(g.next, p), root: g.defines(p)}
		if by := g.excluded[p]; e.root && by != nil && !e.reaches[by] { // an Application that is switched off
			continue
		}
		e.leads = len(e.reaches) > len(closure(g.includes, p))
		entries = append(entries, e)
		maps.Copy(reachedByOther, e.reaches)
		delete(reachedByOther, p)
	}
	entries = slices.DeleteFunc(entries, func(e *entry) bool { return reachedByOther[e.part] })
	slices.SortFunc(entries, func(a, b *entry) int { return strings.Compare(a.path, b.path) })
	return entries
}

var (
	startsCycle = regexp.MustCompile(`(?i)bootstrap|root|app-of-apps`)
	// shared matches the name of a directory whose content is for several clusters.
	shared = regexp.MustCompile(`^(_.*|all|bases?|common|components|defaults?|global|shared|templates?)$`)
)

// withoutBases removes the kustomizations that are meant as a base, although no other one uses them. They are in a
// directory named base, or beside kustomizations that are included from outside of their directory.
func (g graph) withoutBases(entries []*entry) []*entry {
	libraries := map[string]bool{}
	for p, parts := range g.includes {
		for _, to := range parts {
			if dir := path.Dir(to.path); to.form == kustomization && !Within(p.path, dir) && !environmentDirs.Has(path.Base(dir)) {
				libraries[dir] = true
			}
		}
	}
	isBase := func(e *entry) bool {
		return e.form == kustomization && (hasSegment(e.path, "base", "bases") || libraries[path.Dir(e.path)])
	}
	if !slices.ContainsFunc(entries, func(e *entry) bool { return e.form == kustomization && !isBase(e) }) {
		return entries
	}
	return slices.DeleteFunc(entries, isBase)
}

func hasSegment(name string, segments ...string) bool {
	return text.Overlap(strings.Split(name, "/"), segments)
}
