package capi

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// AddOns returns the objects that ClusterResourceSets applied to a cluster. Cluster API applies them
// to the next one, too. Resources that are missing, invalid or forbidden add nothing.
func (c *Clusters) AddOns(ctx context.Context, inc Incarnation) (objects []*unstructured.Unstructured, err error) {
	read := func(apiVersion, kind, name string) map[string]any {
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": apiVersion, "kind": kind}}
		failed := c.Reader.Get(ctx, client.ObjectKey{Namespace: inc.Namespace, Name: name}, u)
		if client.IgnoreNotFound(failed) != nil && !meta.IsNoMatchError(failed) && !apierrors.IsForbidden(failed) {
			err = fmt.Errorf("read %s %s/%s: %w", kind, inc.Namespace, name, failed)
		}
		return u.Object
	}
	binding := read("addons."+servedVersion(c.Client.RESTMapper()).String(), "ClusterResourceSetBinding", inc.Name)
	find("spec", binding["spec"], func(_, _ string, value any) (string, string) {
		resource, _ := value.(map[string]any)
		if kind := text(resource["kind"]); kind == "Secret" || kind == "ConfigMap" {
			data, _ := read("v1", kind, text(resource["name"]))["data"].(map[string]any)
			for _, content := range data {
				objects = append(objects, objectsIn(text(content), kind == "Secret")...)
			}
		}
		return "", ""
	})
	return objects, err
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
		for _, each := range append(list, document) {
			if object, ok := each.(map[string]any); ok {
				objects = append(objects, &unstructured.Unstructured{Object: object})
			}
		}
	}
}
