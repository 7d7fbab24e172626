package validate

import (
	"cmp"
	"encoding/json"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/packed"
)

// definitions contains the schemas of the CustomResourceDefinitions in the manifests. A schema
// is parsed when an object first needs it, because most kinds of a large operator are not used.
type definitions struct {
	written map[schema.GroupKind]manifests.CRD
	read    map[schema.GroupVersionKind]*typed.ParseableType
}

func definitionsIn(objects []manifests.Object) *definitions {
	d := &definitions{written: map[schema.GroupKind]manifests.CRD{}, read: map[schema.GroupVersionKind]*typed.ParseableType{}}
	for _, o := range objects {
		if o.GroupVersionKind() != apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinition") {
			continue
		}
		if nested.Bool(o.Object, "spec", "preserveUnknownFields") {
			continue
		}
		crd := manifests.ReadCRD(o.Object)
		d.written[crd.Kind] = crd
	}
	return d
}

// of returns the schema of a kind and version. It returns nil if the manifests do not define it
// or the schema allows unknown fields.
func (d *definitions) of(gvk schema.GroupVersionKind) *typed.ParseableType {
	content := d.written[gvk.GroupKind()].Schema(gvk.Version)
	if content == nil {
		return nil
	}
	if c, ok := d.read[gvk]; ok {
		return c
	}
	key := schemaKey{gvk, packed.DigestOf(&unstructured.Unstructured{Object: content})}
	p, found := parsedSchemas.Get(key)
	if !found {
		p = parseSchema(gvk, content)
		parsedSchemas.Add(key, p)
	}
	d.read[gvk] = p.kind
	return p.kind
}

type schemaKey struct {
	schema.GroupVersionKind
	packed.Digest
}

type parsedSchema struct {
	// kind is nil if the schema is invalid. The API server reports that for the definition.
	kind *typed.ParseableType
	// size is that of the schema as JSON, which is about its memory when it is parsed.
	size int
}

// parsedSchemas is by content, so all renderings can share it.
var parsedSchemas = memo.New[schemaKey]("parsed-schemas", 16<<20, func(p parsedSchema, _ bool) int { return 1<<10 + p.size })

// check returns what is wrong with an object whose kind is defined in the manifests. It returns
// an empty string if the object is valid.
func (d *definitions) check(o manifests.Object) string {
	by := d.of(o.GroupVersionKind())
	if by == nil {
		return ""
	}
	return cmp.Or(check(*by, o.Object, true), check(commonType(), map[string]any{"metadata": o.Object["metadata"]}, true))
}

// commonType returns a type with the metadata that all kinds have.
func commonType() typed.ParseableType {
	return typeOf(schema.GroupVersionKind{Version: "v1", Kind: "ConfigMap"}, builtin.Release)
}

// parseSchema returns the schema of one version in the form that server-side apply uses.
func parseSchema(gvk schema.GroupVersionKind, content map[string]any) parsedSchema {
	written, internal := apiextensionsv1.JSONSchemaProps{}, apiextensions.JSONSchemaProps{}
	raw, err := json.Marshal(content)
	if err != nil || json.Unmarshal(raw, &written) != nil {
		return parsedSchema{}
	}
	if apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&written, &internal, nil) != nil {
		return parsedSchema{}
	}
	s, err := structural.NewStructural(&internal)
	if err != nil {
		return parsedSchema{}
	}
	// An embedded resource has apiVersion, kind and metadata, which its schema need not list.
	(&structural.Visitor{Structural: func(part *structural.Structural) bool {
		part.XPreserveUnknownFields = part.XPreserveUnknownFields || part.XEmbeddedResource
		return part.XEmbeddedResource
	}}).Visit(s)
	model := s.ToKubeOpenAPI()
	if model.Properties == nil {
		model.Properties = map[string]spec.Schema{}
	}
	for _, common := range []string{"apiVersion", "kind"} { // they are optional in a definition
		model.Properties[common] = *spec.StringProperty()
	}
	model.Properties["metadata"] = spec.Schema{} // it allows anything, because commonType has its fields
	model.AddExtension("x-kubernetes-group-version-kind", []any{map[string]any{"group": gvk.Group, "version": gvk.Version, "kind": gvk.Kind}})
	c, err := managedfields.NewTypeConverter(map[string]*spec.Schema{"object": model}, false)
	if err != nil {
		return parsedSchema{}
	}
	sample := &unstructured.Unstructured{}
	sample.SetGroupVersionKind(gvk)
	value, err := c.ObjectToTyped(sample) // the converter gives its schema away only with a value
	if err != nil {
		return parsedSchema{}
	}
	return parsedSchema{kind: &typed.ParseableType{Schema: value.Schema(), TypeRef: value.TypeRef()}, size: len(raw)}
}
