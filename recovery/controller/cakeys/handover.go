package cakeys

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// Annotations of a Secret that a deleted run left to its plan: the name of the run, when it stored
// the CA keys, and the UID of the Cluster.
const (
	annotationKeptBy = "refloat.dev/kept-by"
	annotationKeptAt = "refloat.dev/kept-at"
	annotationKeptOf = "refloat.dev/kept-of"
)

// HandOver copies the CA keys of a run into a Secret of the plan, because the run's own is deleted
// with it.
func (s *Store) HandOver(ctx context.Context, run *v1beta1.RecoveryRun, plan *v1beta1.RecoveryPlan, id capi.CAKeys) error {
	kept := run.Status.CA
	left := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: run.Namespace, Name: steps.HandedOnName(plan.Name), OwnerReferences: []metav1.OwnerReference{access.OwnedByPlan(plan)},
			Annotations: map[string]string{
				annotationKeptBy: run.Name,
				annotationKeptAt: kept.KeptAt.UTC().Format(time.RFC3339Nano),
				annotationKeptOf: "",
			},
		},
		Type: SecretType, Data: flat(id),
	}
	if p := run.Status.Previous; p != nil {
		left.Annotations[annotationKeptOf] = string(p.UID)
	}
	if err := s.write(ctx, left); err != nil {
		return fmt.Errorf("copy the CA keys of Cluster %s to Secret %s of plan %s: %w",
			plan.Spec.Cluster.Name, left.Name, plan.Name, withoutContent(err))
	}
	return nil
}

// handedOver returns the run that left CA keys to the plan when it was deleted; empty if there is
// none.
func (s *Store) handedOver(ctx context.Context, run *v1beta1.RecoveryRun) ([]v1beta1.RecoveryRun, error) {
	key := client.ObjectKey{Namespace: run.Namespace, Name: steps.HandedOnName(run.Spec.PlanRef.Name)}
	held, err := access.Optional(ctx, s.Reader, "Secret", key, &corev1.Secret{})
	if err != nil || held == nil {
		return nil, err
	}
	plan, a := run.Status.Pinned.PlanUID, held.Annotations
	at, err := time.Parse(time.RFC3339Nano, a[annotationKeptAt])
	if owner := metav1.GetControllerOf(held); err != nil || held.Type != SecretType || owner == nil || owner.UID != plan {
		return nil, recovery.Faultf(v1beta1.ReasonCAKeysUnknown,
			"Secret %s does not contain CA keys that a run of this plan saved; delete it", key)
	}
	kept := describe(held.Name, partsOf(held.Data), at)
	return []v1beta1.RecoveryRun{steps.HandedOn(a[annotationKeptBy], held.UID, plan, types.UID(a[annotationKeptOf]), kept)}, nil
}

// RemoveHandedOver removes the Secret that a deleted run left to the plan, once a run has a newer copy. If
// that fails, it is deleted with the plan.
func (s *Store) RemoveHandedOver(ctx context.Context, run *v1beta1.RecoveryRun) {
	left := &corev1.Secret{}
	err := s.Reader.Get(ctx, client.ObjectKey{Namespace: run.Namespace, Name: steps.HandedOnName(run.Spec.PlanRef.Name)}, left)
	if err == nil && left.Type == SecretType && s.Clusters.Destroyer != nil {
		err = s.Clusters.Destroyer.Delete(ctx, left, client.Preconditions{UID: &left.UID, ResourceVersion: &left.ResourceVersion})
	}
	if client.IgnoreNotFound(err) != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot delete the old Secret with CA keys; it is deleted with the plan", "plan", run.Spec.PlanRef.Name)
	}
}
