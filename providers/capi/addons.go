package capi

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	addonsv1 "sigs.k8s.io/cluster-api/api/addons/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
)

const resourceSetKind = "ClusterResourceSet"

// AddOns returns the objects that ClusterResourceSets applied to a cluster, and that they will apply
// to the next one, which has the manifests m. Resources that are missing, invalid or forbidden add nothing.
func (c *Clusters) AddOns(ctx context.Context, inc Incarnation, m *Manifests) (objects []*unstructured.Unstructured, err error) {
	read := func(apiVersion, kind, name string) map[string]any {
		if at := m.indexOf(kind, name); at >= 0 {
			return m.others[at].Object.Object
		}
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": apiVersion, "kind": kind}}
		failed := c.Reader.Get(ctx, client.ObjectKey{Namespace: inc.Namespace, Name: name}, u)
		if client.IgnoreNotFound(failed) != nil && !meta.IsNoMatchError(failed) && !apierrors.IsForbidden(failed) {
			err = fmt.Errorf("read %s %s/%s: %w", kind, inc.Namespace, name, failed)
		}
		if u.GetLabels()[keys.LabelCluster] != "" {
			return nil // it is deleted with this or another cluster, and is not in the cluster path
		}
		return u.Object
	}
	// From 1.14.3, Cluster API labels each Cluster with its name. Only the live one shows whether it does.
	live := ClusterMetadata(c.Client.RESTMapper())
	clusterKey := client.ObjectKey{Namespace: inc.Namespace, Name: inc.Name}
	if err := c.Reader.Get(ctx, clusterKey, live); client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("read Cluster %s/%s: %w", inc.Namespace, inc.Name, err)
	}
	named := live.Labels[clusterv1.ClusterNameLabel] == inc.Name
	version := "addons." + servedVersion(c.Client.RESTMapper()).String()
	for _, binding := range nested.Maps(read(version, resourceSetKind+"Binding", inc.Name), "spec", "bindings") {
		for _, ref := range m.resourcesOf(read(version, resourceSetKind, text(binding["clusterResourceSetName"])), named) {
			resource := read("v1", ref.Kind, ref.Name)
			for _, field := range []string{"data", "stringData"} {
				for _, content := range nested.Map(resource, field) {
					objects = append(objects, objectsIn(text(content), ref.Kind == "Secret" && field == "data")...)
				}
			}
		}
	}
	return objects, err
}

// resourcesOf returns the resources of a ClusterResourceSet if it selects the Cluster of the manifests.
// named is true if Cluster API labels every Cluster with its name.
func (m *Manifests) resourcesOf(raw map[string]any, named bool) []addonsv1.ResourceRef {
	set := &addonsv1.ClusterResourceSet{}
	if runtime.DefaultUnstructuredConverter.FromUnstructured(map[string]any{"spec": raw["spec"]}, set) != nil {
		return nil
	}
	selector, err := metav1.LabelSelectorAsSelector(&set.Spec.ClusterSelector)
	all := labels.Merge(m.cluster.Object.GetLabels(), labels.Set{keys.LabelCluster: m.Name})
	if m.class().Name != "" {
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
			return set.Object.GetKind() == resourceSetKind && slices.ContainsFunc(refs, refers)
		}) {
			continue
		}
		for _, field := range []string{"data", "stringData"} {
			data := nested.Map(src.Object.Object, field)
			for _, key := range slices.Sorted(maps.Keys(data)) {
				files = append(files, AddOnFile{src, objectsIn(text(data[key]), kind == "Secret" && field == "data"), field, key})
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
			return fault(f.Source, "%s cannot be written", describe(u)) // the cause may quote a Secret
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
