package promotion

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// Origin returns the plan that a plan with promotedFrom takes its commits from.
func Origin(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) (*v1beta1.RecoveryPlan, error) {
	plans := &v1beta1.RecoveryPlanList{}
	if err := c.List(ctx, plans, client.InNamespace(plan.Namespace)); err != nil {
		return nil, fmt.Errorf("list plans: %w", err)
	}
	return origin(plan, plans.Items)
}

// Running returns the UID of the plan's Cluster; empty if its cluster may be gone. A restored Cluster
// stays paused until the restore has found its cluster.
func Running(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) (types.UID, error) {
	_, obs, err := access.ForUser(c, "").ObservePlan(ctx, plan)
	if obs.Exists && apierrors.IsForbidden(err) {
		err = nil // only the kubeconfig Secret is unknown, and a promotion does not need it
	}
	if !obs.Exists || !obs.DeletingSince.IsZero() || obs.Paused && plan.Annotations[keys.AnnotationRestored] != "" {
		return "", err
	}
	return obs.UID, err
}

func origin(plan *v1beta1.RecoveryPlan, plans []v1beta1.RecoveryPlan) (*v1beta1.RecoveryPlan, error) {
	named := map[string]*v1beta1.RecoveryPlan{}
	for i := range plans {
		named[plans[i].Name] = &plans[i]
	}
	var path []string
	for p := plan; p != nil && p.Spec.Source.PromotedFrom != nil; p = named[p.Spec.Source.PromotedFrom.Plan] {
		if slices.Contains(path, p.Name) {
			return nil, fmt.Errorf("spec.source.promotedFrom forms a cycle: %s -> %s. Let one of these plans follow a branch",
				strings.Join(path, " -> "), p.Name)
		}
		path = append(path, p.Name)
	}
	name := plan.Spec.Source.PromotedFrom.Plan
	if named[name] == nil {
		return nil, fmt.Errorf("plan %q (spec.source.promotedFrom) not found in namespace %q. List plans: refloat get plans",
			name, plan.Namespace)
	}
	return named[name], nil
}

// At returns a copy of the plan as it would be after the promotion of a commit.
func At(plan *v1beta1.RecoveryPlan, commit string) *v1beta1.RecoveryPlan {
	plan = plan.DeepCopy()
	plan.Spec.Source.Ref = v1beta1.GitRef{Commit: commit}
	return plan
}

// Log returns the commits that a promotion adds to the plan, and whether they build on its commit.
// The first promotion has no list.
func Log(
	ctx context.Context, a *access.Access, plan *v1beta1.RecoveryPlan, commit string,
) (added []git.LogEntry, forward bool, err error) {
	if plan.Spec.Source.AwaitsPromotion() {
		return nil, true, nil
	}
	credentials, err := a.Source(ctx, recovery.PlanScope(plan), plan.Spec.Source)
	if err != nil {
		return nil, false, err
	}
	return engine.Log(ctx, At(plan, commit).Spec.Source, credentials, plan.Spec.Source.Ref.Commit)
}

// Standbys returns the other plans that take over from a plan by a FailoverPolicy, or that did, and
// that do not have the commit.
func Standbys(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, commit string) (behind []string, err error) {
	plans, policies := &v1beta1.RecoveryPlanList{}, &v1beta1.FailoverPolicyList{}
	for _, list := range []client.ObjectList{plans, policies} {
		if err := c.List(ctx, list, client.InNamespace(plan.Namespace)); err != nil {
			return nil, fmt.Errorf("find the standbys of plan %s: %w", plan.Name, err)
		}
	}
	takesOver := map[string]bool{}
	if active := plan.Status.Active; active != nil {
		takesOver[active.Plan] = true
	}
	for _, p := range policies.Items {
		if to := p.Spec.StandbyRef; to != nil && p.Spec.PlanRef.Name == plan.Name {
			takesOver[to.Name] = true
		}
	}
	for _, p := range plans.Items {
		if takesOver[p.Name] && p.Name != plan.Name && p.Spec.Source.Ref.Commit != commit {
			behind = append(behind, p.Name)
		}
	}
	return behind, nil
}

// Apply writes the commit and its point into the plan, in one request. It fails if the spec changed since the plan
// was read. A user who changes the commit can no longer approve the plan's runs.
func Apply(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, to Candidate, user string) error {
	// The controller can update the status of the plan at any time.
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		live := &v1beta1.RecoveryPlan{}
		if err := c.Get(ctx, client.ObjectKeyFromObject(plan), live); err != nil {
			return err
		}
		if live.UID != plan.UID || !equality.Semantic.DeepEqual(live.Spec, plan.Spec) {
			return errors.New("it changed in the meantime; nothing was promoted. Run the command again")
		}
		promoted := At(live, to.Commit)
		promoted.Spec.Source.PromotedFrom.Point = to.Points[0]
		if to.Commit != live.Spec.Source.Ref.Commit {
			metav1.SetMetaDataAnnotation(&promoted.ObjectMeta, keys.AnnotationPromotedBy, user)
		}
		lockedPatch := client.MergeFromWithOptions(live, client.MergeFromWithOptimisticLock{})
		return c.Patch(ctx, promoted, lockedPatch, client.FieldOwner("refloat-promote"))
	})
	if err != nil {
		return fmt.Errorf("write the commit to plan %s: %w", plan.Name, err)
	}
	return nil
}
