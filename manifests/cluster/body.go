package cluster

import (
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
)

// serverFields are metadata fields that only the API server sets. In a repository they are left
// over from an export. The server rejects or misinterprets some of them.
var serverFields = []string{
	"creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation",
	"managedFields", "resourceVersion", "selfLink", "uid",
}

// Desired returns the content to send for a rendered object, without fields that only the
// server sets. It converts forms that the API accepts but does not store, so that the result
// can be compared with the live object. The result is a shallow copy.
func Desired(u *unstructured.Unstructured, r Resource) map[string]any {
	out := maps.Clone(u.Object)
	if metadata, ok := out["metadata"].(map[string]any); ok {
		metadata = maps.Clone(metadata)
		for _, field := range serverFields {
			delete(metadata, field)
		}
		if !r.Namespaced {
			delete(metadata, "namespace")
		}
		out["metadata"] = metadata
	}
	if r.StatusSubresource {
		delete(out, "status")
	}
	switch r.GroupVersionKind().GroupKind() {
	case schema.GroupKind{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}:
		dropPlaceholder(out)
	case Secret:
		encodeStringData(out)
	case schema.GroupKind{Group: "rbac.authorization.k8s.io", Kind: "ClusterRole"}:
		// A controller fills in the rules of this role. Applying the empty list from the
		// repository would remove them each time.
		if out["aggregationRule"] != nil {
			delete(out, "rules")
		}
	}
	return out
}

// encodeStringData moves stringData to data, as the API server does. Otherwise, managedFields
// would list fields that the stored object does not have.
func encodeStringData(secret map[string]any) {
	plain, ok := secret["stringData"].(map[string]any)
	if !ok {
		return
	}
	data := nested.Map(secret, "data")
	if data = maps.Clone(data); data == nil {
		data = map[string]any{}
	}
	for k, v := range plain {
		s, ok := v.(string)
		if !ok {
			return // the API rejects this Secret with a clear message
		}
		data[k] = base64.StdEncoding.EncodeToString([]byte(s))
	}
	secret["data"] = data
	delete(secret, "stringData")
}

// StoredPointer returns where the API server stores the field of a Secret that a JSON pointer names.
func StoredPointer(pointer string) string {
	if rest, plain := strings.CutPrefix(pointer, "/stringData"); plain {
		return "/data" + rest
	}
	return pointer
}

// dropPlaceholder removes a caBundle that is not a certificate from the conversion settings of
// a CustomResourceDefinition. Generators write a placeholder that a controller replaces later.
// The API server rejects it if the definition already exists.
func dropPlaceholder(definition map[string]any) {
	path := []string{"spec", "conversion", "webhook", "clientConfig", "caBundle"}
	bundle, ok, _ := unstructured.NestedString(definition, path...)
	if !ok || certificates(bundle) {
		return
	}
	// Copy only the maps on the path, because a definition can be large.
	at := definition
	for _, field := range path[:len(path)-1] {
		below := maps.Clone(nested.Map(at, field))
		at[field] = below
		at = below
	}
	delete(at, path[len(path)-1])
}

func certificates(bundle string) bool {
	raw, err := base64.StdEncoding.DecodeString(bundle)
	if err != nil {
		return false
	}
	block, _ := pem.Decode(raw)
	return block != nil
}

// Body returns Desired as JSON.
func Body(u *unstructured.Unstructured, r Resource) ([]byte, error) {
	b, err := json.Marshal(Desired(u, r))
	if err != nil {
		return nil, fmt.Errorf("encode the object: %w", err)
	}
	return b, nil
}

// NewWrite returns the request that writes an object as a field manager.
func NewWrite(u *unstructured.Unstructured, r Resource, manager string) (Write, error) {
	body, err := Body(u, r)
	return Write{Resource: r, Namespace: u.GetNamespace(), Name: u.GetName(), Body: body, Manager: manager}, err
}
