package gitops

import (
	"context"
	"errors"
	"path"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
)

// renderPaths renders the state paths. A directory with a Chart.yaml is installed as a release with
// the name of the directory. Package render reads everything else. Charts come last, so that they
// see the kinds that the other paths define. If there are charts, the result has no digest yet.
func renderPaths(ctx context.Context, snap *source.Snapshot, paths []string, o render.Options, charts *Charts) (*render.Result, error) {
	var releases, rest []string
	for _, p := range paths {
		if dir := cleaned(p); helm.IsChart(snap.FS, dir) {
			releases = append(releases, dir)
		} else {
			rest = append(rest, p)
		}
	}
	if len(paths) == 0 && helm.IsChart(snap.FS, ".") {
		releases = []string{"."}
	}
	all := &render.Result{}
	if len(rest) > 0 || len(releases) == 0 {
		var err error
		if all, err = render.Render(ctx, snap, rest, o); err != nil {
			return nil, err
		}
	}
	for _, dir := range releases {
		err := release(ctx, snap, dir, namespaceOf(o, paths, dir), charts, all)
		if _, skipped := errors.AsType[*flux.SkippedError](err); skipped && charts.partial {
			at := manifests.Origin{File: dir}
			all.Warnings = append(all.Warnings, manifests.NotChecked.Warningf(at, "%s", strings.TrimPrefix(err.Error(), dir+": ")))
		} else if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// namespaceOf returns the namespace for a state path that is a chart.
func namespaceOf(o render.Options, paths []string, dir string) string {
	for _, p := range paths {
		if namespace := o.PathNamespaces[p]; namespace != "" && cleaned(p) == dir {
			return namespace
		}
	}
	return o.DefaultNamespace
}

// release adds the objects of a chart in the repository. The release has the name of the directory.
func release(ctx context.Context, snap *source.Snapshot, dir, namespace string, charts *Charts, all *render.Result) error {
	if namespace == "" {
		namespace = "default"
	}
	request := flux.ChartRequest{
		Unit: dir, Release: path.Base(dir), Namespace: namespace, Source: flux.ChartSource{From: dir, Files: snap.FS, Path: dir},
		Kinds: helm.APIVersionsOf(all.Objects),
	}
	if dir == "." {
		found, err := charts.find(ctx, request.Source)
		if err != nil {
			return err
		}
		request.Release = found.Name
	}
	made, err := charts.Render(ctx, request)
	if err != nil {
		return &render.InputError{File: dir, Message: err.Error(), Err: err}
	}
	if len(made.CRDs)+len(made.Objects) == 0 {
		return &render.InputError{File: dir, Message: "the chart renders no objects; check its values"}
	}
	all.Objects = append(append(all.Objects, made.CRDs...), made.Objects...)
	all.Warnings = append(all.Warnings, made.Warnings...)
	all.Digest = ""
	return nil
}

// cleaned returns a path in the form that render uses.
func cleaned(p string) string { return path.Clean("./" + strings.TrimLeft(p, "/")) }
