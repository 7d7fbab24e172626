package template

import (
	"encoding/base64"
	"io"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	addonsv1 "sigs.k8s.io/cluster-api/api/addons/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
)

// ResourceSetKind is the kind with which Cluster API applies add-ons.
const ResourceSetKind = "ClusterResourceSet"

// ResourcesOf returns the resources of a ClusterResourceSet if it selects the Cluster of the manifests.
// named is true if Cluster API labels every Cluster with its name.
func (m *Manifests) ResourcesOf(raw map[string]any, named bool) []addonsv1.ResourceRef {
	set := &addonsv1.ClusterResourceSet{}
	if runtime.DefaultUnstructuredConverter.FromUnstructured(map[string]any{"spec": raw["spec"]}, set) != nil {
		return nil
	}
	selector, err := metav1.LabelSelectorAsSelector(&set.Spec.ClusterSelector)
	all := labels.Merge(m.Cluster.Object.GetLabels(), labels.Set{keys.LabelCluster: m.Name})
	if m.Class().Name != "" {
		named, all[clusterv1.ClusterTopologyOwnedLabel] = true, ""
	}
	if named {
		all[clusterv1.ClusterNameLabel] = m.Name
	}
	if err != nil || selector.Empty() || !selector.Matches(all) {
		return nil
	}
	return set.Spec.Resources
}

// AddOnObjects returns the objects in a ConfigMap or Secret of a ClusterResourceSet.
func AddOnObjects(kind string, resource map[string]any) (objects []*unstructured.Unstructured) {
	for _, field := range []string{"data", "stringData"} {
		for _, content := range nested.Map(resource, field) {
			objects = append(objects, objectsIn(text(content), kind == "Secret" && field == "data")...)
		}
	}
	return objects
}

// AddOnFile is a key of a ConfigMap or Secret whose objects a ClusterResourceSet applies.
type AddOnFile struct {
	Source
	Objects    []*unstructured.Unstructured
	field, key string
}

// AddOnFiles returns the files of the ClusterResourceSets among the sources.
func AddOnFiles(sources []Source) (files []AddOnFile) {
	for _, src := range sources {
		kind, name := src.Object.GetKind(), src.Object.GetName()
		refers := func(ref map[string]any) bool { return ref["kind"] == kind && ref["name"] == name }
		if !slices.ContainsFunc(sources, func(set Source) bool {
			refs := nested.Maps(set.Object.Object, "spec", "resources")
			return set.Object.GetKind() == ResourceSetKind && slices.ContainsFunc(refs, refers)
		}) {
			continue
		}
		for _, field := range []string{"data", "stringData"} {
			data := nested.Map(src.Object.Object, field)
			for key, content := range sortedmap.All(data) {
				files = append(files, AddOnFile{src, objectsIn(text(content), kind == "Secret" && field == "data"), field, key})
			}
		}
	}
	return files
}

// Write replaces the content of the file by objects.
func (f AddOnFile) Write(objects []*unstructured.Unstructured) error {
	var documents []string
	for _, u := range objects {
		document, err := yaml.Marshal(u.Object)
		if err != nil {
			// The cause may quote a Secret.
			return f.Source.Errorf("%s %s/%s cannot be written", u.GetKind(), u.GetNamespace(), u.GetName())
		}
		documents = append(documents, string(document))
	}
	content := strings.Join(documents, "---\n")
	if f.Object.GetKind() == "Secret" && f.field == "data" {
		content = base64.StdEncoding.EncodeToString([]byte(content))
	}
	return unstructured.SetNestedField(f.Object.Object, content, f.field, f.key)
}

// objectsIn returns the objects in YAML documents or a JSON list, up to the first error.
func objectsIn(content string, encoded bool) (objects []*unstructured.Unstructured) {
	var reader io.Reader = strings.NewReader(content)
	if encoded {
		reader = base64.NewDecoder(base64.StdEncoding, reader)
	}
	for documents := utilyaml.NewYAMLToJSONDecoder(reader); ; {
		var document any
		if documents.Decode(&document) != nil {
			return objects
		}
		list, _ := document.([]any)
		if whole, _ := document.(map[string]any); whole["kind"] == "List" {
			list, _ = whole["items"].([]any)
			document = nil
		}
		for _, each := range append(list, document) {
			if object, ok := each.(map[string]any); ok {
				objects = append(objects, &unstructured.Unstructured{Object: object})
			}
		}
	}
}
