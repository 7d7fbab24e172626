package entry

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source"
)

const fluxGroup = "kustomize.toolkit.fluxcd.io"

// definition records what an object of Flux or Argo CD deploys.
func (s *scanner) definition(p *part, gk schema.GroupKind, d map[string]any) {
	switch spec := nested.Map(d, "spec"); {
	case gk.Kind == "FluxInstance":
		s.instance(p, nested.Map(spec, "sync"))
	case gk.Kind == "GitRepository" && flux.Owns(gk):
		s.repositories.sources = append(s.repositories.sources, [2]string{nested.String(d, "metadata", "name"), nested.String(spec, "url")})
	case gk.Kind == "HelmRelease":
		p.refer(nested.String(spec, "chart", "spec", "chart"))
		s.instance(p, nested.Map(spec, "values", "instance", "sync")) // the chart of a FluxInstance
	case gk.Group == fluxGroup:
		p.defines, p.syncs = true, append(p.syncs, pattern(nested.String(spec, "path")))
		p.refer(nested.String(spec, "path"))
		s.repositories.add(nested.String(spec, "sourceRef", "name"), nested.String(spec, "path"))
	case gk.Group == argocd.Group && strings.HasPrefix(gk.Kind, "Application"), gk.Kind == "ResourceSet":
		p.defines, p.specs = true, append(p.specs, fmt.Sprint(spec))
		s.sources(p, spec)
	}
}

// instance records what the Flux Operator syncs.
func (s *scanner) instance(p *part, sync map[string]any) {
	dir := nested.String(sync, "path")
	if dir == "" {
		return
	}
	s.synced = append(s.synced, cleaned(dir))
	p.refer(dir)
	if kind := nested.String(sync, "kind"); kind == "GitRepository" || kind == "" {
		s.repositories.add(nested.String(sync, "url"), dir)
	}
}

// pattern returns the pattern for the directories that a path with variables can mean.
func pattern(name string) string {
	above, _, _ := strings.Cut(name, "/**") // a directory stands for all below it
	return cleaned(variable.ReplaceAllString(above, "*"))
}

var variable = regexp.MustCompile(`\{\{.*?\}\}|\$\{.*?\}|<<.*?>>`)

// refer adds the path of a definition. The root is left out, because it usually means another repository.
func (p *part) refer(name string) {
	if each := pattern(name); each != "." && (!strings.HasPrefix(each, "*") || strings.HasPrefix(name, "*")) {
		p.deploys = append(p.deploys, each)
	}
}

// sources adds the paths of the sources and generators of Argo CD.
func (s *scanner) sources(p *part, value any) {
	for _, v := range nested.AllMaps(value) {
		if v["exclude"] != true && v["op"] == nil { // a JSON patch has a path too
			p.refer(nested.String(v, "path"))
		}
		if s.isTop(v) {
			p.deploys = append(p.deploys, s.top(nested.Bool(v, "directory", "recurse")))
		}
		if dir := pattern(nested.String(v, "path")); v["repoURL"] != nil {
			p.directories[dir] = append(p.directories[dir], nested.Map(v, "directory"))
		}
		if url := nested.String(v, "repoURL"); url != "" && v["chart"] == nil {
			s.repositories.add(url, nested.String(v, "path"))
			for _, generated := range append(nested.Maps(v, "directories"), nested.Maps(v, "files")...) {
				s.repositories.add(url, nested.String(generated, "path"))
			}
		}
	}
}

// isTop reports whether a source of Argo CD is the top directory of this repository, on its main branch.
func (s *scanner) isTop(v map[string]any) bool {
	revision := nested.String(v, "targetRevision")
	isMain := revision == "" || revision == "HEAD" || source.IsMainBranch(revision)
	isOwn := func(own string) bool {
		return source.CanonicalURL(own) == source.CanonicalURL(nested.String(v, "repoURL"))
	}
	return v["path"] != nil && cleaned(nested.String(v, "path")) == "." && isMain && slices.ContainsFunc(s.remotes, isOwn)
}

// top returns the pattern for what Argo CD reads in the top directory.
func (s *scanner) top(recurse bool) string {
	if recurse || render.KustomizationIn(s.files, ".") != "" || len(s.read("Chart.yaml")) > 0 {
		return "."
	}
	return "*.y*ml"
}

var (
	// writesDefinitions matches a template that writes Applications or Kustomizations, and Argo CD's chart for that.
	writesDefinitions = regexp.MustCompile(`(?m)^kind: *["']?Application(Set)?\b|` +
		`^apiVersion: *["']?kustomize\.toolkit\.fluxcd\.io/|name: *argocd-apps\s`)
	// printedPath matches the format from which a template makes a path.
	printedPath = regexp.MustCompile(`(?m)^[ -]*path:.*printf +"([\w.-]+/[^"]*)"`)
	// lastKey matches the last key of a value that a template uses.
	lastKey   = regexp.MustCompile(`\.(\w+)[\s)|}]`)
	pathField = regexp.MustCompile(`(?m)^[ -]*path: *["']?([^"'#\n]+)`)
	urlField  = regexp.MustCompile(`(?mi)^[ -]*\w*(?:repo|url)\w*: *(?:&\w+ +)?["']?((?:https?://|ssh://|git@)[^"'\s{]+)["']?\s`)
)

// chart adds a chart. Its templates are not YAML, so the paths of its definitions come from their text, and from the values.
func (s *scanner) chart(dir string, inner bool) {
	p, texts := &part{path: dir, form: chart, inner: inner}, [][]byte{s.read(path.Join(dir, "Chart.yaml"))}
	if all, _ := documents(texts[0]); len(all) > 0 && all[0]["type"] == "library" {
		p.inner = true
	}
	_ = fs.WalkDir(s.files, path.Join(dir, "templates"), func(name string, e fs.DirEntry, err error) error { // the rendering reports errors
		if err == nil && !e.IsDir() {
			texts = append(texts, s.read(name))
		}
		return nil
	})
	p.inner = p.inner || slices.ContainsFunc(texts, clusterAPI.Match)
	s.parts = append(s.parts, p)
	if texts = slices.DeleteFunc(texts, func(t []byte) bool { return !writesDefinitions.Match(t) }); len(texts) == 0 {
		return
	}
	p.defines = true
	for _, name := range append(slices.Sorted(maps.Values(s.environments(dir))), path.Join(dir, "values.yaml")) {
		texts = append(texts, s.read(name))
	}
	for _, t := range texts {
		for _, m := range pathField.FindAllSubmatch(t, -1) {
			for _, name := range spelledOut(strings.TrimSpace(string(m[1])), texts) {
				p.refer(name)
			}
		}
		for _, m := range printedPath.FindAllSubmatch(t, -1) {
			p.refer(strings.ReplaceAll(string(m[1]), "%s", "*"))
		}
		for _, m := range urlField.FindAllSubmatch(t, -1) {
			s.repositories.add(string(m[1]), "")
		}
	}
}

// spelledOut returns the paths that the path of a template can mean. For one that is only a variable, such as
// {{ .path | default .name }}, those are the values that the texts of the chart give to its keys.
func spelledOut(name string, texts [][]byte) (paths []string) {
	if variable.FindString(name) != name {
		return []string{name}
	}
	for _, key := range lastKey.FindAllStringSubmatch(name, -1) {
		field := regexp.MustCompile(`(?m)^[ -]*` + key[1] + `: *["']?([\w./-]+)`)
		for _, m := range field.FindAllSubmatch(bytes.Join(texts, []byte("\n")), -1) {
			paths = append(paths, string(m[1]))
		}
	}
	return paths
}

var (
	valuesName     = regexp.MustCompile(`^(?:values[-._](.+)|(.+)[-._]values|(?:values|envs?|environments)/(?:values[-._])?([^/]+))\.ya?ml$`)
	notEnvironment = regexp.MustCompile(`^(common|defaults?|global|schema|shared)$|example|sample|secret|template`)
)

// environments returns the values files of a chart, by the name of their environment.
func (s *scanner) environments(dir string) map[string]string {
	files := map[string]string{}
	for _, below := range []string{".", "values", "env", "envs", "environments"} {
		entries, _ := fs.ReadDir(s.files, path.Join(dir, below))
		for _, e := range entries {
			if m := valuesName.FindStringSubmatch(path.Join(below, e.Name())); m != nil && !notEnvironment.MatchString(m[1]+m[2]+m[3]) {
				files[m[1]+m[2]+m[3]] = path.Join(dir, m[0])
			}
		}
	}
	return files
}

// repositories are the Git repositories that definitions name.
type repositories struct {
	// paths has those that are named in each, by its address or by the name of its GitRepository.
	paths map[string][]string
	// sources has the name and the address of each GitRepository.
	sources [][2]string
}

func (r *repositories) add(repository, name string) {
	if r.paths == nil {
		r.paths = map[string][]string{}
	}
	r.paths[repository] = append(r.paths[repository], pattern(name))
}

// aliases returns the addresses that mean this repository, although they are not those of its remotes. That is so in a
// fork, whose name is the same. If no definition names a remote, it is also so for a repository whose paths are here.
func (s *scanner) aliases(remotes []string) (found []string) {
	r := s.repositories
	for _, source := range r.sources {
		r.add(source[1], "")
		r.paths[source[1]] = append(r.paths[source[1]], r.paths[source[0]]...)
	}
	addresses := slices.DeleteFunc(slices.Sorted(maps.Keys(r.paths)), func(a string) bool { return !remote.MatchString(a) })
	among := func(address string, part func(string) string) bool {
		return slices.ContainsFunc(remotes, func(own string) bool { return part(source.CanonicalURL(own)) == part(source.CanonicalURL(address)) })
	}
	named := slices.ContainsFunc(addresses, func(a string) bool { return among(a, path.Clean) })
	for _, address := range addresses {
		here, elsewhere := s.count(r.paths[address])
		// Many repositories are called gitops, so beside one that the manifests name, the name alone is not enough.
		isFork := among(address, path.Base) && here >= elsewhere && (here > 0 || !named)
		if !among(address, path.Clean) && (isFork || !named && here > elsewhere) {
			found = append(found, address)
		}
	}
	return found
}

// Unsure reports whether only its paths suggest that an alias is this repository: no remote on another machine has its
// name, and flux bootstrap did not write it.
func (v *Survey) Unsure(address string, remotes []string) bool {
	if slices.Contains(v.scanner.repositories.sources, [2]string{flux.Bootstrap, address}) {
		return false
	}
	same := func(own string) bool {
		return path.Base(source.CanonicalURL(own)) == path.Base(source.CanonicalURL(address))
	}
	return slices.ContainsFunc(remotes, remote.MatchString) && !slices.ContainsFunc(remotes, same)
}

// remote matches the address of a repository on another machine.
var remote = regexp.MustCompile(`^((https?|ssh)://([^/@]+@)?|\w+@)[a-zA-Z][^{$]+$`)

// count returns how many of some patterns match a path of the repository, and how many do not.
func (s *scanner) count(patterns []string) (here, elsewhere int) {
	for _, p := range patterns {
		if p == "." || strings.HasPrefix(p, "*") {
			continue
		}
		if found, _ := fs.Glob(s.files, p); len(found) > 0 || s.misspelled(p) {
			here++
		} else {
			elsewhere++
		}
	}
	return here, elsewhere
}

// misspelled reports whether the last name of a path resembles that of a directory beside it.
func (s *scanner) misspelled(name string) bool {
	entries, _ := fs.ReadDir(s.files, path.Dir(name))
	var names []string
	for _, e := range entries {
		if e.IsDir() {
			names = append(names, e.Name())
		}
	}
	return len(text.Near(path.Base(name), names)) > 0
}
