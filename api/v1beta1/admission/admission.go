// Package admission holds the ValidatingAdmissionPolicies of Refloat. They check which user makes a
// change, which the schemas of the CustomResourceDefinitions cannot. Some policies only warn.
package admission

import (
	"embed"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/yamldoc"
)

//go:embed policies.yaml
var policies embed.FS

// All returns all policies and their bindings, freshly decoded.
func All() ([]*unstructured.Unstructured, error) {
	return yamldoc.ReadAll[unstructured.Unstructured](policies, "policies.yaml")
}
