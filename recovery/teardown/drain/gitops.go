package drain

import (
	"k8s.io/apimachinery/pkg/labels"
)

// maker is a controller that recreates deleted objects from Git.
type maker struct {
	// namespace is set when the labels alone are not specific enough.
	namespace string
	labels    labels.Set
}

// makers are listed in the order in which they are stopped. Operators come first, because they
// would restart the controllers that they manage. The labels are from the projects' own manifests
// and charts.
var makers = []maker{
	{labels: labels.Set{"app.kubernetes.io/name": "flux-operator"}},
	{labels: labels.Set{"control-plane": "argocd-operator"}},
	{labels: labels.Set{"app.kubernetes.io/part-of": "flux"}},
	{labels: labels.Set{"app.kubernetes.io/part-of": "argocd", "app.kubernetes.io/component": "applicationset-controller"}},
	{labels: labels.Set{"app.kubernetes.io/part-of": "argocd", "app.kubernetes.io/component": "application-controller"}},
	{namespace: "cattle-fleet-system", labels: labels.Set{"app": "fleet-agent"}},
	// These two are Config Sync.
	{namespace: "config-management-system", labels: labels.Set{"k8s-app": "reconciler-manager"}},
	{namespace: "config-management-system", labels: labels.Set{"app": "reconciler"}},
}

// rank returns the position of a workload in makers, or -1 if it is not one of them.
func rank(namespace string, has labels.Set) int {
	for i, m := range makers {
		if (m.namespace == "" || m.namespace == namespace) && labels.SelectorFromSet(m.labels).Matches(has) {
			return i
		}
	}
	return -1
}
