// Package gitops computes all objects that a cluster should have. It renders the state paths (the
// paths that spec.state of a plan lists). Then it expands the definitions in them, such as a
// Kustomization of Flux or an Application of Argo CD, until nothing new appears. Only this package
// and its subpackages know these tools. The result consists of objects, units and rules, which are
// the same for every tool.
//
// Depth, units and objects are limited. The result depends only on the commit, the bootstrap
// Secrets and what the interfaces of Options return.
package gitops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
)

// Options configure an expansion.
type Options struct {
	// Options apply to the rendering of the state paths and of each unit.
	render.Options
	// Mode says what happens to the parts that cannot be expanded or decrypted.
	Mode Mode
	// Repository lists the URLs by which manifests refer to the snapshot.
	Repository source.Repository
	// BootstrapSecrets are on the cluster before anything else is applied.
	BootstrapSecrets []BootstrapSecret
	// Sources say where charts, artifacts and other repositories come from. With Offline, definitions that need them are
	// skipped or cause an error.
	Sources source.Options
	// KubeVersion is the Kubernetes version that templates see; "" for the version of the built-in kinds.
	KubeVersion string
	// Frozen are releases of an earlier expansion of the same commit. They are not rendered again.
	Frozen []FrozenRelease
	// CacheOutput also stores the output of charts in their cache, unless a bootstrap Secret has values. It is for callers
	// that apply nothing: in a run, a value can also be a password that another chart has generated.
	CacheOutput bool
	// ArgoCD contains settings of Argo CD that are not in the manifests.
	ArgoCD ArgoOptions
	// Optional objects may fail on their own. Refloat does not check whether an API server accepts
	// them.
	Optional []manifests.Pattern
	// KnownKinds are on the target although the manifests do not define them, in any version. The
	// value is true if the kind is namespaced.
	KnownKinds map[schema.GroupKind]bool
	// DetectOpenShift adds the kinds of OpenShift to KnownKinds if the manifests need it. It is for
	// callers without a plan: a guess must not allow the deletion of a cluster.
	DetectOpenShift bool
	// Assume continues without the inputs that only the real cluster has: it takes Flux or Argo CD for granted, checks no
	// signatures, asks for charts without credentials, and uses placeholders for values. It is for the lint and the drill of
	// refloat try, whose answer deletes nothing.
	Assume bool
	// PathValues are the values files for state paths that are charts, relative to the root of the repository. The
	// keys are the paths as passed to Expand.
	PathValues map[string][]string
	// Unapplied is for callers that print the objects. It is only a warning then if there are none, or
	// if an API server would refuse one.
	Unapplied bool
	// Screen is for callers that render manifests before their review. Nil fetches every source.
	Screen *Screen

	// Progress, unless it is nil, is called with the name of each unit before it is rendered.
	Progress func(unit string)

	// Expand sets these, unless a test has.
	charts     flux.Charts
	sources    flux.Sources
	decryption flux.Decryption
	bounds     bounds
}

// Mode says how much of the manifests a caller needs. Only Strict is for callers that apply to a real cluster.
type Mode int

const (
	// Strict returns an error for every definition that cannot be expanded.
	Strict Mode = iota
	// Partial skips the definitions that cannot be expanded here, for example without the network.
	Partial
	// Sandbox is like Partial. If no bootstrap Secret has a key, it also replaces the values that are encrypted with SOPS.
	Sandbox
	// Lint is like Partial, for callers that check what is written, not what is applied. It keeps encrypted objects, and
	// definitions whose tool the manifests do not install. Invalid definitions are reported in Result.Faults. If the
	// context is canceled, the definitions that are left are skipped.
	Lint
)

// skips reports whether a definition that cannot be expanded here is skipped.
func (m Mode) skips() bool { return m != Strict }

// keyless reports whether encrypted values are accepted without their keys.
func (m Mode) keyless() bool { return m == Sandbox || m == Lint }

// ArgoOptions describe the Argo CD that reads the Applications.
type ArgoOptions struct {
	// Clusters are the names of the rebuilt cluster in Argo CD. If empty, it is the cluster that
	// Argo CD runs on.
	Clusters []argocd.ClusterName
	// Namespace is the namespace of Argo CD. If empty, Refloat derives it from the settings,
	// projects and definitions in the manifests.
	Namespace string
	// Sync is as in argocd.Options.
	Sync []string
	// Spoke is true if Argo CD runs on another cluster, the hub, which Clusters must also name. Of the objects for the hub,
	// only Argo CD's definitions and settings are kept.
	Spoke bool
}

// BootstrapSecret is a Secret or ConfigMap that is on the cluster before anything else is applied.
type BootstrapSecret struct {
	// Kind is Secret or ConfigMap.
	Kind, Namespace, Name string
	// Labels and Annotations tell tools what the object is for.
	Labels, Annotations map[string]string
	Data                map[string][]byte
}

// IDs returns the IDs of bootstrap Secrets.
func IDs(secrets []BootstrapSecret) (ids []manifests.ID) {
	for _, s := range secrets {
		ids = append(ids, manifests.ID{Kind: s.Kind, Namespace: s.Namespace, Name: s.Name})
	}
	return ids
}

// WithSecrets adds the bootstrap Secrets of which only the name is known, unless the list has them.
func WithSecrets(list []BootstrapSecret, ids ...manifests.ID) []BootstrapSecret {
	for _, id := range ids {
		if !slices.Contains(IDs(list), id) {
			list = append(slices.Clip(list), BootstrapSecret{Kind: id.Kind, Namespace: id.Namespace, Name: id.Name})
		}
	}
	return list
}

// maxDepth limits how deep definitions may render other definitions.
const maxDepth = 10

// bounds limit the numbers of units and objects of an expansion.
type bounds struct{ units, objects int }

var defaultBounds = bounds{units: 2_000, objects: 100_000}

// Result is everything that should be on a cluster.
type Result struct {
	// Objects are sorted by ID and API version. Each ID occurs once.
	Objects []manifests.Object
	// OnlyRead are not among the Objects, because they are for a tool that the manifests do not install.
	OnlyRead []manifests.ID
	// Generated are the Applications that Argo CD will create from ApplicationSets.
	Generated []manifests.Object
	// Units are the state paths, followed by the units that definitions declare. Each unit comes
	// after those that it waits for.
	Units []manifests.Unit
	// Handovers has an entry for each unit that Flux, Argo CD or Helm continues with, sorted by unit.
	Handovers []Handover
	// Digest covers only the objects if there are no units or rules besides them. Otherwise it
	// covers units and rules too. Lint mode leaves it empty, because lint applies nothing.
	Digest string
	// Follows names the releases that Refloat rendered like, such as "Flux 2.10 with Helm 4".
	Follows []string
	// Warnings are messages for users.
	Warnings []manifests.Problem
	// Faults are invalid definitions. They are set only in mode Lint; the other
	// definitions are still expanded.
	Faults manifests.Problems
	// Unfinished is true if one of the Faults kept a definition from being expanded.
	Unfinished bool
	// Detected replaces Options.KnownKinds if DetectOpenShift has changed them. Otherwise it is nil.
	Detected map[schema.GroupKind]bool
	// Skipped are the definitions that were not expanded, sorted. Those that disable themselves have no rule, and the others
	// are manifests.NotChecked. Err is their manifests.Obstacle, which may be empty.
	Skipped manifests.Problems
	// Makers are the definitions that were expanded completely, and those that the commit suspends.
	Makers map[manifests.ID]manifests.Maker
	// Definitions are those for this cluster, also if their objects are unknown. Objects lacks those that Refloat does not apply.
	Definitions []manifests.Object
	// AlsoIn has the further units that render an object, besides the one in its origin.
	AlsoIn map[manifests.ID][]string
	// Empty are the definitions that were expanded to no object, sorted. It is set only in mode Lint.
	Empty []manifests.Object
	// Elsewhere are the other clusters that Applications deploy to, sorted.
	Elsewhere []string
	// AllElsewhere is true if there are Applications, and all of them deploy to other clusters.
	AllElsewhere bool
	// Frozen are releases that render differently each time. Pass them in Options to get the
	// same result for the same commit. They contain secrets.
	Frozen []FrozenRelease
	// Pins are the fetched charts, repositories, artifacts and files, sorted.
	Pins []source.Pin
	// Inputs is Options.Inputs.
	Inputs *inputs.Set
	// OnlyCached has a sentence for each other repository that only the cache could serve. It is set
	// only with Sources.Confirm.
	OnlyCached []string
	// Logins are those of Flux and Argo CD that the expansion has not used itself, and that can be tried from here.
	Logins []Login
	// Confidential contains the values of the Secrets in the manifests, the bootstrap Secrets
	// and encrypted files.
	Confidential *redact.Texts
	// Stripped is true if mode Lint has left out the encrypted values of a file, such as a patch.
	Stripped bool
	// Screened are the repositories that Options.Screen allowed, if there were Secrets to protect.
	Screened []string
	// Private is the part of them that a reader of the repository cannot see.
	Private *redact.Texts

	// Serial identifies the expansion in this process. A kept result has the same, so verdicts about it can be kept, too.
	Serial uint64

	// repeatable is true if asked and read are all that the result depends on.
	repeatable bool
	asked      []source.Request
	read       *git.Reads
	// templated is true if a chart was rendered.
	templated bool
}

var expansions atomic.Uint64

// Expand renders paths of a snapshot and expands the definitions in them. The paths are those of
// render.Render.
func Expand(ctx context.Context, snap *git.Snapshot, paths []string, o Options) (*Result, error) {
	given, snap := o, snap.Recording()
	o.bounds, o.Repository = cmp.Or(o.bounds, defaultBounds), o.Repository.With(snap.Origin)
	if o.Mode.skips() { // what a run renders must not depend on the remotes of a directory
		o.Repository.URLs = slices.Concat(o.Repository.URLs, snap.Aliases)
	}
	if o.Assume { // a Secret without data is only a name, so its values are as unknown as those of a missing one
		o.BootstrapSecrets = slices.DeleteFunc(slices.Clone(o.BootstrapSecrets), func(s BootstrapSecret) bool { return len(s.Data) == 0 })
	}
	if o.Mode == Sandbox && len(SOPSKeys(o.BootstrapSecrets).Names()) > 0 {
		o.Mode = Partial
	}
	if o.Mode == Sandbox {
		o.Decrypt = placeholders{}
	}
	closed := Closed{stripped: &atomic.Bool{}}
	if o.Mode == Lint {
		o.Decrypt = closed
	}
	if o.Decrypt == nil {
		o.Decrypt = withKeysOf(o.BootstrapSecrets)
	}
	opened := &redact.Texts{}
	o.Decrypt = noting{o.Decrypt, opened}
	if o.decryption == nil {
		o.decryption = decryptionOf(o, opened)
	}
	screen := newScreening(o, snap.FS, opened)
	charts := newCharts(o, screen)
	defer charts.background.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	o.connect(charts)
	first := o.Options
	first.GeneratedNames = true // hooks get a name later; other objects without a name are rejected
	d := newDriver(snap, o, charts)
	d.opened, d.stripped = opened, closed.stripped
	first.Inflate = d.inflate
	rendered, err := d.renderReadable(ctx, snap, paths, first)
	if err != nil {
		return nil, err
	}
	if o.ArgoCD.Spoke {
		rendered.Objects = d.argo.onlyOwn(rendered.Objects)
	}
	if err := d.start(rendered, paths); err != nil {
		return nil, err
	}
	err = d.expandAll(ctx)
	interrupted := o.Mode == Lint && errors.Is(ctx.Err(), context.Canceled)
	if interrupted {
		d.skipRest()
	} else if err != nil {
		return nil, err
	}
	if sign, found := d.openShiftSign(); found && !interrupted {
		return expandForOpenShift(ctx, snap, paths, given, sign)
	}
	d.warn(charts.resolver.Warnings...)
	hidden := d.private()
	if err := d.delegate(ctx); err != nil && !interrupted {
		return nil, hidden.ScrubError(err)
	}
	cluster := clusterKinds{d.state, o.KnownKinds, o.Mode == Lint}
	result, err := d.result(ctx, rendered, charts.resolver.Pins(), cluster)
	if err != nil {
		return nil, hidden.ScrubError(err)
	}
	result.Frozen, result.Confidential, result.Stripped = charts.Frozen(), opened, closed.stripped.Load()
	result.Screened, result.Inputs, result.Serial = screen.allowed(), o.Inputs, expansions.Add(1)
	result.Handovers = d.handovers(result.Objects)
	result.hide(hidden)
	d.argo.report(result)
	noteSecrets(opened, result.Objects, d.given)
	result.OnlyCached, result.asked = charts.resolver.OnlyCached, charts.resolver.Requests
	result.repeatable = !o.Offline && screen == nil && !charts.resolver.Unrepeatable && !charts.readClock.Load()
	result.read, result.templated = readsOf(result, snap), charts.rendered.Load()
	result.Logins = loginFinder{cluster, d.argo, &o}.logins(result.Pins)
	return result, nil
}

// connect sets how charts, other repositories and artifacts are read.
func (o *Options) connect(charts *Charts) {
	if o.charts == nil {
		o.charts = charts
	}
	if o.Offline {
		return
	}
	if o.sources == nil {
		o.sources = inTurn{charts.resolver}
	}
	o.Downloaded = charts.resolver.Downloaded
	o.Clone = func(ctx context.Context, repository, revision string) (fs.FS, error) {
		snap, err := o.sources.Git(ctx, source.GitRequest{URL: repository, Revision: revision})
		if err != nil {
			return nil, err
		}
		return snap.FS, nil
	}
}

// pathUnits returns the units of the state paths, with the names that render uses.
func pathUnits(paths []string) []manifests.Unit {
	if len(paths) == 0 {
		paths = []string{"."}
	}
	var units []manifests.Unit
	seen := map[string]bool{}
	for _, p := range paths {
		name := cleaned(p)
		if !seen[name] {
			seen[name] = true
			units = append(units, manifests.Unit{Name: name})
		}
	}
	return units
}

// bootstrapObject converts a bootstrap Secret to an object, so that lookups find it like any other
// object.
func bootstrapObject(s BootstrapSecret) (manifests.Object, error) {
	if s.Kind != "Secret" && s.Kind != "ConfigMap" {
		return manifests.Object{}, fmt.Errorf("spec.bootstrapSecrets: %s %s/%s is neither a Secret nor a ConfigMap", s.Kind, s.Namespace, s.Name)
	}
	return manifests.Object{Unstructured: dataObject(s), Origin: manifests.Origin{File: "spec.bootstrapSecrets"}}, nil
}
