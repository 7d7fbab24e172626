package clusterapi

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

// InstallRules creates or updates admission policies, webhook configurations, accounts and their rights
// in the given order.
func InstallRules(ctx context.Context, config *rest.Config, rules []*unstructured.Unstructured) error {
	client, err := dynamic.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("install policies and rights: %w", err)
	}
	for _, r := range rules {
		// All these kinds have a regular plural, so no discovery is needed.
		resource, _ := meta.UnsafeGuessKindToResource(r.GroupVersionKind())
		_, err := client.Resource(resource).Namespace(r.GetNamespace()).Apply(ctx, r.GetName(), r, metav1.ApplyOptions{
			FieldManager: "refloat",
			Force:        true,
		})
		if err != nil {
			return fmt.Errorf("install %s %s: %w", r.GetKind(), r.GetName(), err)
		}
	}
	return nil
}
