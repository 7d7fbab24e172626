package lint

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

var addOnSetKind = schema.GroupKind{Group: "addons.cluster.x-k8s.io", Kind: "ClusterResourceSet"}

// addOns finds objects without a namespace in the files of ClusterResourceSets. It names only their
// kinds, because a file can be a Secret.
func addOns(c *checker) {
	items := withCluster(c)
	for _, set := range items {
		if !set.Is(addOnSetKind) {
			continue
		}
		for _, ref := range nested.Maps(set.Spec, "resources") {
			at := slices.IndexFunc(items, func(it *item) bool {
				return it.ID.Kind == ref["kind"] && it.ID.Name == ref["name"] && it.ID.Namespace == set.ID.Namespace
			})
			if at < 0 {
				continue
			}
			if kinds := withoutNamespace(items[at]); len(kinds) > 0 {
				c.report(items[at], finding{rule: "namespace-required", severity: Warning, subject: "add-on",
					message: fmt.Sprintf("{} has objects without a namespace (%s), which %s cannot create", some(kinds), set.ID),
					why:     "Cluster API has no default namespace for add-ons, and tells the cause only in its log.",
					fix:     "Set metadata.namespace in each of these objects."})
			}
		}
	}
}

// withoutNamespace returns the built-in kinds of the objects in a ConfigMap or Secret that lack their namespace.
func withoutNamespace(file *item) []string {
	var found []string
	for _, field := range []string{"data", "stringData"} {
		for _, content := range nested.StringMap(file.Raw, field) {
			if plain, err := base64.StdEncoding.DecodeString(content); err == nil && file.Is(index.Secret) && field == "data" {
				content = string(plain)
			}
			documents := yaml.NewYAMLToJSONDecoder(strings.NewReader(content))
			for u := (unstructured.Unstructured{}); documents.Decode(&u.Object) == nil; u.Object = nil {
				if k := builtin.Lookup(u.GroupVersionKind().GroupKind()); k != nil && k.Namespaced && u.GetNamespace() == "" {
					found = append(found, u.GetKind())
				}
			}
		}
	}
	return text.Distinct(found)
}
