package flux

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// Charts renders Helm charts.
type Charts interface {
	Render(ctx context.Context, r ChartRequest) (*Chart, error)
}

// ChartRequest contains everything that is needed to render a chart, without types of Flux.
type ChartRequest struct {
	// Request has what the definition says about the rendering. Charts adds the chart, and what it knows about the cluster.
	helm.Request
	Source ChartSource
	// ValuesFiles are relative to the chart. For a chart in a Git repository, they are relative to the root of the
	// repository. Values override them.
	ValuesFiles              []string
	IgnoreMissingValuesFiles bool
	// DigestAsBuild takes Build from the digest of Source.OCI.
	DigestAsBuild bool
	// Unrendered only reads the chart, for Chart.CRDNames.
	Unrendered bool
	// NoHooks excludes hooks.
	NoHooks bool
	// Scopes has the kinds that the manifests install. The value is true if the kind is namespaced.
	Scopes map[schema.GroupKind]bool
	// OfOtherUnits returns a Secret or ConfigMap of another unit, with its values; nil for none.
	OfOtherUnits func(manifests.ID) (manifests.Object, map[string][]byte, bool)
}

// ChartSource is the location of a chart. Exactly one of Repository, OCI and Files is set.
type ChartSource struct {
	// From names the source in messages, for example "HelmRepository podinfo/podinfo".
	From string
	// At is the origin of a HelmRepository.
	At manifests.Origin
	// Repository is a chart repository that uses HTTP or OCI.
	Repository *ChartRepository
	// OCI is a chart in its own OCI artifact.
	OCI *source.OCIReference
	// Files is a tree with a chart at Path. FilePrefix is the prefix of its file names in messages
	// and origins.
	Files            fs.FS
	Path, FilePrefix string
	// Declared returns the repository in the manifests for the address of a dependency of a chart
	// in Files; nil without an error if there is none.
	Declared func(address string) (*ChartRepository, error)
}

// blamed names the source in the message of an error. If the fetch failed, it adds where to change the address.
func (s ChartSource) blamed(err error) string {
	if _, unfetched := errors.AsType[*manifests.FetchError](err); unfetched && s.At.File != "" {
		return s.From + " at " + s.At.String()
	}
	return s.From
}

// ChartRepository is a repository of charts.
type ChartRepository struct {
	// URL begins with https://, http:// or oci://.
	URL string
	// Chart is the name. Version may be a range; "" is the latest.
	Chart, Version string
	// PassCredentials sends the credentials also to other hosts that the index names.
	PassCredentials bool
	// Insecure allows plain HTTP for OCI.
	Insecure bool
	// Provider is the provider of access tokens; "" and generic mean none.
	Provider string
	// Credentials are the data of the Secret in secretRef, and Certificates those of certSecretRef;
	// nil for none.
	Credentials, Certificates map[string][]byte
}

// Chart is a rendered chart.
type Chart struct {
	// CRDs come from the chart's crds directory. Helm adds no labels to them.
	CRDs []manifests.Object
	// Objects come from the templates. Hooks have Rules.Hook and Rules.Phase.
	Objects []manifests.Object
	// IdleHooks are the hooks that the installation does not run.
	IdleHooks []manifests.Object
	// Summary is helm.Result.Chart.
	Summary  []byte
	Warnings []manifests.Problem
	// CRDNames and MoreCRDs are the result of chart.Chart.CRDs, for a request with Unrendered.
	CRDNames []string
	MoreCRDs bool
}

// Release returns the release that installing the chart leaves; nil without a Summary.
func (c *Chart) Release(r ChartRequest, serverSide bool) (*helm.Release, error) {
	if c.Summary == nil {
		return nil, nil
	}
	return helm.NewRelease(helm.Installation{
		Name: r.ReleaseName, Namespace: r.Namespace, Chart: c.Summary, Values: r.Values,
		Objects: slices.Concat(c.Objects, c.IdleHooks), NoHooks: r.NoHooks, ServerSide: serverSide,
	})
}

type helmRepositorySpec struct {
	URL             string `json:"url"`
	Type            string `json:"type"`
	SecretRef       *local `json:"secretRef"`
	CertSecretRef   *local `json:"certSecretRef"`
	PassCredentials bool   `json:"passCredentials"`
	Insecure        bool   `json:"insecure"`
	Provider        string `json:"provider"`
}

type chartSpec struct {
	Chart                    string    `json:"chart"`
	Version                  string    `json:"version"`
	SourceRef                reference `json:"sourceRef"`
	ValuesFiles              []string  `json:"valuesFiles"`
	IgnoreMissingValuesFiles bool      `json:"ignoreMissingValuesFiles"`
	Interval                 any       `json:"interval"`
	ReconcileStrategy        any       `json:"reconcileStrategy"`
	// Both kinds of a chart template have verify. The other fields are for an OCIRepository.
	ociSpec
}

// chart finds the chart of a HelmRelease.
func (e *Expander) chart(ctx context.Context, r *reader, spec helmReleaseSpec, request *ChartRequest) error {
	switch {
	case spec.ChartRef != nil:
		return e.chartRef(ctx, r, *spec.ChartRef, request)
	case spec.Chart == nil:
		return r.faultf("spec", "has neither chart nor chartRef")
	case spec.Chart.Kind == "OCIRepository":
		return r.inlineChart(spec.Chart.Spec.ociSpec, request)
	case spec.Chart.Kind != "" && spec.Chart.Kind != "HelmChart":
		return r.unsupportedf("spec.chart.kind", "is %s, which is %w", spec.Chart.Kind, manifests.Unsupported)
	}
	return e.chartOf(ctx, r, "spec.chart.spec", r.def.GetNamespace(), spec.Chart.Spec, request)
}

// inlineChart reads a chart template that is the spec of an OCIRepository.
func (r *reader) inlineChart(spec ociSpec, request *ChartRequest) error {
	const field = "spec.chart.spec"
	switch {
	case spec.URL == "":
		return r.faultf(field, "has no url")
	case spec.Verify != nil && !r.assume:
		return r.signedChart(field, redact.URL(spec.URL))
	case r.NoInlineOCI:
		r.pitfallf(manifests.FluxWillFail, r.def.Origin, "%s: Flux will fail, because spec.chart.kind needs Flux 2.10: "+
			"upgrade it, or use chartRef", r.unit)
	}
	if spec.LayerSelector.MediaType+spec.LayerSelector.Operation == "" {
		spec.LayerSelector.MediaType = chart.LayerType
	}
	oci, err := r.ociReference(field, r.def.ID(), spec)
	request.Source.From, request.Source.At = redact.URL(spec.URL), r.def.Origin
	request.Source.OCI, request.DigestAsBuild = &oci, !r.NoChartDigest
	return err
}

func (r *reader) signedChart(field, chart string) error {
	return r.unsupportedf(field+".verify", "requires a signature of chart %s, which only Flux can check: it is %w",
		chart, manifests.Unsupported)
}

// InlineSource returns the spec of the OCIRepository in a HelmRelease; nil if it has none.
func InlineSource(release map[string]any) map[string]any {
	if nested.String(release, "spec", "chart", "kind") != "OCIRepository" {
		return nil
	}
	return nested.Map(release, "spec", "chart", "spec")
}

func (e *Expander) chartRef(ctx context.Context, r *reader, ref reference, request *ChartRequest) error {
	const field = "spec.chartRef"
	id := r.id(sourceKind(ref.Kind), ref.Namespace, ref.Name)
	request.Source.From = UnitName(id)
	switch ref.Kind {
	case "OCIRepository":
		oci, _, err := r.readOCI(field, id)
		request.Source.OCI, request.DigestAsBuild = &oci, !r.NoChartDigest
		return err
	case "HelmChart":
		o, ok := r.state.Get(id)
		if !ok {
			return missing(r, field, id)
		}
		var spec chartSpec
		if _, err := decode(o, &spec); err != nil {
			return r.faultf(field, "names %s at %s, whose spec cannot be read: %w", id, o.Origin, err)
		}
		return e.chartOf(ctx, r, field, id.Namespace, spec, request)
	}
	t, err := e.source(ctx, r, field, ref)
	if err != nil {
		return err
	}
	request.Source.Files, request.Source.Path, request.Source.FilePrefix = t.files, ".", t.prefix
	return nil
}

func (e *Expander) chartOf(ctx context.Context, r *reader, field, namespace string, spec chartSpec, request *ChartRequest) error {
	if spec.Chart == "" {
		return r.faultf(field, "has no chart")
	}
	if files := spec.ValuesFiles; len(files) > 1 || len(files) == 1 && path.Clean(files[0]) != "values.yaml" {
		request.ValuesFiles, request.IgnoreMissingValuesFiles = files, spec.IgnoreMissingValuesFiles
		request.Build = "1" // the generation of a new HelmChart
	}
	ref := spec.SourceRef
	ref.Namespace = cmp.Or(ref.Namespace, namespace)
	id := r.id(sourceKind(ref.Kind), ref.Namespace, ref.Name)
	request.Source.From = UnitName(id)
	if ref.Kind != "HelmRepository" {
		t, err := e.source(ctx, r, field+".sourceRef", ref)
		if err != nil {
			return err
		}
		request.Source.Files, request.Source.Path, request.Source.FilePrefix = t.files, clean(spec.Chart), t.prefix
		if spec.ReconcileStrategy == "Revision" {
			if t.own {
				e.Snapshot.UsesCommit()
			}
			request.Build = strings.Trim(fmt.Sprintf("%.12s.%s", t.commit, request.Build), ".")
		}
		request.Source.Declared = func(address string) (*ChartRepository, error) { return r.declared(ref.Namespace, address) }
		return nil
	}
	if spec.Verify != nil && !r.assume { // Flux verifies only charts from chart repositories
		return r.signedChart(field, spec.Chart)
	}
	o, ok := r.state.Get(id)
	if !ok {
		return missing(r, field+".sourceRef", id)
	}
	repository, err := r.chartRepository(o)
	if err != nil {
		return err
	}
	repository.Chart, repository.Version = spec.Chart, spec.Version
	request.Source.Repository, request.Source.At = repository, o.Origin
	return nil
}

// chartRepository reads a HelmRepository and its Secrets.
func (r *reader) chartRepository(o manifests.Object) (*ChartRepository, error) {
	var spec helmRepositorySpec
	id := o.ID()
	if _, err := decode(o, &spec); err != nil {
		return nil, r.faultf("", "the spec of %s at %s cannot be read: %w", id, o.Origin, err)
	}
	credentials, err := r.login(id, spec.SecretRef)
	if err != nil {
		return nil, err
	}
	certificates, err := r.credentials(id, spec.CertSecretRef)
	if err != nil {
		return nil, err
	}
	return &ChartRepository{
		URL: strings.TrimSpace(spec.URL), PassCredentials: spec.PassCredentials, Insecure: spec.Insecure, Provider: spec.Provider,
		Credentials: credentials, Certificates: certificates,
	}, nil
}

// declared finds the HelmRepository in a namespace for an address, as Flux does for the
// dependencies of a chart.
func (r *reader) declared(namespace, address string) (*ChartRepository, error) {
	same := func(text string) string { return strings.TrimRight(strings.TrimSpace(text), "/") }
	for _, o := range r.state.List(sourceKind("HelmRepository")) {
		url := nested.String(o.Object, "spec", "url")
		if o.GetNamespace() == namespace && same(url) == same(address) {
			return r.chartRepository(o)
		}
	}
	return nil, nil
}
