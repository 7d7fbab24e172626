package controller

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

// asRun returns a run that has pinned a plan, and is stored nowhere.
func asRun(plan *v1alpha1.RecoveryPlan) *v1alpha1.RecoveryRun {
	run := &v1alpha1.RecoveryRun{}
	run.Namespace, run.Spec.PlanRef.Name = plan.Namespace, plan.Name
	run.Status.Pinned = &v1alpha1.PinnedInputs{PlanUID: plan.UID, Plan: plan.Spec}
	return run
}

// SideOfPoint renders the cluster and the workloads of a recovery point for a comparison, with the bootstrap
// Secrets that the plan has now.
func SideOfPoint(ctx context.Context, c client.Client, e engine.Engine, points *point.Library, plan *v1alpha1.RecoveryPlan, name string) (verify.Side, error) {
	p, _, err := points.Choose(ctx, point.Query{Plan: client.ObjectKeyFromObject(plan), AnySource: true, PointSelector: v1alpha1.PointSelector{Name: name}})
	if err != nil {
		return verify.Side{}, err
	}
	run := asRun(plan)
	// The comparison shows what was stored, also if that is not signed or not trusted.
	pinned := &run.Status.Pinned.Plan
	pinned.Source.URL, pinned.Source.Verify, pinned.CompromisedSince = p.Spec.Source.URL, nil, nil
	m, err := rendering.Renderer{Access: access.ForUser(c, ""), Engine: e}.With(p).Render(ctx, rendering.PinPoint(run, p), "")
	if err != nil {
		return verify.Side{}, err
	}
	objects := slices.Clone(m.Rendered.State)
	for _, s := range m.Rendered.Cluster {
		objects = append(objects, manifests.Object{Unstructured: s.Object})
	}
	return verify.Side{Name: plan.Name + "@" + name, Objects: objects, Confidential: m.Rendered.Confidential}, nil
}

// asImported returns a run that stands for the creation of a cluster by someone else.
func asImported(ctx context.Context, clusters *capi.Clusters, plan *v1alpha1.RecoveryPlan, obs capi.Observation) (*v1alpha1.RecoveryRun, error) {
	config, err := clusters.Connect(ctx, obs.Incarnation)
	if err != nil {
		return nil, err
	}
	health, err := clusters.Identify(ctx, config)
	run := asRun(plan)
	run.Status.Target = &v1alpha1.Incarnation{Name: obs.Name, UID: obs.UID, KubeSystemUID: health.KubeSystemUID, Simulated: health.Simulated}
	return run, err
}

// firstPoint stores the commit that an imported cluster matches as a verified point. It returns what users should know.
func firstPoint(ctx context.Context, renderer *rendering.Renderer, run *v1alpha1.RecoveryRun, m *rendering.Result, matches bool) string {
	note := fmt.Sprintf("No run created this cluster, so it was compared with the newest commit, %s. ", short(m.Rendered.Commit))
	switch {
	case !matches || recovery.AfterAttack(run):
		return note + "No recovery point was stored."
	case renderer.Points == nil:
		return note + "To store it as a recovery point, add --store and --store-key, or run a drill."
	}
	p, err := renderer.Point(ctx, run, m, renderer.Clock.Now())
	if err == nil {
		p.Verified = true
		p.Name, err = renderer.Points.Add(ctx, p)
	}
	if err != nil {
		return note + "No recovery point was stored: " + err.Error()
	}
	return note + "It is now recovery point " + p.Name + "."
}
