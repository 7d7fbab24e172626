package queue

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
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
	return inServer(fields.OneTermNotEqualSelector("spec.cluster.managementClusterSecretRef.name", ""))
}

// fieldLinked is only in caches.
const fieldLinked = "linked"

// PlansLinked selects the plans of a cache that wait for others, or say which plan is active for them. They are few,
// however large the fleet is.
func PlansLinked() client.ListOption { return client.MatchingFields{fieldLinked: "true"} }

// PlanFields returns the indexed fields of plans with the functions that read their values.
func PlanFields() map[string]client.IndexerFunc {
	return map[string]client.IndexerFunc{fieldLinked: func(o client.Object) []string {
		if plan, ok := o.(*v1beta1.RecoveryPlan); ok && (len(plan.Spec.After) > 0 || plan.Status.Active != nil) {
			return []string{"true"}
		}
		return nil
	}}
}

func inServer(selector fields.Selector) client.ListOption {
	return &client.ListOptions{Raw: &metav1.ListOptions{FieldSelector: selector.String()}}
}
