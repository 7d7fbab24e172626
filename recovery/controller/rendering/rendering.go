// Package rendering renders the commit of a run with the Secrets of its plan, and pins what is needed
// to get the same result after a restart.
package rendering

import (
	"cmp"
	"context"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Renderer renders the commits of runs.
type Renderer struct {
	point.Keeper
	Engine engine.Engine
	// Confirm is that of engine.RenderRequest.
	Confirm bool
	// Since is that of engine.RenderRequest, for a check.
	Since time.Time
	// AlwaysDrill gives every run the drill profile. It is for a temporary sandbox with a user's
	// repository, where no cluster is the real one.
	AlwaysDrill bool

	loaded *point.Point
}

// DrillOptions returns the drill profile of a run; nil if its manifests are applied unchanged.
func (r *Renderer) DrillOptions(scope recovery.Scope) (*drill.Options, error) {
	policy := scope.Spec.Drill
	if scope.Operation != v1beta1.OperationDrill && !r.AlwaysDrill || policy.Profile == v1beta1.ProfileNone {
		return nil, nil
	}
	o, err := engine.DrillOptions(policy)
	if err == nil {
		o.OtherServers = scope.OtherServers
	}
	return o, err
}

// Result has the rendered manifests of a run, in memory.
type Result struct {
	Rendered *engine.Rendered
	Cluster  *template.Manifests
	// Repository is the URL that the manifests were rendered for. That of a recovery point can be an old one.
	Repository string
	// Packed is set only by Pack.
	Packed *engine.Packed
}

// Render renders the pinned commit, or what the plan refers to now if commit is empty.
func (r *Renderer) Render(ctx context.Context, scope recovery.Scope, commit string) (*Result, error) {
	if commit == "" {
		return r.RenderFrozen(ctx, scope, "", nil)
	}
	frozen, err := r.thaw(ctx, scope)
	if err != nil {
		return nil, err
	}
	return r.RenderFrozen(ctx, scope, commit, frozen)
}

// ForLint renders the units of the current commit that can be read, as in engine.RenderRequest.OnlyForLint.
func (r *Renderer) ForLint(ctx context.Context, scope recovery.Scope) (*engine.Rendered, error) {
	request, err := r.request(ctx, scope, "", nil)
	if err != nil {
		return nil, err
	}
	request.OnlyForLint, request.Record = true, false
	return r.Engine.Render(ctx, request)
}

// request returns the request for a commit, with the Secrets that it needs.
func (r *Renderer) request(
	ctx context.Context, scope recovery.Scope, commit string, frozen []gitops.FrozenRelease,
) (request engine.RenderRequest, err error) {
	plan := scope.Spec
	if plan.Source.AwaitsPromotion() { // without a ref, the default branch would be read
		return request, recovery.Faultf(v1beta1.ReasonNotPromoted,
			"no commit was promoted from plan %s yet (spec.source.promotedFrom). Run refloat cluster promote, or set spec.source.ref.commit",
			plan.Source.PromotedFrom.Plan)
	}
	from, err := r.pinnedPoint(ctx, scope)
	if err != nil {
		return request, err
	}
	src := plan.Source
	if from != nil { // only the keys for signatures are needed
		src.SecretRef, src.Mirrors = nil, nil
		plan.Source.URL = from.Spec.Source.URL // the repository may have moved, and the manifests refer to it by its old URL
	}
	credentials, err := r.Source(ctx, scope, src)
	if err != nil {
		return request, err
	}
	request = engine.RequestFor(plan, scope.Namespace, scope.Target, commit, credentials)
	request.Directories, request.Confirm, request.Record = failover.Directories(scope), r.Confirm, r.Points != nil && !r.Confirm
	request.Since = cmp.Or(r.Since, scope.Since)
	request.Suspension = scope.Suspension
	if request.BootstrapSecrets, err = r.BootstrapSecretData(ctx, scope); err != nil {
		return request, err
	}
	if commit != "" {
		request.Frozen, request.Ref = frozen, scope.Ref
		request.Pins = pinsOf(scope.Sources)
	}
	if from != nil {
		request.Replay, request.ReplayName, request.Commit, request.Ref = from.Inputs, from.Name, from.Commit, from.Ref
		request.Pins = pinsOf(from.Sources)
	} else if request.Mirrors, err = r.Mirrors(ctx, scope); err != nil {
		return request, err
	}
	if request.Drill, err = r.DrillOptions(scope); err != nil {
		return request, err
	}
	if scope.Operation == v1beta1.OperationDrill && request.Drill == nil {
		request.Data = false // without the profile, the restored databases would write to the real archives
	}
	return request, nil
}

// RenderFrozen renders a commit with the pins of the run and with the stored chart output.
func (r *Renderer) RenderFrozen(
	ctx context.Context, scope recovery.Scope, commit string, frozen []gitops.FrozenRelease,
) (*Result, error) {
	request, err := r.request(ctx, scope, commit, frozen)
	if err != nil {
		return nil, err
	}
	rendered, err := r.Engine.Render(ctx, request)
	if err != nil {
		return nil, err
	}
	m, err := checked(scope, request, rendered)
	if err != nil {
		return nil, &engine.CommitError{Commit: rendered.Commit, Author: rendered.Author, Err: err}
	}
	return m, nil
}

// checked refuses a rendering that no run can use.
func checked(scope recovery.Scope, request engine.RenderRequest, rendered *engine.Rendered) (*Result, error) {
	if charts := len(source.Charts(rendered.Pins)); charts > mostCharts {
		return nil, recovery.Faultf(v1beta1.ReasonStateInvalid,
			"commit %s needs %d charts (limit %d); split the plan, or commit charts to the repository",
			rendered.Commit, charts, mostCharts)
	}
	if len(rendered.State) == 0 {
		return nil, recovery.Faultf(v1beta1.ReasonStateInvalid, "commit %s has no objects in the paths of spec.state", rendered.Commit)
	}
	cluster, err := (&engine.ClusterPath{Objects: rendered.Cluster, Live: rendered.Live}).Parse(request)
	if err != nil {
		return nil, err
	}
	m := &Result{Rendered: rendered, Cluster: cluster, Repository: request.Source.URL}
	if note := recovery.SuspensionNote(scope); note != "" && m.Suspends(scope) {
		rendered.Warn(note)
	}
	if warning := cmp.Or(scope.PointNote, recovery.UnpromotedWarning(scope)); warning != "" {
		rendered.Warn(warning)
	}
	return m, nil
}

// Suspends reports whether the suspension of a run has an effect. After an attack, the plan needs a release in any case.
func (m *Result) Suspends(scope recovery.Scope) bool {
	return scope.Suspension != nil && (m.Rendered.Suspended || len(scope.Spec.Hubs) > 0 || scope.Suspension.AfterAttack)
}

// Notes returns what a reader of the report should know.
func (m *Result) Notes() []string {
	const enough = 50
	notes := append(append([]string{}, m.Cluster.Notes...), m.Rendered.Warnings...)
	return notes[:min(len(notes), enough)]
}

// Differs reports whether manifests in memory are not those that the run pinned. Once the Cluster is
// created, only the workloads matter.
func (m *Result) Differs(run *v1beta1.RecoveryRun) bool {
	p := run.Status.Pinned
	if p == nil || p.RenderDigest == "" {
		return false
	}
	return m.Rendered.Digest != p.RenderDigest || !run.Status.Target.HasCluster() && m.Rendered.ClusterDigest != p.ClusterDigest
}

// RenderAs renders with the pins of another run of the plan.
func (r *Renderer) RenderAs(ctx context.Context, scope recovery.Scope, other *v1beta1.RecoveryRun) (*Result, error) {
	from := other.Status.Pinned
	scope.Sources, scope.Ref, scope.FrozenSecret, scope.RunUID = from.Sources, from.Ref, from.FrozenSecret, other.UID
	return r.Render(ctx, scope, from.Commit)
}

// AddOns returns the objects that Cluster API applies to a cluster besides the workloads.
func (m *Result) AddOns(ctx context.Context, clusters *capi.Clusters, name string) (ids []manifests.ID, err error) {
	objects, err := clusters.Catalog().AddOns(ctx, capi.Incarnation{Namespace: m.Cluster.Namespace, Name: name}, m.Cluster)
	for _, u := range objects {
		id := manifests.IDOf(u)
		// Manifests often give a namespace to cluster-scoped objects, too.
		ids = append(ids, id, manifests.ID{Group: id.Group, Kind: id.Kind, Name: id.Name})
	}
	return ids, err
}

// VerifySettings returns how the cluster that a run creates or switches to is verified. A new cluster
// has no inventory yet.
func (m *Result) VerifySettings(
	ctx context.Context, a *access.Access, scope recovery.Scope, cluster string, isNew bool,
) (engine.VerifySettings, error) {
	plan := scope.Spec
	settings := engine.VerifySettings{Thorough: plan.Verify.Thorough, Promoted: m.Rendered.Data != nil && scope.FailsOver()}
	clusters, err := a.ClustersOf(ctx, scope, cluster)
	if err != nil {
		return settings, err
	}
	addOns, err := m.AddOns(ctx, clusters, cluster)
	settings.Expected = append(addOns, teardown.ExpectedOfPlan(plan)...)
	if err == nil && !isNew {
		settings.Inventory, err = a.FactsOf(scope.Namespace, cluster).Inventory(ctx)
	}
	return settings, err
}
