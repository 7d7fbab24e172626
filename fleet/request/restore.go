package request

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/point"
)

// StoredClusters is point.Library.Clusters for a plan that may exist, and may have been renamed since its last point.
func StoredClusters(ctx context.Context, c client.Reader, points *point.Library, q point.Query) ([]point.Entry, error) {
	plan := &v1beta1.RecoveryPlan{}
	if err := c.Get(ctx, q.Plan, plan); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read plan %s: %w", q.Plan, err)
	}
	return points.Clusters(ctx, q, plan.Spec.Cluster.Name)
}

// Restore creates the namespace and the plan of a recovery point, and lets the controller restore its Secrets and the
// record of its cluster. It calls did for each object, and leaves those alone that exist, so it can be repeated.
// If the cluster has plans already, it creates none. It returns the name of the cluster's plan, and prefers the given one.
func Restore(
	ctx context.Context, c client.WithWatch, points *point.Library, p *point.Point, name string, did func(string),
) (string, error) {
	created := func(kind, name string, err error) error {
		switch {
		case apierrors.IsAlreadyExists(err):
			did(fmt.Sprintf("%s/%s exists and was not changed", kind, name))
		case err != nil:
			return fmt.Errorf("create %s %s: %w", kind, name, err)
		default:
			did(fmt.Sprintf("%s/%s created", kind, name))
		}
		return nil
	}
	// A user without rights for namespaces can still restore into one that exists.
	namespace := &corev1.Namespace{Name: p.Plan.Namespace}
	err := created("namespace", namespace.Name, c.Create(ctx, namespace))
	if err != nil && !apierrors.IsForbidden(err) {
		return "", err
	}
	plan := &v1beta1.RecoveryPlan{
		Namespace: p.Plan.Namespace, Name: p.Plan.Name, Labels: p.Setting.Labels,
		Spec: p.PlanSpec(),
	}
	existing, err := (&access.Access{Reader: c}).SharingPlans(ctx, plan.Namespace, "", plan.Spec.Cluster.Name)
	if err != nil {
		return "", err
	}
	for i, other := range existing {
		if i == 0 || other.Name == name {
			plan.Name = other.Name
		}
	}
	user, err := username.Ask(ctx, c)
	if err != nil {
		return "", fmt.Errorf("ask the management cluster for your user name: %w", err)
	}
	// The plan comes last, because a schedule can start a run as soon as it exists.
	answer, err := planrequest.Ask(ctx, c, plan, v1beta1.RequestRestore, planrequest.Options{Ticket: points.Ticket(p, user)})
	if err != nil {
		return "", err
	}
	for _, line := range answer.Lines {
		did(line)
	}
	return plan.Name, created("recoveryplan", plan.Name, CreatePlan(ctx, c, plan))
}
