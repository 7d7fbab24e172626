package cluster

import (
	"context"
	"fmt"

	authorizationv1 "k8s.io/api/authorization/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/planrequest"
)

// asker asks the controller to do the work of a command for a plan.
type asker func(v1beta1.RequestType, planrequest.Options) (planrequest.Answer, error)

// askerFor returns nil if the user may read the Secrets of the plan. Then the command works by itself,
// also while the controller is down.
func askerFor(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) asker {
	review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{
		ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: plan.Namespace, Verb: "get", Resource: "secrets"},
	}}
	watching, ok := c.(client.WithWatch)
	if !ok || c.Create(ctx, review) != nil || review.Status.Allowed {
		return nil
	}
	return func(t v1beta1.RequestType, o planrequest.Options) (planrequest.Answer, error) {
		return planrequest.Ask(ctx, watching, plan, t, o)
	}
}

// loss returns the losses of a plan, without access to its cluster.
func (ask asker) loss(plan *v1beta1.RecoveryPlan) (*check.PlanLoss, error) {
	answer, err := ask(v1beta1.RequestLoss, planrequest.Options{})
	if err == nil && answer.Loss == nil {
		err = fmt.Errorf("Cluster %s/%s %w", plan.Namespace, plan.Spec.Cluster.Name, check.ErrNothingToLose)
	}
	return &check.PlanLoss{
		Preview:  answer.Loss,
		Plan:     plan,
		Rendered: &engine.Rendered{Commit: answer.Commit, Warnings: answer.Warnings},
	}, err
}
