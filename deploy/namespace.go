package deploy

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Namespace is the default namespace of the controller and the service accounts.
const Namespace = "refloat-system"

// Move changes objects for an installation in another namespace. It leaves out the Namespace itself,
// which belongs to the user and may have other pods.
func Move(objects []*unstructured.Unstructured, namespace string) []*unstructured.Unstructured {
	if namespace == "" || namespace == Namespace {
		return objects
	}
	for _, u := range objects {
		rename(u.Object, namespace)
	}
	return slices.DeleteFunc(objects, func(u *unstructured.Unstructured) bool { return u.GetKind() == "Namespace" })
}

// rename also replaces the namespace inside of texts, because flags and user names contain it.
func rename(value any, namespace string) any {
	switch v := value.(type) {
	case string:
		return strings.ReplaceAll(v, Namespace, namespace)
	case []any:
		for i := range v {
			v[i] = rename(v[i], namespace)
		}
	case map[string]any:
		for key := range v {
			v[key] = rename(v[key], namespace)
		}
	}
	return value
}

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
