// Package entry finds the clusters of a repository: the paths that a plan would list for each. It only reads files,
// and renders nothing.
package entry

import (
	"bytes"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/kinds/tools"
	"github.com/refloat-dev/refloat/manifests/render"
)

// Survey is what a repository has.
type Survey struct {
	Clusters []Cluster
	// Unread are the files that deploy something, and that Refloat cannot render.
	Unread []Unread
	// Aliases are the addresses, besides those of the remotes, by which definitions mean this repository.
	Aliases []string
	// Guessed is true if no root of Flux or Argo CD tells which manifests form a cluster.
	Guessed bool
	// Leftovers are the definitions that count for no cluster because another root is more likely. One may still be the root of
	// a real cluster. Mere copies of deployed definitions are not among them.
	Leftovers []string

	scanner *scanner
	graph   graph
	// sources are the files of other tools that count as manifests, because Argo CD renders them.
	sources []string
}

// Cluster has the entry points of one cluster.
type Cluster struct {
	// Name is that of its environment, if it has one.
	Name  string
	Paths []string
	// Values are the values files for the paths that are charts.
	Values map[string][]string
	// Guessed are those of the paths that may not be deployed at all, or not without values.
	Guessed []string
	// Beside are the files that count only because they are beside a root, or in a directory such as bootstrap.
	Beside []string
	// Stages has one cluster for each environment that its roots name. They are alternatives only if they deploy the same object.
	Stages []Cluster
}

// Unread is a file of another tool.
type Unread struct {
	File string
	// Tool is nil for a template of an unknown tool.
	Tool *tools.Tool
}

// Name returns the name of the tool.
func (u Unread) Name() string {
	if u.Tool == nil {
		return "the tool that fills in templates"
	}
	return u.Tool.Name
}

// Find returns the clusters that use the directory dir. If none does, it returns the clusters that the manifests in dir
// form alone. remotes are the addresses of the repository.
//
// The first rule that finds something applies:
//  1. A directory that Flux syncs is a cluster. So is a root beside it that installs Argo CD.
//  2. The definitions of Flux and Argo CD that no other one deploys are roots, if they lead to parts of this repository.
//  3. The kustomizations, charts and files that no other part refers to are guessed.
//
// Roots and guesses form one cluster, unless some are alternatives, such as overlays of one base.
func Find(files fs.FS, dir string, remotes []string) *Survey {
	s := &scanner{files: files, from: dir, remotes: remotes}
	s.scan(".", false)
	s.skipCredentials()
	s.leaveToTools()
	g := newGraph(s.parts)
	if len(s.fluxClusters(g)) == 0 {
		g = s.withUnlistedRoots(g)
	}
	survey := &Survey{Aliases: s.aliases(remotes), scanner: s, graph: g}
	elsewhere := func(e *entry) bool { return !e.uses(dir) }
	synced, entries := s.fluxClusters(g), g.entries()
	copies, leftovers := g.leftovers(entries)
	skipped := func(e *entry) bool { return slices.Contains(copies, e) || slices.Contains(leftovers, e) }
	roots := rooted(slices.DeleteFunc(entries, skipped))
	switch {
	case len(synced) > 0:
		for _, p := range slices.Concat(synced, g.rootsBeside(synced)) {
			if g.enclosesBootstrap(p) {
				survey.Leftovers = append(survey.Leftovers, path.Join(p, flux.Bootstrap))
			} else if Within(p, dir) || Within(dir, p) || !elsewhere(g.from(g.at(p)...)) {
				survey.Clusters = append(survey.Clusters, Cluster{Name: path.Base(p), Paths: g.withBootstrap(p)})
			}
		}
	case len(roots) > 0:
		survey.Clusters = s.clusters(roots, dir)
		for _, e := range leftovers {
			survey.Leftovers = append(survey.Leftovers, e.path)
		}
	default:
		survey.Guessed = true
		survey.Clusters = s.clusters(slices.DeleteFunc(g.withoutBases(g.entries()), elsewhere), dir)
	}
	survey.Unread = slices.DeleteFunc(slices.Clone(s.unread), func(u Unread) bool {
		return !Within(u.File, dir) && !u.owns(dir) || s.settled(u, len(synced)+len(roots) > 0)
	})
	if len(synced) == 0 && len(roots) > 0 && len(survey.Clusters) > 0 {
		survey.leaveToRoots()
	}
	if len(survey.Clusters) == 0 && dir != "." {
		survey.Clusters = survey.Alone(dir)
	}
	return survey
}

// leaveToRoots treats the files that Argo CD can render like other manifests: a root renders them, or nothing deploys them.
// A file that mentions the API of Argo CD stays unread, because it may be a root itself.
func (v *Survey) leaveToRoots() {
	v.Unread = slices.DeleteFunc(v.Unread, func(u Unread) bool {
		isSource := u.Tool != nil && u.Tool.InArgoCD && !bytes.Contains(v.scanner.read(u.File), []byte(argocd.Group))
		if isSource {
			v.sources = append(v.sources, u.File)
		}
		return isSource
	})
}

// Alone returns the clusters that the manifests in a directory form without the rest of the repository.
func (v *Survey) Alone(dir string) []Cluster {
	var parts []*part
	for _, p := range v.scanner.parts {
		if Within(p.path, dir) {
			parts = append(parts, p)
		}
	}
	g := newGraph(parts)
	if entries := g.withoutBases(g.entries()); len(entries) > 0 {
		return v.scanner.clusters(entries, dir)
	}
	if len(parts) > 0 { // they are below a kustomization
		return []Cluster{{Name: path.Base(dir), Paths: []string{dir}}}
	}
	return nil
}

// Manifests returns the files, kustomizations and charts that a cluster could deploy.
func (v *Survey) Manifests() (paths []string) {
	for _, p := range v.scanner.parts {
		paths = append(paths, p.path)
	}
	return append(paths, v.sources...)
}

// Has reports whether a directory has manifests or files of other tools, at any depth.
func (v *Survey) Has(dir string) bool {
	inside := func(name string) bool { return Within(name, dir) }
	return slices.ContainsFunc(slices.Concat(v.Manifests(), v.scanner.foreign), inside)
}

// Aside returns the directories with manifests that were not searched for clusters because of their names, such as docs.
func (v *Survey) Aside() []string { return v.scanner.aside }

// Defines returns the files that have an object with this kind and name, in any namespace.
func (v *Survey) Defines(kind, name string) (files []string) {
	for _, p := range v.scanner.parts {
		matches := func(id string) bool { return strings.HasPrefix(id, kind+"/") && path.Base(id) == name }
		if slices.ContainsFunc(slices.Concat(p.objects, p.namespaces), matches) {
			files = append(files, p.path)
		}
	}
	return files
}

// Behind returns the files, kustomizations and charts that the definitions in a file lead to, or the kustomization or chart
// that the file belongs to.
func (v *Survey) Behind(file string) (paths []string) {
	if slices.Contains(render.KustomizationNames, path.Base(file)) && v.graph.byPath[file] == nil {
		file = path.Dir(file)
	}
	if dir, _, isTemplate := strings.Cut(file, "/templates/"); isTemplate && v.graph.byPath[file] == nil {
		file = dir
	}
	for p := range v.graph.from(v.graph.byPath[file]...).reaches {
		if p.path != file {
			paths = append(paths, p.path)
		}
	}
	return paths
}

// owns reports whether only the tool of a file can render a path.
func (u Unread) owns(name string) bool {
	return u.Tool != nil && u.Tool.Owns != "" && Within(name, path.Join(path.Dir(u.File), u.Tool.Owns)) && !hasSegment(name, u.Tool.Outputs...)
}

// word matches what may be a path in the file of a tool.
var word = regexp.MustCompile(`[\w./-]*/[\w.-]+`)

// leaveToTools removes the parts that are the input of another tool. Those that its files name are deployed with its
// values and namespaces, so they are no entry points.
func (s *scanner) leaveToTools() {
	named := map[string]bool{}
	for _, u := range s.unread {
		if u.Tool != nil && u.Tool.Owns == "" && u.Tool.Outputs == nil && !u.Tool.Bootstraps {
			for _, w := range word.FindAll(s.read(u.File), -1) {
				named[path.Join(path.Dir(u.File), string(w))] = true
			}
		}
	}
	s.parts = slices.DeleteFunc(s.parts, func(p *part) bool {
		p.inner = p.inner || named[p.path] && p.form == chart
		owned := slices.ContainsFunc(s.unread, func(u Unread) bool { return u.owns(p.path) })
		if owned {
			s.foreign = append(s.foreign, p.path)
		}
		return owned
	})
}

// Owner returns the file of the tool that alone can render a path, or nil.
func (v *Survey) Owner(name string) *Unread {
	if i := slices.IndexFunc(v.Unread, func(u Unread) bool { return u.File == name || u.owns(name) }); i >= 0 {
		return &v.Unread[i]
	}
	return nil
}

// settled reports whether nothing is unknown about a file that Refloat cannot render on its own.
func (s *scanner) settled(u Unread, hasRoots bool) bool {
	deploys := func(p *part) bool {
		return slices.ContainsFunc(p.deploys, func(pattern string) bool { return matchesAbove(pattern, u.File) })
	}
	ofAnother := func(other Unread) bool {
		return other.Tool != nil && other.Name() != u.Name() && (other.Tool.Language == u.Name() || other.owns(u.File) && !u.owns(other.File))
	}
	if slices.ContainsFunc(s.unread, ofAnother) {
		return true
	}
	if u.Tool == nil || u.Tool.Bootstraps { // a root either renders it or does not deploy it
		return hasRoots
	}
	committed := func(p *part) bool { return p.runs && hasSegment(p.path, u.Tool.Outputs...) }
	return slices.ContainsFunc(s.parts, committed) || u.Tool.InArgoCD && slices.ContainsFunc(s.parts, deploys)
}

// matchesAbove reports whether a pattern matches a directory that contains a file.
func matchesAbove(pattern, file string) bool {
	for dir := path.Dir(file); dir != "."; dir = path.Dir(dir) {
		if matches, _ := path.Match(pattern, dir); matches {
			return true
		}
	}
	return false
}

// fluxClusters returns the directories that Flux syncs: those of flux bootstrap and of a FluxInstance, kustomizations
// that sync themselves, and further directories with definitions beside those or in one named clusters.
func (s *scanner) fluxClusters(g graph) []string {
	found := map[string]bool{}
	for _, dir := range s.synced {
		if _, err := fs.Stat(s.files, dir); err == nil {
			for _, cluster := range g.sharing(dir) {
				found[cluster] = true
			}
		}
	}
	var parts []*part
	for dir := range found {
		parts = append(parts, g.at(dir)...)
	}
	known := g.from(parts...).reaches
	for _, p := range g.parts {
		if p.form == kustomization && !known[p] && !g.included[p] && g.syncsItself(p) {
			found[p.path], parts = true, append(parts, p)
		}
	}
	g.addNeighbors(found, g.from(parts...).reaches)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(found)), func(dir string) bool { return g.onlyRepeats(dir, found) })
}

// onlyRepeats reports whether a directory has only the files of flux bootstrap, and they sync another of the clusters.
func (g graph) onlyRepeats(dir string, clusters map[string]bool) bool {
	repeats := false
	for _, p := range g.parts {
		if Within(p.path, path.Join(dir, flux.Bootstrap)) {
			repeats = repeats || len(p.syncs) == 1 && p.syncs[0] != dir && clusters[p.syncs[0]]
		} else if Within(p.path, dir) {
			return false
		}
	}
	return repeats
}

// rootsBeside returns the kustomizations that install Argo CD with a root, and that Flux does not deploy from the synced
// directories, as in a migration. Other roots may rely on what Flux installs, so they form no cluster of their own.
func (g graph) rootsBeside(synced []string) (dirs []string) {
	var parts []*part
	for _, dir := range synced {
		parts = append(parts, g.at(dir)...)
	}
	ofFlux := g.from(parts...).reaches
	for _, p := range g.parts {
		if !ofFlux[p] && installsArgoCD(p) && g.defines(p) {
			dirs = append(dirs, p.path)
		}
	}
	return dirs
}

func installsArgoCD(p *part) bool {
	return slices.ContainsFunc(p.includes, argoInstallation.MatchString)
}

// addNeighbors adds the directories beside those of clusters that have definitions which are not among the known parts.
func (g graph) addNeighbors(found map[string]bool, known map[*part]bool) {
	parents := map[string]bool{"clusters": len(found) > 0}
	for dir := range found {
		parents[path.Dir(dir)] = path.Dir(dir) != "."
	}
	unknown := func(p *part) bool { return !known[p] && !g.included[p] && g.defines(p) }
	for dir, parts := range g.byPath {
		around := func(other string) bool { return Within(other, dir) || Within(dir, other) }
		if parents[path.Dir(dir)] && (parts[0].path != dir || parts[0].form == kustomization) &&
			!shared.MatchString(path.Base(dir)) && slices.ContainsFunc(parts, unknown) &&
			!slices.ContainsFunc(slices.Collect(maps.Keys(found)), around) {
			found[dir] = true
		}
	}
}

// rooted returns the entry points with definitions, and those that are applied with them by hand: the files beside
// them, and the installation of the tool. It returns nil unless a definition leads to another part of the repository.
func rooted(entries []*entry) []*entry {
	roots := slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool { return !e.root })
	if !slices.ContainsFunc(roots, func(e *entry) bool { return e.leads }) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool {
		beside := func(root *entry) bool {
			return root.form == plainFile && e.form == plainFile && path.Dir(e.path) == path.Dir(root.path)
		}
		e.beside = !e.root
		return !e.root && !slices.ContainsFunc(roots, beside) && !bootstrap.MatchString(e.path) &&
			!slices.ContainsFunc(slices.Collect(maps.Keys(e.reaches)), installsArgoCD)
	})
}

var (
	// bootstrap matches the paths of what is applied before a root.
	bootstrap = regexp.MustCompile(`(?i)(^|/)(_?bootstrap/|(argo-?cd|projects|namespaces)/[^/]+\.ya?ml$|` +
		`(_?bootstrap|argo-?cd|projects|namespaces)$)`)
	// argoInstallation matches the URL of the manifests of Argo CD.
	argoInstallation = regexp.MustCompile(`argoproj/argo-cd/`)
)
