package clusterapi

import (
	"embed"
	"fmt"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/internal/yamldoc"
)

//go:embed components
var files embed.FS

// Definitions returns the definitions of the controller with all served versions. Its webhook
// converts between them.
func (c Controller) Definitions(w Webhook) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	objects, err := c.read("CustomResourceDefinition")
	if err != nil {
		return nil, err
	}
	var definitions []*apiextensionsv1.CustomResourceDefinition
	for _, o := range objects {
		d := &apiextensionsv1.CustomResourceDefinition{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o.Object, d, true); err != nil {
			return nil, fmt.Errorf("read the embedded manifests of %s: %w", c.Name, err)
		}
		if len(d.Spec.Versions) > 1 {
			d.Spec.Conversion = &apiextensionsv1.CustomResourceConversion{
				Strategy: apiextensionsv1.WebhookConverter,
				Webhook: &apiextensionsv1.WebhookConversion{
					ClientConfig:             &apiextensionsv1.WebhookClientConfig{URL: new(w.url("/convert")), CABundle: w.CABundle},
					ConversionReviewVersions: []string{"v1"},
				},
			}
		}
		definitions = append(definitions, d)
	}
	return definitions, nil
}

// read returns the objects of the controller that have one of the kinds.
func (c Controller) read(kinds ...string) ([]*unstructured.Unstructured, error) {
	all, err := yamldoc.ReadAll[unstructured.Unstructured](files, "components/"+string(c.Name)+".yaml")
	return slices.DeleteFunc(all, func(o *unstructured.Unstructured) bool { return !slices.Contains(kinds, o.GetKind()) }), err
}
