package gitops

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// Helm implements argocd.Renderer.
func (r *argoRenderer) Helm(ctx context.Context, q argocd.HelmRequest) (argocd.Rendered, error) {
	c, err := r.chart(ctx, q)
	if err != nil {
		return argocd.Rendered{}, err
	}
	values, err := r.helmValues(c, q)
	if err != nil {
		return argocd.Rendered{}, err
	}
	merged, err := values.Merge()
	if err != nil {
		return argocd.Rendered{}, err
	}
	kinds := r.tool.kinds(r.unit)
	r.tool.current.asks, r.tool.current.kinds = r.tool.current.asks || c.Mentions("APIVersions"), kinds
	kinds = c.WithKnown(kinds, r.charts.known)
	if len(q.APIVersions) > 0 {
		kinds = q.APIVersions
	}
	result, err := r.charts.renderOnce(ctx, helm.Request{
		Chart: c, Unit: r.unit, ReleaseName: q.Release, Namespace: q.Namespace, Into: q.Into, Values: merged, Redact: r.redact,
		IncludeCRDs: !q.SkipCRDs, Hooks: helm.HooksOfSync, SkipTests: q.SkipTests, SkipSchemaValidation: q.SkipSchemaValidation,
		KubeVersion: cmp.Or(q.KubeVersion, r.charts.options.KubeVersion), APIVersions: kinds, Twice: true,
		Namespaced: func(gk schema.GroupKind) (bool, bool) { return r.tool.scope(gk) },
	})
	if err != nil {
		return argocd.Rendered{}, err
	}
	unsteady(result, c)
	prefix := ""
	if q.Chart == "" {
		prefix = r.prefix(q.Tree)
	}
	out := argocd.Rendered{Objects: result.Objects, Warnings: result.Warnings}
	for i := range out.Objects {
		out.Objects[i].Origin.File = prefix + out.Objects[i].Origin.File
	}
	for _, l := range result.LeftOut {
		out.Warnings = append(out.Warnings, fmt.Sprintf("%s: %s (%s) is skipped: %s", r.unit, l.ID, l.Origin, l.Reason))
	}
	return out, nil
}

// chart reads a chart from the Git repository or from a chart repository.
func (r *argoRenderer) chart(ctx context.Context, q argocd.HelmRequest) (*helm.Chart, error) {
	if q.Chart == "" {
		return r.charts.fromTree(ctx, q.Tree.FS, q.Path, r.dependencyAuth)
	}
	ref := helm.Ref{Repository: q.RepoURL, Name: q.Chart, Version: q.Version, Auth: r.chartAuth(q.RepoURL), PassCredentials: q.PassCredentials}
	if !strings.Contains(ref.Repository, "://") {
		ref.Repository = "oci://" + ref.Repository
	}
	return chartOf(r.charts.fetch(ctx, ref))
}

// chartAuth returns the credentials for a chart repository from the Secrets of Argo CD.
func (r *argoRenderer) chartAuth(repository string) helm.Auth {
	data := r.credentialFor(repository)
	if bare, oci := strings.CutPrefix(repository, "oci://"); oci && data == nil {
		data = r.credentialFor(bare) // Argo CD writes registries without oci://
	}
	return helm.Auth{
		Username: data["username"], Password: data["password"], BearerToken: data["bearerToken"],
		ClientCert: []byte(data["tlsClientCertData"]), ClientKey: []byte(data["tlsClientCertKey"]),
	}
}

// dependencyAuth returns the credentials for the dependencies of a chart.
func (r *argoRenderer) dependencyAuth(repository string) (helm.Auth, bool, error) {
	return r.chartAuth(repository), false, nil
}

// helmValues returns the values in the order of the definition.
func (r *argoRenderer) helmValues(c *helm.Chart, q argocd.HelmRequest) (helm.Values, error) {
	var out helm.Values
	for _, v := range q.Values {
		if v.ChartFile == "" {
			text, err := r.opened(v.From, v.Data)
			if err != nil {
				return out, err
			}
			out.Files = append(out.Files, helm.ValuesFile{Name: v.From, Data: text})
			continue
		}
		names := []string{v.ChartFile}
		if strings.ContainsAny(v.ChartFile, "*?[") {
			names = c.Glob(v.ChartFile)
		}
		found := false
		for _, name := range names {
			data, err := c.ReadFile(name)
			if errors.Is(err, fs.ErrNotExist) {
				continue
			}
			if err != nil {
				return out, fmt.Errorf("helm.valueFiles: %w", err)
			}
			found = true
			out.Files = append(out.Files, helm.ValuesFile{Name: name, Data: data})
		}
		if !found && !v.Optional {
			return out, fmt.Errorf("helm.valueFiles: %s has no file %q; fix the name or set ignoreMissingValueFiles: %w", c, shortened(v.ChartFile), fs.ErrNotExist)
		}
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
		_, _, err = withKeysOf(r.options.BootstrapSecrets).keys.File(name, text)
		err = unopened(err)
	}
	if err != nil {
		return nil, fmt.Errorf("the values file %s %w", name, err)
	}
	r.redact = append(r.redact, redact.In(plain)...)
	return plain, nil
}

// secretData returns the values of a Secret, from data and stringData.
func secretData(o manifests.Object) map[string]string {
	out := map[string]string{}
	for _, field := range []string{"data", "stringData"} {
		entries, _ := o.Object[field].(map[string]any)
		for key, v := range entries {
			if text, ok := decoded(field, v); ok {
				out[key] = text
			}
		}
	}
	return out
}
