package lint

import (
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

var addOnSetKind = schema.GroupKind{Group: "addons.cluster.x-k8s.io", Kind: "ClusterResourceSet"}

// addOns finds objects without a namespace in the files of ClusterResourceSets. It names only their
// kinds, because a file can be a Secret.
func (c *checker) addOns() {
	items := c.withCluster()
	for _, set := range items {
		if !set.is(addOnSetKind) {
			continue
		}
		for _, ref := range nested.Maps(set.spec, "resources") {
			at := slices.IndexFunc(items, func(it *item) bool {
				return it.id.Kind == ref["kind"] && it.id.Name == ref["name"] && it.id.Namespace == set.id.Namespace
			})
			if at < 0 {
				continue
			}
			if kinds := withoutNamespace(items[at]); len(kinds) > 0 {
				c.report(items[at], finding{rule: "namespace-required", severity: Warning, subject: "add-on",
					message: fmt.Sprintf("{} has objects without a namespace (%s), which %s cannot create", some(kinds), set.id),
					why:     "Cluster API has no default namespace for add-ons, and tells the cause only in its log.",
					fix:     "Set metadata.namespace in each of these objects."})
			}
		}
	}
}

// withoutNamespace returns the built-in kinds of the objects in a ConfigMap or Secret that lack their namespace.
func withoutNamespace(file *item) []string {
	found := map[string]bool{}
	for _, field := range []string{"data", "stringData"} {
		for _, content := range nested.StringMap(file.Object.Object, field) {
			if plain, err := base64.StdEncoding.DecodeString(content); err == nil && file.is(secretKind) && field == "data" {
				content = string(plain)
			}
			documents := yaml.NewYAMLToJSONDecoder(strings.NewReader(content))
			for u := (unstructured.Unstructured{}); documents.Decode(&u.Object) == nil; u.Object = nil {
				if k := builtin.Lookup(u.GroupVersionKind().GroupKind()); k != nil && k.Namespaced && u.GetNamespace() == "" {
					found[u.GetKind()] = true
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(found))
}
