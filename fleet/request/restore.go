package request

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/point"
)

// Restore creates the namespace, the Secrets and the plan of a recovery point, and calls did for each. It
// leaves those alone that exist, so it can be repeated. The record of the cluster gets the ID of the point.
func Restore(ctx context.Context, c client.Client, p *point.Point, did func(string)) error {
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
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: p.Plan.Namespace}}
	err := created("namespace", namespace.Name, c.Create(ctx, namespace))
	if err != nil && !apierrors.IsForbidden(err) {
		return err
	}
	for _, secret := range p.Setting.Secrets {
		secret.Namespace = p.Plan.Namespace
		if err := created("secret", secret.Name, c.Create(ctx, &secret)); err != nil {
			return err
		}
	}
	plan := &v1beta1.RecoveryPlan{
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Plan.Namespace, Name: p.Plan.Name, Labels: p.Setting.Labels},
		Spec:       ptr.Deref(p.Setting.Spec, p.Spec),
	}
	// The record comes first, because a schedule can start a run as soon as the plan exists.
	record := &v1beta1.ClusterRecord{ObjectMeta: metav1.ObjectMeta{Namespace: plan.Namespace, Name: plan.Spec.Cluster.Name}}
	result, err := controllerutil.CreateOrUpdate(ctx, c, record, func() error {
		if id := record.Spec.StoreID; id != "" && id != string(p.ID) {
			return fmt.Errorf("the cluster has other recovery points by now. To give them up, wait until it has no run, and first: "+
				`kubectl patch clusterrecord %s -n %s --type merge -p '{"spec":{"storeID":null}}'`, record.Name, record.Namespace)
		}
		record.Spec.StoreID = string(p.ID)
		return nil
	})
	if err != nil {
		return fmt.Errorf("write ClusterRecord %s: %w", record.Name, err)
	}
	did(fmt.Sprintf("clusterrecord/%s %s", record.Name, result))
	return created("recoveryplan", plan.Name, CreatePlan(ctx, c, plan))
}
