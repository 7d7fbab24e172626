package promotion

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Read returns the evidence for a plan with promotedFrom.
func Read(ctx context.Context, c client.Client, plan *v1alpha1.RecoveryPlan) (Evidence, error) {
	return read(ctx, access.ForUser(c, ""), plan)
}

// Attested reports whether the commit of a plan with promotedFrom qualifies now, or did in an earlier
// run of its cluster. It is false if that cannot be found out.
func Attested(ctx context.Context, a *access.Access, plan *v1alpha1.RecoveryPlan) bool {
	src := plan.Spec.Source
	if record, err := a.ClusterRecord(ctx, plan.Namespace, plan.Spec.Cluster.Name); err == nil && record.Attested == Digest(src) {
		return true
	}
	evidence, err := read(ctx, a, plan)
	if err != nil {
		return false
	}
	candidates, _ := Candidates(ctx, src, evidence, a.Clock.Now()) // an invalid key qualifies none
	found := Choose(candidates, src.Ref.Commit)
	return found != nil && found.Refused == ""
}

// Digest identifies a commit together with the rules that it qualified under.
func Digest(src v1alpha1.GitSource) string {
	encoded, _ := json.Marshal([]any{src.Ref.Commit, src.PromotedFrom}) // these types can always be encoded
	return fmt.Sprintf("%x", sha256.Sum256(encoded))
}

func read(ctx context.Context, a *access.Access, plan *v1alpha1.RecoveryPlan) (e Evidence, err error) {
	plans, runs := &v1alpha1.RecoveryPlanList{}, &v1alpha1.RecoveryRunList{}
	if err := a.Reader.List(ctx, plans, client.InNamespace(plan.Namespace)); err != nil {
		return e, fmt.Errorf("list plans: %w", err)
	}
	if e.Plan, err = origin(plan, plans.Items); err != nil {
		return e, err
	}
	if err := a.Reader.List(ctx, runs, client.InNamespace(plan.Namespace)); err != nil {
		return e, fmt.Errorf("list runs: %w", err)
	}
	e.Runs, e.Reports = runs.Items, map[types.UID]*report.Report{}
	for i := range e.Runs {
		run := &e.Runs[i]
		if run.Spec.PlanRef.Name != e.Plan.Name {
			continue
		}
		held, err := a.Report(ctx, run)
		if err != nil {
			return e, err
		}
		if held == nil {
			continue
		}
		if r, err := report.FromConfigMap(held); err == nil { // a damaged report counts as missing
			e.Reports[run.UID] = r
		}
	}
	clusters, err := a.ManagementOf(ctx, e.Plan)
	if err != nil {
		return e, err
	}
	obs, err := clusters.Observe(ctx, plan.Namespace, e.Plan.Spec.Cluster.Name)
	if obs.Exists && apierrors.IsForbidden(err) {
		err = nil // only the kubeconfig Secret is unknown, and a promotion does not need it
	}
	e.Live = live(e.Plan, obs)
	return e, err
}

// live returns the UID of the plan's Cluster; empty if its cluster may be gone. A restored Cluster
// stays paused until the restore has found its cluster.
func live(plan *v1alpha1.RecoveryPlan, obs capi.Observation) types.UID {
	if !obs.Exists || !obs.DeletingSince.IsZero() || obs.Paused && plan.Annotations[report.AnnotationEarlierUIDs] != "" {
		return ""
	}
	return obs.UID
}

// origin returns the plan that a plan takes its commits from.
func origin(plan *v1alpha1.RecoveryPlan, plans []v1alpha1.RecoveryPlan) (*v1alpha1.RecoveryPlan, error) {
	named := map[string]*v1alpha1.RecoveryPlan{}
	for i := range plans {
		named[plans[i].Name] = &plans[i]
	}
	var path []string
	for p := plan; p != nil && p.Spec.Source.PromotedFrom != nil; p = named[p.Spec.Source.PromotedFrom.Plan] {
		if slices.Contains(path, p.Name) {
			return nil, fmt.Errorf("spec.source.promotedFrom forms a cycle: %s -> %s. Let one of these plans follow a branch", strings.Join(path, " -> "), p.Name)
		}
		path = append(path, p.Name)
	}
	name := plan.Spec.Source.PromotedFrom.Plan
	if named[name] == nil {
		return nil, fmt.Errorf("plan %q (spec.source.promotedFrom) not found in namespace %q. List plans: refloat get plans", name, plan.Namespace)
	}
	return named[name], nil
}

// At returns a copy of the plan as it would be after the promotion of a commit.
func At(plan *v1alpha1.RecoveryPlan, commit string) *v1alpha1.RecoveryPlan {
	plan = plan.DeepCopy()
	plan.Spec.Source.Ref = v1alpha1.GitRef{Commit: commit}
	return plan
}

// Log returns the commits that a promotion adds to the plan, and whether they build on its commit.
// The first promotion has no list.
func Log(ctx context.Context, c client.Client, plan *v1alpha1.RecoveryPlan, commit string) (added []source.LogEntry, forward bool, err error) {
	if plan.Spec.Source.AwaitsPromotion() {
		return nil, true, nil
	}
	run := &v1alpha1.RecoveryRun{}
	run.Namespace, run.Status.Pinned = plan.Namespace, &v1alpha1.PinnedInputs{PlanUID: plan.UID, Plan: plan.Spec}
	credentials, err := access.ForUser(c, "").Source(ctx, run, plan.Spec.Source)
	if err != nil {
		return nil, false, err
	}
	return engine.Log(ctx, At(plan, commit).Spec.Source, credentials, plan.Spec.Source.Ref.Commit)
}

// Standbys returns the other plans that take over from a plan by a FailoverPolicy, or that did, and
// that do not have the commit.
func Standbys(ctx context.Context, c client.Client, plan *v1alpha1.RecoveryPlan, commit string) (behind []string, err error) {
	plans, policies := &v1alpha1.RecoveryPlanList{}, &v1alpha1.FailoverPolicyList{}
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
		if to := p.Spec.Action.To; to != nil && p.Spec.PlanRef.Name == plan.Name {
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

// Apply writes the commit into the plan, in one request. It fails if the spec changed since the plan
// was read. A user who changes the commit can no longer approve the plan's runs.
func Apply(ctx context.Context, c client.Client, plan *v1alpha1.RecoveryPlan, to Candidate, user string, now time.Time) error {
	// The controller can update the status of the plan at any time.
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		live := &v1alpha1.RecoveryPlan{}
		if err := c.Get(ctx, client.ObjectKeyFromObject(plan), live); err != nil {
			return err
		}
		if live.UID != plan.UID || !equality.Semantic.DeepEqual(live.Spec, plan.Spec) {
			return errors.New("it changed in the meantime; nothing was promoted. Run the command again")
		}
		promoted := At(live, to.Commit)
		metav1.SetMetaDataAnnotation(&promoted.ObjectMeta, v1alpha1.AnnotationPromoted,
			fmt.Sprintf("commit %s, verified by run %s, approved by %s at %s", to.Commit, to.Run, user, now.UTC().Format(time.RFC3339)))
		if to.Commit != live.Spec.Source.Ref.Commit {
			promoted.Annotations[v1alpha1.AnnotationPromotedBy] = user
		}
		return c.Patch(ctx, promoted, client.MergeFromWithOptions(live, client.MergeFromWithOptimisticLock{}), client.FieldOwner("refloat-promote"))
	})
	if err != nil {
		return fmt.Errorf("write the commit to plan %s: %w", plan.Name, err)
	}
	return nil
}
