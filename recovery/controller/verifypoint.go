package controller

import (
	"context"
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
)

// importedState describes a cluster that no run has created.
func importedState(ctx context.Context, clusters *capi.Clusters, plan *v1beta1.RecoveryPlan, obs capi.Observation) (*appliedState, error) {
	config, err := clusters.Workloads().Connect(ctx, obs.Incarnation)
	if err != nil {
		return nil, err
	}
	health, err := clusters.Workloads().Identify(ctx, config)
	cluster := v1beta1.Incarnation{Name: obs.Name, UID: obs.UID, KubeSystemUID: health.KubeSystemUID, Simulated: health.Simulated}
	return &appliedState{scope: recovery.PlanScope(plan), cluster: cluster}, err
}

// firstPoint stores the commit that an imported cluster matches as a verified point. It returns what users should know.
func firstPoint(ctx context.Context, renderer *rendering.Renderer, scope recovery.Scope, m *rendering.Result, matches bool) string {
	note := fmt.Sprintf("No run created this cluster, so it was compared with the newest commit, %.12s. ", m.Rendered.Commit)
	switch {
	case !matches || scope.AfterAttack():
		return note + "No recovery point was stored."
	case renderer.Points == nil:
		return note + "To store it as a recovery point, add --store and --store-key, or run a drill."
	}
	name, err := renderer.Store(ctx, scope, m, renderer.Clock.Now(), true)
	if err != nil {
		return note + "No recovery point was stored: " + err.Error()
	}
	return note + "It is now recovery point " + name + "."
}
