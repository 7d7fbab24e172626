package verify

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
)

// Unchanged reports whether applying a rendered object would not change the live one. It sends
// no request. It can return false if nothing would change, but never true if something would.
func Unchanged(o manifests.Object, r cluster.Resource, live *unstructured.Unstructured) bool {
	return proven(cluster.Desired(o.Unstructured, r), live, o.Manager())
}

// Holds reports whether a live object contains all rendered fields with the same values. It
// ignores additional fields. Use it for objects without managedFields.
func Holds(o manifests.Object, r cluster.Resource, live *unstructured.Unstructured) bool {
	d := differ{subset: true, lenient: true, ignored: always}
	d.walk(nil, cluster.Desired(o.Unstructured, r), live.Object)
	return len(d.found) == 0
}
