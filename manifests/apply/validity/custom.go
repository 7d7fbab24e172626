package validity

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// definitions contains the schemas of the CustomResourceDefinitions in the manifests. A schema
// is parsed when an object first needs it, because most kinds of a large operator are not used.
type definitions struct {
	written map[schema.GroupVersionKind]map[string]any
	read    map[schema.GroupVersionKind]managedfields.TypeConverter
}

func definitionsIn(objects []manifests.Object) *definitions {
	d := &definitions{written: map[schema.GroupVersionKind]map[string]any{}, read: map[schema.GroupVersionKind]managedfields.TypeConverter{}}
	for _, o := range objects {
		if o.GroupVersionKind() != apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinition") {
			continue
		}
		group, _, _ := unstructured.NestedString(o.Object, "spec", "group")
		kind, _, _ := unstructured.NestedString(o.Object, "spec", "names", "kind")
		loose, _, _ := unstructured.NestedBool(o.Object, "spec", "preserveUnknownFields")
		versions, _, _ := unstructured.NestedFieldNoCopy(o.Object, "spec", "versions")
		list, _ := versions.([]any)
		for _, v := range list {
			entry, _ := v.(map[string]any)
			name, _ := entry["name"].(string)
			if content, ok, _ := unstructured.NestedFieldNoCopy(entry, "schema", "openAPIV3Schema"); ok && !loose {
				d.written[schema.GroupVersionKind{Group: group, Version: name, Kind: kind}], _ = content.(map[string]any)
			}
		}
	}
	return d
}

// of returns the schema of a kind and version. It returns nil if the manifests do not define it
// or the schema allows unknown fields.
func (d *definitions) of(gvk schema.GroupVersionKind) managedfields.TypeConverter {
	content := d.written[gvk]
	if content == nil {
		return nil
	}
	if c, ok := d.read[gvk]; ok {
		return c
	}
	c, err := converter(gvk, content)
	if err != nil {
		c = nil // the API server reports the invalid definition
	}
	d.read[gvk] = c
	return c
}

// check returns what is wrong with an object whose kind is defined in the manifests. It returns
// an empty string if the object is valid.
func (d *definitions) check(o manifests.Object) string {
	by := d.of(o.GroupVersionKind())
	if by == nil {
		return ""
	}
	own := maps.Clone(o.Object)
	delete(own, "metadata") // definitions do not include it, because it is the same for all kinds
	parse := func(object map[string]any) error {
		_, err := by.ObjectToTyped(&unstructured.Unstructured{Object: object}, typed.AllowDuplicates)
		return err
	}
	common := parserOf(schema.GroupVersionKind{Version: "v1", Kind: "ConfigMap"}, builtin.Release)
	return cmp.Or(check(parse, own, true), check(common, map[string]any{"metadata": o.Object["metadata"]}, true))
}

// converter returns the schema of one version in the form that server-side apply uses.
func converter(gvk schema.GroupVersionKind, content map[string]any) (managedfields.TypeConverter, error) {
	raw, err := json.Marshal(content)
	if err != nil {
		return nil, fmt.Errorf("encode the schema of %s: %w", gvk, err)
	}
	written, internal := apiextensionsv1.JSONSchemaProps{}, apiextensions.JSONSchemaProps{}
	if err := json.Unmarshal(raw, &written); err != nil {
		return nil, fmt.Errorf("decode the schema of %s: %w", gvk, err)
	}
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&written, &internal, nil); err != nil {
		return nil, fmt.Errorf("convert the schema of %s: %w", gvk, err)
	}
	s, err := structural.NewStructural(&internal)
	if err != nil {
		return nil, fmt.Errorf("read the schema of %s: %w", gvk, err)
	}
	model := s.ToKubeOpenAPI()
	if model.Properties == nil {
		model.Properties = map[string]spec.Schema{}
	}
	for _, common := range []string{"apiVersion", "kind"} { // they are optional in a definition
		model.Properties[common] = *spec.StringProperty()
	}
	model.AddExtension("x-kubernetes-group-version-kind", []any{map[string]any{"group": gvk.Group, "version": gvk.Version, "kind": gvk.Kind}})
	return managedfields.NewTypeConverter(map[string]*spec.Schema{"object": model}, false)
}
