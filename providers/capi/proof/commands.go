package proof

import (
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
)

// AdoptCommand returns the command that allows Refloat to delete an object.
func AdoptCommand(resource, namespace, name string, uid types.UID) string {
	return AnnotateCommand(resource, namespace, name, keys.AnnotationAdopt+"="+string(uid))
}

// AnnotateCommand returns the command that sets an annotation. It names a field manager, because Flux would remove
// an annotation of kubectl's own.
func AnnotateCommand(resource, namespace, name, annotation string) string {
	return fmt.Sprintf("kubectl annotate %s %s -n %s --field-manager=refloat --overwrite %s", resource, name, namespace, annotation)
}

// ReleaseCommand returns the command that keeps an object when its Cluster is deleted.
func ReleaseCommand(resource, namespace, name string) string {
	return fmt.Sprintf(`kubectl patch %s %s -n %s --type merge -p '{"metadata":{"ownerReferences":null,"labels":{%q:null}}}'`,
		resource, name, namespace, keys.LabelCluster)
}
