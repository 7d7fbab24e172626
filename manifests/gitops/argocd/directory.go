package argocd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/jsonnet"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// skipMarker is a text that makes Argo CD ignore a file.
var skipMarker = []byte("+argocd:skip-file-rendering")

// directory renders plain manifests and Jsonnet from a directory.
func (j *sourceJob) directory(ctx context.Context) (*render.Result, error) {
	o := cmp.Or(j.source.Directory, &directoryOptions{})
	if j.linked() {
		j.warn("%s is a symbolic link, in which Argo CD finds no manifests: use the directory itself", j.source.describe())
		return &render.Result{}, nil
	}
	files, err := j.manifests(o)
	if err != nil {
		return nil, err
	}
	if len(files) == 0 {
		j.warn("%s has no manifests", j.source.describe())
		return &render.Result{}, nil
	}
	q := FilesRequest{
		Tree:     j.tree,
		Files:    files,
		Programs: slices.DeleteFunc(slices.Clone(files), func(file string) bool { return !isJsonnet(file) }),
	}
	if len(q.Programs) > 0 {
		if q.Jsonnet, err = j.jsonnet(o.Jsonnet); err != nil {
			return nil, err
		}
	}
	return j.renderer.Files(ctx, q)
}

func isJsonnet(file string) bool { return path.Ext(file) == ".jsonnet" }

// jsonnet converts the options of a source. Its libraries are relative to the root of the repository.
func (j *sourceJob) jsonnet(o jsonnetOptions) (jsonnet.Options, error) {
	out := jsonnet.Options{Libraries: []string{j.dir}, External: slices.Clone(o.ExtVars), Parameters: slices.Clone(o.TLAs)}
	for _, variables := range [][]jsonnet.Variable{out.External, out.Parameters} {
		for i := range variables {
			variables[i].Value = j.environment(variables[i].Value)
		}
	}
	for _, library := range o.Libs {
		dir, err := inside(".", library)
		if err != nil {
			return out, fmt.Errorf("directory.jsonnet.libs: %w", err)
		}
		out.Libraries = append(out.Libraries, dir)
	}
	return out, nil
}

// manifests returns the files that Argo CD would read.
func (j *sourceJob) manifests(o *directoryOptions) ([]string, error) {
	include, err := compileGlob(o.Include, globOptions{braces: true})
	if err != nil {
		return nil, fmt.Errorf("directory.include: %w", err)
	}
	exclude, err := compileGlob(o.Exclude, globOptions{braces: true})
	if err != nil {
		return nil, fmt.Errorf("directory.exclude: %w", err)
	}
	var files []string
	err = walk(j.tree.FS, j.dir, func(file string, d fs.DirEntry) error {
		switch {
		case d.IsDir() && !o.Recurse, d.IsDir() && d.Name() == ".git":
			return fs.SkipDir
		case d.IsDir(), !o.DisableExtensionFilter && !isManifest(file):
			return nil
		}
		relative := strings.TrimPrefix(file, j.dir+"/")
		if o.Exclude != "" && exclude(relative) || o.Include != "" && !include(relative) {
			return nil
		}
		wanted, err := j.wanted(file)
		if wanted {
			files = append(files, file)
		}
		return err
	})
	return files, err
}

func isManifest(file string) bool { return render.IsManifestName(file) || isJsonnet(file) }

// wanted reports whether the file is a manifest and does not contain skipMarker.
func (j *sourceJob) wanted(file string) (bool, error) {
	if isJsonnet(file) && j.settings.noJsonnet {
		j.warn("%s is skipped, as in Argo CD, because jsonnet.enable of %s is false", file, SettingsName)
		return false, nil
	}
	if info, err := fs.Stat(j.tree.FS, file); errors.Is(err, fs.ErrNotExist) || err == nil && info.IsDir() {
		j.warn("%s is skipped, as in Argo CD, because it is a symbolic link that does not lead to a file", file)
		return false, nil
	}
	data, err := readFile(j.tree.FS, file)
	if err != nil {
		return false, err
	}
	data = render.UTF8(data)
	return (isJsonnet(file) || looksLikeManifest(file, data)) && !bytes.Contains(data, skipMarker), nil
}

// topKind matches a top-level kind field, or the start of a document that is written as JSON.
var topKind = regexp.MustCompile(`(?m)^["']?kind["']?[ \t]*:|^(---[ \t]+)?\{\s*["'\w]`)

// looksLikeManifest reports whether Argo CD would read the YAML as a manifest. It ignores other
// files, such as values, even if they contain something with a kind.
func looksLikeManifest(file string, data []byte) bool {
	if !bytes.Contains(data, []byte("apiVersion")) || !bytes.Contains(data, []byte("kind")) {
		return false
	}
	first := bytes.TrimLeft(data, " \t\r\n")
	return path.Ext(file) == ".json" || bytes.HasPrefix(first, []byte("{")) || topKind.Match(data) || bytes.Contains(data, []byte("metadata:"))
}

// walk visits the files below a directory in the order of their names. Paths are relative to the
// root.
func walk(files fs.FS, dir string, visit func(string, fs.DirEntry) error) error {
	seen := 0
	return fs.WalkDir(files, dir, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return fmt.Errorf("%s cannot be read: %w", name, tree.PathCause(err))
		}
		if seen++; seen > maxFiles {
			return fmt.Errorf("more than %d files below %s: use a smaller directory", maxFiles, dir)
		}
		if name == dir {
			return nil
		}
		return visit(name, d)
	})
}
