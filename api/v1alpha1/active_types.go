package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// ActiveStatus shows which plan is active for a primary plan. Refloat decides by the Lease
// refloat.active.CLUSTER, not by this copy.
type ActiveStatus struct {
	// Plan and Cluster are the names of the active plan and its Cluster.
	Plan    string `json:"plan"`
	Cluster string `json:"cluster"`
	// UID of the Cluster when it became active.
	//
	// +optional
	UID types.UID `json:"uid,omitempty"`
	// Epoch increases with each failover. A cluster with a lower epoch is not active.
	Epoch int64 `json:"epoch"`
	// Since is when the cluster became active, and Run is the run that did it.
	Since metav1.MicroTime `json:"since"`
	Run   string           `json:"run"`
}
