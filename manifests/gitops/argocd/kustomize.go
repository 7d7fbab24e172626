package argocd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests/render"
)

// kustomize builds the directory with the changes that the definition makes to its kustomization.
func (j *sourceJob) kustomize(ctx context.Context) (*render.Result, error) {
	o := cmp.Or(j.source.Kustomize, &kustomizeOptions{})
	request := KustomizeRequest{
		Tree: j.tree, Path: j.dir, KubeVersion: plainVersion(o.KubeVersion), APIVersions: o.APIVersions,
		EnableHelm: j.settings.EnableHelm,
	}
	if j.source.Plugin != nil { // see hasKustomizePlugin; it does not tell Helm the kinds of the cluster
		request.EnableHelm, request.APIVersions = true, []string{"v1"}
	}
	file := render.KustomizationIn(j.tree.FS, j.dir)
	if file == "" {
		return nil, fmt.Errorf("directory %s has no kustomization.yaml: add one, or remove kustomize from the source", j.dir)
	}
	if o.Version != "" {
		j.warn("asks for kustomize version %q, but Refloat uses its built-in version", cut(o.Version))
	}
	edit := &kustomizeEdit{job: j, options: o}
	changed, err := edit.run(file)
	if err != nil {
		return nil, err
	}
	if changed != nil {
		request.Overlay = map[string][]byte{file: changed}
	}
	return j.renderer.Kustomize(ctx, request)
}

// kustomizeEdit changes a kustomization like the "kustomize edit" commands, which Argo CD runs.
type kustomizeEdit struct {
	job     *sourceJob
	options *kustomizeOptions
	content map[string]any
	changed bool
}

// run returns the changed file; nil if nothing changes.
func (e *kustomizeEdit) run(file string) ([]byte, error) {
	data, err := readFile(e.job.tree.FS, file)
	if err != nil {
		return nil, err
	}
	if err := yaml.Unmarshal(data, &e.content); err != nil {
		return nil, fmt.Errorf("%s is not a YAML mapping: %s", file, defect.YAML(err.Error()))
	}
	if e.content == nil {
		e.content = map[string]any{}
	}
	if yaml.UnmarshalStrict(data, new(any)) != nil {
		e.changed = true
		if !bytes.Contains(data, []byte("<<:")) { // the strict parser takes a merged key for a second one
			e.job.warn("%s has a key twice; the last one is used", file)
		}
	}
	e.set("namePrefix", e.options.NamePrefix)
	e.set("nameSuffix", e.options.NameSuffix)
	e.set("namespace", e.options.Namespace)
	e.images()
	for _, step := range []func() error{e.replicas, e.labels, e.annotations, e.components} {
		if err := step(); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	if len(e.options.Patches) > 0 {
		e.append("patches", e.options.Patches...)
	}
	if !e.changed {
		return nil, nil
	}
	return yaml.Marshal(e.content)
}

func (e *kustomizeEdit) set(field, value string) {
	if value != "" {
		e.content[field], e.changed = value, true
	}
}

func (e *kustomizeEdit) list(field string) []any {
	list, _ := e.content[field].([]any)
	return list
}

func (e *kustomizeEdit) append(field string, more ...any) {
	e.content[field], e.changed = append(slices.Clone(e.list(field)), more...), true
}

// put replaces or adds entries of a list. As with kustomize edit, the list then has each name once
// and is sorted, which matters if one image is renamed to another.
func (e *kustomizeEdit) put(field string, entries map[string]map[string]any) {
	if len(entries) == 0 {
		return
	}
	for _, element := range e.list(field) {
		old := asParams(element)
		if name := fmt.Sprint(old["name"]); entries[name] == nil {
			entries[name] = old
		} else {
			entries[name] = kept(entries[name], old)
		}
	}
	var list []any
	for _, entry := range sortedmap.All(entries) {
		list = append(list, kept(entry, nil))
	}
	e.content[field], e.changed = list, true
}

// kept replaces the value * by the old value.
func kept(entry, old map[string]any) map[string]any {
	for key, value := range entry {
		if key == "name" || value != "*" {
			continue
		}
		if entry[key] = old[key]; entry[key] == nil {
			delete(entry, key)
		}
	}
	return entry
}

func (e *kustomizeEdit) images() {
	entries := map[string]map[string]any{}
	for _, image := range e.options.Images {
		entry := imageOf(e.job.environment(image))
		entries[fmt.Sprint(entry["name"])] = entry
	}
	if old := e.list("imageTags"); len(old) > 0 {
		e.append("images", old...)
		delete(e.content, "imageTags")
	}
	e.put("images", entries)
}

// imageOf parses name=newName:newTag@digest. All parts except the name are optional.
func imageOf(text string) map[string]any {
	name, target, renamed := strings.Cut(text, "=")
	if !renamed {
		target = text
	}
	entry := map[string]any{}
	target, digest, hasDigest := strings.Cut(target, "@")
	if hasDigest {
		entry["digest"] = digest
	}
	// A colon before a slash belongs to the port of the registry.
	if repository, tag, found := strings.CutLast(target, ":"); found && !strings.Contains(tag, "/") {
		entry["newTag"] = tag
		target = repository
	}
	if !renamed {
		name = target
	} else if target != "" {
		entry["newName"] = target
	}
	entry["name"] = name
	return entry
}

func (e *kustomizeEdit) replicas() error {
	entries := map[string]map[string]any{}
	for i, r := range e.options.Replicas {
		count, err := strconv.Atoi(r.Count.String())
		if err != nil {
			return fmt.Errorf("kustomize.replicas[%d].count of the Application is not a whole number", i)
		}
		entries[r.Name] = map[string]any{"name": r.Name, "count": count}
	}
	e.put("replicas", entries)
	return nil
}

func (e *kustomizeEdit) labels() error {
	o := e.options
	for key, value := range sortedmap.All(o.CommonLabels) {
		in, field := e.content, "commonLabels"
		if o.LabelWithoutSelector {
			in, field = e.labelEntry(key), "pairs"
		} else if o.LabelIncludeTemplates {
			return errors.New("the Application sets labelIncludeTemplates without labelWithoutSelector: set both or neither")
		}
		if err := e.pair(in, field, key, e.job.environment(value), o.ForceCommonLabels); err != nil {
			return err
		}
	}
	return nil
}

// labelEntry returns an entry of labels with the options of the Application: the one that has the
// key, else the first, else a new one.
func (e *kustomizeEdit) labelEntry(key string) (first map[string]any) {
	for _, element := range e.list("labels") {
		switch entry := asParams(element); {
		case !empty(entry["includeSelectors"]), empty(entry["includeTemplates"]) == e.options.LabelIncludeTemplates:
		case asParams(entry["pairs"])[key] != nil:
			return entry
		case first == nil:
			first = entry
		}
	}
	if first == nil {
		first = map[string]any{"includeSelectors": false, "includeTemplates": e.options.LabelIncludeTemplates}
		e.append("labels", first)
	}
	return first
}

func (e *kustomizeEdit) annotations() error {
	o := e.options
	for key, value := range sortedmap.All(o.CommonAnnotations) {
		if o.CommonAnnotationsEnvsubst {
			value = e.job.environment(value)
		}
		if err := e.pair(e.content, "commonAnnotations", key, value, o.ForceCommonAnnotations); err != nil {
			return err
		}
	}
	return nil
}

// quoted matches a value whose quotes kustomize edit removes.
var quoted = regexp.MustCompile(`(?s)^"(.*)"$`)

// pair adds an entry to a map in the kustomization. Without force, an existing key is an error.
func (e *kustomizeEdit) pair(in map[string]any, field, key, value string, force bool) error {
	pairs := asParams(in[field])
	if pairs == nil {
		pairs = map[string]any{}
	}
	if _, ok := pairs[key]; ok && !force {
		return fmt.Errorf("%s already has %q, which the Application also sets: "+
			"remove one, or set forceCommonLabels or forceCommonAnnotations", field, key)
	}
	pairs[key] = quoted.ReplaceAllString(value, "$1")
	in[field], e.changed = pairs, true
	return nil
}

func (e *kustomizeEdit) components() error {
	for _, c := range e.options.Components {
		dir, err := inside(e.job.dir, c)
		if err != nil {
			return err
		}
		if e.options.IgnoreMissingComponents && render.KustomizationIn(e.job.tree.FS, path.Join(e.job.dir, c)) == "" {
			continue
		}
		for _, name := range e.matching(c, dir) {
			if !slices.Contains(e.list("components"), any(name)) {
				e.append("components", name)
			}
		}
	}
	return nil
}

// matching expands a component with wildcards. full is its path in the repository. Without a match
// it returns the component, so that the build reports it.
func (e *kustomizeEdit) matching(component, full string) (names []string) {
	matches, err := fs.Glob(e.job.tree.FS, full)
	if err != nil || len(matches) == 0 || matches[0] == full {
		return []string{component}
	}
	for _, match := range matches {
		if name, err := filepath.Rel(e.job.dir, match); err == nil && !strings.HasPrefix(path.Base(match), ".") {
			names = append(names, filepath.ToSlash(name))
		}
	}
	return names
}

func anyMap(m map[string]string) map[string]any {
	out := make(map[string]any, len(m))
	for key, value := range m {
		out[key] = value
	}
	return out
}
