package chaos

import (
	"context"
	"errors"
	"fmt"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/providers/local/clusterapi"
)

// machineID is the provider ID of a new cluster's machine.
const machineID = "chaos:///machine"

var nodeClaims = schema.GroupVersionResource{Group: "karpenter.sh", Version: "v1", Resource: "nodeclaims"}

// playMachine creates a Karpenter machine in a cluster and simulates Karpenter: when the object is
// deleted, the machine ends, and then the finalizer is removed.
func playMachine(ctx context.Context, p *plane) error {
	definition := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: "nodeclaims.karpenter.sh"}}
	definition.Spec = apiextensionsv1.CustomResourceDefinitionSpec{
		Group: nodeClaims.Group, Scope: apiextensionsv1.ClusterScoped,
		Names: apiextensionsv1.CustomResourceDefinitionNames{
			Plural:   nodeClaims.Resource,
			Singular: "nodeclaim",
			Kind:     "NodeClaim",
			ListKind: "NodeClaimList",
		},
		Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{Name: nodeClaims.Version, Served: true, Storage: true,
			Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{
				Type:                   "object",
				XPreserveUnknownFields: ptr.To(true),
			}}}},
	}
	if err := clusterapi.Install(ctx, p.AdminConfig(), []*apiextensionsv1.CustomResourceDefinition{definition}); err != nil {
		return err
	}
	c, err := dynamic.NewForConfig(p.AdminConfig())
	if err != nil {
		return err
	}
	machine := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "karpenter.sh/v1", "kind": "NodeClaim", "metadata": map[string]any{"name": "machine", "finalizers": []any{provider}},
		"status": map[string]any{"providerID": machineID},
	}}
	var made *unstructured.Unstructured
	var refused error
	err = until(ctx, 20*time.Millisecond, func() bool {
		made, refused = c.Resource(nodeClaims).Create(ctx, machine, metav1.CreateOptions{})
		return !apierrors.IsNotFound(refused) // the kind is established, but not served yet
	})
	if err = errors.Join(err, refused); err != nil {
		return fmt.Errorf("create the machine of a new cluster: %w", err)
	}
	w, err := c.Resource(nodeClaims).Watch(ctx, metav1.ListOptions{ResourceVersion: made.GetResourceVersion()})
	if err != nil {
		return fmt.Errorf("watch the machine of a new cluster: %w", err)
	}
	go func() {
		defer w.Stop()
		for event := range w.ResultChan() {
			if o, ok := event.Object.(*unstructured.Unstructured); ok && o.GetDeletionTimestamp() != nil {
				_, _ = c.Resource(nodeClaims).Patch(
					ctx,
					o.GetName(),
					types.MergePatchType,
					[]byte(`{"metadata":{"finalizers":null}}`),
					metav1.PatchOptions{},
				)
			}
		}
	}()
	return nil
}

// machineRuns reports whether the machine of a cluster exists.
func machineRuns(ctx context.Context, p *plane) bool {
	c, err := dynamic.NewForConfig(p.AdminConfig())
	if err != nil {
		return false
	}
	_, err = c.Resource(nodeClaims).Get(ctx, "machine", metav1.GetOptions{})
	return err == nil
}
