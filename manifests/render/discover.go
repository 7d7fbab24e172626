package render

import (
	"context"
	"io/fs"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// found lists what to render in a directory.
type found struct {
	files          []string
	kustomizations []string // directories
}

// KustomizationNames are the file names that kustomize accepts, the preferred one first.
var KustomizationNames = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}

func isKustomizationName(name string) bool {
	return slices.Contains(KustomizationNames, name)
}

// IsManifestName reports whether a file has the extension of YAML or JSON.
func IsManifestName(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(name))
}

// discover walks a directory. It does not enter directories with their own kustomization, because
// kustomize builds them, as in Flux. It skips hidden files.
func (r *renderer) discover(ctx context.Context, dir string) (found, error) {
	var all found
	ignored := r.ignoredBelow(dir)
	err := fs.WalkDir(r.files, dir, func(name string, d fs.DirEntry, err error) error {
		switch {
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case err != nil:
			return inputErrorf(name, 0, "cannot be read: %v", tree.PathCause(err))
		case name != dir && (strings.HasPrefix(d.Name(), ".") || ignored(name, d)):
			if d.IsDir() {
				return fs.SkipDir
			}
			return nil
		case d.IsDir():
			return r.enter(&all, name)
		}
		return r.consider(&all, name, d)
	})
	return all, err
}

// ignoredBelow applies Options.Ignored, unless the directory itself is ignored and so is not for Flux.
func (r *renderer) ignoredBelow(dir string) func(string, fs.DirEntry) bool {
	applies := r.options.Ignored != nil && !r.options.Ignored(dir, true)
	return func(name string, d fs.DirEntry) bool {
		// A later pattern may include files of an ignored directory again.
		if !applies || !IsManifestName(name) && !(d.IsDir() && r.hasKustomization(name)) || !r.options.Ignored(name, d.IsDir()) {
			return false
		}
		r.warnings.addf("%s: skipped the manifests that a .sourceignore excludes", dir)
		return true
	}
}

// enter decides whether a directory is walked or built.
func (r *renderer) enter(all *found, dir string) error {
	if chart := path.Join(dir, "Chart.yaml"); tree.IsFile(r.files, chart) {
		all.files = append(all.files, chart) // the error for it explains that this is a chart; its templates may not cause one
		return fs.SkipDir
	}
	for _, name := range KustomizationNames {
		file := path.Join(dir, name)
		if _, err := fs.Stat(r.files, file); err != nil || !r.isKustomization(file) {
			continue
		}
		if r.isComponent(file) {
			r.warnings.addf("%s: skipped: a kustomize component is used only as part of a kustomization; Flux will fail if it reads this path", file)
		} else {
			all.kustomizations = append(all.kustomizations, dir)
		}
		return fs.SkipDir
	}
	return nil
}

// consider adds a file that looks like a manifest.
func (r *renderer) consider(all *found, name string, d fs.DirEntry) error {
	switch {
	case d.Type()&fs.ModeSymlink != 0:
		info, err := fs.Stat(r.files, name)
		if err != nil {
			if IsManifestName(name) {
				return inputErrorf(name, 0, "the symbolic link cannot be followed: %v", tree.PathCause(err))
			}
			return nil
		}
		if info.IsDir() {
			r.warnings.addf("%s: skipped: symbolic links to directories are not followed; add the target as a separate path", name)
			return nil
		}
	case d.Type()&fs.ModeIrregular != 0:
		r.warnings.addf("%s: skipped: a Git submodule is not read; if you need its files, copy them into the repository", name)
		return nil
	case !d.Type().IsRegular():
		return nil
	}
	if IsManifestName(name) {
		if len(all.files) >= maxFiles {
			return inputErrorf(name, 0, "more than %d files: use a smaller directory", maxFiles)
		}
		all.files = append(all.files, name)
	}
	return nil
}

// isKustomization reports whether the file is one of kustomize and not a Flux Kustomization with
// the same file name. kustomize accepts a file without apiVersion and kind.
func (r *renderer) isKustomization(file string) bool {
	group, _, _ := strings.Cut(r.typeOf(file).APIVersion, "/")
	return group == "" || group == "kustomize.config.k8s.io"
}

func (r *renderer) isComponent(file string) bool { return r.typeOf(file).Kind == "Component" }

// typeOf reads apiVersion and kind. It returns nothing for invalid files, which are reported when
// they are parsed.
func (r *renderer) typeOf(file string) (t types.TypeMeta) {
	_ = recovered(file, func() error {
		data, err := r.read(file)
		if err != nil {
			return err
		}
		if docs, fault := split(file, data); fault == nil && len(docs) == 1 {
			if _, err := r.parse(file, docs[0]); err == nil {
				return yaml.Unmarshal(docs[0].text, &t)
			}
		}
		return nil
	})
	return t
}
