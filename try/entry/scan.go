package entry

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	yaml "go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// maxParsed is the size up to which files are parsed. Larger ones are CRDs or dashboards, which
// refer to nothing.
const maxParsed = 256 << 10

// part is a kustomization, a chart or a file with manifests.
type part struct {
	path string
	// plain is true for a file.
	plain bool
	// inner parts are only useful in others: components, charts of clusters, and files beside or below a kustomization.
	inner bool
	// refers has the patterns of the paths that it includes or deploys.
	refers []string
	// objects identify the objects in a file.
	objects []string
}

// scanner collects the parts of a repository.
type scanner struct {
	files fs.FS
	// from is the directory that the user asked for.
	from  string
	parts []*part
	// synced are the directories of flux bootstrap.
	synced []string
	// foreign are paths with content that does not belong on the cluster.
	foreign []string
	// clusterDirs are the directories with Cluster API manifests.
	clusterDirs []string
}

var (
	kustomizationNames = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}
	notDeployed        = []string{"docs", "e2e", "example", "examples", "hack", "node_modules", "samples", "testdata", "tests", "vendor"}
	// foreignGroups are those of tools, and of a management cluster.
	foreignGroups = regexp.MustCompile(`^(skaffold|backstage\.io|k3d\.io|refloat\.dev|kustomize\.config\.k8s\.io|([a-z.]*\.)?cluster\.x-k8s\.io)/`)
	// clusterAPI finds an object of Cluster API in a file. The other objects in such a file, such as
	// credentials and add-ons, are for the management cluster too.
	clusterAPI = regexp.MustCompile(`(?m)^apiVersion: *["']?([a-z.]*\.)?cluster\.x-k8s\.io/`)
	template   = regexp.MustCompile(`\{\{.*?\}\}|\$\{.*?\}`)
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
	if i := slices.IndexFunc(kustomizationNames, has); i >= 0 {
		s.kustomization(path.Join(dir, kustomizationNames[i]), inner)
		inner = true
	} else if has("Chart.yaml") {
		library := slices.ContainsFunc(documents(s.read(path.Join(dir, "Chart.yaml"))), func(d map[string]any) bool { return d["type"] == "library" })
		s.parts = append(s.parts, &part{path: dir, inner: inner || library || s.makesCluster(dir)})
		return
	}
	for _, e := range entries {
		s.entry(path.Join(dir, e.Name()), e, inner)
	}
}

// makesCluster reports whether a chart has objects of Cluster API.
func (s *scanner) makesCluster(chart string) bool {
	dir := path.Join(chart, "templates")
	entries, _ := fs.ReadDir(s.files, dir)
	return slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return clusterAPI.Match(s.read(path.Join(dir, e.Name()))) })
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

func (s *scanner) entry(name string, e fs.DirEntry, inner bool) {
	switch hidden := strings.HasPrefix(e.Name(), "."); {
	case e.IsDir() && !within(s.from, name) && (hidden || slices.Contains(notDeployed, e.Name())):
		if !hidden { // the rendering of a plain directory skips hidden ones too
			s.foreign = append(s.foreign, name)
		}
	case e.IsDir():
		s.scan(name, inner)
	case !hidden && slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(name)) && !slices.Contains(kustomizationNames, e.Name()):
		s.file(name, inner)
	}
}

func (s *scanner) read(name string) []byte {
	data, _ := fs.ReadFile(s.files, name)
	return data
}

func (s *scanner) kustomization(file string, inner bool) {
	p := &part{path: path.Dir(file), inner: inner}
	for _, d := range documents(s.read(file)) {
		p.inner = p.inner || d["kind"] == "Component"
		for _, field := range []string{"resources", "bases", "components"} {
			list, _ := d[field].([]any)
			for _, item := range list {
				if name, ok := item.(string); ok {
					p.refers = append(p.refers, path.Join(p.path, name))
				}
			}
		}
	}
	s.parts = append(s.parts, p)
}

var manifest = regexp.MustCompile(`(?m)(?:^|[{,]\s*)["']?apiVersion["']? *: *["']?(\S+)`)

// configuration reports whether a file with an apiVersion is for a tool. Such files have no metadata,
// but neither has a manifest with a typo in that key.
func configuration(data []byte) bool {
	var top struct{ APIVersion any }
	if json.Unmarshal(data, &top) == nil && top.APIVersion == nil {
		return true // JSON that has the key further down, such as a schema
	}
	return !bytes.Contains(data, []byte("metadata")) && !slices.ContainsFunc(documents(data), func(d map[string]any) bool {
		return d["spec"] != nil || builtin.Lookup(schema.FromAPIVersionAndKind(nested.String(d, "apiVersion"), nested.String(d, "kind")).GroupKind()) != nil
	})
}

func (s *scanner) file(name string, inner bool) {
	data := s.read(name)
	first := manifest.FindSubmatch(data)
	if first == nil {
		return
	}
	ofCluster := clusterAPI.Match(data)
	if ofCluster {
		s.clusterDirs = append(s.clusterDirs, path.Dir(name))
	}
	if ofCluster || foreignGroups.Match(first[1]) || configuration(data) {
		s.foreign = append(s.foreign, name)
		return
	}
	p := &part{path: name, plain: true, inner: inner}
	for _, d := range documents(data) {
		kind, version := nested.String(d, "kind"), nested.String(d, "apiVersion")
		if kind != "" && kind != "Namespace" { // independent applications often repeat their Namespace
			p.objects = append(p.objects, kind+"/"+nested.String(d, "metadata", "namespace")+"/"+nested.String(d, "metadata", "name"))
		}
		switch {
		case kind == "FluxInstance" && nested.String(d, "spec", "sync", "path") != "":
			s.synced = append(s.synced, cleaned(nested.String(d, "spec", "sync", "path")))
		case kind == "HelmRelease":
			p.refer(nested.String(d, "spec", "chart", "spec", "chart"))
		case strings.HasPrefix(version, "kustomize.toolkit.fluxcd.io/"):
			p.refer(nested.String(d, "spec", "path"))
		case strings.HasPrefix(version, "argoproj.io/") && strings.HasPrefix(kind, "Application"):
			p.referAll(d["spec"])
		}
	}
	s.parts = append(s.parts, p)
}

// refer adds the path of a definition. The root is left out, because it usually means another repository.
func (p *part) refer(name string) {
	if name = cleaned(name); name != "." && !strings.HasPrefix(name, "{{") {
		p.refers = append(p.refers, template.ReplaceAllString(name, "*"))
	}
}

// referAll adds the paths of the sources and generators of Argo CD.
func (p *part) referAll(value any) {
	switch v := value.(type) {
	case []any:
		for _, each := range v {
			p.referAll(each)
		}
	case map[string]any:
		p.refer(nested.String(v, "path"))
		for _, each := range v {
			p.referAll(each)
		}
	}
}

// documents returns the documents of a file, up to the first invalid one.
func documents(data []byte) (all []map[string]any) {
	if len(data) > maxParsed {
		return nil
	}
	for decoder := yaml.NewDecoder(bytes.NewReader(data)); ; {
		var d map[string]any
		if decoder.Decode(&d) != nil {
			return all
		}
		all = append(all, d)
	}
}

func cleaned(name string) string { return path.Clean("./" + name) }

// within reports whether name is dir or is below it.
func within(name, dir string) bool {
	return dir == "." || name == dir || strings.HasPrefix(name, dir+"/")
}
