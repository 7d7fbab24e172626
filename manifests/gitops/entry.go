package gitops

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// renderReadable is renderEntries, but a partial rendering continues without the remote bases that were not read, so
// that they do not hide the problems of the rest.
func (d *driver) renderReadable(ctx context.Context, snap *git.Snapshot, paths []string, o render.Options) (*render.Result, error) {
	all, failure := d.renderEntries(ctx, snap, paths, o)
	if d.options.Mode == Strict || !errors.Is(failure, render.ErrRemote) {
		return all, failure
	}
	o.SkipRemote, o.Ignored, d.unreadable = true, flux.Ignored(snap.FS), nil
	all, err := renderPaths(ctx, snap, paths, o, d.charts)
	if err != nil || len(all.Objects) == 0 {
		return nil, failure
	}
	return all, nil
}

// renderEntries renders the state paths. A path that Flux syncs need not be valid without its
// variables and ignore rules. If it is not, the expansion starts with what leads to Flux.
func (d *driver) renderEntries(ctx context.Context, snap *git.Snapshot, paths []string, o render.Options) (*render.Result, error) {
	o.Ignored = flux.Ignored(snap.FS)
	all, failure := renderPaths(ctx, snap, paths, o, d.charts)
	if _, invalid := errors.AsType[*manifests.Problem](failure); !invalid {
		return all, failure
	}
	var found []manifests.Object
	all, d.unreadable = &render.Result{}, map[string]error{}
	for _, u := range pathUnits(paths) {
		if objects := leads(ctx, snap, u.Name, o); slices.ContainsFunc(objects, syncs(u.Name)) {
			found, d.unreadable[u.Name] = append(found, objects...), failure
		}
	}
	if len(found) == 0 {
		return builtByFlux(ctx, snap, paths, o, failure)
	}
	if rest := slices.DeleteFunc(slices.Clone(paths), func(p string) bool { return d.unreadable[cleaned(p)] != nil }); len(rest) > 0 {
		if all, failure = renderPaths(ctx, snap, rest, o, d.charts); failure != nil {
			return nil, failure
		}
	}
	seen := map[manifests.ID]bool{}
	all.Objects = slices.DeleteFunc(append(all.Objects, found...), func(o manifests.Object) bool {
		defer func() { seen[o.ID()] = true }()
		return seen[o.ID()] && d.unreadable[o.Origin.Unit] != nil
	})
	return all, nil
}

// builtByFlux builds a single state path as Flux does, if it has a kustomization with definitions of
// Flux. The Kustomization that syncs it need not be in the repository. Otherwise it returns failure.
func builtByFlux(ctx context.Context, snap *git.Snapshot, paths []string, o render.Options, failure error) (*render.Result, error) {
	if len(paths) != 1 {
		return nil, failure
	}
	dir := cleaned(paths[0])
	if _, err := fs.Stat(snap.FS, path.Join(dir, "kustomization.yaml")); err != nil {
		return nil, failure
	}
	built, err := render.Kustomization(ctx, render.Target{Files: snap.FS, Dir: dir, Unit: dir}, render.Changes{Flux: &render.Flux{}}, o)
	if err != nil || !slices.ContainsFunc(built.Objects, func(o manifests.Object) bool { return flux.Defines(o.GroupKind()) }) {
		return nil, failure
	}
	render.Place(built.Objects, func(manifests.Object) string { return o.PathNamespaces[paths[0]] })
	return built, nil
}

// syncs returns a test for Kustomizations and FluxInstances that name a directory.
func syncs(dir string) func(manifests.Object) bool {
	return func(o manifests.Object) bool {
		field := []string{"spec", "path"}
		if gk := o.GroupKind(); gk == index.FluxInstance {
			field = []string{"spec", "sync", "path"}
		} else if gk != index.FluxKustomization {
			return false
		}
		named := nested.String(o.Object, field...)
		return cleaned(named) == dir
	}
}

// leads returns the objects in the valid files of a directory that Flux may need to build it. Those
// that flux bootstrap wrote come first, with their patches.
func leads(ctx context.Context, snap *git.Snapshot, dir string, o render.Options) (found []manifests.Object) {
	const mostFiles = 1_000
	names := []string{path.Join(dir, flux.Bootstrap)}
	_ = fs.WalkDir(snap.FS, dir, func(name string, _ fs.DirEntry, _ error) error { // the caller has an error already
		if ext := path.Ext(name); (ext == ".yaml" || ext == ".yml") && path.Base(name) != "kustomization"+ext && !o.Ignored(name, false) {
			names = append(names, name)
		}
		return ctx.Err()
	})
	if !slices.ContainsFunc(names[:min(len(names), mostFiles)], func(name string) bool { return mentionsFlux(snap.FS, name) }) {
		return nil
	}
	for _, name := range names[:min(len(names), mostFiles)] {
		rendered, err := render.Render(ctx, snap, []string{name}, o)
		if err != nil {
			continue
		}
		for _, each := range rendered.Objects {
			if syncs(dir)(each) || slices.Contains([]string{"GitRepository", "ConfigMap", "Secret", "Deployment"}, each.GetKind()) {
				each.Origin.Unit = dir
				found = append(found, each)
			}
		}
	}
	return found
}

// mentionsFlux looks at the start of a file.
func mentionsFlux(files fs.FS, name string) bool {
	f, err := files.Open(name)
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }() // it is only read
	start, err := io.ReadAll(io.LimitReader(f, 64<<10))
	return err == nil && bytes.Contains(start, []byte("fluxcd"))
}

// handOver leaves a state path to the Kustomization that builds it. Objects that the Kustomization
// does not render are dropped, unless it needs them itself.
func (d *driver) handOver(def manifests.ID, a *attempt) {
	x := a.declared
	if !slices.ContainsFunc(d.paths, func(u manifests.Unit) bool { return u.Name == x.Path }) {
		return
	}
	delete(d.unreadable, x.Path)
	kept := manifests.IDSet(x.Objects)
	kept[def] = true
	before := len(d.given)
	d.given = slices.DeleteFunc(d.given, func(o manifests.Object) bool {
		id := o.ID()
		return o.Origin.Unit == x.Path && !kept[id] && a.read.objects[id].object == nil && id.GroupKind() != index.FluxInstance
	})
	if len(d.given) < before {
		d.restate()
	}
}

// handedOver removes the objects that handOver dropped. It returns the error of a state path that no
// Kustomization has built.
func (d *driver) handedOver(rendered *render.Result) error {
	given := map[*unstructured.Unstructured]bool{}
	for _, o := range d.given {
		given[o.Unstructured] = true
	}
	for _, o := range rendered.Objects {
		if !given[o.Unstructured] && path.Ext(o.Origin.File) == ".json" {
			d.warn(o.Origin.File + " is not applied, because Flux reads JSON files only if a kustomization lists them")
		}
	}
	rendered.Objects = slices.DeleteFunc(rendered.Objects, func(o manifests.Object) bool { return !given[o.Unstructured] })
	for _, err := range d.unreadable {
		limitation := slices.ContainsFunc(render.Problems(err), func(p manifests.Problem) bool { return p.Unchecked() })
		if limitation && len(d.faults) > 0 { // what only Refloat cannot build must not hide why Flux fails
			return &d.faults[0]
		}
		return err // the same for all paths
	}
	return nil
}
