package argocd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// sources renders all sources of the Application. If two sources render the same object, the later
// one wins, as in Argo CD.
func (x *expansion) sources(ctx context.Context) error {
	all, err := x.listed()
	if err != nil {
		return err
	}
	refs := map[string]source{}
	for _, s := range all {
		if s.Ref != "" {
			refs["$"+s.Ref] = s
		}
	}
	at := map[manifests.ID]int{}
	for i := range all {
		if all[i].Ref != "" && all[i].Path == "" && all[i].Chart == "" {
			continue
		}
		job := &sourceJob{expansion: x, refs: refs, source: withoutEmptyTools(all[i])}
		rendered, err := job.run(ctx)
		if err != nil {
			return fmt.Errorf("source %d, %s: %w", i+1, all[i].describe(), err)
		}
		x.revisions = append(x.revisions, job.revision)
		x.warnings = append(x.warnings, rendered.Warnings...)
		x.add(rendered.Objects, at)
	}
	return nil
}

// listed returns the sources from the field that the Application uses.
func (x *expansion) listed() ([]source, error) {
	spec := x.app.Spec
	switch {
	case spec.SourceHydrator != nil:
		h := spec.SourceHydrator
		url := cmp.Or(h.SyncSource.RepoURL, h.DrySource.RepoURL)
		return []source{{RepoURL: url, TargetRevision: h.SyncSource.TargetBranch, Path: h.SyncSource.Path, hydrated: true}}, nil
	case len(spec.Sources) > 0:
		return spec.Sources, nil
	case spec.Source != nil:
		return []source{*spec.Source}, nil
	}
	return nil, errors.New("has neither spec.source nor spec.sources")
}

// withoutEmptyTools removes empty blocks from a source. Argo CD does this before it determines the
// type of the source (util/argo NormalizeSource).
func withoutEmptyTools(s source) source {
	if onlyHas(s.Helm) {
		s.Helm = nil
	}
	modifiers := []string{
		"forceCommonLabels", "forceCommonAnnotations", "labelWithoutSelector",
		"labelIncludeTemplates", "commonAnnotationsEnvsubst",
	}
	if onlyHas(s.Kustomize, modifiers...) {
		s.Kustomize = nil
	}
	if onlyHas(s.Directory) {
		s.Directory = nil
	}
	return s
}

// onlyHas reports whether all other fields of the options are empty.
func onlyHas(options any, fields ...string) bool {
	var all map[string]any
	if nested.Decode(options, &all) != nil {
		return false
	}
	maps.DeleteFunc(all, func(key string, value any) bool {
		return empty(value) && key != "valuesObject" || slices.Contains(fields, key)
	})
	return len(all) == 0
}

// add adds rendered objects to the unit. at is the index of each object.
func (x *expansion) add(rendered []manifests.Object, at map[manifests.ID]int) {
	for _, o := range rendered {
		x.place(o)
		id := o.ID()
		if i, ok := at[id]; ok && id.Name != "" {
			x.warn("%s is rendered twice, at %s and at %s: the later one is used, as in Argo CD", id, x.objects[i].Origin, o.Origin)
			x.objects[i] = o
			continue
		}
		at[id] = len(x.objects)
		x.objects = append(x.objects, o)
	}
}

// describe describes a source for messages.
func (s source) describe() string {
	switch {
	case s.Chart != "":
		return fmt.Sprintf("chart %s of %s", s.Chart, redact.URL(s.RepoURL))
	case s.RepoURL == "":
		return "path " + s.Path
	}
	return fmt.Sprintf("path %q of %s", s.Path, redact.URL(s.RepoURL))
}

// sourceJob renders one source.
type sourceJob struct {
	*expansion
	source   source
	refs     map[string]source
	tree     Tree
	dir      string
	revision string
}

func (j *sourceJob) run(ctx context.Context) (*render.Result, error) {
	if j.source.RepoURL == "" {
		return nil, errors.New("repoURL is missing")
	}
	if j.options.Assume && j.source.mayBeChartArtifact() {
		return j.chartArtifact(ctx)
	}
	if j.source.Chart != "" {
		j.revision = j.source.TargetRevision
		return j.helm(ctx)
	}
	var err error
	request := TreeRequest{
		RepoURL:   j.source.RepoURL,
		Revision:  j.source.TargetRevision,
		TagPrefix: j.source.TagPrefix,
		Hydrated:  j.source.hydrated,
		Dir:       path.Clean("./" + j.source.Path),
	}
	if j.tree, err = j.renderer.Tree(ctx, request); err != nil {
		return nil, err
	}
	j.revision = j.tree.Commit
	if j.dir, err = inside(".", j.source.Path); err != nil {
		return nil, err
	}
	info, err := fs.Stat(j.tree.FS, j.dir)
	if err != nil || !info.IsDir() {
		return nil, j.source.absent()
	}
	if err := j.overrides(); err != nil {
		return nil, err
	}
	kind, err := j.kind()
	if err != nil {
		return nil, err
	}
	switch kind {
	case "helm":
		return j.helm(ctx)
	case "kustomize":
		return j.kustomize(ctx)
	case "plugin":
		if j.options.Assume && j.hasKustomizePlugin() {
			return j.kustomize(ctx)
		}
		return nil, leaveOut("it needs a config management plugin, which is %w", manifests.Unsupported)
	}
	return j.directory(ctx)
}

// mayBeChartArtifact reports whether the source is a whole artifact in a registry. Those are usually charts.
func (s source) mayBeChartArtifact() bool {
	if !strings.HasPrefix(s.RepoURL, "oci://") || s.Kustomize != nil || s.Directory != nil {
		return false
	}
	return s.Chart == path.Base(s.RepoURL) || s.Chart == "" && path.Clean("./"+s.Path) == "."
}

// chartArtifact renders an artifact as a chart. It leaves the Application out if that is not one.
func (j *sourceJob) chartArtifact(ctx context.Context) (*render.Result, error) {
	j.source.RepoURL, j.source.Chart, _ = strings.CutLast(strings.TrimRight(j.source.RepoURL, "/"), "/")
	j.revision = j.source.TargetRevision
	rendered, err := j.helm(ctx)
	if errors.As(err, new(*manifests.FetchError)) {
		return nil, leaveOut("%s; other OCI artifacts than charts are %w", err.Error(), manifests.Unsupported)
	}
	return rendered, err
}

// kustomizePlugin matches the usual names of a plugin that only runs kustomize build --enable-helm.
var kustomizePlugin = regexp.MustCompile(`^kustomize(-build)?(-with|-enable)?-helm$`)

func (j *sourceJob) hasKustomizePlugin() bool {
	var plugin struct{ Name string }
	return nested.Decode(j.source.Plugin, &plugin) == nil && kustomizePlugin.MatchString(plugin.Name) && j.exists("kustomization.yaml")
}

// absent returns the error for a source whose directory does not exist.
func (s source) absent() error {
	if s.hydrated {
		return leaveOut("directory %q does not exist until the hydrator of Argo CD writes it, and a drySource is %w",
			s.Path, manifests.Unsupported)
	}
	return fmt.Errorf("directory %q does not exist in the repository", s.Path)
}

// inside joins a path from a definition with a directory of the repository.
func inside(dir, p string) (string, error) {
	joined := path.Join(dir, p)
	if path.IsAbs(p) {
		joined = path.Join(".", strings.TrimLeft(p, "/"))
	}
	if !fs.ValidPath(joined) {
		return "", fmt.Errorf("path %q leaves the repository", p)
	}
	return joined, nil
}

// kind returns the type that the source sets. If it sets none, the files in the directory determine
// the type.
func (j *sourceJob) kind() (string, error) {
	var messages []string
	for name, is := range map[string]bool{
		"helm": j.source.Helm != nil, "kustomize": j.source.Kustomize != nil,
		"directory": j.source.Directory != nil, "plugin": j.source.Plugin != nil,
	} {
		if is {
			messages = append(messages, name)
		}
	}
	if len(messages) > 1 {
		return "", errors.New("has several types: keep one of helm, kustomize, directory and plugin")
	}
	if len(messages) == 1 {
		return messages[0], nil
	}
	return j.detected()
}

// detected returns the type that the files suggest. As in Argo CD, the last one by name decides.
func (j *sourceJob) detected() (string, error) {
	entries, err := fs.ReadDir(j.tree.FS, j.dir)
	if err != nil || j.linked() {
		return "directory", tree.PathCause(err)
	}
	for _, e := range slices.Backward(entries) {
		switch {
		case e.IsDir():
		case strings.HasSuffix(e.Name(), "Chart.yaml"):
			if !j.exists("Chart.yaml") {
				return "", fmt.Errorf("%s makes Argo CD take the directory for a chart: rename the file", cut(e.Name()))
			}
			return "helm", nil
		case slices.Contains(render.KustomizationNames, e.Name()):
			return "kustomize", nil
		}
	}
	return "directory", nil
}

// linked reports whether the directory is a symbolic link, in which Argo CD finds no files.
func (j *sourceJob) linked() bool {
	info, err := fs.Lstat(j.tree.FS, j.dir)
	return err == nil && info.Mode()&fs.ModeSymlink != 0
}

func (j *sourceJob) exists(name string) bool {
	info, err := fs.Stat(j.tree.FS, path.Join(j.dir, name))
	return err == nil && !info.IsDir()
}

// overrides merges the .argocd-source files of the directory into the source. They cannot change
// the repository, path or revision.
func (j *sourceJob) overrides() error {
	for _, name := range []string{".argocd-source.yaml", ".argocd-source-" + j.instance() + ".yaml"} {
		file := path.Join(j.dir, name)
		if !j.exists(name) {
			continue
		}
		data, err := readFile(j.tree.FS, file)
		if err != nil {
			return err
		}
		var patch map[string]any
		if err := yaml.Unmarshal(data, &patch); err != nil {
			return fmt.Errorf("%s is not a YAML mapping: %s", file, defect.YAML(err.Error()))
		}
		merged, err := patched(j.source, patch)
		if err != nil {
			return fmt.Errorf("%s: %s", file, fieldOf(err))
		}
		j.source.Helm, j.source.Kustomize = merged.Helm, merged.Kustomize
		j.source.Directory, j.source.Plugin = merged.Directory, merged.Plugin
	}
	return nil
}

// patched decodes the result over a copy of the source, as Argo CD does. Therefore null removes
// nothing, except inside valuesObject.
func patched(s source, patch map[string]any) (merged source, err error) {
	var target map[string]any
	if err := cmp.Or(nested.Decode(s, &target), nested.Decode(s, &merged)); err != nil {
		return s, err
	}
	err = nested.Decode(mergePatch(target, patch), &merged)
	return merged, err
}

// readFile reads a file of a repository and limits its size.
func readFile(files fs.FS, name string) ([]byte, error) {
	return render.ReadFile(files, name, maxFileBytes)
}
