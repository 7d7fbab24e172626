package entry

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	yaml "go.yaml.in/yaml/v3"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/tools"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
	"github.com/refloat-dev/refloat/manifests/render"
)

// maxParsed is the size up to which files are parsed. Larger ones are CRDs or dashboards, which
// refer to nothing.
const maxParsed = 256 << 10

// clusterGroups are the API groups of the objects that make up a cluster. Those of the operator install software.
const clusterGroups = `((addons|bootstrap|controlplane|infrastructure|ipam|runtime)\.)?cluster\.x-k8s\.io`

type form int

const (
	plainFile form = iota
	kustomization
	chart
)

// part is a kustomization, a chart or a file with manifests.
type part struct {
	path string
	form form
	// inner parts are only useful in others: components, charts of clusters, and files beside or below a kustomization.
	inner bool
	// includes has the paths that a kustomization lists. deploys has the patterns of those that definitions name.
	includes, deploys []string
	// directories has the field directory of each source of Argo CD, by its entry in deploys.
	directories map[string][]map[string]any
	// defines is true if it has definitions of Flux or Argo CD. syncs has the patterns of its Kustomizations.
	defines bool
	syncs   []string
	// specs has the spec of each definition of Argo CD, as text.
	specs []string
	// objects identify the objects in a file, except namespaces, which independent applications often repeat. runs is
	// true if one of them is a workload.
	objects, namespaces []string
	runs                bool
}

// scanner collects the parts of a repository.
type scanner struct {
	files fs.FS
	// from is the directory that the user asked for.
	from string
	// remotes are the addresses of the repository.
	remotes []string
	parts   []*part
	// synced are the directories of flux bootstrap.
	synced []string
	// probing is true if the scanner only looks into a directory for setAside.
	probing bool
	// aside are the directories with manifests that were left out for their names.
	aside []string
	// foreign are paths with content that does not belong on the cluster.
	foreign []string
	// clusterDirs are the directories with Cluster API manifests.
	clusterDirs []string
	// unread are the files of other tools, and templates.
	unread       []Unread
	repositories repositories
}

var (
	// dependencies are never read. The directories of notDeployed and retired count only if they have a cluster.
	dependencies = regexp.MustCompile(`^(cue\.mod|node_modules|vendor)$`)
	notDeployed  = regexp.MustCompile(`(?i)^_?(docs?|e2e|examples?|fixtures|hack|samples|starters|testdata|tests)$`)
	retired      = regexp.MustCompile(`(?i)^_?(archived?|deprecated|disabled|old)$`)
	// chartDirs belong to the chart that they are in.
	chartDirs = regexp.MustCompile(`^(charts|ci|crds|files|templates)$`)
	// foreignGroups are those of tools, and of a management cluster.
	foreignGroups = regexp.MustCompile(`^((scaffolder\.)?backstage\.io|kops\.k8s\.io|refloat\.dev|tanka\.dev|kpt\.dev|` +
		`kustomize\.config\.k8s\.io|` + clusterGroups + `)/`)
	// clusterAPI finds an object of Cluster API in a file. The other objects in such a file, such as
	// credentials and add-ons, are for the management cluster too.
	clusterAPI   = regexp.MustCompile(`(?m)^apiVersion: *["']?` + clusterGroups + `/`)
	templateName = regexp.MustCompile(`\.ya?ml\.(j2|jinja2?|tpl|tmpl|gotmpl|erb|tftpl)$`)
	template     = regexp.MustCompile(`\{\{.*?\}\}|\$\{.*?\}|\{%.*?%\}|<%.*?%>`)
)

// scan adds the parts in and below dir. Unreadable files are left to the rendering.
func (s *scanner) scan(dir string, inner bool) {
	entries, _ := fs.ReadDir(s.files, dir)
	has := func(name string) bool {
		return slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == name })
	}
	if has("gotk-sync.yaml") {
		s.synced = append(s.synced, path.Dir(dir))
	}
	isChart := has("Chart.yaml")
	if i := slices.IndexFunc(render.KustomizationNames, has); i >= 0 {
		inner = s.kustomization(path.Join(dir, render.KustomizationNames[i]), inner) || inner
	} else if isChart {
		s.chart(dir, inner)
		// A chart at the top has the whole repository below it.
		own := func(e fs.DirEntry) bool { return e.IsDir() && (dir != "." || chartDirs.MatchString(e.Name())) }
		entries = slices.DeleteFunc(entries, own)
	}
	for _, e := range entries {
		s.entry(path.Join(dir, e.Name()), e, inner, isChart)
	}
}

func (s *scanner) entry(name string, e fs.DirEntry, inner, inChart bool) {
	hidden := strings.HasPrefix(e.Name(), ".")
	switch {
	case e.IsDir() && (Within(s.from, name) || s.bootstrapped(name)):
		s.scan(name, inner)
		return
	case e.IsDir() && (hidden || s.setAside(name, inner)):
		if !hidden { // the rendering of a plain directory skips hidden ones too
			s.foreign = append(s.foreign, name)
		}
		return
	case e.IsDir():
		s.scan(name, inner)
		return
	}
	content := sync.OnceValue(func() []byte { return s.read(name) })
	if tool := tools.Of(name, content); tool != nil {
		s.unread, s.foreign = append(s.unread, Unread{File: name, Tool: tool}), append(s.foreign, name)
	} else if templateName.MatchString(name) && !inChart && manifest.Match(content()) {
		s.unread = append(s.unread, Unread{File: name})
	} else if !hidden && !inChart && slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(name)) &&
		!slices.Contains(render.KustomizationNames, e.Name()) {
		s.file(name, content(), inner)
	}
}

// bootstrapped reports whether a directory that is never searched has a cluster of flux bootstrap all the same.
func (s *scanner) bootstrapped(dir string) bool {
	if base := path.Base(dir); !strings.HasPrefix(base, ".") && !dependencies.MatchString(base) {
		return false // setAside looks into the others
	}
	own, _ := fs.Glob(s.files, dir+"/flux-system/gotk-sync.yaml")
	below, _ := fs.Glob(s.files, dir+"/*/flux-system/gotk-sync.yaml")
	return len(own)+len(below) > 0
}

// setAside reports whether a directory is left out for its name. That is never so if a definition in it deploys
// itself, if it is an environment with definitions, or if it is the kustomization of a cluster.
func (s *scanner) setAside(dir string, inner bool) bool {
	if dependencies.MatchString(path.Base(dir)) || s.ofRole(dir) {
		return true
	}
	if s.probing || !notDeployed.MatchString(path.Base(dir)) && !retired.MatchString(path.Base(dir)) {
		return false
	}
	probe := &scanner{files: s.files, from: s.from, probing: true}
	probe.scan(dir, inner)
	isEnvironment := environmentDirs.Has(path.Base(path.Dir(dir))) && !retired.MatchString(path.Base(dir))
	isCluster := isEnvironment && path.Base(path.Dir(dir)) == "clusters"
	for _, p := range probe.parts {
		holds := func(target string) bool { return Within(target, dir) && Within(p.path, target) }
		if slices.ContainsFunc(p.deploys, holds) || isEnvironment && p.defines || isCluster && p.path == dir {
			return false
		}
	}
	if len(probe.parts) > 0 && !inner {
		s.aside = append(s.aside, dir)
	}
	return true
}

// ofRole reports whether a directory has the templates or files of an Ansible role.
func (s *scanner) ofRole(dir string) bool {
	info, err := fs.Stat(s.files, path.Join(path.Dir(dir), "tasks"))
	return (path.Base(dir) == "templates" || path.Base(dir) == "files") && err == nil && info.IsDir()
}

// skipCredentials skips files with only Secrets beside Cluster API manifests. They hold the credentials of a provider.
func (s *scanner) skipCredentials() {
	s.parts = slices.DeleteFunc(s.parts, func(p *part) bool {
		other := func(id string) bool { return !strings.HasPrefix(id, "Secret/") }
		if len(p.objects) == 0 || slices.ContainsFunc(p.objects, other) || !slices.Contains(s.clusterDirs, path.Dir(p.path)) {
			return false
		}
		s.foreign = append(s.foreign, p.path)
		return true
	})
}

func (s *scanner) read(name string) []byte {
	data, _ := fs.ReadFile(s.files, name)
	return data
}

// kustomization adds a kustomization. It returns false if the file is an object with that name, such as a Kustomization of Flux.
func (s *scanner) kustomization(file string, inner bool) bool {
	p, data := &part{path: path.Dir(file), form: kustomization, inner: inner}, s.read(file)
	all, _ := documents(data)
	for _, d := range all {
		if strings.HasPrefix(nested.String(d, "apiVersion"), fluxGroup) {
			s.file(file, data, inner)
			return false
		}
		p.inner = p.inner || d["kind"] == "Component"
		for _, field := range []string{"resources", "bases", "components"} {
			for _, name := range nested.Strings(d, field) {
				p.includes = append(p.includes, path.Join(p.path, name))
			}
		}
	}
	s.parts = append(s.parts, p)
	return true
}

var manifest = regexp.MustCompile(`(?m)(?:^|[{,]\s*)["']?apiVersion["']? *: *["']?(\S+)`)

var ofApplication = regexp.MustCompile(`(?m)^kind: *["']?Application(Set)?\b`)

// configuration reports whether a file with an apiVersion is for a tool. Such files have no metadata,
// but neither has a manifest with a typo in that key.
func configuration(data []byte, all []map[string]any) bool {
	var top struct{ APIVersion any }
	if json.Unmarshal(data, &top) == nil && top.APIVersion == nil {
		return true // JSON that has the key further down, such as a schema
	}
	return !bytes.Contains(data, []byte("metadata")) && !slices.ContainsFunc(all, func(d map[string]any) bool {
		return d["spec"] != nil || builtin.Lookup(kindOf(d)) != nil
	})
}

func kindOf(d map[string]any) schema.GroupKind {
	return schema.FromAPIVersionAndKind(nested.String(d, "apiVersion"), nested.String(d, "kind")).GroupKind()
}

func (s *scanner) file(name string, data []byte, inner bool) {
	first := manifest.FindSubmatch(data)
	if first == nil {
		return
	}
	ofCluster := clusterAPI.Match(data)
	if ofCluster {
		s.clusterDirs = append(s.clusterDirs, path.Dir(name))
	}
	all, valid := documents(data)
	switch {
	case ofCluster || foreignGroups.Match(first[1]) || render.ConfiguresTool(string(first[1])) || configuration(data, all):
		s.foreign = append(s.foreign, name)
		return
	case len(all) > 0 && nested.String(all[0], "metadata", "uid") != "" && all[0]["status"] != nil: // it was saved from a cluster
		s.foreign = append(s.foreign, name)
		return
	case !inner && (!valid && template.Match(data) || onlyPlaceholders(all)):
		s.unread, s.foreign = append(s.unread, Unread{File: name}), append(s.foreign, name)
		return
	}
	p := &part{path: name, inner: inner, directories: map[string][]map[string]any{}}
	p.defines = !valid && ofApplication.Match(data) // a root with a syntax error is still a root
	for _, d := range all {
		gk := kindOf(d)
		if id := gk.Kind + "/" + nested.String(d, "metadata", "namespace") + "/" + nested.String(d, "metadata", "name"); gk.Kind == "Namespace" {
			p.namespaces = append(p.namespaces, id)
		} else if gk.Kind != "" {
			p.objects = append(p.objects, id)
		}
		_, runs := workload.Path(gk)
		p.runs = p.runs || runs
		s.definition(p, gk, d)
	}
	s.parts = append(s.parts, p)
}

// placeholder matches what users replace in a name, such as CHANGE_ME or <app>.
var placeholder = regexp.MustCompile(`(^|-)[A-Z]+_[A-Z]|<[\w -]+>`)

// onlyPlaceholders reports whether each object of a file has a placeholder in its name. The kinds of RBAC accept such names.
func onlyPlaceholders(all []map[string]any) bool {
	usable := func(d map[string]any) bool {
		return d != nil && (kindOf(d).Group == rbacv1.GroupName || !placeholder.MatchString(nested.String(d, "metadata", "name")))
	}
	return len(all) > 0 && !slices.ContainsFunc(all, usable)
}

// documents returns the documents of a file, up to the first invalid one.
func documents(data []byte) (all []map[string]any, valid bool) {
	if len(data) > maxParsed {
		return nil, true
	}
	for decoder := yaml.NewDecoder(bytes.NewReader(data)); ; {
		var d map[string]any
		if err := decoder.Decode(&d); err != nil {
			return all, errors.Is(err, io.EOF)
		}
		all = append(all, d)
	}
}

func cleaned(name string) string { return path.Clean("./" + name) }

// Within reports whether name is dir or is below it.
func Within(name, dir string) bool {
	return dir == "." || name == dir || strings.HasPrefix(name, dir+"/")
}
