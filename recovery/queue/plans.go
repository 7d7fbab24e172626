package queue

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// These let the API server select plans, so that a run does not read a whole fleet. Other readers ignore them, so
// callers check the result.

// PlansFor selects the plans for a cluster.
func PlansFor(cluster string) client.ListOption {
	return inServer(fields.OneTermEqualSelector("spec.cluster.name", cluster))
}

// PlansServedBy selects the plans whose status says that a cluster is active for them.
func PlansServedBy(cluster string) client.ListOption {
	return inServer(fields.OneTermEqualSelector("status.active.cluster", cluster))
}

// PlansElsewhere selects the plans that name a management cluster.
func PlansElsewhere() client.ListOption {
	return inServer(fields.OneTermNotEqualSelector("spec.cluster.managementCluster.kubeConfig.secretRef.name", ""))
}

func inServer(selector fields.Selector) client.ListOption {
	return &client.ListOptions{Raw: &metav1.ListOptions{FieldSelector: selector.String()}}
}
