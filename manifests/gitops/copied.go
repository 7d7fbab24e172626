package gitops

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render"
)

// copyFrom is the annotation that names a ConfigMap or Secret. The object gets its content.
const copyFrom = operatorGroup + "/copyFrom"

// copied fills in the content that objects copy from others of the same kind, as the operator does.
func (t operatorTool) copied(objects []manifests.Object, where string, s flux.State) error {
	for _, o := range objects {
		from, asks := o.GetAnnotations()[copyFrom]
		if !asks || o.GetAPIVersion() != "v1" || o.GetKind() != "Secret" && o.GetKind() != "ConfigMap" {
			continue
		}
		namespace, name, ok := strings.Cut(from, "/")
		if !ok || strings.Contains(name, "/") {
			return fmt.Errorf("%s: %s: annotation %s must be namespace/name, not %q", where, o.ID(), copyFrom, from)
		}
		id := manifests.ID{Kind: o.GetKind(), Namespace: namespace, Name: name}
		source, known := s.Get(id)
		why := ""
		switch {
		case !known:
			why = "which is not in the repository"
		case render.Sealed(source.Object) && !t.closed:
			why = fmt.Sprintf("which is still encrypted at %s", source.Origin)
		}
		if why != "" {
			return &notYetError{
				LeftToTool: true,
				Err:        fmt.Errorf("%s: %s is a copy of %s, %s: %w", where, o.ID(), id, why, manifests.NoBootstrapSecret),
			}
		}
		fill(o, source)
	}
	return nil
}

// fill copies the content of source into an object. If the object sets a type, it keeps it.
func fill(o, source manifests.Object) {
	for _, field := range []string{"data", "stringData", "binaryData", "sops", "type"} {
		if v, ok := source.Object[field]; ok && (field != "type" || o.Object[field] == nil) {
			o.Object[field] = runtime.DeepCopyJSONValue(v)
		}
	}
}
