package clusterapi

import (
	"embed"
	"fmt"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/refloat-dev/refloat/internal/yamldoc"
)

//go:embed components
var files embed.FS

// components are the objects of a controller in the API server.
type components struct {
	definitions []*apiextensionsv1.CustomResourceDefinition
	mutating    []*admissionv1.MutatingWebhookConfiguration
	validating  []*admissionv1.ValidatingWebhookConfiguration
}

// Definitions returns the definitions of the controller with all served versions. Its webhook
// converts between them.
func (c Controller) Definitions(w Webhook) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	all, err := c.read()
	for _, d := range all.definitions {
		if len(d.Spec.Versions) > 1 {
			d.Spec.Conversion = &apiextensionsv1.CustomResourceConversion{
				Strategy: apiextensionsv1.WebhookConverter,
				Webhook: &apiextensionsv1.WebhookConversion{
					ClientConfig:             &apiextensionsv1.WebhookClientConfig{URL: new(w.url("/convert")), CABundle: w.CABundle},
					ConversionReviewVersions: []string{"v1"},
				},
			}
		}
	}
	return all.definitions, err
}

func (c Controller) read() (components, error) {
	var all components
	content, err := files.ReadFile("components/" + string(c.Name) + ".yaml")
	if err == nil {
		_, err = yamldoc.Each(content, all.add)
	}
	if err != nil {
		return all, fmt.Errorf("read the embedded manifests of %s: %w", c.Name, err)
	}
	return all, nil
}

func (c *components) add(raw []byte) error {
	var meta metav1.TypeMeta
	if err := yaml.Unmarshal(raw, &meta); err != nil {
		return err
	}
	switch meta.Kind {
	case "CustomResourceDefinition":
		return decodeInto(raw, &c.definitions)
	case "MutatingWebhookConfiguration":
		return decodeInto(raw, &c.mutating)
	case "ValidatingWebhookConfiguration":
		return decodeInto(raw, &c.validating)
	default:
		return fmt.Errorf("unexpected kind %s", meta.Kind)
	}
}

func decodeInto[T any](raw []byte, list *[]*T) error {
	object := new(T)
	if err := yaml.UnmarshalStrict(raw, object); err != nil {
		return err
	}
	*list = append(*list, object)
	return nil
}
