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

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// ChartOptions configure how Refloat fetches and renders charts.
type ChartOptions struct {
	// CacheDir stores archives by digest; "" disables the cache.
	CacheDir string
	// CacheOutput also stores the output of charts in CacheDir, unless a bootstrap Secret has values. It is for callers
	// that apply nothing: in a run, a value can also be a password that another chart has generated.
	CacheOutput bool
	// Mirrors replace the repositories that the manifests name.
	Mirrors []Mirror
	// Pins are the charts of an earlier expansion. Refloat uses the same charts again, even if
	// their repositories have changed.
	Pins []ChartPin
	// Frozen are releases of an earlier expansion of the same commit. They are not rendered again.
	Frozen []FrozenRelease
	// KubeVersion is the Kubernetes version that templates see; "" for the version of the built-in
	// kinds.
	KubeVersion string
	// Offline fetches nothing. Definitions that need the network are skipped.
	Offline bool
}

// ChartPin is a fetched chart: the request and the result.
type ChartPin struct {
	// Repository is the address in the manifests, without credentials. Name is the name of the
	// chart; "" if the repository is the chart itself.
	Repository, Name string
	// Requested is a version, a range, a tag or a digest, as written in the manifests.
	Requested string
	// Version and Digest belong to the archive. Manifest is the digest of the manifest in an OCI
	// registry.
	Version, Digest, Manifest string
}

// pinKey identifies requests for the same chart.
type pinKey struct{ repository, name, requested string }

func (p ChartPin) key() pinKey { return pinKey{p.Repository, p.Name, p.Requested} }

// Charts renders Helm charts for one expansion. It implements flux.Charts.
type Charts struct {
	// rendered is true once a chart was rendered.
	rendered atomic.Bool

	options ChartOptions
	fetcher *helm.Fetcher
	partial bool                      // skip charts that cannot be fetched: see Mode
	known   map[schema.GroupKind]bool // see Options.KnownKinds
	values  map[string][]string       // see Options.PathValues
	pins    map[pinKey]ChartPin
	screen  *screening
	asked   *exchanges

	engine helm.Engine
	// background has the work that was started in advance. downloads has a place for each download at a time.
	background sync.WaitGroup
	downloads  chan struct{}

	mu sync.Mutex
	// conditions are those of the charts that were rendered since the last call of takeConditions.
	conditions []condition
	// fetched has the download for each request, also one that failed.
	fetched map[string]func() (*helm.Fetched, error)
	taken   map[pinKey]ChartPin
	given   map[releaseKey]FrozenRelease
	frozen  map[releaseKey]FrozenRelease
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

// NewCharts returns a renderer for one expansion. Create a new one for each expansion.
func NewCharts(o ChartOptions) *Charts {
	c := &Charts{
		options: o, fetcher: &helm.Fetcher{CacheDir: o.CacheDir}, pins: map[pinKey]ChartPin{},
		fetched: map[string]func() (*helm.Fetched, error){}, taken: map[pinKey]ChartPin{}, downloads: make(chan struct{}, parallelDownloads),
		given: map[releaseKey]FrozenRelease{}, frozen: map[releaseKey]FrozenRelease{}, ofPaths: map[string]Handover{},
	}
	for _, f := range o.Frozen {
		c.given[f.key()] = f
	}
	for _, p := range o.Pins {
		c.pins[p.key()] = p
	}
	return c
}

// Taken returns the fetched charts, sorted.
func (c *Charts) Taken() []ChartPin {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.SortedFunc(maps.Values(c.taken), func(a, b ChartPin) int {
		return cmp.Or(strings.Compare(a.Repository, b.Repository), strings.Compare(a.Name, b.Name), strings.Compare(a.Requested, b.Requested))
	})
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
	found, err := c.find(ctx, r.Source)
	if err != nil {
		return nil, c.withoutToken(r, err)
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
		if r.Build, err = c.shortDigest(ctx, *r.Source.OCI); err != nil {
			return nil, err
		}
	}
	r.Namespaced = func(gk schema.GroupKind) (namespaced, known bool) {
		if namespaced, known = r.Scopes[gk]; !known {
			namespaced, known = c.known[gk]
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
	if noDefaults != nil && len(r.ValuesFiles) > 0 {
		out.Warnings = append(out.Warnings, manifests.Problemf(manifests.FluxWillFail, manifests.Origin{File: cmp.Or(found.Dir, found.String())},
			"Flux will fail to apply valuesFiles, because the chart has no values.yaml: add an empty one"))
	}
	return out, nil
}

// shortDigest returns the start of the digest of a chart's manifest.
func (c *Charts) shortDigest(ctx context.Context, o flux.OCIReference) (string, error) {
	ref, err := ociRef(o)
	if err != nil {
		return "", err
	}
	fetched, err := c.fetch(ctx, ref)
	if err != nil {
		return "", err
	}
	_, digits, _ := strings.Cut(fetched.Pinned.Manifest, ":")
	return fmt.Sprintf("%.12s", digits), nil
}

// rendered converts the result for a unit of Flux.
func rendered(r flux.ChartRequest, from *helm.Chart, result *helm.Result) *flux.Chart {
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
func unsteady(result *helm.Result, from *helm.Chart) {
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

// find reads or fetches a chart.
func (c *Charts) find(ctx context.Context, s flux.ChartSource) (*helm.Chart, error) {
	switch {
	case s.Files != nil:
		return c.fromTree(ctx, s.Files, s.Path, accessOf(s))
	case s.OCI != nil:
		ref, err := ociRef(*s.OCI)
		if err != nil {
			return nil, err
		}
		return chartOf(c.fetch(ctx, ref))
	case s.Repository == nil:
		return nil, errors.New("it has no source")
	}
	auth, err := authOf(s.Repository.URL, s.Repository.Credentials, s.Repository.Certificates)
	if err != nil {
		return nil, err
	}
	return chartOf(c.fetch(ctx, helm.Ref{
		Repository: s.Repository.URL, Name: s.Repository.Chart, Version: s.Repository.Version,
		PlainHTTP: s.Repository.Insecure, Auth: auth, PassCredentials: s.Repository.PassCredentials,
	}))
}

func chartOf(f *helm.Fetched, err error) (*helm.Chart, error) {
	if err != nil {
		return nil, err
	}
	return f.Chart, nil
}

// ociRef converts the reference of an OCIRepository.
func ociRef(o flux.OCIReference) (helm.Ref, error) {
	auth, err := authOf(o.URL, o.Credentials, o.Certificates)
	ref := helm.Ref{Repository: o.URL, PlainHTTP: o.Insecure, Auth: auth, MediaType: o.MediaType}
	switch {
	case err != nil:
		return ref, err
	case o.Digest != "":
		ref.Manifest = o.Digest
	case o.SemVer != "" && o.SemverFilter != "":
		return ref, &flux.SkippedError{
			Err: fmt.Errorf("has a semverFilter, which is %w for charts: use a range in semver", manifests.Unsupported),
		}
	case o.SemVer != "":
		ref.Version = o.SemVer
	default:
		ref.Version = cmp.Or(o.Tag, "latest")
	}
	return ref, nil
}

func (c *Charts) fetchOnce(ctx context.Context, ref helm.Ref) (*helm.Fetched, error) {
	want := pinKey{withoutCredentials(ref.Repository), ref.Name, cmp.Or(ref.Manifest, ref.Version)}
	if ref.MediaType != "" && ref.MediaType != helm.LayerType {
		want.requested += ", layer " + ref.MediaType
	}
	if c.options.Offline {
		return nil, &flux.SkippedError{Err: fmt.Errorf("needs chart %s of %s, which is %w",
			strings.TrimSpace(want.name+" "+want.requested), want.repository, manifests.Offline)}
	}
	if err := c.screen.check(ref.Repository, false, ref.Name, ref.Version, ref.Manifest); err != nil {
		return nil, err
	}
	// A chart that one source read with its credentials must not be served to a source without
	// them.
	key := text.Digest(fmt.Sprintf("%#v", ref))
	c.mu.Lock()
	download := c.fetched[key]
	if download == nil {
		download = sync.OnceValues(func() (*helm.Fetched, error) { return c.download(ctx, want, ref) })
		c.fetched[key] = download
	}
	c.mu.Unlock()
	if stageOf(ctx) == startsDownload {
		c.inBackground(func() { _, _ = download() })
		return nil, errStarted
	}
	got, err := download()
	if err != nil || stageOf(ctx) != complete {
		return got, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.taken[want] = ChartPin{
		Repository: want.repository, Name: want.name, Requested: want.requested,
		Version: got.Pinned.Version, Digest: got.Pinned.Digest, Manifest: got.Pinned.Manifest,
	}
	return got, nil
}

// download fetches the chart for a request from its mirror, or the one that is pinned.
func (c *Charts) download(ctx context.Context, want pinKey, ref helm.Ref) (*helm.Fetched, error) {
	ref, err := redirected(ref, c.options.Mirrors)
	if err != nil {
		return nil, err
	}
	if pin, ok := c.pins[want]; ok {
		ref.Version, ref.Digest, ref.Manifest = pin.Version, pin.Digest, pin.Manifest
	}
	ref.InputName = fmt.Sprintf("chart %s of %s", strings.TrimSpace(want.name+" "+want.requested), want.repository)
	c.downloads <- struct{}{} // each download ends with ctx
	defer func() { <-c.downloads }()
	got, err := c.fetcher.Fetch(ctx, ref)
	if err != nil {
		return nil, c.skipIfUnavailable(ctx, ref, err)
	}
	return got, nil
}

// chartAccess returns the credentials for the repository of a dependency.
type chartAccess func(repository string) (auth helm.Auth, passCredentials bool, err error)

// fromTree reads a chart from a repository. A chart does not contain the credentials for its
// dependencies. access returns them if the definition that names the chart has them; it may be nil.
func (c *Charts) fromTree(ctx context.Context, files fs.FS, dir string, access chartAccess) (*helm.Chart, error) {
	return helm.FromFS(ctx, files, dir, helm.TreeOptions{Fetch: c.fetch, Auth: access})
}

// accessOf returns the credentials of the source that the manifests declare for an address.
func accessOf(s flux.ChartSource) chartAccess {
	if s.Declared == nil {
		return nil
	}
	return func(repository string) (helm.Auth, bool, error) {
		declared, err := s.Declared(repository)
		if err != nil || declared == nil {
			return helm.Auth{}, false, err
		}
		auth, err := authOf(declared.URL, declared.Credentials, declared.Certificates)
		return auth, declared.PassCredentials, err
	}
}

// withValuesFiles replaces the default values of the chart by the files that a request names, as
// Flux does.
func withValuesFiles(from *helm.Chart, r flux.ChartRequest) (*helm.Chart, error) {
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

func valuesFile(from *helm.Chart, s flux.ChartSource, name string) ([]byte, error) {
	if s.Files == nil {
		return from.ReadFile(name)
	}
	clean := cleaned(name)
	if !fs.ValidPath(clean) {
		return nil, fmt.Errorf("the values file %q leaves the repository", name)
	}
	text, err := fs.ReadFile(s.Files, clean)
	var at *fs.PathError
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("the values file %q of %s: %w", name, s.From, fs.ErrNotExist)
	case errors.As(err, &at):
		return nil, fmt.Errorf("the values file %q cannot be read: %w", name, at.Err)
	case err != nil:
		return nil, fmt.Errorf("the values file %q cannot be read: %w", name, err)
	}
	return text, nil
}
