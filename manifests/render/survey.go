package render

import (
	"context"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/refloat-dev/refloat/manifests"
)

// survey contains what is known about a kustomization before it is built. It has read every
// kustomization that the build reaches, checked that every named file is inside the repository, and
// listed the objects in every resource file.
//
// It is needed because kustomize would fetch URLs and run git for entries that look remote, does
// not limit what it parses, and reports no lines.
type survey struct {
	*faultList
	r         *renderer
	unit, dir string
	root      string // the kustomization file of dir

	overlay   map[string][]byte
	fetched   map[string]string // overlay file -> source URL
	charts    *charts
	resources *resourceFiles

	keepOrigin   bool // the user wants origin annotations
	sorts        bool
	namespacedBy string // the nearest kustomization above the current one that sets a namespace

	visited map[string]bool
	names   map[string][]string // directories that each directory names, including duplicates
	files   map[string][]string // resource files that each directory names
}

// maxKustomizations limits how many kustomizations a build may reach.
const maxKustomizations = 5_000

func (r *renderer) survey(ctx context.Context, unit, dir string) (*survey, error) {
	s := &survey{
		faultList: &faultList{}, r: r, unit: unit, dir: dir,
		overlay: map[string][]byte{},
		fetched: map[string]string{},
		visited: map[string]bool{},
		names:   map[string][]string{},
		files:   map[string][]string{},
	}
	s.charts = newCharts(r, s.faultList)
	s.resources = newResourceFiles(r, s.overlay)
	s.directory(ctx, dir, place{file: dir}, false)
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	s.builds()
	if len(s.charts.entries) > 0 && len(s.faults) == 0 {
		s.charts.inflateBelow(ctx, dir, "")
	}
	if err := joined(s.faults); err != nil {
		return nil, err
	}
	r.forKustomize = true
	defer func() { r.forKustomize = false }()
	if err := s.resources.outlines(ctx); err != nil {
		return nil, err
	}
	return s, s.resources.keepStringData()
}

// place is a location in a kustomization.
type place struct {
	file  string
	line  int
	field string
}

// faultList collects the faults in the kustomizations of a build.
type faultList struct{ faults []error }

func (l *faultList) fault(at place, format string, args ...any) { l.faultBy(nil, at, format, args...) }

// faultBy adds a fault with a cause that callers can handle.
func (l *faultList) faultBy(cause error, at place, format string, args ...any) {
	message := fmt.Sprintf(format, args...)
	if at.field != "" {
		message = at.field + " " + message
	}
	fault := ErrorAt(manifests.Origin{File: at.file, Line: at.line}, cause, "%s", message)
	fault.InComponents = at.field == "components"
	l.faults = append(l.faults, fault)
}

// directory reads the kustomization of a directory and everything that it reaches. forConfigs is
// true below generators, transformers and validators.
func (s *survey) directory(ctx context.Context, dir string, from place, forConfigs bool) {
	if s.visited[dir] || ctx.Err() != nil {
		return
	}
	s.visited[dir] = true
	if len(s.visited) > maxKustomizations {
		s.fault(from, "reaches more than %d kustomizations", maxKustomizations)
		return
	}
	file, ok := s.kustomizationIn(dir, from)
	if !ok {
		return
	}
	if dir == s.dir {
		s.root = file
	}
	k, ok := s.open(file)
	if !ok {
		return
	}
	if dir == s.dir && s.r.changes != nil {
		k.change(dir)
	}
	k.reduce(dir)
	if forConfigs {
		k.onlyResources()
	}
	if field(k.root, "namespace") != nil {
		defer func(above string) { s.namespacedBy = above }(s.namespacedBy)
		s.namespacedBy = file
	}
	k.plainlyWritten()
	s.earlyNamespace(k)
	k.ksops(dir)
	for key, value := range pairs(k.root) {
		s.field(ctx, k, dir, key.Value, resolved(value), forConfigs)
	}
	s.charts.listCharts(k, dir, s.overlay)
	s.asNewer(k, dir)
	if dir == s.dir {
		s.askForOrigins(k)
	}
	if k.changed {
		s.encode(k)
	}
}

// kustomizationIn returns the kustomization file of a directory. Several are an error.
func (s *survey) kustomizationIn(dir string, from place) (string, bool) {
	var names []string
	for _, name := range KustomizationNames {
		if info, err := fs.Stat(s.r.files, path.Join(dir, name)); err == nil && !info.IsDir() {
			names = append(names, path.Join(dir, name))
		}
	}
	switch len(names) {
	case 0:
		s.fault(from, "refers to the directory %s, which has no kustomization.yaml", dir)
	case 1:
		return names[0], true
	default:
		s.fault(place{file: names[1]}, "is in the same directory as %s: keep only one kustomization", path.Base(names[0]))
	}
	return "", false
}

func (s *survey) open(file string) (*kustomization, bool) {
	var docs []document
	err := recovered(file, func() error {
		data, err := s.r.read(file)
		if err != nil {
			return err
		}
		docs, err = s.r.documents(file, data)
		return err
	})
	switch {
	case err != nil:
		s.faults = append(s.faults, err)
		return nil, false
	case s.r.flux != nil:
		return s.openAsFlux(file, docs)
	case len(docs) != 1:
		s.fault(place{file: file}, "has %d documents: a kustomization must have exactly one", len(docs))
		return nil, false
	case docs[0].root.Kind != yaml.MappingNode:
		s.fault(place{file: file, line: docs[0].line}, "is not a kustomization: it is %s", kindOfNode(docs[0].root))
		return nil, false
	}
	return &kustomization{faultList: s.faultList, r: s.r, file: file, doc: docs[0], root: docs[0].root}, true
}

// askForOrigins makes kustomize add the origin of objects. It does not change the file in the
// repository.
func (s *survey) askForOrigins(k *kustomization) {
	const option = "originAnnotations"
	switch asked := field(k.root, "buildMetadata"); {
	case asked == nil && !k.changed && k.root.Column == 1 && k.root.Style&yaml.FlowStyle == 0:
		// Appending text keeps the line numbers.
		s.overlay[k.file] = append(slices.Clone(k.doc.text), "\nbuildMetadata: ["+option+"]\n"...)
	case asked != nil && slices.ContainsFunc(asked.Content, func(n *yaml.Node) bool { return n.Value == option }):
		s.keepOrigin = true
	case asked == nil, asked.Kind == yaml.SequenceNode:
		k.add("buildMetadata", option)
	}
}

func (s *survey) encode(k *kustomization) {
	uncomment(k.root)
	text, err := yaml.Marshal(k.root)
	if err != nil {
		s.fault(place{file: k.file}, "cannot be prepared for kustomize: %v", err)
		return
	}
	s.overlay[k.file] = text
}

// uncomment removes comments, because the encoder can place them where they change the meaning.
func uncomment(n *yaml.Node) {
	n.HeadComment, n.LineComment, n.FootComment = "", "", ""
	for _, child := range n.Content {
		uncomment(child)
	}
}
