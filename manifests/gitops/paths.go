package gitops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"strings"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// renderPaths renders the state paths. A directory with a Chart.yaml is installed as a release with
// the name of the directory. Package render reads everything else. Charts come last, so that they
// see the kinds that the other paths define. If there are charts, the result has no digest yet.
func renderPaths(ctx context.Context, snap *git.Snapshot, paths []string, o render.Options, charts *Charts) (*render.Result, error) {
	var releases, rest []string
	for _, p := range paths {
		if chart.IsChart(snap.FS, cleaned(p)) {
			releases = append(releases, p)
		} else if len(charts.options.PathValues[p]) > 0 {
			return nil, fmt.Errorf("path %q has values files, but is not a chart: remove them, or use the directory with Chart.yaml", p)
		} else {
			rest = append(rest, p)
		}
	}
	if len(paths) == 0 && chart.IsChart(snap.FS, ".") {
		releases = []string{"."}
	}
	all := &render.Result{}
	if len(rest) > 0 || len(releases) == 0 {
		var err error
		if all, err = render.Render(ctx, snap, rest, o); err != nil {
			return nil, err
		}
	}
	for _, p := range releases {
		dir := cleaned(p)
		err := release(ctx, snap, p, cmp.Or(o.PathNamespaces[p], o.DefaultNamespace, "default"), charts, all)
		if _, skipped := errors.AsType[*manifests.SkippedError](err); skipped && charts.options.Mode.skips() {
			unread := manifests.ProblemAt(manifests.NotChecked, manifests.Origin{File: dir}, err)
			unread.Err = nil // it could quote private values
			all.Warnings = append(all.Warnings, unread)
		} else if err != nil {
			return nil, err
		}
	}
	all.Warnings = append(all.Warnings, manifests.Warnings(dropSharedReleases(charts.ofPaths)...)...)
	return all, nil
}

// dropSharedReleases removes the releases of paths that have the same name and namespace, and returns a warning for
// each. With one record for both, an upgrade of one chart would delete the objects of the other.
func dropSharedReleases(ofPaths map[string]Handover) (warnings []string) {
	paths := map[string][]string{}
	for dir, release := range sortedmap.All(ofPaths) {
		name := release.StorageNamespace + "/" + path.Base(dir)
		paths[name] = append(paths[name], dir)
	}
	for name, dirs := range sortedmap.All(paths) {
		if len(dirs) == 1 {
			continue
		}
		for _, dir := range dirs {
			delete(ofPaths, dir)
		}
		warnings = append(warnings, fmt.Sprintf("the charts %s get no Helm release, because each would be %s: "+
			"rename a directory, or use another namespace",
			strings.Join(dirs, " and "), name))
	}
	return warnings
}

// release adds the objects of a chart in the repository. The release has the name of the directory.
func release(ctx context.Context, snap *git.Snapshot, statePath, namespace string, charts *Charts, all *render.Result) error {
	dir := cleaned(statePath)
	request := directoryRequest(snap, dir, path.Base(dir), namespace)
	request.APIVersions, request.ReleaseMetadata = helm.APIVersionsOf(all.Objects), true
	for _, name := range charts.options.PathValues[statePath] {
		text, err := valuesFile(nil, request.Source, name)
		var values map[string]any
		if err == nil {
			values, err = helm.ParseValues(name, text)
		}
		if err != nil {
			return render.ErrorAt(manifests.Origin{File: dir}, nil, "%v", err)
		}
		request.Values = helm.MergeValues(request.Values, values)
	}
	if dir == "." {
		found, _, err := charts.find(ctx, request.Source)
		if err != nil {
			return err
		}
		request.ReleaseName = found.Name
	}
	made, err := charts.Render(ctx, request)
	if err != nil {
		return errorAt(manifests.Origin{File: dir}, err)
	}
	if len(made.CRDs)+len(made.Objects) == 0 {
		return render.ErrorAt(manifests.Origin{File: dir}, nil, "the chart renders no objects; check its values")
	}
	// A client-side upgrade works with Helm 3 and 4, and has no conflict with the field manager of Refloat.
	installed, err := made.Release(request, false)
	if err != nil {
		return errorAt(manifests.Origin{File: dir}, err)
	}
	charts.ofPaths[dir] = Handover{Unit: dir, Release: installed, StorageNamespace: namespace}
	all.Objects = append(append(all.Objects, made.CRDs...), made.Objects...)
	all.Warnings = append(all.Warnings, made.Warnings...)
	all.Digest = ""
	return nil
}

// cleaned returns a path in the form that render uses.
func cleaned(p string) string { return path.Clean("./" + strings.TrimLeft(p, "/")) }

// directoryRequest asks for the chart in a directory of the snapshot.
func directoryRequest(snap *git.Snapshot, dir, release, namespace string) flux.ChartRequest {
	return flux.ChartRequest{
		Unit: dir, ReleaseName: release, Namespace: namespace, IncludeCRDs: true,
		Source: flux.ChartSource{From: dir, Files: snap.FS, Path: dir},
	}
}
