package request

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery/point"
)

// Restore creates the namespace, the Secrets and the plan of a recovery point, and calls did for each. It
// changes nothing that exists, so it can be repeated.
func Restore(ctx context.Context, c client.Client, p *point.Point, did func(string)) error {
	create := func(kind string, o client.Object) error {
		switch err := c.Create(ctx, o); {
		case apierrors.IsAlreadyExists(err):
			did(fmt.Sprintf("%s/%s exists and was not changed", kind, o.GetName()))
		case err != nil:
			return fmt.Errorf("create %s %s: %w", kind, o.GetName(), err)
		default:
			did(fmt.Sprintf("%s/%s created", kind, o.GetName()))
		}
		return nil
	}
	// A user without rights for namespaces can still restore into one that exists.
	err := create("namespace", &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: p.Plan.Namespace}})
	if err != nil && !apierrors.IsForbidden(err) {
		return err
	}
	for _, secret := range p.Setting.Secrets {
		secret.Namespace = p.Plan.Namespace
		if err := create("secret", &secret); err != nil {
			return err
		}
	}
	return create("recoveryplan", &v1alpha1.RecoveryPlan{
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Plan.Namespace, Name: p.Plan.Name, Labels: p.Setting.Labels},
		Spec:       ptr.Deref(p.Setting.Spec, p.Spec),
	})
}
