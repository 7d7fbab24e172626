package lint

import (
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
)

const (
	maxLocatedBytes = 8 << 20
	maxLocatedDirs  = 5000
)

// locator finds the line that a user must change to replace a name. A rendering knows only where an
// object starts, so the locator searches the text of the files that can set the name.
type locator struct {
	c        *checker
	files    fs.FS
	lines    map[string][]string
	overlays map[string]overlay
	roots    map[string][]string
	// seen counts the needs with the same object and name, which are on different lines.
	seen map[string]int
}

// overlay is a kustomization. Its paths are relative to the repository.
type overlay struct {
	file                           string
	resources, components, patches []string
}

func newLocator(c *checker) *locator {
	return &locator{c: c, files: c.in.Sources.Files, lines: map[string][]string{}, overlays: map[string]overlay{}, roots: map[string][]string{}, seen: map[string]int{}}
}

// find returns the line with the name of a need, or else the closest place in the repository.
func (l *locator) find(n need) manifests.Origin {
	own, definition := n.by.Origin, l.c.definedAt[n.by.Origin.Unit]
	if l.files == nil {
		return own
	}
	key := own.String() + n.by.id.String() + n.name
	skip := l.seen[key]
	l.seen[key]++
	var places []manifests.Origin
	for i, s := range spellings(n) {
		if line := l.search(own, s, skip); line > 0 {
			own.Line = line
			return own
		}
		if i == 0 {
			places = append(l.others(own, definition), l.valueMaps(n.by, l.definitionOf(own.Unit))...)
			for _, file := range slices.Backward(n.files) {
				places = append(places, manifests.Origin{File: file})
			}
		}
		for _, at := range places {
			if line := l.search(at, s, 0); line > 0 {
				return manifests.Origin{Unit: own.Unit, File: at.File, Line: line}
			}
		}
	}
	if l.read(own.File) == nil && definition.File != "" { // a template of a chart from elsewhere
		return manifests.Origin{Unit: own.Unit, File: definition.File, Line: definition.Line}
	}
	return own
}

// spelling is a text that stands for a name in a file.
type spelling struct {
	text string
	// tagged is true if any tag or digest may follow.
	tagged bool
	// registry is the host that the text leaves out. A line next to the right one may have it.
	registry string
}

// spellings returns the texts for a name, from the whole name to its parts.
func spellings(n need) []spelling {
	all := []spelling{{text: strings.TrimRight(n.name, "/")}}
	if n.command != "" {
		return append([]spelling{{text: n.command}}, all...)
	}
	if n.kind != retired.URL {
		repository, _ := retired.CutTag(n.name)
		all = append(all, spelling{text: repository, tagged: true})
		if host, rest, _ := strings.Cut(repository, "/"); retired.HasRegistry(repository) {
			all = append(all, spelling{text: rest, registry: host}) // charts often have the registry in another value
		}
	}
	return all
}

// in reports whether a line has the text, and not only as part of a longer name.
func (s spelling) in(line string) bool {
	const around = " \t\r\"'[]{},=?"
	before, after, ok := strings.Cut(line, s.text)
	after = strings.TrimPrefix(after, "/")
	return ok && !strings.Contains(" "+before, " #") && (before == "" || strings.ContainsAny(before[len(before)-1:], around)) &&
		(after == "" || strings.ContainsAny(after[:1], around) || s.tagged && strings.ContainsAny(after[:1], ":@"))
}

// setsName matches lines that set an image or an address, rather than mention one.
var setsName = regexp.MustCompile(`(?i)(image|reference|package|url|repo|repository|newName|hub)"?\s*:`)

// search returns a matching line of the document that starts at a place, or of the whole file if the
// place has no line; 0 if there is none. It skips some matches if there are enough.
func (l *locator) search(at manifests.Origin, s spelling, skip int) int {
	var beside, best, others []int
	lines := l.read(at.File)
	for i := max(at.Line-1, 0); i < len(lines); i++ {
		if at.Line > 0 && i >= at.Line && strings.HasPrefix(lines[i], "---") {
			break
		}
		switch {
		case !s.in(lines[i]):
		case s.registry != "" && slices.ContainsFunc(lines[max(i-1, 0):min(i+2, len(lines))], spelling{text: s.registry}.in):
			beside = append(beside, i+1)
		case setsName.MatchString(lines[i]):
			best = append(best, i+1)
		default:
			others = append(others, i+1)
		}
	}
	for _, found := range [][]int{beside, best, others} {
		if found != nil {
			return found[min(skip, len(found)-1)]
		}
	}
	return 0
}

// read returns the lines of a file; nil if it is not in the repository.
func (l *locator) read(name string) []string {
	lines, ok := l.lines[name]
	if ok || l.files == nil {
		return lines
	}
	if f, err := l.files.Open(name); err == nil {
		if content, err := io.ReadAll(io.LimitReader(f, maxLocatedBytes)); err == nil {
			lines = strings.Split(string(content), "\n")
		}
		_ = f.Close() // it is only read
	}
	l.lines[name] = lines
	return lines
}

// others returns the places that can change an object, the one that has the last word first.
func (l *locator) others(own, definition manifests.Origin) (all []manifests.Origin) {
	all = append(all, definition)
	chart, _, fromChart := strings.Cut("/"+own.File, "/templates/")
	var files []string
	if it := l.definitionOf(own.Unit); it != nil {
		for _, source := range argoSources(it.spec) {
			for _, name := range slices.Backward(nested.Strings(source, "helm", "valueFiles")) {
				files = append(files, valueFile(nested.String(source, "path"), name))
			}
		}
		files = append(files, l.changing(it.Origin)...) // overlays can patch the values of a HelmRelease
	}
	files = append(files, l.changing(own)...)
	if fromChart {
		files = append(files, path.Join(".", chart, "values.yaml"))
	}
	for _, file := range files {
		all = append(all, manifests.Origin{File: file})
	}
	return all
}

// valueMaps returns the places of the ConfigMaps that HelmReleases take values from.
func (l *locator) valueMaps(releases ...*item) (all []manifests.Origin) {
	for _, it := range releases {
		if it == nil {
			continue
		}
		for _, from := range slices.Backward(nested.Maps(it.spec, "valuesFrom")) {
			if cm := l.c.valuesSource(it, from); cm != nil {
				all = append(all, cm.Origin)
			}
		}
	}
	return all
}

// valueFile returns the path of a values file of Argo CD. $name is the root of another source.
func valueFile(dir, name string) string {
	if strings.HasPrefix(name, "$") || strings.HasPrefix(name, "/") {
		_, name, _ = strings.Cut(name, "/")
		dir = ""
	}
	return path.Join(".", dir, name)
}

func (l *locator) definitionOf(unit string) *item {
	if i := slices.IndexFunc(l.c.in.Units, func(u manifests.Unit) bool { return u.Name == unit }); i >= 0 {
		return l.c.byID[l.c.in.Units[i].Definition]
	}
	return nil
}

// changing returns the kustomizations and patches between a unit and the file of one of its objects.
func (l *locator) changing(own manifests.Origin) (files []string) {
	for _, root := range l.rootsOf(own.Unit) {
		if found, reaches := l.chain(root, own.File, map[string]bool{}); reaches || own.Line == 0 {
			files = append(files, found...)
		}
	}
	return files
}

// rootsOf returns the topmost directories of a unit that have a kustomization.
func (l *locator) rootsOf(unit string) []string {
	roots, ok := l.roots[unit]
	if ok {
		return roots
	}
	dirs := []string{unit}
	if it := l.definitionOf(unit); it != nil {
		dirs = nil
		for _, source := range append(argoSources(it.spec), it.spec) {
			if dir := nested.String(source, "path"); dir != "" || it.is(fluxKind) && source != nil {
				dirs = append(dirs, dir)
			}
		}
	}
	for _, dir := range dirs {
		_ = fs.WalkDir(l.files, path.Join(".", dir), func(name string, entry fs.DirEntry, err error) error { // a missing directory has no roots
			if err == nil && entry.IsDir() && l.overlay(name).file != "" {
				roots = append(roots, name)
				return fs.SkipDir
			}
			return nil
		})
	}
	l.roots[unit] = roots
	return roots
}

// chain returns the kustomization of a directory with its patches, its components and the bases that lead
// to a file. It reports whether the file is among the resources.
func (l *locator) chain(dir, file string, visited map[string]bool) (files []string, reaches bool) {
	o := l.overlay(dir)
	if o.file == "" || visited[dir] {
		return nil, false
	}
	visited[dir] = true
	files = append([]string{o.file}, o.patches...)
	for _, below := range slices.Concat(o.components, o.resources) {
		found, ok := l.chain(below, file, visited)
		if ok || slices.Contains(o.components, below) {
			files = append(files, found...)
		}
		reaches = reaches || ok || below == file
	}
	return files, reaches
}

// overlay reads the kustomization of a directory. It is zero if there is none.
func (l *locator) overlay(dir string) overlay {
	o, ok := l.overlays[dir]
	if ok || len(l.overlays) >= maxLocatedDirs || path.Ext(dir) == ".yaml" {
		return o
	}
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		var k map[string]any
		if lines := l.read(path.Join(dir, name)); lines == nil || yaml.Unmarshal([]byte(strings.Join(lines, "\n")), &k) != nil {
			continue
		}
		patches := slices.Concat(nested.Strings(k, "patchesStrategicMerge"), nested.Strings(k, "transformers"))
		for _, entry := range slices.Concat(nested.Maps(k, "patches"), nested.Maps(k, "patchesJson6902"), nested.Maps(k, "helmCharts")) {
			patches = append(patches, nested.String(entry, "path"), nested.String(entry, "valuesFile"))
		}
		for _, generator := range nested.Maps(k, "configMapGenerator") { // for the values of a HelmRelease
			for _, file := range nested.Strings(generator, "files") {
				patches = append(patches, file[strings.IndexByte(file, '=')+1:])
			}
		}
		o = overlay{
			file: path.Join(dir, name), patches: joinAll(dir, patches), components: joinAll(dir, nested.Strings(k, "components")),
			resources: joinAll(dir, slices.Concat(nested.Strings(k, "resources"), nested.Strings(k, "bases"))),
		}
	}
	l.overlays[dir] = o
	return o
}

func joinAll(dir string, names []string) (all []string) {
	for _, name := range names {
		if name != "" {
			all = append(all, path.Join(dir, name))
		}
	}
	return all
}
