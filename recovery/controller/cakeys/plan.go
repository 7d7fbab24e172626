package cakeys

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// Export calls OfPlan with the rights of a user.
func Export(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) (id capi.CAKeys, from string, err error) {
	return (&Store{access.ForUser(c, "")}).OfPlan(ctx, plan)
}

// OfPlan returns the CA keys of a plan's cluster, or those that the next cluster would get. from says
// which.
func (s *Store) OfPlan(ctx context.Context, plan *v1beta1.RecoveryPlan) (id capi.CAKeys, from string, err error) {
	clusters, obs, err := s.ObservePlan(ctx, plan)
	if err != nil {
		return nil, "", err
	}
	if obs.Exists {
		id, err = clusters.WholeCAKeys(ctx, obs.Incarnation)
		return id, "the CA keys of Cluster " + obs.Incarnation.String(), err
	}
	run := access.AsRun(plan)
	held, err := s.Stored(ctx, run, nil)
	if err != nil {
		return nil, "", err
	}
	if held == nil {
		return nil, "", fmt.Errorf("Cluster %s does not exist, and its CA keys were not saved", obs.Incarnation)
	}
	id, err = s.Read(ctx, run, &held.KeptCA)
	return id, held.String(), err
}

// Import stores CA keys for the next cluster of a plan, instead of those that were imported
// before, and returns the name of the Secret. It is deleted with the plan.
func Import(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, id capi.CAKeys) (string, error) {
	held := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: plan.Namespace, Name: steps.ImportedName(plan.Name),
			OwnerReferences: []metav1.OwnerReference{access.OwnedByPlan(plan)},
		},
		Immutable: new(true), Type: SecretType, Data: flat(id),
	}
	err := c.Create(ctx, held.DeepCopy())
	if apierrors.IsAlreadyExists(err) {
		// The new Secret has to be younger than the keys that it replaces.
		if err = removeImported(ctx, c, held); err == nil {
			err = c.Create(ctx, held.DeepCopy())
		}
	}
	if err != nil {
		return "", fmt.Errorf("store the CA keys in Secret %s/%s: %w", held.Namespace, held.Name, withoutContent(err))
	}
	return held.Name, nil
}

func removeImported(ctx context.Context, c client.Client, like *corev1.Secret) error {
	old := &corev1.Secret{}
	err := c.Get(ctx, client.ObjectKeyFromObject(like), old)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	if old.Type != SecretType {
		return errors.New("it exists, but does not contain CA keys; delete it")
	}
	return client.IgnoreNotFound(c.Delete(ctx, old, client.Preconditions{UID: &old.UID, ResourceVersion: &old.ResourceVersion}))
}
