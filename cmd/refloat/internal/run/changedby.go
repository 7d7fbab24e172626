package run

import (
	"context"
	"maps"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/username"
)

// updatePlan changes the spec of a plan, and records the user if spec.teardown or the promoted commit
// changes. A dry run shows whether spec.teardown does, because the API server adds defaults.
func updatePlan(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, spec v1beta1.RecoveryPlanSpec, dryRun bool) error {
	if mark := plan.Status.Compromise; mark != nil && spec.Cluster.Name != mark.Replacement {
		return cli.UsageError("plan %s is marked as compromised, and its old Cluster is kept as evidence; nothing was changed. "+
			"Leave out the file, or remove the mark when the repository is clean: refloat cluster release %[1]s", plan.Name)
	}
	user, err := username.Ask(ctx, c)
	if dryRun {
		c = client.NewDryRunClient(c)
	}
	live := plan.DeepCopy()
	if spec.Source.AwaitsPromotion() { // a file without a commit keeps the promoted one
		spec.Source.Ref.Commit = live.Spec.Source.Ref.Commit
		if from := live.Spec.Source.PromotedFrom; from != nil {
			spec.Source.PromotedFrom = spec.Source.PromotedFrom.DeepCopy()
			spec.Source.PromotedFrom.Point = from.Point
		}
	}
	plan.Spec = spec
	if err != nil {
		return c.Update(ctx, plan)
	}
	if !samePromotion(spec.Source, live.Spec.Source) {
		metav1.SetMetaDataAnnotation(&plan.ObjectMeta, keys.AnnotationPromotedBy, user)
	}
	unsigned := maps.Clone(plan.Annotations)
	metav1.SetMetaDataAnnotation(&plan.ObjectMeta, keys.AnnotationChangedBy, user)
	tried := plan.DeepCopy()
	if err := c.Update(ctx, tried, client.DryRunAll); err != nil {
		return err
	}
	if equality.Semantic.DeepEqual(tried.Spec.Teardown, live.Spec.Teardown) {
		plan.Annotations = unsigned
	}
	return c.Update(ctx, plan)
}

// samePromotion reports whether neither source has promotedFrom, or both have it with the same commit.
func samePromotion(a, b v1beta1.GitSource) bool {
	if a.PromotedFrom == nil || b.PromotedFrom == nil {
		return a.PromotedFrom == b.PromotedFrom
	}
	return a.Ref.Commit == b.Ref.Commit
}
