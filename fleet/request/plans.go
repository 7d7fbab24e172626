package request

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/username"
)

// Temporary returns a plan for one drill of a spec. It has a name of its own and none of the labels by
// which schedules select plans. See keys.LabelTemporary.
func Temporary(desired *v1beta1.RecoveryPlan) *v1beta1.RecoveryPlan {
	const longest = 40
	return &v1beta1.RecoveryPlan{
		Namespace: desired.Namespace, Name: text.Bounded(desired.Name, longest) + "-file-" + rand.String(5),
		Labels: map[string]string{keys.LabelTemporary: "true"},
		Spec:   *desired.Spec.DeepCopy(),
	}
}

// DeleteWith makes a run the owner of its temporary plan.
func DeleteWith(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, run *v1beta1.RecoveryRun) error {
	before := plan.DeepCopy()
	plan.OwnerReferences = []metav1.OwnerReference{
		{APIVersion: v1beta1.GroupVersion.String(), Kind: "RecoveryRun", Name: run.Name, UID: run.UID},
	}
	if err := c.Patch(ctx, plan, client.MergeFrom(before)); err != nil {
		return fmt.Errorf("make run %s the owner of plan %s: %w", run.Name, plan.Name, err)
	}
	return nil
}

// CreatePlan creates a plan and records the user in its annotations. If the user name is unknown,
// admission refuses plans that need an approval.
func CreatePlan(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) error {
	if user, err := username.Ask(ctx, c); err == nil {
		metav1.SetMetaDataAnnotation(&plan.ObjectMeta, keys.AnnotationChangedBy, user)
		delete(plan.Annotations, keys.AnnotationPromotedBy) // the file may name another user
		if src := plan.Spec.Source; src.PromotedFrom != nil && src.Ref.Commit != "" {
			plan.Annotations[keys.AnnotationPromotedBy] = user
		}
	}
	return c.Create(ctx, plan)
}
