package helm

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path"
	"strings"
	"time"

	"helm.sh/helm/v4/pkg/chart/common"
	commonutil "helm.sh/helm/v4/pkg/chart/common/util"
	helmchart "helm.sh/helm/v4/pkg/chart/v2"
	helmutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"
	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/subprocess"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// Request is a request to render a chart.
type Request struct {
	Chart *chart.Chart
	// Unit is the name of the unit that the objects belong to.
	Unit string
	// ReleaseName and Namespace are the values that templates see.
	ReleaseName, Namespace string
	// Into is the namespace for objects that set none, if it differs from Namespace.
	Into string
	// Unplaced is for kustomize: it decodes as kustomize does, and sets no namespace on objects.
	Unplaced bool
	// Values override those of the chart. Create them with Values.Merge.
	Values map[string]any
	// Redact lists values from Secrets that must not appear in messages.
	Redact []string
	// Command renders like "helm template": integers in Values stay integers, and templates also see
	// the API versions that Helm assumes without a cluster.
	Command bool
	// Helm3 treats null in values as Helm 3 does.
	Helm3 bool
	// NoDurations removes the functions that Helm 4.3 added. Helm3 does so too.
	NoDurations bool

	// IncludeCRDs includes the objects of the chart's crds directories.
	IncludeCRDs bool
	// Hooks selects the rules for hooks.
	Hooks HookRules
	// SkipTests also leaves out tests that are other hooks too.
	SkipTests bool
	// SkipSchemaValidation disables the check of the values against the chart's schema.
	SkipSchemaValidation bool
	// ReleaseMetadata adds the label and annotations by which Helm recognizes the objects of a
	// release.
	ReleaseMetadata bool

	// KubeVersion is the version of the cluster, for example v1.36.3.
	KubeVersion string
	// APIVersions are available in addition to the built-in ones, as group/version and
	// group/version/Kind. APIVersionsOf lists those that the repository installs.
	APIVersions []string
	// OnlyAPIVersions leaves out the built-in ones and those of the chart.
	OnlyAPIVersions bool
	// Namespaced returns the scope of kinds that are neither built in nor defined by the chart.
	Namespaced func(schema.GroupKind) (namespaced, known bool)

	// Flux is set if helm-controller installs the chart.
	Flux Strategy
	// Build replaces the part of the chart's version after the plus sign; "" keeps it.
	Build string
	// PostRender changes the rendered objects before namespaces and release metadata are added.
	PostRender func(context.Context, []manifests.Object) ([]manifests.Object, error)
	// Lookup returns the Secrets and ConfigMaps that the function lookup finds; nil for none.
	Lookup func(manifests.ID) (Existing, bool)
	// Now returns the time that templates see during one rendering; nil for the system clock.
	Now func() time.Time

	limits limits
}

// Result is the result of a rendering.
type Result struct {
	// Objects of the crds directories come first, then those of the templates in order.
	Objects []manifests.Object `json:"objects"`
	// Definitions is the number of objects from crds directories.
	Definitions int `json:"definitions,omitempty"`
	// LeftOut lists objects of the chart that a rebuild does not need.
	LeftOut []LeftOut `json:"leftOut,omitempty"`
	// IdleHooks are the hooks among them. A release needs them for tests, rollbacks and its deletion.
	IdleHooks []manifests.Object `json:"idleHooks,omitempty"`
	// Chart describes the chart for NewRelease.
	Chart json.RawMessage `json:"chart"`
	// NonDeterministic lists the differences in a second rendering.
	NonDeterministic []Finding `json:"nonDeterministic,omitempty"`
	// Asked tells when the result is outdated by other API versions.
	Asked Asked `json:"-"`
	// ReadsClock is true if a template asked for the time, even if a second rendering is the same.
	ReadsClock bool `json:"-"`
	// Warnings are messages for users, in a fixed order.
	Warnings []manifests.Problem `json:"warnings,omitempty"`
}

// LeftOut is a rendered object that is not included.
type LeftOut struct {
	ID     manifests.ID     `json:"id"`
	Origin manifests.Origin `json:"origin"`
	Reason string           `json:"reason"`
}

// Render returns the objects of a release. It runs the templates twice, the second time with a later clock. The objects
// are those of the first run. Errors about content are *TemplateError, *ValuesError, *chart.InvalidError,
// *manifests.Problem, or wrap chart.ErrLimit.
func (e *Engine) Render(ctx context.Context, req Request) (*Result, error) {
	j := newJob(req)
	if err := j.check(); err != nil {
		return nil, err
	}
	result, err := e.withLookups(ctx, j)
	if err != nil {
		return nil, j.shown(err)
	}
	return result, nil
}

func newJob(req Request) *job {
	j := &job{Request: req}
	j.limits = j.limits.withDefaults()
	j.hidden.Add(req.Redact...)
	if j.Now == nil {
		j.Now = time.Now
	}
	return j
}

// job is the state of one call of Render.
type job struct {
	Request
	hidden text.Secrets
	// existing has what lookup finds, as JSON.
	existing map[manifests.ID][]byte
	// second is true in the child that runs the templates only to compare their output.
	second bool
}

// longestName is Helm's limit for release names.
const longestName = 53

func (j *job) check() error {
	if problems := content.IsDNS1123Subdomain(j.ReleaseName); len(problems) > 0 || len(j.ReleaseName) > longestName {
		return chart.Invalidf("%s: %q is not a valid release name: "+
			"use at most %d lowercase letters, digits, - and .", j.Chart, printable(j.ReleaseName), longestName)
	}
	if problems := content.IsDNS1123Label(j.Namespace); j.Namespace != "" && len(problems) > 0 {
		return chart.Invalidf("%s: %q is not a valid namespace name", j.Chart, printable(j.Namespace))
	}
	return nil
}

// masked removes secrets and control characters from a text.
func (j *job) masked(s string) string { return printable(j.hidden.Mask(s)) }

// shown returns an error without secrets.
func (j *job) shown(err error) error {
	if len(j.hidden) == 0 {
		return err
	}
	text := j.masked(err.Error())
	var template *TemplateError
	var values *ValuesError
	switch {
	case text == err.Error():
		return err
	case errors.As(err, &template):
		redacted := *template
		redacted.Message = j.masked(template.Message)
		return &redacted
	case errors.As(err, &values):
		faults := make([]string, len(values.Faults))
		for i, f := range values.Faults {
			faults[i] = j.masked(f)
		}
		return &ValuesError{Chart: values.Chart, Faults: faults}
	}
	return &chart.InvalidError{Message: text}
}

// output is the output of the engine.
type output struct {
	// Templates are keyed by their full path: chart/templates/x.yaml, chart/charts/sub/….
	Templates map[string]string
	CRDs      []helmchart.CRD
	Warnings  []string
	// Clock and Chance are true if a template called a function that may read the time, or that picks at random.
	Clock, Chance bool
	Asked         Asked
	// Missed are the Secrets and ConfigMaps that lookup did not find.
	Missed []manifests.ID
	// Summary is a chartSummary.
	Summary []byte
}

// templates runs the engine. It has no limits of time and memory, so only the child process calls it.
func (j *job) templates(now time.Time, out *output) error {
	c, err := j.Chart.Load()
	if err != nil {
		return err
	}
	j.versioned(c)
	if err := j.Chart.Complete(c); err != nil {
		return err
	}
	switch c.Metadata.Type {
	case "", "application":
	case "library":
		return chart.Invalidf("%s is a library chart, which cannot be installed", j.Chart)
	default:
		return chart.Invalidf("%s has the type %q, which is neither application nor library", j.Chart, printable(c.Metadata.Type))
	}
	values, own := j.values(), copied(c.Values)
	if err := helmutil.ProcessDependencies(c, values); err != nil {
		return chart.Invalidf("%s: its dependencies cannot be processed: %s", j.Chart, printable(err.Error()))
	}
	observed := observations{existing: j.existing}
	out.CRDs = c.CRDObjects()
	merged, err := j.merged(c, values, out)
	if err != nil {
		return err
	}
	out.Warnings = append(out.Warnings, j.idleNulls(own, merged)...)
	e := engine.Engine{CustomTemplateFuncs: observed.functions(now)}
	if !j.Helm3 && !j.NoDurations {
		maps.Copy(e.CustomTemplateFuncs, durations())
	}
	if j.second {
		maps.Copy(e.CustomTemplateFuncs, quickCertificates())
	}
	out.Templates, err = e.Render(c, merged)
	out.Missed = observed.missed // also after an error, because a chart can fail without them
	if err != nil {
		err = j.failed(c, err)
		if template, ok := errors.AsType[*TemplateError](err); ok {
			template.LookedUp = len(observed.lookups) > len(observed.missed)
		}
		return err
	}
	size := int64(0)
	for _, text := range out.Templates {
		size += int64(len(text))
	}
	if size > j.limits.OutputBytes {
		return j.stopped(subprocess.ErrAnswer)
	}
	out.Warnings = append(out.Warnings, observed.warnings(j.Chart.String())...)
	out.Clock, out.Chance = observed.clock, observed.chance
	notes := out.Templates[path.Join(c.Name(), "templates", "NOTES.txt")]
	if out.Summary, err = json.Marshal(chartSummary{Metadata: c.Metadata, Values: own, Notes: notes}); err != nil {
		return chart.Invalidf("%s has default values that cannot be written as JSON", j.Chart)
	}
	return nil
}

// merged returns what templates see: the values merged over those of the chart, the release and the
// capabilities.
func (j *job) merged(c *helmchart.Chart, values map[string]any, out *output) (common.Values, error) {
	caps, err := j.capabilities()
	if err != nil {
		return nil, err
	}
	if c.Metadata.KubeVersion != "" && !helmutil.IsCompatibleRange(c.Metadata.KubeVersion, caps.KubeVersion.String()) {
		return nil, chart.Invalidf("%s requires Kubernetes %s, but the cluster has %s: use another version of the chart",
			j.Chart, printable(c.Metadata.KubeVersion), caps.KubeVersion.Version)
	}
	release := common.ReleaseOptions{Name: j.ReleaseName, Namespace: j.Namespace, Revision: 1, IsInstall: true}
	all, err := commonutil.ToRenderValuesWithSchemaValidation(c, values, release, caps, true)
	if err != nil {
		// The message of a mismatch would contain the value.
		return nil, &ValuesError{Chart: j.Chart.String(), Faults: []string{"the values of a subchart must be a mapping"}}
	}
	own := out.CRDs
	if j.OnlyAPIVersions {
		own = nil
	}
	all["Capabilities"] = withOwnVersions(caps, own, &out.Asked)
	if j.Helm3 {
		valuesOfHelm3(c, values, all)
	}
	if j.SkipSchemaValidation {
		return all, nil
	}
	merged, _ := all["Values"].(common.Values)
	warn := func(text string) { out.Warnings = append(out.Warnings, text) }
	if faults := checkValues(c, merged, warn); len(faults) > 0 {
		return nil, &ValuesError{Chart: j.Chart.String(), Faults: faults}
	}
	return all, nil
}

// where returns the location of a template for messages: its path in the repository or in the
// chart.
func (j *job) where(full string) string {
	_, inside, _ := strings.Cut(full, "/")
	if j.Chart.Dir != "" {
		return path.Join(j.Chart.Dir, inside)
	}
	return fmt.Sprintf("chart %s-%s: %s", j.Chart.Name, j.Chart.Version, inside)
}
