package manifests

import (
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
)

// CRD is what a CustomResourceDefinition defines.
type CRD struct {
	Kind       schema.GroupKind
	Plural     string
	Namespaced bool
	// Served and Storage are names of versions.
	Served  []string
	Storage string
	// Versions has the entries of spec.versions by name. They are a part of the object, not a copy.
	Versions map[string]map[string]any
}

// ReadCRD reads a CustomResourceDefinition. Fields that are missing or invalid stay empty.
func ReadCRD(object map[string]any) CRD {
	spec := nested.Map(object, "spec")
	crd := CRD{
		Kind:       schema.GroupKind{Group: nested.String(spec, "group"), Kind: nested.String(spec, "names", "kind")},
		Plural:     nested.String(spec, "names", "plural"),
		Namespaced: spec["scope"] == "Namespaced",
		Versions:   map[string]map[string]any{},
	}
	for _, version := range nested.Maps(spec, "versions") {
		name := nested.String(version, "name")
		crd.Versions[name] = version
		if name != "" && nested.Bool(version, "served") {
			crd.Served = append(crd.Served, name)
		}
		if nested.Bool(version, "storage") {
			crd.Storage = name
		}
	}
	return crd
}

// Schema returns the OpenAPI schema of a version; nil if it has none.
func (c CRD) Schema(version string) map[string]any {
	return nested.Map(c.Versions[version], "schema", "openAPIV3Schema")
}
