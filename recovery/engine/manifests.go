package engine

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/packed"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/repoconfig"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Options configures New.
type Options struct {
	// CacheDir stores fetched commits, separately for each namespace; empty for no cache.
	CacheDir string
	// ChartCacheDir is a cache of charts for all namespaces, for a single user. It is optional.
	ChartCacheDir string
	// AllowRemoteBases allows kustomizations to refer to files by URL.
	AllowRemoteBases bool
	// Partial skips charts and sources that cannot be read, accepts images that cannot be pulled, and
	// lets drills ignore node labels.
	// Offline reads no charts and sources from the network. Clusters are then incomplete, so both are
	// only for the temporary sandbox of refloat try and refloat demo.
	Partial, Offline bool
	// Trusted is as in gitops.Screen, which applies with Partial.
	Trusted []string
	// Assume is as in gitops.Options. It applies with Partial.
	Assume bool
	Clock  clock.WithTicker
	Log    logr.Logger

	rehearsed *validate.Memory
}

// New returns the production engine, which uses the manifests packages.
func New(o Options) Engine {
	o.rehearsed = validate.NewMemory()
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	return &engine{
		Options:  o,
		shared:   newSharing(),
		kept:     newKeeping(mostKept),
		git:      git.NewMemory(),
		pool:     packed.NewPool(),
		verdicts: newVerdicts(),
	}
}

type engine struct {
	Options
	shared *sharing
	kept   *memo.Cache[sharedKey, *gitops.Kept]
	git    *git.Memory
	pool   *packed.Pool
	verdicts
}

// maxAuthor limits the name of an author, in bytes.
const maxAuthor = 200

// Render implements Engine.
func (e *engine) Render(ctx context.Context, request RenderRequest) (*Rendered, error) {
	src := request.Source
	o := e.fetchOptions(request)
	o.Inputs = request.newInputs()
	snapshot, err := git.Fetch(ctx, o)
	var unreachable *manifests.UnreachableError
	if errors.As(err, &unreachable) && strings.HasPrefix(src.URL, "file:") && len(src.Mirrors) == 0 {
		// A missing local directory does not reappear by itself.
		return nil, recovery.Faultf(v1beta1.ReasonRepositoryUnusable, "%v", err)
	}
	if err != nil {
		return nil, InputFault(v1beta1.ReasonRepositoryUnusable, err)
	}
	snapshot.Ref, snapshot.Author = cmp.Or(request.Ref, snapshot.Ref), text.Line(snapshot.Author, maxAuthor)
	r, err := e.render(ctx, snapshot, request, o.Inputs)
	if err != nil {
		return nil, &CommitError{Commit: snapshot.Commit, Author: snapshot.Author, Err: err}
	}
	return r, nil
}

func (e *engine) render(ctx context.Context, snapshot *git.Snapshot, request RenderRequest, read *inputs.Set) (*Rendered, error) {
	src, at := request.Source, fmt.Sprintf("commit %.12s: ", snapshot.Commit)
	options := e.expandOptions(request, "", read)
	cluster, err := RenderCluster(ctx, snapshot, request, options)
	if err != nil {
		return nil, InputFault(v1beta1.ReasonClusterManifestsInvalid, fmt.Errorf("%s%w", at, err))
	}
	made := cluster.Objects
	directories, digest, err := renderDirectories(ctx, snapshot, request, options, cluster.digest)
	if err != nil {
		return nil, InputFault(v1beta1.ReasonHookFailed, fmt.Errorf("%s%w", at, err))
	}
	expanded, err := e.expand(ctx, snapshot, request, template.KubernetesVersion(made))
	if err != nil {
		err = WithStateField(err, request.StatePaths)
		return nil, InputFault(v1beta1.ReasonStateInvalid, fmt.Errorf("%s%w", at, err))
	}
	if request.OnlyForLint {
		r := &Rendered{
			Commit:     snapshot.Commit,
			Cluster:    made,
			State:      expanded.Objects,
			Units:      expanded.Units,
			KnownKinds: request.KnownKinds,
			given:      request.BootstrapSecrets,
			expanded:   expanded,
		}
		r.configure(snapshot)
		return r, nil
	}
	state := new(*expanded) // other runs may share expanded, so only the copy may change
	state.Warnings = slices.Clip(state.Warnings)
	if request.Drill != nil && (e.Partial || e.Offline) {
		request.Drill = new(*request.Drill)
		request.Drill.OtherNodes, request.Drill.Temporary = request.Drill.OtherNodes || e.Partial, true
	}
	suspended, err := suspend(state, request)
	if err != nil {
		return nil, err
	}
	plan, drilled, err := WithData(state, request, cluster)
	if err != nil {
		return nil, err
	}
	state.Objects = manifests.Optional(state.Objects, request.Optional)
	graph, err := e.order(state, request, plan, template.KubernetesVersion(made))
	if err != nil {
		return nil, InputFault(v1beta1.ReasonStateInvalid, fmt.Errorf("%s%w", at, state.Private.ScrubError(err)))
	}
	r := &Rendered{
		Commit: snapshot.Commit, CommitTime: snapshot.CommitTime, Author: snapshot.Author, Read: read, Data: plan,
		Origin: originOf(snapshot), SignedBy: snapshot.SignedBy, given: request.BootstrapSecrets,
		Digest: state.Digest, ClusterDigest: digest, ClusterPathDigest: cluster.digest,
		Cluster: made, Live: cluster.Live, Directories: directories,
		State: state.Objects, Units: state.Units, Frozen: state.Frozen, Pins: state.Pins,
		Waves: graph.waves, BootstrapSecretNamespaces: request.BootstrapSecretNamespaces, KnownKinds: request.KnownKinds,
		Drilled: drilled, Confidential: state.Confidential, expanded: expanded, pool: e.pool,
		OnlyCached: state.OnlyCached, Stuck: graph.stuck, Suspended: suspended, Makers: expanded.Makers,
	}
	r.RebuildDigest = fmt.Sprintf("%x", sha256.Sum256([]byte(expanded.Digest+cluster.liveDigest)))
	r.Volumes = volumesOf(expanded)
	r.Replayed = request.Replay != nil
	if !r.Replayed {
		r.Logins = expanded.Logins
	}
	fromMirror := len(request.Mirrors) > 0 || len(src.Mirrors) > 0 && snapshot.From != snapshot.URL
	r.forDrill, r.fromCopy = request.Drill != nil, r.Replayed || fromMirror
	r.Warnings = slices.Concat(
		pastPromotionInRun(src, state.Pins, state.Private.Scrub), pastPromotion(src, state.Objects, state.Private.Scrub),
		snapshot.Warnings, manifests.Lines(state.Warnings), graph.warnings,
	)
	r.configure(snapshot)
	for _, s := range state.Skipped {
		r.Warnings = append(r.Warnings, "not expanded: "+s.Error())
	}
	if e.Partial {
		r.Unread = unreadOf(state)
	}
	return r, nil
}

// configure reads the findings that the repository ignores. A rebuild does not depend on that file.
func (r *Rendered) configure(snapshot *git.Snapshot) {
	config, err := repoconfig.Read(snapshot.FS)
	r.ignore = config.Ignore
	if err != nil {
		r.Warnings = append(r.Warnings, "no finding is ignored: "+err.Error())
	}
}

// unreadOf returns the charts and sources that an expansion has skipped although the manifests need them.
func unreadOf(expanded *gitops.Result) (unread []manifests.Problem) {
	const most = 50 // they go into the report, which has a limit
	for _, p := range slices.Concat(expanded.Skipped, expanded.Warnings) {
		if p.Unchecked() {
			unread = append(unread, manifests.Problemf(p.Rule, p.Origin, "%s", text.Line(p.Message, 2000)))
		}
	}
	return unread[:min(len(unread), most)]
}

// expand renders the workload manifests, unless another run already did.
func (e *engine) expand(ctx context.Context, snapshot *git.Snapshot, request RenderRequest, kubernetes string) (*gitops.Result, error) {
	of, err := inputsOf(request, snapshot.Commit, kubernetes)
	if err != nil {
		return nil, err
	}
	return e.shared.expand(ctx, of, func(ctx context.Context) (*gitops.Result, error) {
		return e.expandOrReuse(ctx, snapshot, request, kubernetes)
	})
}

// renderDirectories renders the directories of a failover's switch. The digest also covers the cluster's
// manifests.
func renderDirectories(
	ctx context.Context, snapshot *git.Snapshot, request RenderRequest, o gitops.Options, digest string,
) (map[string][]template.Source, string, error) {
	if len(request.Directories) == 0 {
		return nil, digest, nil
	}
	out, sum := map[string][]template.Source{}, sha256.New()
	fmt.Fprintln(sum, digest)
	for _, d := range request.Directories {
		objects, digest, err := renderDirectory(ctx, snapshot, d.Path, request.variables(d.Cluster), o)
		if err != nil {
			return nil, "", fmt.Errorf("spec.failover.switch, %s: %w", d.Call, err)
		}
		out[d.Call] = objects
		fmt.Fprintln(sum, d.Call, digest)
	}
	return out, hex.EncodeToString(sum.Sum(nil)), nil
}

// expandOptions adds what the engine has fetched for other requests, and the record of the inputs.
func (e *engine) expandOptions(request RenderRequest, kubernetes string, read *inputs.Set) gitops.Options {
	o := e.ExpandOptions(request, kubernetes)
	o.Sources.Own, o.Inputs = e.fetchOptions(request), read
	return o
}

// ExpandOptions returns how the manifests of a request are rendered for a version of Kubernetes. Runs and commands both
// use it, so that they see the same objects.
func (o Options) ExpandOptions(request RenderRequest, kubernetes string) gitops.Options {
	own := fetchOptions(request, o.CacheDir, nil)
	sources := source.Options{GitCacheDir: own.CacheDir, Own: own, Mirrors: request.Mirrors, Pins: request.Pins, Confirm: request.Confirm}
	if o.CacheDir != "" {
		// Namespace names contain no dot, so this path is not a namespace's commit cache.
		sources.ChartCacheDir = filepath.Join(o.CacheDir, "charts.cache", request.Namespace)
	}
	sources.ChartCacheDir = cmp.Or(o.ChartCacheDir, sources.ChartCacheDir)
	var screen *gitops.Screen
	mode := gitops.Strict
	switch {
	case o.Partial:
		mode, screen = gitops.Sandbox, &gitops.Screen{Trusted: o.Trusted}
	case request.OnlyForLint:
		mode = gitops.Partial
	}
	return gitops.Options{
		Sources: sources, Frozen: request.Frozen, KubeVersion: kubernetes, Mode: mode, Screen: screen, PathValues: request.PathValues,
		AllowRemoteBases: o.AllowRemoteBases, Offline: o.Offline, PathNamespaces: request.PathNamespaces,
		Repository:       source.Repository{URLs: knownAs(request.Source)},
		BootstrapSecrets: request.BootstrapSecrets,
		Optional:         request.Optional,
		ArgoCD:           request.ArgoCD,
		KnownKinds:       request.KnownKinds,
		Assume:           o.Partial && o.Assume,
	}
}

// knownAs returns the URLs of a repository and of its mirrors.
func knownAs(src v1beta1.GitSource) []string {
	urls := []string{src.URL}
	for _, m := range src.Mirrors {
		urls = append(urls, m.URL)
	}
	return urls
}

// OrderOptions returns how the units of a rendering are ordered, on a cluster with some namespaces and kinds.
func (o Options) OrderOptions(namespaces []string, kinds KnownKinds, units []manifests.Unit) order.Options {
	exists := func(name string) bool { return slices.Contains(namespaces, name) }
	return order.Options{Partial: o.Partial, Units: units, ExistingNamespace: exists, KnownKind: order.Kinds(kinds)}
}

// InputFault makes an error final, unless the same request may succeed later because a repository
// was unreachable, refloat-helper was not available, or the context ended. The cause is kept.
func InputFault(reason string, err error) error {
	var missing *helper.UnavailableError
	interrupted := errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
	if errors.Is(err, manifests.ErrTemporary) || errors.As(err, &missing) || helm.Temporary(err) || interrupted {
		return err
	}
	return &inputError{Fault: recovery.Faultf(reason, "%v", err).WithRemedy(inputRemedies[reason]...), cause: err}
}

// WithStateField names spec.state in an error which says that one of its paths does not exist.
// It returns any other error as it is.
func WithStateField(err error, paths []string) error {
	missing, ok := errors.AsType[*render.MissingPathError](err)
	if !ok || !slices.ContainsFunc(paths, func(p string) bool { return path.Clean(p) == missing.Path }) {
		return err
	}
	return fmt.Errorf("wrong spec.state: %w", err)
}

// inputRemedies says where to fix each input of a rendering.
var inputRemedies = map[string][]string{
	v1beta1.ReasonRepositoryUnusable:      {"fix access to the repository: spec.source.url, ref and secretRef of the plan"},
	v1beta1.ReasonStateInvalid:            {"fix the repository, and check it offline: refloat lint --git . --path DIR"},
	v1beta1.ReasonClusterManifestsInvalid: {"fix the Cluster API manifests in spec.cluster.path of the plan"},
}

// inputError is a fault that keeps its cause, so that callers can classify it.
type inputError struct {
	*recovery.Fault
	cause error
}

// Unwrap returns the fault first.
func (e *inputError) Unwrap() []error { return []error{e.Fault, e.cause} }

// Apply implements Engine.
func (e *engine) Apply(
	ctx context.Context, rendered *Rendered, target Target, limits ApplyLimits, onProgress func(recovery.Activity),
) ([]report.Object, error) {
	result, err := e.handover(rendered, target).Apply(ctx, apply.Options{
		Config:       target.Config,
		Timeout:      limits.Timeout,
		Hold:         limits.Hold,
		Inherited:    limits.Inherited,
		Simulated:    target.Simulated,
		Partial:      e.Partial,
		Clock:        e.Clock,
		Log:          e.Log,
		Guard:        target.Guard,
		Confidential: rendered.Confidential,
		Progress:     func(p apply.Progress) { onProgress(progressOf(p)) },
	})
	if _, unordered := errors.AsType[manifests.Problems](err); unordered {
		return nil, InputFault(v1beta1.ReasonStateInvalid, err)
	}
	objects := make([]report.Object, 0, len(result.Objects))
	for _, o := range result.Objects {
		objects = append(objects, objectOf(o))
	}
	if refused, ok := errors.AsType[*apply.Error](err); ok {
		err = recovery.Faultf(v1beta1.ReasonNotApplied, "%v", refused)
	}
	return objects, err
}

func progressOf(p apply.Progress) recovery.Activity {
	return recovery.Activity{
		Progress: v1beta1.Progress{
			Total: int32(p.Total), Applied: int32(p.Applied), Healthy: int32(p.Healthy),
			NotProvable: int32(p.NotProvable), Wave: int32(p.Wave),
		},
		Waiting: p.Waiting, Since: p.Since, Until: p.Until,
	}
}

func objectOf(o apply.ObjectResult) report.Object {
	out := report.Object{
		ID: o.ID.String(), Origin: o.Origin.String(), Status: string(o.Status), Message: o.Message, Cause: string(o.Cause),
		Failed: o.Failed, OutputShown: o.OutputShown, Unpulled: o.Unpulled,
		StartedAt: known(o.StartedAt), AppliedAt: known(o.AppliedAt), ReadyAt: known(o.ReadyAt),
		Attempts: o.Attempts, Rejection: string(o.Rejection), Adopted: o.Adopted, Optional: o.Optional, Wave: o.Wave,
	}
	if out.StartedAt != nil && out.ReadyAt != nil {
		out.Seconds = out.ReadyAt.Sub(*out.StartedAt).Seconds()
	}
	return out
}

func known(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return &t
}
