package render

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// Target is the directory of a tree that a tool renders for one of its units.
type Target struct {
	// Files is the tree. A *tree.Tree also contains the origins of its files, which then appear in
	// objects and errors.
	Files fs.FS
	// Where names the tree in messages, for example a commit of a repository.
	Where string
	// Dir is the directory in the tree; "" and "." are the root.
	Dir string
	// Unit is set in the Origin of the objects.
	Unit string
}

// Kustomization applies changes to the kustomization of a directory and builds it. If the directory
// has none, one is generated from all YAML files in and below it. Subdirectories with their own
// kustomization are built as a whole. An empty directory returns no objects.
func Kustomization(ctx context.Context, t Target, c Changes, o Options) (*Result, error) {
	dir, err := cleanPath(t.Dir)
	if err != nil {
		return nil, err
	}
	r := newRenderer(t.Files, t.Where, o)
	r.changes, r.flux = &c, c.Flux
	info, err := fs.Stat(t.Files, dir)
	if err != nil {
		return nil, r.missing(dir, err)
	}
	if !info.IsDir() {
		return nil, inputErrorf(dir, 0, "is a file: use its directory")
	}
	if dir, err = Delink(t.Files, dir); err != nil {
		return nil, fmt.Errorf("path %q: %w", t.Dir, err)
	}
	if !r.hasKustomization(dir) {
		text, err := r.generate(ctx, dir)
		if err != nil {
			return nil, relocated(t.Files, err)
		}
		if text == nil {
			empty := manifests.Warningf("%s: contains no manifests", tree.OriginIn(t.Files, dir))
			return &Result{Warnings: append(r.warnings.sorted(), empty)}, nil
		}
		r.files = tree.Over(t.Files, map[string][]byte{path.Join(dir, KustomizationNames[0]): text})
	}
	objects, err := r.kustomize(ctx, t.Unit, dir)
	if err != nil {
		return nil, relocated(t.Files, err)
	}
	for i := range objects {
		objects[i].Origin.File = tree.OriginIn(t.Files, objects[i].Origin.File)
	}
	if objects, err = r.finished(objects); err != nil {
		return nil, err
	}
	return r.result(objects)
}

// Files renders files one by one, as Argo CD does. It keeps objects with the same ID, because the
// tool decides which one to use. t.Dir is ignored.
func Files(ctx context.Context, t Target, files []string, o Options) (*Result, error) {
	r := newRenderer(t.Files, t.Where, o)
	r.lastKeyWins = true
	objects, err := r.eachFile(ctx, files, func(file string, data []byte) ([]manifests.Object, error) {
		return r.manifests(t.Unit, file, []byte(Terminated(string(UTF8(data)))))
	})
	if err != nil {
		return nil, relocated(t.Files, err)
	}
	for i := range objects {
		r.warnings.add(normalize(&objects[i], o.DefaultNamespace)...)
		objects[i].Origin.File = tree.OriginIn(t.Files, objects[i].Origin.File)
	}
	return &Result{Objects: objects, Warnings: r.warnings.sorted()}, nil
}

func (r *renderer) hasKustomization(dir string) bool { return KustomizationIn(r.files, dir) != "" }

// KustomizationIn returns the path of the kustomization file of a directory; "" if it has none.
func KustomizationIn(files fs.FS, dir string) string {
	for _, name := range KustomizationNames {
		file := path.Join(dir, name)
		if info, err := fs.Stat(files, file); err == nil && !info.IsDir() {
			return file
		}
	}
	return ""
}

// generate returns a kustomization for a directory that has none; nil if there are no files to
// list.
func (r *renderer) generate(ctx context.Context, dir string) ([]byte, error) {
	names, err := r.scan(ctx, dir)
	if err != nil {
		return nil, err
	}
	k := types.Kustomization{APIVersion: types.KustomizationVersion, Kind: types.KustomizationKind}
	for _, name := range names {
		k.Resources = append(k.Resources, "./"+strings.TrimPrefix(name, dir+"/"))
	}
	if len(names) == 0 {
		k.Namespace = emptyNamespace
		if len(r.changes.Components) == 0 {
			return nil, nil
		}
	}
	return yaml.Marshal(k)
}

// relocated replaces the file names in an error by their names at the origin.
func relocated(files fs.FS, err error) error {
	if several := interface{ Unwrap() []error }(nil); errors.As(err, &several) {
		for _, e := range several.Unwrap() {
			_ = relocated(files, e)
		}
		return err
	}
	if fault, ok := errors.AsType[*manifests.Problem](err); ok {
		fault.File = tree.OriginIn(files, fault.File)
	}
	return err
}

// Patched applies changes to rendered objects, like a post-renderer. They keep their origin and
// their rules.
func Patched(ctx context.Context, unit string, objects []manifests.Object, c Changes, o Options) ([]manifests.Object, error) {
	files := map[string][]byte{}
	k := types.Kustomization{APIVersion: types.KustomizationVersion, Kind: types.KustomizationKind}
	known := map[string]manifests.Object{}
	for i, object := range objects {
		text, err := written(object)
		if err != nil {
			return nil, ErrorAt(object.Origin, nil, "%s cannot be written as JSON: %v", object.ID(), err)
		}
		name := fmt.Sprintf("%08d.yaml", i)
		files[name], known[name] = text, object
		k.Resources = append(k.Resources, name)
	}
	if len(objects) == 0 {
		return nil, nil
	}
	k.Images, c.Images = c.Images, nil // several entries for one image all apply
	text, err := yaml.Marshal(k)
	if err != nil {
		return nil, err
	}
	files[KustomizationNames[0]] = text
	o.Decrypt = nil
	r := newRenderer(tree.Over(nil, files), unit, o)
	r.changes, r.flux = &c, c.Flux
	built, err := r.kustomize(ctx, unit, ".")
	if err == nil {
		built, err = r.finished(built)
	}
	if err != nil {
		return nil, withoutOwnFiles(err, known)
	}
	for i := range built {
		before, ok := known[built[i].Origin.File]
		if !ok { // a patch replaced all annotations, including the one with the origin
			before = objects[max(0, slices.IndexFunc(objects, func(o manifests.Object) bool { return o.ID() == built[i].ID() }))]
		}
		built[i].Origin, built[i].Rules = before.Origin, before.Rules
		normalize(&built[i], "")
	}
	return built, nil
}

// written returns the text of an object. JSON would not do, because a patch keeps the quotes of the
// value that it replaces.
func written(o manifests.Object) ([]byte, error) {
	if o.Written != "" {
		return []byte(o.Written), nil
	}
	return yaml.Marshal(o.Object)
}

// withoutOwnFiles removes temporary file names from an error and adds the origin of the object. The
// error is not in that file, so the caller adds the location of the changes.
func withoutOwnFiles(err error, known map[string]manifests.Object) error {
	if several := interface{ Unwrap() []error }(nil); errors.As(err, &several) {
		var all []error
		for _, e := range several.Unwrap() {
			all = append(all, withoutOwnFiles(e, known))
		}
		return errors.Join(all...)
	}
	fault, ok := errors.AsType[*manifests.Problem](err)
	if !ok {
		return err
	}
	if from, ok := known[fault.File]; ok {
		return fmt.Errorf("object of %s: %s", from.Origin, fault.Message)
	}
	return errors.New(fault.Message)
}
