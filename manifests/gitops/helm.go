package gitops

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/releases"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// Helm implements argocd.Renderer.
func (r *argoRenderer) Helm(ctx context.Context, q argocd.HelmRequest) (*render.Result, error) {
	c, err := r.chart(ctx, q)
	if err != nil {
		return nil, err
	}
	values, err := r.helmValues(c, q)
	if err != nil {
		return nil, err
	}
	merged, err := values.Merge()
	if err != nil {
		return nil, err
	}
	out, err := r.template(ctx, helm.Request{
		Chart:       c,
		ReleaseName: q.Release,
		Namespace:   q.Namespace,
		Into:        q.Into,
		Values:      merged,
		KubeVersion: q.KubeVersion,
		APIVersions: q.APIVersions,
		IncludeCRDs: !q.SkipCRDs, SkipTests: q.SkipTests, SkipSchemaValidation: q.SkipSchemaValidation,
	})
	if err != nil || q.Chart != "" {
		return out, err
	}
	return r.rendered(q.Tree, out), nil
}

// template completes a request and renders it like the "helm template" that Argo CD bundles.
func (r *argoRenderer) template(ctx context.Context, q helm.Request) (*render.Result, error) {
	q.OnlyAPIVersions = len(q.APIVersions) > 0
	if !q.OnlyAPIVersions {
		q.APIVersions = helm.APIVersionsOf(r.tool.state.OtherCRDs(r.unit))
	}
	q.KubeVersion = cmp.Or(q.KubeVersion, r.charts.options.KubeVersion)
	q.Unit, q.Redact, q.Namespaced = r.unit, r.redact, r.tool.scope
	q.Command, q.Hooks, q.Helm3 = true, helm.HooksOfSync, !r.tool.settings.Release.Has(releases.ArgoHelm4)
	result, err := r.charts.renderOnce(ctx, q)
	if err != nil {
		return nil, err
	}
	unsteady(result, q.Chart)
	out := &render.Result{Objects: result.Objects, Warnings: result.Warnings}
	for _, l := range result.LeftOut {
		out.Warnings = append(out.Warnings, manifests.Warningf("%s: %s (%s) is skipped: %s", r.unit, l.ID, l.Origin, l.Reason))
	}
	return out, nil
}

// chart reads a chart from the Git repository or from a chart repository.
func (r *argoRenderer) chart(ctx context.Context, q argocd.HelmRequest) (*chart.Chart, error) {
	if q.Chart == "" {
		return r.charts.fromTree(ctx, q.Tree.FS, q.Path, r.dependencyAuth)
	}
	ref := chart.Ref{
		Repository: q.RepoURL, Name: q.Chart, Version: q.Version,
		Auth: r.chartAuth(q.RepoURL), PassCredentials: q.PassCredentials,
	}
	if !strings.Contains(ref.Repository, "://") {
		ref.Repository = "oci://" + ref.Repository
	}
	return r.charts.fetch(ctx, ref)
}

// chartAuth returns the credentials for a chart repository from the Secrets of Argo CD.
func (r *argoRenderer) chartAuth(repository string) chart.Auth {
	data := r.credentialFor(repository)
	if bare, oci := strings.CutPrefix(repository, "oci://"); oci && data == nil {
		data = r.credentialFor(bare) // Argo CD writes registries without oci://
	}
	return chart.Auth{
		Username: data["username"], Password: data["password"], BearerToken: data["bearerToken"],
		ClientCert: []byte(data["tlsClientCertData"]), ClientKey: []byte(data["tlsClientCertKey"]),
	}
}

// dependencyAuth returns the credentials for the dependencies of a chart.
func (r *argoRenderer) dependencyAuth(repository string) (chart.Auth, bool, error) {
	return r.chartAuth(repository), false, nil
}

// chartFiles reads values that are files of the chart.
func chartFiles(c *chart.Chart, v argocd.HelmValues) (all []argocd.HelmValues, _ error) {
	if v.ChartFile == "" {
		return []argocd.HelmValues{v}, nil
	}
	names := []string{v.ChartFile}
	if strings.ContainsAny(v.ChartFile, "*?[") {
		names = c.Glob(v.ChartFile)
		argocd.SortMatches(names)
	}
	for _, name := range names {
		if data, err := c.ReadFile(name); err == nil {
			all = append(all, argocd.HelmValues{From: name, Data: data, ChartFile: name, Matched: name != v.ChartFile})
		} else if !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("helm.valueFiles: %w", err)
		}
	}
	if len(all) == 0 && !v.Optional {
		return nil, fmt.Errorf("helm.valueFiles: %s has no file %q; fix the name or set ignoreMissingValueFiles: %w",
			c, shortened(v.ChartFile), fs.ErrNotExist)
	}
	return all, nil
}

// valueFiles returns the files in the order of the definition. A file counts once: where it is first
// named, else where a glob first matches it.
func (r *argoRenderer) valueFiles(c *chart.Chart, q argocd.HelmRequest) (out []helm.ValuesFile, err error) {
	var all []argocd.HelmValues
	place := map[[2]string]int{}
	for _, given := range q.Values {
		found, err := chartFiles(c, given)
		if err != nil {
			return nil, err
		}
		for _, v := range found {
			key := [2]string{v.Repository, v.From}
			if i, seen := place[key]; !seen || all[i].Matched && !v.Matched {
				place[key] = len(all)
			}
			all = append(all, v)
		}
	}
	for i, v := range all {
		if place[[2]string{v.Repository, v.From}] != i && r.tool.settings.Release.Has(releases.ArgoValueFilesOnce) {
			continue
		}
		if v.ChartFile == "" { // the keys are not for files from a chart repository
			if v.Data, err = r.opened(v.From, v.Data); err != nil {
				return nil, err
			}
		}
		out = append(out, helm.ValuesFile{Name: v.From, Data: v.Data})
	}
	return out, nil
}

// helmValues returns the value files and the parameters.
func (r *argoRenderer) helmValues(c *chart.Chart, q argocd.HelmRequest) (out helm.Values, err error) {
	if out.Files, err = r.valueFiles(c, q); err != nil {
		return out, err
	}
	for _, p := range q.Parameters {
		switch {
		case p.ChartFile != "":
			data, err := c.ReadFile(p.ChartFile)
			if err != nil {
				return out, fmt.Errorf("helm.fileParameters: %w", err)
			}
			out.FileParameters = append(out.FileParameters, helm.FileParameter{Name: p.Name, Content: data})
		case p.Literal:
			out.FileParameters = append(out.FileParameters, helm.FileParameter{Name: p.Name, Content: []byte(p.Value)})
		default:
			out.Parameters = append(out.Parameters, helm.Parameter{Name: p.Name, Value: p.Value, ForceString: p.String})
		}
	}
	return out, nil
}

// opened decrypts a values file. In Argo CD, helm-secrets or a plugin does this. Here the keys in
// the bootstrap Secrets are used. Without a key, the encrypted text is returned unchanged.
func (r *argoRenderer) opened(name string, text []byte) ([]byte, error) {
	var file struct {
		SOPS struct {
			MAC string `json:"mac"`
		} `json:"sops"`
	}
	if !bytes.Contains(text, []byte("ENC[")) || yaml.Unmarshal(text, &file) != nil || file.SOPS.MAC == "" {
		return text, nil
	}
	plain, changed, err := r.inner.Decrypt.File(name, text)
	if err == nil && !changed {
		_, _, err = SOPSKeys(r.options.BootstrapSecrets).File(name, text)
		err = cmp.Or(err, render.ErrEncrypted)
	}
	if err != nil {
		return nil, fmt.Errorf("the values file %s %w", name, err)
	}
	if r.options.Mode == Lint { // Closed has removed the values, but a chart may render a Secret only if they are set
		plain, _, err = placeholders{}.File(name, text)
		return plain, err
	}
	r.redact = append(r.redact, redact.In(plain)...)
	return plain, nil
}
