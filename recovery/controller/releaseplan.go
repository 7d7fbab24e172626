package controller

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/hook"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// releaser ends the suspension of GitOps in the cluster of a plan, for a user or after a check of the plan.
type releaser struct {
	*access.Access
	engine engine.Engine
	// post calls the hooks of hubs. A user registers the cluster afterward, so only afterCheck needs it.
	post hook.Poster
}

// ReleasePlan lets the cluster of a plan follow Git again, with the rights of a user. It calls resumed for each
// object of Flux or Argo CD, and reports whether the cluster runs. The plan changes last, so the call can be
// repeated after an error.
func ReleasePlan(
	ctx context.Context, c client.Client, e engine.Engine, plan *v1beta1.RecoveryPlan, resumed func(manifests.ID),
) (bool, error) {
	running, err := releaser{Access: access.ForUser(c, ""), engine: e}.forUser(ctx, plan, resumed)
	if err != nil {
		return false, err
	}
	return running, MarkReleased(ctx, c, plan)
}

// MarkReleased is the last step of ReleasePlan, which changes the plan.
func MarkReleased(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) error {
	known, err := access.ForUser(c, "").ClusterRecord(ctx, plan.Namespace, plan.Spec.Cluster.Name)
	if err != nil {
		return err
	}
	released := plan.DeepCopy()
	if known.Incarnation.Suspended != nil {
		metav1.SetMetaDataAnnotation(&released.ObjectMeta, keys.AnnotationReleased, string(known.Incarnation.UID))
	}
	if err := c.Patch(ctx, released, client.MergeFrom(plan)); err != nil {
		return fmt.Errorf("record the release in plan %s: %w", plan.Name, err)
	}
	return nil
}

// forUser resumes the cluster, and then removes the mark of an attack. Only the controller has the right for the latter.
func (r releaser) forUser(ctx context.Context, plan *v1beta1.RecoveryPlan, resumed func(manifests.ID)) (running bool, err error) {
	plan = plan.DeepCopy()
	if err := r.ReadMarks(ctx, plan); err != nil {
		return false, err
	}
	if running, err = r.resumeIfSafe(ctx, plan, resumed); err != nil {
		return running, err
	}
	return running, point.Keeper{Access: r.Access}.Unmark(ctx, plan)
}

// resumeIfSafe does not rely on the record, which lacks the suspensions of failed runs.
func (r releaser) resumeIfSafe(ctx context.Context, plan *v1beta1.RecoveryPlan, resumed func(manifests.ID)) (running bool, err error) {
	if fault := recovery.NamesEvidence(plan); fault != nil {
		return false, fault
	}
	if err := idle(ctx, r.Access, plan); err != nil {
		return false, err
	}
	if err := newestPointIsClean(plan); err != nil {
		return false, err
	}
	config, _, err := r.Live(ctx, plan)
	if err != nil || config == nil {
		return false, err
	}
	if _, err := r.deletesNothing(ctx, plan); err != nil {
		return true, err
	}
	return true, r.resume(ctx, plan, config, resumed)
}

// idle returns a Fault while a run works on the cluster of a plan.
func idle(ctx context.Context, a *access.Access, plan *v1beta1.RecoveryPlan) error {
	works := func(run *v1beta1.RecoveryRun) bool { return usesHubs(run, plan.Name) }
	busy, err := a.RunsThat(ctx, plan.Namespace, works, queue.Unfinished())
	if len(busy) > 0 {
		return recovery.Faultf(v1beta1.ReasonRunInProgress,
			"run %s is working on the cluster. Wait for it: refloat run watch %[1]s", busy[0].Name)
	}
	return err
}

// newestPointIsClean is needed because only a later point that can be read tells the store about the attack.
func newestPointIsClean(plan *v1beta1.RecoveryPlan) error {
	points := plan.Status.Points
	switch i := slices.IndexFunc(points, func(p v1beta1.RecoveryPoint) bool { return p.Problem == "" }); {
	case plan.Status.Compromise == nil:
	case i >= 0 && points[i].Suspect:
		return fmt.Errorf(
			"the newest recovery point was stored during the attack, so a schedule could fall back to it. First: refloat rebuild %s",
			plan.Name)
	case i < 0 && len(points) > 0: // the status lists only the newest ones
		return fmt.Errorf(
			"none of the newest recovery points can be read, so a schedule might fall back to one of the attack. First fix or delete them: %s",
			points[0].Problem)
	}
	return nil
}

// deletesNothing returns the newest commit of a plan, unless Flux or Argo CD could delete data when it applies that.
func (r releaser) deletesNothing(ctx context.Context, plan *v1beta1.RecoveryPlan) (*engine.Rendered, error) {
	p, err := check.PreviewLoss(ctx, r.Access, r.engine, plan)
	if err != nil {
		return nil, fmt.Errorf("it is unknown what the newest commit would delete: %w", err)
	}
	if len(p.Prunes) > 0 {
		return nil, fmt.Errorf("at commit %.12s, Flux or Argo CD could delete %s. Undo that in Git, or delete these objects yourself",
			p.Rendered.Commit, recovery.Some(p.Prunes))
	}
	return p.Rendered, nil
}

// resume resumes the objects in a cluster. The checks before it take time, so it looks for runs again.
func (r releaser) resume(ctx context.Context, plan *v1beta1.RecoveryPlan, admin *rest.Config, resumed func(manifests.ID)) (err error) {
	target := engine.Target{Config: admin, Guard: func(ctx context.Context) error { return idle(ctx, r.Access, plan) }}
	if r.AssumeRole != nil {
		if target.Config, err = r.AssumeRole(ctx, admin, capi.RoleApplier); err != nil {
			return fmt.Errorf("connect to cluster %s: %w", plan.Spec.Cluster.Name, err)
		}
	}
	return r.engine.Resume(ctx, target, resumed)
}
