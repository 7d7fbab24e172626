package lint

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// credentialsOf reports whether an object refers to Secrets in this form. It also returns the
// default namespace of the references. For a cluster-scoped object, this is the namespace of
// its operator.
func (s *state) credentialsOf(it *item) (namespace string, reads bool) {
	facts := it.Facts()
	if !facts.ReadsSecrets {
		return "", false
	}
	if it.ID.Namespace != "" {
		return it.ID.Namespace, true
	}
	if facts.SecretsBeside == nil {
		return "", true // the references contain the namespace
	}
	for _, w := range s.workloads {
		if runs(w, &kinds.Controller{Images: facts.SecretsBeside}) {
			return w.ID.Namespace, true
		}
	}
	return "", false
}

// made contains fields with the name of a Secret that the operator writes.
var made = []string{"privateKeySecretRef", "target", "writeConnectionSecretToRef"}

// credentials finds the Secrets that a part of a spec refers to.
func (r reader) credentials(value any, field, namespace string) {
	if entries, isList := value.([]any); isList {
		for i, entry := range entries {
			r.credentials(entry, field+"["+strconv.Itoa(i)+"]", namespace)
		}
		return
	}
	part, _ := value.(map[string]any)
	last := field[strings.LastIndex(field, ".")+1:]
	if slices.Contains(made, last) {
		return
	}
	if gk, ok := holder(part, last); ok {
		if in := cmp.Or(nested.String(part, "namespace"), namespace); in != "" {
			r.add(gk, in, nested.String(part, "name"), "its "+field+" reads", soft, optionally(nested.Bool(part, "optional")))
		}
		return
	}
	for key, value := range sortedmap.All(part) {
		if name, ok := value.(string); ok && key == "secretName" && last == "ca" {
			r.add(index.Secret, namespace, name, "its "+field+" signs with", soft)
			continue
		}
		r.credentials(value, field+"."+key, namespace)
	}
}

// holder returns the kind of a reference. The default is Secret.
func holder(part map[string]any, field string) (schema.GroupKind, bool) {
	lower := strings.ToLower(field)
	wholeSecret := strings.HasSuffix(lower, "secretref") || lower == "secret" || lower == "superusersecret"
	if nested.String(part, "name") == "" || nested.String(part, "key") == "" && !wholeSecret {
		return schema.GroupKind{}, false
	}
	if strings.Contains(lower, "configmap") || strings.EqualFold(nested.String(part, "type"), "ConfigMap") {
		return index.ConfigMap, true
	}
	return index.Secret, true
}
