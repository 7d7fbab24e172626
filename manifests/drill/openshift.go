package drill

import (
	"maps"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// build omits a build that pushes to a registry outside the cluster.
func build(q *quarantine, i int) {
	if nested.String(q.objects[i].Object, "spec", "output", "to", "kind") == "DockerImage" {
		q.omit(i, "CloudResource", "it would push an image to an external registry")
	}
}

// imageRegistry removes external storage, because the registry writes and prunes images there.
func imageRegistry(q *quarantine, i int) {
	for _, storage := range slices.Sorted(maps.Keys(nested.Map(q.objects[i].Object, "spec", "storage"))) {
		if storage != "emptyDir" && storage != "pvc" && storage != "managementState" {
			q.dropField(i, "CloudResource", "it would change the images of the real cluster", "spec", "storage", storage)
		}
	}
}

// ingressController omits a router with a domain, because OpenShift creates DNS records for it.
func ingressController(q *quarantine, i int) {
	if nested.String(q.objects[i].Object, "spec", "domain") != "" {
		q.omit(i, "LoadBalancer", "it would take over the DNS records of its domain")
	}
}

// shared reports whether a namespace has pods that the cluster needs but that are not in the
// manifests. openshift-operators has only operators that the manifests subscribe to.
func shared(namespace string) bool {
	return namespace == systemNamespace || openshift.Namespace(namespace) && namespace != openshift.Operators
}
