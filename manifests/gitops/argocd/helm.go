package argocd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
)

// helm renders a chart from the Git repository or from a chart repository.
func (j *sourceJob) helm(ctx context.Context) (*render.Result, error) {
	o := cmp.Or(j.source.Helm, &helmOptions{})
	request := HelmRequest{
		// Templates see helm.namespace. Objects go to the namespace of the destination.
		Namespace: cmp.Or(o.Namespace, j.app.Spec.Destination.Namespace, "default"),
		Release:   cmp.Or(o.ReleaseName, j.app.Metadata.Name), Into: j.app.Spec.Destination.Namespace,
		SkipCRDs: o.SkipCrds, SkipTests: o.SkipTests, SkipSchemaValidation: o.SkipSchemaValidation, PassCredentials: o.PassCredentials,
		KubeVersion: plainVersion(o.KubeVersion), APIVersions: o.APIVersions,
	}
	if j.source.Chart != "" {
		request.RepoURL, request.Chart, request.Version = j.source.RepoURL, j.source.Chart, j.source.TargetRevision
	} else {
		request.Tree, request.Path = j.tree, j.dir
	}
	var err error
	if request.Values, err = j.values(ctx, o); err != nil {
		return nil, err
	}
	if request.Parameters, err = j.parameters(ctx, o); err != nil {
		return nil, err
	}
	return j.renderer.Helm(ctx, request)
}

// values returns the values files first, then the inline values. If both inline forms are set,
// valuesObject wins.
func (j *sourceJob) values(ctx context.Context, o *helmOptions) ([]HelmValues, error) {
	var all []HelmValues
	for _, file := range o.ValueFiles {
		found, err := j.valueFile(ctx, j.expanded(file), o.IgnoreMissingValueFiles)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	switch text := strings.TrimSpace(string(o.ValuesObject)); {
	case text != "" && text != "null":
		all = append(all, HelmValues{From: "helm.valuesObject", Data: o.ValuesObject})
	case o.Values != "":
		var parsed map[string]any
		if err := yaml.Unmarshal([]byte(o.Values), &parsed); err != nil {
			return nil, errors.New("helm.values is not a YAML mapping: check its indentation and quotes")
		}
		all = append(all, HelmValues{From: "helm.values", Data: []byte(o.Values)})
	}
	return all, nil
}

// place is the location of a file that a definition names.
type place struct {
	tree Tree
	file string
	// chart is true for a file inside a chart from a chart repository.
	chart bool
}

// expanded substitutes variables in a path, but not the reference to a source.
func (j *sourceJob) expanded(file string) string {
	name, rest, _ := strings.Cut(file, "/")
	if !strings.HasPrefix(name, "$") || strings.HasPrefix(strings.TrimLeft(name, "${"), "ARGOCD_") && j.refs[name].RepoURL == "" {
		return j.environment(file)
	}
	return name + "/" + j.environment(rest)
}

// locate finds a file. $name/… is in the repository of that source. Other files are next to the
// chart.
func (j *sourceJob) locate(ctx context.Context, file string) (place, error) {
	file = unwrapped(file)
	if scheme, _, ok := strings.Cut(file, "://"); ok {
		return place{}, leaveOut("values from %s URLs are %w: copy them into the repository", scheme, manifests.Unsupported)
	}
	if strings.HasPrefix(file, "$") {
		name, rest, _ := strings.Cut(file, "/")
		ref, ok := j.refs[name]
		if !ok {
			return place{}, fmt.Errorf("file %q refers to an unknown source: no source has the ref %q", file, strings.TrimPrefix(name, "$"))
		}
		if ref.Chart != "" {
			return place{}, fmt.Errorf("file %q refers to a source that is a chart: use the ref of a Git repository", file)
		}
		tree, err := j.renderer.Tree(ctx, TreeRequest{RepoURL: ref.RepoURL, Revision: ref.TargetRevision})
		if err != nil {
			return place{}, err
		}
		at, err := inside(".", strings.TrimLeft(rest, "/"))
		return place{tree: tree, file: at}, err
	}
	if j.source.Chart != "" {
		at, err := inside(".", strings.TrimLeft(file, "/"))
		return place{file: at, chart: true}, err
	}
	at, err := inside(j.dir, file)
	return place{tree: j.tree, file: at}, err
}

// unwrapped returns the file behind a helm-secrets address: secrets://FILE, or with the location of
// the key, secrets+age-import:///KEY?FILE. The file is decrypted like any other encrypted file.
func unwrapped(file string) string {
	scheme, rest, ok := strings.Cut(file, "://")
	switch how, _, _ := strings.Cut(scheme, "+"); {
	case !ok || how != "secrets":
		return file
	case how == scheme:
		return rest
	}
	if _, behind, ok := strings.Cut(rest, "?"); ok {
		return behind
	}
	return file
}

func (j *sourceJob) valueFile(ctx context.Context, file string, optional bool) ([]HelmValues, error) {
	p, err := j.locate(ctx, file)
	if err != nil {
		return nil, err
	}
	if p.chart {
		return []HelmValues{{From: p.file, ChartFile: p.file, Optional: optional}}, nil
	}
	files, err := j.matching(p, file)
	if err != nil {
		return nil, err
	}
	var all []HelmValues
	for _, f := range files {
		data, err := readFile(p.tree.FS, f)
		switch {
		case errors.Is(err, fs.ErrNotExist) && optional:
			continue
		case err != nil:
			return nil, fmt.Errorf("helm.valueFiles: %w", err)
		}
		all = append(all, HelmValues{From: f, Data: data, Repository: p.tree.URL, Matched: f != p.file})
	}
	if len(all) == 0 && !optional {
		return nil, fmt.Errorf("helm.valueFiles: no file matches %q; fix the name or set ignoreMissingValueFiles", cut(file))
	}
	return all, nil
}

// matching returns the files that match a pattern, sorted. A name without wildcards is one file.
func (j *sourceJob) matching(p place, pattern string) ([]string, error) {
	if !strings.ContainsAny(p.file, "*?[") {
		return []string{p.file}, nil
	}
	match, err := compileGlob(p.file, globOptions{segments: true, braces: true})
	if err != nil {
		return nil, fmt.Errorf("helm.valueFiles: %w", err)
	}
	// Only the directory before the first wildcard can contain matches.
	dir := path.Dir(p.file[:strings.IndexAny(p.file, "*?[")] + "x")
	var files []string
	err = walk(p.tree.FS, dir, func(name string, d fs.DirEntry) error {
		if !d.IsDir() && match(name) {
			files = append(files, name)
		}
		return nil
	})
	// A missing directory contains no match.
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("helm.valueFiles %q: %w", cut(pattern), err)
	}
	SortMatches(files)
	return files, nil
}

// SortMatches sorts the value files of a glob: those of a directory come before its subdirectories.
func SortMatches(files []string) {
	slices.SortFunc(files, func(a, b string) int {
		dirA, _ := path.Split(a)
		dirB, _ := path.Split(b)
		return cmp.Or(slices.Compare(strings.Split(dirA, "/"), strings.Split(dirB, "/")), strings.Compare(a, b))
	})
}

// plainVersion removes a suffix from a version of Kubernetes, as Argo CD does.
func plainVersion(text string) string {
	if v, err := version.ParseGeneric(text); err == nil {
		return v.String()
	}
	return text
}

func (j *sourceJob) parameters(ctx context.Context, o *helmOptions) ([]HelmParameter, error) {
	var all []HelmParameter
	for _, p := range o.Parameters {
		all = append(all, HelmParameter{Name: p.Name, Value: j.environment(p.Value), String: p.ForceString})
	}
	for _, p := range o.FileParameters {
		at, err := j.locate(ctx, j.expanded(p.Path))
		if err != nil {
			return nil, err
		}
		if at.chart {
			all = append(all, HelmParameter{Name: p.Name, Literal: true, ChartFile: at.file})
			continue
		}
		data, err := readFile(at.tree.FS, at.file)
		if err != nil {
			return nil, fmt.Errorf("helm.fileParameters: %w", err)
		}
		all = append(all, HelmParameter{Name: p.Name, Value: string(data), Literal: true})
	}
	return all, nil
}
