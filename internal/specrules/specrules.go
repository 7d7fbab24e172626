// Package specrules validates a spec against the rules of its CustomResourceDefinition, with the code
// of the API server. It runs in refloat-helper and in tests.
package specrules

import (
	"context"
	"fmt"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
)

// Rules are the validation rules of a kind, evaluated as the API server does for unsaved objects.
type Rules struct {
	Structural *schema.Structural
	plain      validation.SchemaValidator
	rules      *cel.Validator
}

// Of returns the rules of the schema of a spec.
func Of(spec *apiextensionsv1.JSONSchemaProps) (*Rules, error) {
	internal := &apiextensions.JSONSchemaProps{}
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(spec, internal, nil); err != nil {
		return nil, fmt.Errorf("read an embedded definition: %w", err)
	}
	structural, err := schema.NewStructural(internal)
	if err != nil {
		return nil, fmt.Errorf("read an embedded definition: %w", err)
	}
	plain, _, err := validation.NewSchemaValidator(internal)
	if err != nil {
		return nil, fmt.Errorf("read an embedded definition: %w", err)
	}
	return &Rules{structural, plain, cel.NewValidator(structural, false, celconfig.PerCallLimit)}, nil
}

// Broken returns the rules that a spec violates. For an update, before is the old spec. For a new
// object, it is nil. Both are decoded from JSON, with whole numbers as int64.
func (r *Rules) Broken(ctx context.Context, spec, before any) field.ErrorList {
	path := field.NewPath("spec")
	errs := validation.ValidateCustomResource(path, spec, r.plain)
	if len(errs) > 0 {
		return errs // the other rules rely on them
	}
	errs, _ = r.rules.Validate(ctx, path, r.Structural, spec, before, celconfig.RuntimeCELCostBudget)
	return errs
}
