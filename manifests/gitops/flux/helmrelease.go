package flux

import (
	"cmp"
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

const (
	helmManager = "helm-controller"
	// releaseNameLength is the maximum length of a release name.
	releaseNameLength = 53
)

type helmReleaseSpec struct {
	Chart *struct {
		Kind     string    `json:"kind"`
		Metadata any       `json:"metadata"`
		Spec     chartSpec `json:"spec"`
	} `json:"chart"`
	ChartRef         *reference        `json:"chartRef"`
	KubeConfig       *any              `json:"kubeConfig"`
	Suspend          bool              `json:"suspend"`
	ReleaseName      string            `json:"releaseName"`
	TargetNamespace  string            `json:"targetNamespace"`
	DependsOn        []dependency      `json:"dependsOn"`
	Timeout          *metav1.Duration  `json:"timeout"`
	Values           map[string]any    `json:"values"`
	ValuesFrom       []valuesReference `json:"valuesFrom"`
	Install          installSpec       `json:"install"`
	CommonMetadata   *commonMetadata   `json:"commonMetadata"`
	HealthCheckExprs []healthExpr      `json:"healthCheckExprs"`
	PostRenderers    []struct {
		Kustomize *struct {
			Patches               []patch       `json:"patches"`
			PatchesStrategicMerge []any         `json:"patchesStrategicMerge"`
			PatchesJSON6902       []jsonPatch   `json:"patchesJson6902"`
			Images                []types.Image `json:"images"`
		} `json:"kustomize"`
	} `json:"postRenderers"`
	PostRenderStrategy helm.Strategy `json:"postRenderStrategy"`
	DriftDetection     struct {
		Mode   any          `json:"mode"`
		Ignore []ignoreRule `json:"ignore"`
	} `json:"driftDetection"`

	Interval           any `json:"interval"`
	StorageNamespace   any `json:"storageNamespace"`
	MaxHistory         any `json:"maxHistory"`
	ServiceAccountName any `json:"serviceAccountName"`
	PersistentClient   any `json:"persistentClient"`
	Upgrade            any `json:"upgrade"`
	Test               any `json:"test"`
	Rollback           any `json:"rollback"`
	Uninstall          any `json:"uninstall"`
	WaitStrategy       any `json:"waitStrategy"`
}

type installSpec struct {
	Timeout                 *metav1.Duration `json:"timeout"`
	CRDs                    string           `json:"crds"`
	CreateNamespace         bool             `json:"createNamespace"`
	DisableWait             bool             `json:"disableWait"`
	DisableHooks            bool             `json:"disableHooks"`
	DisableSchemaValidation bool             `json:"disableSchemaValidation"`
	ServerSideApply         *bool            `json:"serverSideApply"`

	Strategy                 any  `json:"strategy"`
	SkipCRDs                 any  `json:"skipCRDs"`
	Remediation              any  `json:"remediation"`
	DisableTakeOwnership     any  `json:"disableTakeOwnership"`
	DisableWaitForJobs       bool `json:"disableWaitForJobs"`
	DisableOpenAPIValidation any  `json:"disableOpenAPIValidation"`
	Replace                  any  `json:"replace"`
}

// skipsWait reports whether Helm continues while an object is not ready. Of the hooks, it waits only
// for Jobs and Pods.
func (s installSpec) skipsWait(id manifests.ID, hook bool) bool {
	if hook {
		return id.Group == "apps"
	}
	return s.DisableWait || s.DisableWaitForJobs && id.Kind == "Job"
}

func (e *Expander) helmRelease(ctx context.Context, r *reader) (*Expansion, error) {
	var spec helmReleaseSpec
	if err := r.spec(&spec); err != nil {
		return nil, err
	}
	switch {
	case spec.Suspend:
		return nil, &manifests.SkippedError{OnPurpose: true, Err: r.faultf("spec.suspend", "is true")}
	case spec.KubeConfig != nil:
		return nil, &manifests.SkippedError{OnPurpose: true, Err: r.faultf("spec.kubeConfig", "names another cluster")}
	}
	request := ChartRequest{
		Unit: r.unit, ReleaseName: releaseName(r.def, spec), Namespace: cmp.Or(spec.TargetNamespace, r.def.GetNamespace()),
		Flux: cmp.Or(spec.PostRenderStrategy, helm.Combined), Helm3: r.Helm3, NoDurations: r.NoDurations,
		IncludeCRDs: spec.Install.CRDs != "Skip", SkipSchemaValidation: spec.Install.DisableSchemaValidation,
		APIVersions: helm.APIVersionsOf(r.state.OtherCRDs(r.unit)),
		NoHooks:     spec.Install.DisableHooks,
		Scopes:      render.DefinedScopes(r.state.List(index.CRD)),
		Unrendered:  e.outline != nil,
	}
	if spec.PostRenderStrategy == "" && r.RawHooks {
		request.Flux = helm.NoHooks
	}
	if err := e.chart(ctx, r, spec, &request); err != nil {
		return nil, err
	}
	var err error
	if request.Values, err = r.values(spec, e.Unknown); err != nil {
		return nil, err
	}
	request.Redact, request.OfOtherUnits = r.redact, r.lookup
	if len(spec.PostRenderers) > 0 {
		request.PostRender = func(ctx context.Context, objects []manifests.Object) ([]manifests.Object, error) {
			return e.postRendered(ctx, r, spec, objects)
		}
	}
	chart, err := e.Charts.Render(ctx, request)
	switch {
	case err != nil:
		return nil, r.unrendered(request.Source, err)
	case request.Unrendered:
		*e.outline = outlineOf(r.def, chart)
		return &Expansion{}, nil
	}
	return r.release(spec, request, chart)
}

// unrendered converts the error of a chart.
func (r *reader) unrendered(from ChartSource, err error) error {
	var skipped *manifests.SkippedError
	own := r.ownProblem(err) // from a post-renderer, not from the chart
	switch {
	case errors.As(err, &skipped):
		return r.unsupportedf("spec.chart", "(%s) %w", from.From, skipped.Err)
	case own != nil:
		return own
	case r.assume && r.incomplete && !errors.As(err, new(*manifests.FetchError)):
		return r.unsupportedf("spec.valuesFrom", "has values that are unknown here, and the chart fails without them: %s: %w",
			err.Error(), manifests.NoBootstrapSecret)
	}
	return r.faultf("spec.chart", "(%s) cannot be rendered: %w", from.blamed(err), err)
}

// keepsCRDs reports whether the release skips a CRD of its crds directory that exists already.
func (b Behavior) keepsCRDs(install installSpec) bool {
	return install.CRDs != "CreateReplace" && (!b.OverwritesCRDs || !b.serverSide(install))
}

// serverSide reports whether helm-controller installs with server-side apply.
func (b Behavior) serverSide(install installSpec) bool {
	return ptr.Deref(install.ServerSideApply, !b.ClientSideApply && !b.Helm3)
}

// releaseName returns the same name as helm-controller.
func releaseName(def manifests.Object, spec helmReleaseSpec) string {
	name := spec.ReleaseName
	if name == "" {
		if name = def.GetName(); spec.TargetNamespace != "" {
			name = spec.TargetNamespace + "-" + name
		}
	}
	if len(name) <= releaseNameLength {
		return name
	}
	const digits = 12
	return name[:releaseNameLength-1-digits] + "-" + text.Digest(name)[:digits]
}

// postRendered applies spec.postRenderers in order.
func (e *Expander) postRendered(
	ctx context.Context,
	r *reader,
	spec helmReleaseSpec,
	objects []manifests.Object,
) ([]manifests.Object, error) {
	for _, p := range spec.PostRenderers {
		if p.Kustomize == nil {
			continue
		}
		changes, err := r.changes(kustomizationSpec{
			Patches: p.Kustomize.Patches, PatchesStrategicMerge: p.Kustomize.PatchesStrategicMerge,
			PatchesJSON6902: p.Kustomize.PatchesJSON6902, Images: p.Kustomize.Images,
		}, r.OldPostRenderPatches)
		if err != nil {
			return nil, err
		}
		changes.Flux = &render.Flux{}
		if objects, err = render.Patched(ctx, r.unit, objects, changes, e.Render); err != nil {
			return nil, r.faultf("spec.postRenderers", "cannot be applied: %w", err)
		}
	}
	return objects, nil
}

// release adds the metadata of Helm and Flux to the objects and sets the dependencies of the unit.
func (r *reader) release(spec helmReleaseSpec, request ChartRequest, chart *Chart) (*Expansion, error) {
	timeout := longer(spec.Timeout)
	if spec.Install.Timeout != nil {
		timeout = longer(spec.Install.Timeout)
	}
	all := r.labeled(spec, request, chart)
	for i := range all {
		rules := manifests.Rules{}
		if all[i].Rules != nil {
			rules = *all[i].Rules
		}
		rules.Manager, rules.NotAwaited = helmManager, spec.Install.skipsWait(all[i].ID(), rules.Hook != nil)
		rules.Timeout, rules.ClientSide = cmp.Or(rules.Timeout, timeout), !r.serverSide(spec.Install)
		all[i].Rules = &rules
	}
	if err := r.healthExprs(all, spec.HealthCheckExprs); err != nil {
		return nil, err
	}
	if err := r.drifting(spec, all); err != nil {
		return nil, err
	}
	x := &Expansion{
		Objects:   all,
		Namespace: request.Namespace,
		Ownership: ownership(helmGroup),
		Warnings:  chart.Warnings,
	}
	var err error
	if x.Unit.After, err = r.after(index.HelmRelease, spec.DependsOn); err != nil {
		return nil, err
	}
	if x.Release, err = chart.Release(request, r.serverSide(spec.Install)); err != nil {
		return nil, err
	}
	if r.keepsCRDs(spec.Install) {
		x.IfAbsent = manifests.IDSet(chart.CRDs)
		for _, o := range chart.Objects { // a template overwrites
			delete(x.IfAbsent, o.ID())
		}
	}
	x.Unit.Ready.All = !spec.Install.DisableWait
	if spec.Install.CreateNamespace && spec.TargetNamespace != "" {
		x.Implied = []manifests.Object{r.namespace(request.Namespace)}
	}
	return x, nil
}

// drifting excludes what Flux does not correct on the cluster: the fields that the release lists,
// even if drift detection is off, and objects that disable it.
func (r *reader) drifting(spec helmReleaseSpec, all []manifests.Object) error {
	switch spec.DriftDetection.Mode {
	case nil, "", "enabled", "warn", "disabled":
	default:
		r.warnf("spec.driftDetection.mode is %v; use enabled, warn or disabled", spec.DriftDetection.Mode)
	}
	const key = helmGroup + "/driftDetection"
	for i := range all {
		if metadataSays(all[i].Object, key, "disabled") {
			all[i].Rules.Ignore = append(all[i].Rules.Ignore, manifests.IgnoredFields{
				From:     key + ": disabled on the object",
				Pointers: []string{""},
			})
		}
	}
	return r.ignored("spec.driftDetection.ignore", all, spec.DriftDetection.Ignore)
}

// namespace returns a Namespace as Helm creates it.
func (r *reader) namespace(name string) manifests.Object {
	u := render.NewNamespace(name)
	u.SetLabels(map[string]string{"name": name})
	return manifests.Object{Unstructured: u, Origin: r.def.Origin.In(r.unit), Rules: &manifests.Rules{Manager: helmManager}}
}
