package openshift

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Triggered reports whether OpenShift sets the image of a container from an ImageStream. If the
// annotation selects a container by index, it reports true for all.
func Triggered(o *unstructured.Unstructured, container string) bool {
	// The annotation selects a container by name or by index, in JSON with escaped quotes.
	if paths := nested.String(o.Object, "metadata", "annotations", "image.openshift.io/triggers"); paths != "" {
		return !strings.Contains(paths, "@.name") || strings.Contains(paths, `"`+container+`\"`) || strings.Contains(paths, "'"+container+"'")
	}
	return slices.ContainsFunc(nested.Maps(o.Object, "spec", "triggers"), func(trigger map[string]any) bool {
		return slices.Contains(nested.Strings(trigger, "imageChangeParams", "containerNames"), container)
	})
}
