package render

import (
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// setByServer are metadata fields that only an API server can set. Exported manifests contain them.
// The API server would reject them, or they would never match.
var setByServer = []string{
	"managedFields", "uid", "resourceVersion", "generation", "selfLink",
	"creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds",
}

// lastApplied is an annotation that contains a copy of the whole object, including Secrets.
const lastApplied = "kubectl.kubernetes.io/last-applied-configuration"

// normalize removes fields that are not desired state and sets the default namespace. It returns a
// warning for fields that the user would not expect to be removed.
func normalize(o *manifests.Object, namespace string) []manifests.Problem {
	metadata, ok := o.Object["metadata"].(map[string]any)
	if !ok {
		return nil
	}
	dropped := append(dropStatus(o), dropServerFields(metadata)...)
	dropEmpty(metadata)
	if namespace != "" && o.GetNamespace() == "" && !clusterScoped(o) {
		o.SetNamespace(namespace)
	}
	if len(dropped) == 0 {
		return nil
	}
	slices.Sort(dropped)
	return manifests.Warnings(fmt.Sprintf("%s: %s: ignored %v: only the API server can set them", o.Origin, o.ID(), dropped))
}

// dropStatus removes the status, which controllers write. It reports it only if it is not empty.
func dropStatus(o *manifests.Object) []string {
	status := o.Object["status"]
	delete(o.Object, "status")
	s, isMap := status.(map[string]any)
	if status == nil || isMap && len(s) == 0 || isCRD(o) {
		return nil
	}
	return []string{"status"}
}

// dropServerFields removes metadata that an API server wrote.
func dropServerFields(metadata map[string]any) (dropped []string) {
	if metadata["creationTimestamp"] == nil { // generated manifests often have null
		delete(metadata, "creationTimestamp")
	}
	for _, name := range setByServer {
		if _, ok := metadata[name]; ok {
			delete(metadata, name)
			dropped = append(dropped, "metadata."+name)
		}
	}
	if annotations, ok := metadata["annotations"].(map[string]any); ok {
		if _, ok := annotations[lastApplied]; ok {
			delete(annotations, lastApplied)
			dropped = append(dropped, "annotation "+lastApplied)
		}
	}
	return dropped
}

// dropEmpty removes empty metadata fields.
func dropEmpty(metadata map[string]any) {
	for _, name := range []string{"labels", "annotations"} {
		entries, isMap := metadata[name].(map[string]any)
		if metadata[name] == nil || isMap && len(entries) == 0 {
			delete(metadata, name)
		}
	}
	if ns := metadata["namespace"]; ns == nil || ns == "" {
		delete(metadata, "namespace")
	}
}

// isCRD reports whether the object is a CustomResourceDefinition. Generated ones often have an
// empty status, which is removed without a warning.
func isCRD(o *manifests.Object) bool {
	return o.GroupKind() == index.CRD
}

// clusterScoped reports whether the object is of a built-in cluster-scoped kind.
func clusterScoped(o *manifests.Object) bool {
	kind := builtin.Lookup(o.GroupKind())
	return kind != nil && !kind.Namespaced
}
