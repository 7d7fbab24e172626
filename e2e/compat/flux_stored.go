package compat

import (
	"cmp"
	"errors"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// asStored returns an object without the differences that are gone once Flux has applied it. It
// returns an error if the API server would refuse the name or the type of a value.
func asStored(u *unstructured.Unstructured) (id string, content map[string]any, err error) {
	u = u.DeepCopy()
	if kind := builtin.Lookup(u.GroupVersionKind().GroupKind()); kind != nil && !kind.Namespaced {
		u.SetNamespace("")
	}
	id, content = manifests.Object{Unstructured: u}.ID().String(), u.Object
	if strings.ContainsAny(u.GetName(), "/%") {
		return id, content, errors.New("invalid name")
	}
	if typed, unknown := scheme.Scheme.New(u.GroupVersionKind()); unknown == nil {
		if err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(content, typed, true); err != nil {
			return id, content, err
		}
		if s, ok := typed.(*corev1.Secret); ok {
			data := map[string][]byte{}
			for key, value := range s.Data {
				data[key] = append([]byte{}, value...)
			}
			for key, value := range s.StringData {
				data[key] = []byte(value)
			}
			s.Data, s.StringData = data, nil
		}
		content, err = runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
		dropDefaultProtocol(content)
	}
	delete(content, "status")
	metadata, _ := content["metadata"].(map[string]any)
	for _, field := range []string{"creationTimestamp", "generation", "resourceVersion", "selfLink", "uid"} {
		delete(metadata, field)
	}
	for _, field := range []string{"labels", "annotations"} {
		entries, _, invalid := unstructured.NestedNullCoercingStringMap(metadata, field)
		delete(entries, corev1.LastAppliedConfigAnnotation) // Flux removes it after the apply
		if err = cmp.Or(err, invalid); len(entries) > 0 {
			metadata[field] = entries
		} else if invalid == nil {
			delete(metadata, field)
		}
	}
	return id, content, err
}

func dropDefaultProtocol(value any) {
	switch v := value.(type) {
	case []any:
		for _, child := range v {
			if port, ok := child.(map[string]any); ok && port["protocol"] == "TCP" {
				delete(port, "protocol")
			}
			dropDefaultProtocol(child)
		}
	case map[string]any:
		for _, child := range v {
			dropDefaultProtocol(child)
		}
	}
}
