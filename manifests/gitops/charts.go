package gitops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// Charts renders Helm charts for one expansion. It implements flux.Charts.
type Charts struct {
	// rendered is true once a chart was rendered, and readClock once a template has asked for the time.
	rendered, readClock atomic.Bool

	options  Options
	resolver *source.Resolver

	engine helm.Engine
	// background has the work that was started in advance.
	background sync.WaitGroup

	mu sync.Mutex
	// conditions are those of the charts that were rendered since the last call of takeConditions.
	conditions []condition
	given      map[ReleaseKey]FrozenRelease
	frozen     map[ReleaseKey]FrozenRelease
	// ofPaths has the release of each state path that is a chart.
	ofPaths map[string]Handover
}

// condition reports whether a chart would render the same beside these CRDs of other units.
type condition func(crds []manifests.Object) bool

func (c *Charts) addCondition(holds condition) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.conditions = append(c.conditions, holds)
}

func (c *Charts) takeConditions() (all []condition) {
	c.mu.Lock()
	defer c.mu.Unlock()
	all, c.conditions = c.conditions, nil
	return all
}

// newCharts returns the renderer of charts for one expansion. screen may be nil.
func newCharts(o Options, screen *screening) *Charts {
	c := &Charts{options: o, given: map[ReleaseKey]FrozenRelease{}, frozen: map[ReleaseKey]FrozenRelease{}, ofPaths: map[string]Handover{}}
	c.resolver = source.NewResolver(o.Sources, source.Policy{
		Offline: o.Offline, Lenient: o.Mode.skips(), Assume: o.Assume, Inputs: o.Inputs, Allow: screen.check,
	})
	for _, f := range o.Frozen {
		c.given[f.ReleaseKey] = f
	}
	hasSecrets := slices.ContainsFunc(o.BootstrapSecrets, func(s BootstrapSecret) bool { return len(s.Data) > 0 })
	if o.CacheOutput && !hasSecrets {
		c.engine.CacheDir = o.Sources.ChartCacheDir
		c.engine.KeepsGenerated = o.Mode == Lint
	}
	return c
}

// Frozen returns the releases that render differently each time, sorted.
func (c *Charts) Frozen() []FrozenRelease {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.SortedFunc(maps.Values(c.frozen), func(a, b FrozenRelease) int {
		return cmp.Or(
			strings.Compare(a.Unit, b.Unit),
			strings.Compare(a.Namespace, b.Namespace),
			strings.Compare(a.Release, b.Release),
			strings.Compare(a.Chart, b.Chart),
		)
	})
}

// Render implements flux.Charts.
func (c *Charts) Render(ctx context.Context, r flux.ChartRequest) (*flux.Chart, error) {
	found, pin, err := c.find(ctx, r.Source)
	if err != nil {
		return nil, err
	}
	if r.Unrendered {
		names, more := found.CRDs(!r.IncludeCRDs)
		return &flux.Chart{CRDNames: names, MoreCRDs: more}, nil
	}
	_, noDefaults := found.ReadFile("values.yaml")
	if found, err = withValuesFiles(found, r); err != nil {
		return nil, err
	}
	if r.DigestAsBuild {
		_, digits, _ := strings.Cut(pin.Revision, ":")
		r.Build = fmt.Sprintf("%.12s", digits)
	}
	r.Namespaced = func(gk schema.GroupKind) (namespaced, known bool) {
		if namespaced, known = r.Scopes[gk]; !known {
			namespaced, known = c.options.KnownKinds[gk]
		}
		if !known { // it may become known when more is rendered
			c.addCondition(func(crds []manifests.Object) bool {
				_, defined := render.DefinedScopes(crds)[gk]
				return !defined
			})
		}
		return namespaced, known
	}
	r.Chart, r.Lookup, r.KubeVersion = found, lookupOf(r), c.options.KubeVersion
	result, err := c.renderOnce(ctx, r.Request)
	if err != nil {
		return nil, err
	}
	out := rendered(r, found, result)
	if c.options.Mode == Lint {
		out.Summary = nil // so that no release is packed, which only a run needs
	}
	if noDefaults != nil && len(r.ValuesFiles) > 0 {
		out.Warnings = append(out.Warnings, manifests.Problemf(manifests.FluxWillFail, manifests.Origin{File: cmp.Or(found.Dir, found.String())},
			"Flux will fail to apply valuesFiles, because the chart has no values.yaml: add an empty one"))
	}
	return out, nil
}

// rendered converts the result for a unit of Flux.
func rendered(r flux.ChartRequest, from *chart.Chart, result *helm.Result) *flux.Chart {
	unsteady(result, from)
	out := &flux.Chart{
		CRDs:      result.Objects[:result.Definitions:result.Definitions],
		IdleHooks: result.IdleHooks,
		Summary:   result.Chart,
		Warnings:  result.Warnings,
	}
	for _, o := range result.Objects[result.Definitions:] {
		if r.NoHooks && o.IsHook() {
			out.IdleHooks = append(out.IdleHooks, o)
		} else {
			out.Objects = append(out.Objects, o)
		}
	}
	if r.Source.FilePrefix != "" {
		for _, list := range [][]manifests.Object{out.CRDs, out.Objects} {
			for i := range list {
				list[i].Origin.File = r.Source.FilePrefix + list[i].Origin.File
			}
		}
	}
	return out
}

// unsteadily starts the reason of the ignore rule for fields that a chart renders differently each
// time.
const unsteadily = "rendered differently each time by "

// unsteady excludes fields that differ in each rendering from later comparisons, and adds a
// warning.
func unsteady(result *helm.Result, from *chart.Chart) {
	if len(result.NonDeterministic) == 0 {
		return
	}
	at := map[manifests.ID]int{}
	for i, o := range result.Objects {
		at[o.ID()] = i
	}
	for _, f := range result.NonDeterministic {
		i, ok := at[f.ID]
		if !ok || slices.Contains(f.Paths, "") {
			result.Warnings = append(result.Warnings, manifests.Warningf("%s: %s (%s) changes its name or is missing in some renderings, "+
				"so the same commit can give different results", from, f.ID, f.Origin))
			continue
		}
		rules := manifests.Rules{}
		if o := result.Objects[i]; o.Rules != nil {
			rules = *o.Rules
		}
		rules.Ignore = append(slices.Clone(rules.Ignore), manifests.IgnoredFields{From: unsteadily + from.String(), Pointers: f.Paths})
		result.Objects[i].Rules = &rules
		result.Warnings = append(result.Warnings, manifests.Warningf("%s: %s (%s): %s gets a new value each time it is rendered: set it "+
			"in the values, or it will not match restored data",
			from, f.ID, f.Origin, strings.Join(f.Paths, ", ")))
	}
}

// find reads or fetches a chart. Only a fetched one has a pin.
func (c *Charts) find(ctx context.Context, s flux.ChartSource) (*chart.Chart, source.Pin, error) {
	if s.Files != nil {
		found, err := c.fromTree(ctx, s.Files, s.Path, accessOf(s))
		return found, source.Pin{}, err
	}
	ref, err := refOf(s)
	if err != nil {
		return nil, source.Pin{}, err
	}
	return c.resolve(ctx, ref)
}

// refOf returns the request for a chart in a HelmRepository or an OCIRepository.
func refOf(s flux.ChartSource) (chart.Ref, error) {
	if r := s.Repository; r != nil {
		auth, err := chart.AuthFrom(r.URL, r.Credentials, r.Certificates)
		return chart.Ref{
			Repository: r.URL, Name: r.Chart, Version: r.Version,
			PlainHTTP: r.Insecure, Auth: auth, PassCredentials: r.PassCredentials, Provider: r.Provider,
		}, err
	}
	ref, err := s.OCI.Ref()
	switch {
	case err != nil || s.OCI.Digest != "":
	case s.OCI.SemVer != "" && s.OCI.SemverFilter != "":
		err = &manifests.SkippedError{Err: fmt.Errorf("has a semverFilter, which is %w for charts: use a range in semver", manifests.Unsupported)}
	default:
		ref.Version = cmp.Or(s.OCI.SemVer, s.OCI.Tag, "latest")
	}
	return ref, err
}

// fetch downloads a chart, or returns the pinned one.
func (c *Charts) fetch(ctx context.Context, ref chart.Ref) (*chart.Chart, error) {
	found, _, err := c.resolve(ctx, ref)
	return found, err
}

// chartAccess returns the credentials for the repository of a dependency.
type chartAccess func(repository string) (auth chart.Auth, passCredentials bool, err error)

// fromTree reads a chart from a repository. A chart does not contain the credentials for its
// dependencies. access returns them if the definition that names the chart has them; it may be nil.
func (c *Charts) fromTree(ctx context.Context, files fs.FS, dir string, access chartAccess) (*chart.Chart, error) {
	return chart.FromFS(ctx, files, dir, chart.TreeOptions{Fetch: c.fetch, Auth: access})
}

// accessOf returns the credentials of the source that the manifests declare for an address.
func accessOf(s flux.ChartSource) chartAccess {
	if s.Declared == nil {
		return nil
	}
	return func(repository string) (chart.Auth, bool, error) {
		declared, err := s.Declared(repository)
		if err != nil || declared == nil {
			return chart.Auth{}, false, err
		}
		auth, err := chart.AuthFrom(declared.URL, declared.Credentials, declared.Certificates)
		return auth, declared.PassCredentials, err
	}
}

// withValuesFiles replaces the default values of the chart by the files that a request names, as
// Flux does.
func withValuesFiles(from *chart.Chart, r flux.ChartRequest) (*chart.Chart, error) {
	if len(r.ValuesFiles) == 0 {
		return from, nil
	}
	var layers []map[string]any
	for _, name := range r.ValuesFiles {
		text, err := valuesFile(from, r.Source, name)
		if errors.Is(err, fs.ErrNotExist) && r.IgnoreMissingValuesFiles {
			continue
		}
		if err != nil {
			return nil, err
		}
		values, err := helm.ParseValues(name, text)
		if err != nil {
			return nil, err
		}
		layers = append(layers, values)
	}
	text, err := yaml.Marshal(helm.MergeValues(layers...))
	if err != nil {
		return nil, fmt.Errorf("write the values of valuesFiles: %w", err)
	}
	return from.WithValues(text), nil
}

func valuesFile(from *chart.Chart, s flux.ChartSource, name string) ([]byte, error) {
	if s.Files == nil {
		return from.ReadFile(name)
	}
	clean := cleaned(name)
	if !fs.ValidPath(clean) {
		return nil, fmt.Errorf("the values file %q leaves the repository", name)
	}
	text, err := fs.ReadFile(s.Files, clean)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("the values file %q of %s: %w", name, s.From, fs.ErrNotExist)
	case err != nil:
		return nil, fmt.Errorf("the values file %q cannot be read: %w", name, tree.PathCause(err))
	}
	return text, nil
}
