package gitops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"
	"sigs.k8s.io/kustomize/kyaml/yaml/merge2"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// inflate renders a chart from helmCharts of a kustomization, like the helm command that kustomize
// runs. Values have the order of kustomize, and objects keep the namespace that they set.
func (r *argoRenderer) inflate(
	ctx context.Context, q argocd.KustomizeRequest, h render.HelmChart,
) ([]manifests.Object, []manifests.Problem, error) {
	release := cmp.Or(h.NameTemplate, h.ReleaseName, "release-name") // the default of helm template
	switch {
	case h.Name == "":
		return nil, nil, errors.New("an entry has no name")
	case strings.Contains(release, "{{"):
		return nil, nil, &manifests.SkippedError{
			Err: fmt.Errorf("chart %s has a template as nameTemplate, so its objects may get new names each time", shortened(h.Name)),
		}
	}
	c, err := r.chartOfEntry(ctx, h)
	if err != nil {
		return nil, nil, err
	}
	values, err := r.inflatedValues(c, h)
	if err != nil {
		return nil, nil, err
	}
	if len(h.ApiVersions) == 0 {
		h.ApiVersions = q.APIVersions
	}
	out, err := r.template(ctx, helm.Request{
		Chart: c, ReleaseName: release, Namespace: cmp.Or(h.Namespace, "default"), Unplaced: true, Values: values,
		IncludeCRDs: h.IncludeCRDs, SkipTests: h.SkipTests, APIVersions: h.ApiVersions, KubeVersion: cmp.Or(h.KubeVersion, q.KubeVersion),
	})
	if err != nil {
		return nil, nil, err
	}
	skipped := func(o manifests.Object) bool { return h.SkipHooks && o.GetAnnotations()["helm.sh/hook"] != "" }
	return slices.DeleteFunc(out.Objects, skipped), out.Warnings, nil
}

// inflate renders a chart for the kustomization of a state path, like kustomize build
// --enable-helm. Users who apply such a path by hand pass this flag.
func (d *driver) inflate(ctx context.Context, c render.HelmChart) ([]manifests.Object, []manifests.Problem, error) {
	d.argo.renderer.begin(c.Dir)
	objects, warnings, err := d.argo.renderer.inflate(ctx, argocd.KustomizeRequest{}, c)
	if skipped := (*manifests.SkippedError)(nil); errors.As(err, &skipped) && d.options.Mode.skips() {
		unread := manifests.Problemf(manifests.NotChecked, manifests.Origin{File: c.Dir}, "a chart of helmCharts is skipped: %v", err)
		return nil, []manifests.Problem{unread}, nil
	}
	return objects, warnings, err
}

// chartOfEntry reads the chart from the Git repository if it is there, else from its chart
// repository.
func (r *argoRenderer) chartOfEntry(ctx context.Context, h render.HelmChart) (*chart.Chart, error) {
	dir := path.Join(h.Home, h.Name)
	if h.Version != "" && h.Repo != "" {
		dir = path.Join(h.Home, h.Name+"-"+h.Version, h.Name)
	}
	if !fs.ValidPath(dir) {
		return nil, fmt.Errorf("chart %s is outside the repository", shortened(h.Name))
	}
	if info, err := fs.Stat(h.Files, dir); err == nil && info.IsDir() {
		return r.charts.fromTree(ctx, h.Files, dir, r.dependencyAuth)
	}
	if h.Repo == "" {
		return nil, fmt.Errorf("chart %s not found at %s, and repo is not set", shortened(h.Name), dir)
	}
	version := h.Version
	if version == "" && h.Devel {
		version = ">0.0.0-0"
	}
	found, err := r.charts.fetch(ctx, chart.Ref{Repository: h.Repo, Name: h.Name, Version: version, Auth: r.chartAuth(h.Repo)})
	if skipped := (*manifests.SkippedError)(nil); errors.As(err, &skipped) {
		return nil, &manifests.SkippedError{Err: fmt.Errorf("it %w", skipped.Err)}
	}
	return found, err
}

// inflatedValues returns the values that kustomize passes to helm, which override those of the
// chart.
func (r *argoRenderer) inflatedValues(c *chart.Chart, h render.HelmChart) (map[string]any, error) {
	text, _ := c.ReadFile("values.yaml") // a chart may have none
	var err error
	if h.ValuesFile != "" {
		if text, err = r.kustomizeValues(h, h.ValuesFile); err != nil {
			return nil, err
		}
	}
	values, err := helm.ParseValues(cmp.Or(h.ValuesFile, "values.yaml"), text)
	if err == nil && len(h.ValuesInline) > 0 {
		if len(values) == 0 {
			text = []byte("{}")
		}
		values, err = withInline(text, h)
	}
	if err != nil {
		return nil, err
	}
	for _, file := range h.AdditionalValuesFiles {
		text, unread := r.kustomizeValues(h, file)
		more, err := helm.ParseValues(path.Join(h.Dir, file), text)
		if err = cmp.Or(unread, err); err != nil {
			return nil, err
		}
		values = helm.MergeValues(values, more)
	}
	return values, nil
}

// withInline merges valuesInline with a values file. kustomize merges them like a patch, so null
// removes a key from the file, and the default of the chart applies again.
func withInline(file []byte, h render.HelmChart) (map[string]any, error) {
	below, unparsed := kyaml.Parse(string(file))
	above, err := kyaml.FromMap(h.ValuesInline)
	switch h.ValuesMerge {
	case "", "override":
	case "merge":
		below, above = above, below
	case "replace":
		return h.ValuesInline, nil
	default:
		return nil, fmt.Errorf("chart %s has an unknown valuesMerge %q; use merge, override or replace",
			shortened(h.Name), shortened(h.ValuesMerge))
	}
	if err = cmp.Or(unparsed, err); err == nil {
		below, err = merge2.Merge(above, below.Copy(), kyaml.MergeOptions{})
	}
	var values map[string]any
	if err == nil {
		values, err = below.Map()
	}
	text, unwritten := yaml.Marshal(values)
	if err != nil || unwritten != nil { // these errors quote values
		return nil, fmt.Errorf("valuesInline of chart %s cannot be merged with its values file: "+
			"give each key the same type in both, or use additionalValuesFiles", shortened(h.Name))
	}
	return helm.ParseValues("valuesInline", text)
}

// kustomizeValues reads a values file next to a kustomization.
func (r *argoRenderer) kustomizeValues(h render.HelmChart, name string) ([]byte, error) {
	if strings.Contains(name, "://") {
		return nil, fmt.Errorf("chart %s uses values from outside the repository: copy them into it", shortened(h.Name))
	}
	file := path.Join(h.Dir, name)
	if path.IsAbs(name) || !fs.ValidPath(file) {
		return nil, fmt.Errorf("the values file %q leaves the repository", shortened(name))
	}
	text, err := fs.ReadFile(h.Files, file)
	if err != nil {
		return nil, fmt.Errorf("the values file %q cannot be read", shortened(name))
	}
	return r.opened(file, text)
}
