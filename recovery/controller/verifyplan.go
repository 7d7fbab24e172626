package controller

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// VerifyOptions are the parameters of VerifyPlan.
type VerifyOptions struct {
	Engine engine.Engine
	// Namespace and Plan name what to verify.
	Namespace, Plan string
	// Thorough compares every object with a dry run, even if the plan does not ask for it.
	Thorough bool
	// AllowExtra stores the recovery point of an imported cluster although the cluster has extra objects.
	AllowExtra bool
	// Points gets a recovery point if an imported cluster matches, and has the one that a cluster was made from. Optional.
	Points *point.Library
	// Tell is called with the progress. Optional.
	Tell func(recovery.Activity)
	// Note is called with what users should know about the commit of the comparison. Optional.
	Note func(string)

	// storesNoPoint only reads Points, because a viewer asks.
	storesNoPoint bool
}

// stores reports whether the result for an imported cluster makes a recovery point.
func (o *VerifyOptions) stores(v *engine.Verified) bool {
	return !o.storesNoPoint && v.Matches() && (v.Extra == 0 || o.AllowExtra)
}

// VerifyPlan compares the live cluster of a plan with the pinned commit of the run that created it, or else
// with the newest commit. It changes nothing in a cluster. An error means that it is unknown whether the
// cluster matches.
func VerifyPlan(ctx context.Context, a *access.Access, o VerifyOptions) (*engine.Verified, error) {
	if o.Tell == nil {
		o.Tell = func(recovery.Activity) {}
	}
	if o.Note == nil {
		o.Note = func(string) {}
	}
	plan, err := access.RequirePlan(ctx, a.Reader, o.Namespace, o.Plan)
	if err != nil {
		return nil, err
	}
	state, err := lastApplied(ctx, a, plan, o)
	if err != nil {
		return nil, err
	}
	target, err := a.Reach(ctx, state.scope, state.cluster, capi.RoleApplier, capi.RoleVerifier)
	if err != nil {
		return nil, err
	}
	renderer := &rendering.Renderer{Access: a, Engine: o.Engine}
	imported := state.commit == ""
	if imported {
		renderer.Points = o.Points
	}
	m, err := renderApplied(ctx, renderer, state, o.Points)
	if err != nil {
		return nil, err
	}
	if m.Rendered.Digest != cmp.Or(state.digest, m.Rendered.Digest) {
		return nil, recovery.Faultf(v1beta1.ReasonRenderChanged,
			"commit %s renders differently than when run %s applied it; rebuild with this version of Refloat first",
			state.commit, state.scope.Run)
	}
	settings, err := m.VerifySettings(ctx, a, state.scope, state.cluster.Name, false)
	settings.Promoted = false // after its run, a promotion that is not committed is a difference
	if err != nil {
		return nil, err
	}
	settings.Thorough = settings.Thorough || o.Thorough
	settings.Expected = append(settings.Expected, teardown.ExpectedOfPlan(plan.Spec)...) // refloat cluster register adds hubs later
	v, err := o.Engine.Verify(ctx, m.Rendered, target, settings, o.Tell)
	if err != nil {
		return nil, err
	}
	if v.Inventory != nil {
		o.Note("No inventory was recorded for this cluster and version of Kubernetes, so built-in objects are recognized by name. " +
			"The next rebuild records one.")
	}
	if imported {
		o.Note(firstPoint(ctx, renderer, state.scope, m, o.stores(v)))
	}
	return v, nil
}

// renderApplied prefers the recovery point that the run used, because Git may still be down. The point may have
// expired since, so Git is the second choice.
func renderApplied(
	ctx context.Context, renderer *rendering.Renderer, state *appliedState, points *point.Library,
) (*rendering.Result, error) {
	if state.scope.Point != "" && points != nil {
		stored := *renderer
		stored.Points = points
		if m, err := stored.Render(ctx, state.scope, state.commit); err == nil {
			return m, nil
		}
	}
	return renderer.Render(ctx, state.scope, state.commit)
}

// DiffPlan compares the live cluster of a plan with the commit that a rebuild would use now. It changes
// nothing, and needs no earlier run.
func DiffPlan(
	ctx context.Context, a *access.Access, e engine.Engine, plan *v1beta1.RecoveryPlan,
) (*engine.Rendered, *engine.Verified, error) {
	live, err := OpenPlan(ctx, a, e, plan)
	if err != nil {
		return nil, nil, err
	}
	target, _ := a.Readable(ctx, live.Config, &live.pinned)
	target.Guard = func(context.Context) error { return nil }
	settings := engine.VerifySettings{Expected: live.AddOns, Inventory: live.Inventory, AllChanges: true}
	v, err := e.Verify(ctx, live.Rendered, target, settings, func(recovery.Activity) {})
	return live.Rendered, v, err
}

// LivePlan is the running cluster of a plan, with the commit that a rebuild would use now.
type LivePlan struct {
	Config   *rest.Config
	Rendered *engine.Rendered
	// AddOns are the objects that Cluster API installs in the cluster.
	AddOns []manifests.ID
	// Inventory is what the cluster had when it was new; nil if that is unknown.
	Inventory *verify.Inventory
	// Simulated asks the cluster whether it runs no containers.
	Simulated func(context.Context) (bool, error)

	pinned v1beta1.Incarnation
}

// OpenPlan connects to the cluster of a plan and renders its newest commit. It changes nothing.
func OpenPlan(ctx context.Context, a *access.Access, e engine.Engine, plan *v1beta1.RecoveryPlan) (*LivePlan, error) {
	clusters, obs, err := runningCluster(ctx, a, plan)
	if err != nil {
		return nil, err
	}
	config, err := clusters.Workloads().Connect(ctx, obs.Incarnation)
	if err != nil {
		return nil, err
	}
	m, err := RenderPlan(ctx, a, e, plan)
	if err != nil {
		return nil, err
	}
	settings, err := m.VerifySettings(ctx, a, recovery.PlanScope(plan), obs.Name, false)
	if err != nil {
		return nil, err
	}
	pinned := v1beta1.Incarnation{Name: obs.Name, UID: obs.UID, KubeSystemUID: obs.KubeSystemUID}
	simulated := func(ctx context.Context) (bool, error) {
		health, err := clusters.Workloads().Identify(ctx, config)
		return health.Simulated, err
	}
	return &LivePlan{
		pinned: pinned, Config: config, Rendered: m.Rendered, AddOns: settings.Expected, Inventory: settings.Inventory, Simulated: simulated,
	}, nil
}

// RenderPlan renders the newest commit of a plan. Its cluster does not have to run.
func RenderPlan(ctx context.Context, a *access.Access, e engine.Engine, plan *v1beta1.RecoveryPlan) (*rendering.Result, error) {
	return (&rendering.Renderer{Access: a, Engine: e}).Render(ctx, recovery.PlanScope(plan), "")
}

func runningCluster(ctx context.Context, a *access.Access, plan *v1beta1.RecoveryPlan) (*capi.Clusters, capi.Observation, error) {
	clusters, obs, err := a.ObservePlan(ctx, plan)
	if err == nil && !obs.Exists {
		err = fmt.Errorf("cluster %s is not running", plan.Spec.Cluster.Name)
		if standby := plan.FailedOverTo(); standby != "" {
			err = fmt.Errorf("%w, because it has failed over; use plan %s", err, standby)
		}
	}
	return clusters, obs, err
}

// appliedState says what a cluster is compared with. An imported cluster has no commit and no digest.
type appliedState struct {
	scope          recovery.Scope
	cluster        v1beta1.Incarnation
	commit, digest string
}

// lastApplied returns what was applied to the present cluster of a plan.
func lastApplied(ctx context.Context, a *access.Access, plan *v1beta1.RecoveryPlan, o VerifyOptions) (*appliedState, error) {
	clusters, obs, err := runningCluster(ctx, a, plan)
	if err != nil {
		return nil, err
	}
	current, err := record.Current(ctx, a.Reader, o.Namespace, obs.Name)
	var run *v1beta1.RecoveryRun
	if name := current.Incarnation.Run; name != "" && err == nil {
		run, err = access.Optional[v1beta1.RecoveryRun](ctx, a.Reader, "run", o.Namespace, name)
	}
	if err != nil {
		return nil, err
	}
	if !record.AppliedTo(run, o.Plan, obs.UID) {
		return importedState(ctx, clusters, plan, obs)
	}
	note, fault := record.NotRecovered(run)
	if fault != nil {
		return nil, fault
	}
	if note != "" {
		o.Note(note)
	}
	pinned := run.Status.Pinned
	state := &appliedState{scope: recovery.ScopeOf(run), cluster: *run.Status.Target, commit: pinned.Commit, digest: pinned.RenderDigest}
	known, err := a.ClusterRecord(ctx, o.Namespace, obs.Name)
	suspended := recovery.Suspended(plan, known.IncarnationOf(obs.UID))
	if pinned.Suspension != nil && run.Status.RecoveredAt != nil && suspended == nil {
		state.scope.Suspension, state.scope.CompromisedSince, state.digest = nil, time.Time{}, "" // the cluster was released
	}
	return state, err
}
