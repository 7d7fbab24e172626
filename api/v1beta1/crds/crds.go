// Package crds holds the generated CustomResourceDefinitions of the API, so that a
// binary can install them. Regenerate with go generate ./api/...
package crds

import (
	"embed"
	"fmt"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/refloat-dev/refloat/internal/yamldoc"
)

//go:embed refloat.dev_*.yaml
var files embed.FS

// All returns all definitions, freshly decoded, in the order of their file names.
func All() ([]*apiextensionsv1.CustomResourceDefinition, error) {
	return yamldoc.ReadAll[apiextensionsv1.CustomResourceDefinition](files, "*.yaml")
}

// SpecOf returns the schema of the spec of a kind.
func SpecOf(kind string) (*apiextensionsv1.JSONSchemaProps, error) {
	all, err := All()
	if err != nil {
		return nil, err
	}
	for _, definition := range all {
		if definition.Spec.Names.Kind == kind {
			return new(definition.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]), nil
		}
	}
	return nil, fmt.Errorf("unknown kind %s", kind)
}
