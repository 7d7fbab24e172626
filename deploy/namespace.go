package deploy

import (
	"cmp"
	"context"
	"fmt"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Namespace is the default namespace of the controller and the service accounts.
const Namespace = "refloat-system"

// InstalledIn returns the namespace of the controller, which the ClusterRoleBinding of its account names.
// It returns the default one if there is no such binding, and also with an error.
func InstalledIn(ctx context.Context, c client.Reader) (string, error) {
	binding := &unstructured.Unstructured{}
	binding.SetGroupVersionKind(rbacv1.SchemeGroupVersion.WithKind("ClusterRoleBinding"))
	if err := c.Get(ctx, client.ObjectKey{Name: Controller}, binding); client.IgnoreNotFound(err) != nil {
		return Namespace, fmt.Errorf("read ClusterRoleBinding %s: %w", Controller, err)
	}
	namespace, _ := named(binding.Object, Controller, "subjects")["namespace"].(string)
	return cmp.Or(namespace, Namespace), nil
}
