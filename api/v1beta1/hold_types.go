package v1beta1

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Hold protects clusters from deletion, or stops all runs of schedules and failover policies.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=rhold,categories=dr
// +kubebuilder:printcolumn:name="Plan",type=string,JSONPath=`.spec.planRef.name`
// +kubebuilder:printcolumn:name="Runs",type=string,JSONPath=`.spec.runs`
// +kubebuilder:printcolumn:name="From",type=string,JSONPath=`.spec.from`
// +kubebuilder:printcolumn:name="Until",type=string,JSONPath=`.spec.until`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.spec.reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type Hold struct {
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec sets which plans and runs are held, when and why.
	//
	// +required
	Spec HoldSpec `json:"spec"`
}

// HoldList is a list of holds.
//
// +kubebuilder:object:root=true
type HoldList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Hold `json:"items"`
}

// HoldSpec sets which plans and runs are held, when and why.
//
// +kubebuilder:validation:XValidation:rule="!has(self.from) || !has(self.until) || self.until > self.from",message="until must be after from"
type HoldSpec struct {
	// PlanRef names a plan in the same namespace. Without it, the hold applies to all plans of its
	// namespace, or of all namespaces if it is in the namespace of the controller.
	//
	// +optional
	PlanRef *PlanReference `json:"planRef,omitempty"`
	// Cluster is the name of the plan's cluster. If it is set, no run deletes that cluster, even after
	// it was handed to another plan.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Cluster string `json:"cluster,omitempty"`
	// Runs is All or Automatic. With All, no run deletes the cluster of the plan. Runs that delete
	// nothing continue, such as drills. With Automatic, schedules and failover policies start no
	// runs at all, and manual runs continue.
	//
	// +optional
	// +kubebuilder:default=All
	Runs HeldRuns `json:"runs,omitempty"`
	// From is when the hold begins. Without it, the hold applies at once.
	//
	// +optional
	From *metav1.Time `json:"from,omitempty"`
	// Until is when the hold ends. Without it, the hold applies until it is deleted.
	//
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
	// Reason is shown to users whose run is refused.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason"`
}

// HeldRuns is All or Automatic.
//
// +kubebuilder:validation:Enum=All;Automatic
type HeldRuns string

const (
	// HoldAll protects clusters from deletion by any run.
	HoldAll HeldRuns = "All"
	// HoldAutomatic stops the runs of schedules and failover policies.
	HoldAutomatic HeldRuns = "Automatic"
)

// InForce reports whether the hold applies at a time.
func (h *Hold) InForce(now time.Time) bool {
	if from := h.Spec.From; from != nil && now.Before(from.Time) {
		return false
	}
	return h.DeletionTimestamp == nil && (h.Spec.Until == nil || now.Before(h.Spec.Until.Time))
}

// Covers reports whether the hold is for one of the named plans of a namespace. The hold must be in
// that namespace or in that of the controller.
func (h *Hold) Covers(namespace string, plans map[string]bool) bool {
	if h.Spec.PlanRef == nil {
		return true
	}
	return h.Namespace == namespace && plans[h.Spec.PlanRef.Name]
}
