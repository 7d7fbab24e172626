package apiserver

import (
	"context"
	"fmt"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	definitionvalidation "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metavalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/apimachinery/pkg/util/version"
	celconfig "k8s.io/apiserver/pkg/apis/cel"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/check/validate"
)

// Definition validates a new CustomResourceDefinition like the API server.
func Definition(ctx context.Context, r validate.DefinitionRequest) (validate.Answer, error) {
	defer emulate("")()
	definition, err := internal(r)
	if err != nil {
		return validate.Answer{Supported: true, Status: &apierrors.NewBadRequest(err.Error()).ErrStatus}, nil
	}
	definition.Status = apiextensions.CustomResourceDefinitionStatus{}
	for _, v := range definition.Spec.Versions {
		if v.Storage {
			definition.Status.StoredVersions = append(definition.Status.StoredVersions, v.Name)
		}
	}
	if faults := definitionvalidation.ValidateCustomResourceDefinition(ctx, definition); len(faults) > 0 {
		invalid := apierrors.NewInvalid(apiextensions.Kind("CustomResourceDefinition"), definition.Name, faults)
		return validate.Answer{Supported: true, Status: &invalid.ErrStatus}, nil
	}
	return validate.Answer{Supported: true}, nil
}

// Custom validates new custom resources like the API server. It returns one answer for each.
func Custom(ctx context.Context, r validate.CustomRequest) ([]validate.CustomAnswer, error) {
	defer emulate("")()
	c, answers := readDefinition(r.Definition, r.Version), make([]validate.CustomAnswer, len(r.Objects))
	for i, body := range r.Objects {
		answers[i] = c.answer(ctx, body)
	}
	return answers, nil
}

func (c *checker) answer(ctx context.Context, body []byte) (a validate.CustomAnswer) {
	defer func() {
		if p := recover(); p != nil {
			a = validate.CustomAnswer{Gap: "internal error in Refloat; please report it: " + defect.Words(p)}
		}
	}()
	object := &unstructured.Unstructured{}
	if c == nil {
		a.Gap = "its CRD is not valid"
	} else if utiljson.Unmarshal(body, &object.Object) != nil {
		a.Gap = "it cannot be decoded" // the cause could contain a secret
	} else if faults := c.check(ctx, object); len(faults) > 0 {
		a.Status = &apierrors.NewInvalid(object.GroupVersionKind().GroupKind(), object.GetName(), faults).ErrStatus
	}
	return a
}

// checker validates objects of one version of a kind. It follows the steps of the API server
// for a new object after decoding. It does not check for unknown fields, because rendering does
// this.
type checker struct {
	schema *structural.Structural
	fields validation.SchemaValidator
	rules  *cel.Validator
	// status is true if the API server drops the status of new objects.
	status, namespaced bool
}

// readDefinition returns nil if the definition is invalid. Definition reports that.
func readDefinition(r validate.DefinitionRequest, name string) *checker {
	definition, err := internal(r)
	if err != nil {
		return nil
	}
	props, err := apiextensions.GetSchemaForVersion(definition, name)
	if err != nil || props == nil || props.OpenAPIV3Schema == nil {
		return nil
	}
	c := &checker{namespaced: definition.Spec.Scope == apiextensions.NamespaceScoped}
	if c.schema, err = structural.NewStructural(props.OpenAPIV3Schema); err != nil {
		return nil
	}
	if c.fields, _, err = validation.NewSchemaValidator(props.OpenAPIV3Schema); err != nil {
		return nil
	}
	c.rules = cel.NewValidator(c.schema, true, celconfig.PerCallLimit)
	sub, err := apiextensions.GetSubresourcesForVersion(definition, name)
	c.status = err == nil && sub != nil && sub.Status != nil
	return c
}

func (c *checker) check(ctx context.Context, object *unstructured.Unstructured) field.ErrorList {
	sent := object.Object
	if c.status {
		delete(sent, "status")
	}
	if c.namespaced && object.GetNamespace() == "" {
		object.SetNamespace(metav1.NamespaceDefault)
	}
	pruning.Prune(sent, c.schema, true)
	defaulting.PruneNonNullableNullsWithoutDefaults(sent, c.schema)
	defaulting.Default(sent, c.schema)
	faults := metavalidation.ValidateObjectMetaAccessor(object, c.namespaced, metavalidation.NameIsDNSSubdomain, field.NewPath("metadata"))
	faults = append(faults, validation.ValidateCustomResource(nil, sent, c.fields)...)
	faults = append(faults, objectmeta.Validate(nil, sent, c.schema, false)...)
	faults = append(faults, listtype.ValidateListSetsAndMaps(nil, c.schema, sent)...)
	if len(faults) > 0 || c.rules == nil {
		return faults // the CEL rules need an object with valid fields
	}
	faults, _ = c.rules.Validate(ctx, nil, c.schema, sent, nil, celconfig.RuntimeCELCostBudget)
	return faults
}

// internal returns a definition in its internal form, with the defaults of the API.
func internal(r validate.DefinitionRequest) (*apiextensions.CustomResourceDefinition, error) {
	var sent map[string]any
	if err := utiljson.Unmarshal(r.Body, &sent); err != nil {
		return nil, fmt.Errorf("decode the definition: %w", err)
	}
	if v := (&unstructured.Unstructured{Object: sent}).GroupVersionKind().Version; v != apiextensionsv1.SchemeGroupVersion.Version {
		return nil, fmt.Errorf("version %s of the kind is not served", v)
	}
	if !boundsNumbers(r.Release) {
		withoutNumericFormats(sent["spec"])
	}
	written, out := &apiextensionsv1.CustomResourceDefinition{}, &apiextensions.CustomResourceDefinition{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(sent, written); err != nil {
		return nil, fmt.Errorf("decode the definition: %w", err)
	}
	apiextensionsv1.SetObjectDefaults_CustomResourceDefinition(written)
	if err := apiextensionsv1.Convert_v1_CustomResourceDefinition_To_apiextensions_CustomResourceDefinition(written, out, nil); err != nil {
		return nil, fmt.Errorf("decode the definition: %w", err)
	}
	return out, nil
}

// boundsNumbers reports whether a release rejects numbers that exceed the format of their
// field, such as 4294967296 for int32. Kubernetes does this since 1.36.
func boundsNumbers(release string) bool {
	v, err := version.ParseGeneric(release)
	return err == nil && v.AtLeast(version.MajorMinor(1, 36))
}

// withoutNumericFormats removes the formats of numbers from a schema.
func withoutNumericFormats(value any) {
	for _, fields := range nested.AllMaps(value) {
		if _, ok := fields["format"].(string); ok && (fields["type"] == "integer" || fields["type"] == "number") {
			delete(fields, "format")
		}
	}
}
