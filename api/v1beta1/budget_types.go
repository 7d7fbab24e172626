package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// TeardownBudget limits how many clusters runs may delete within an hour, and how many may be down
// at the same time. Drills are not counted.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=rbudget,categories=dr
// +kubebuilder:printcolumn:name="Clusters",type=integer,JSONPath=`.status.clusters`
// +kubebuilder:printcolumn:name="Down",type=integer,JSONPath=`.status.down`
// +kubebuilder:printcolumn:name="Max down",type=string,JSONPath=`.spec.maxDown`
// +kubebuilder:printcolumn:name="Max per hour",type=integer,JSONPath=`.spec.maxPerHour`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Status",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type TeardownBudget struct {
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec selects plans and sets their limits.
	//
	// +required
	Spec TeardownBudgetSpec `json:"spec"`
	// Status shows how much of the budget is used.
	//
	// +optional
	Status TeardownBudgetStatus `json:"status,omitzero"`
}

// TeardownBudgetList is a list of budgets.
//
// +kubebuilder:object:root=true
type TeardownBudgetList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TeardownBudget `json:"items"`
}

// TeardownBudgetSpec selects plans and sets their limits.
//
// +kubebuilder:validation:XValidation:rule="has(self.maxPerHour) || has(self.maxDown)",message="set maxPerHour, maxDown or both"
type TeardownBudgetSpec struct {
	// PlanSelector selects plans in the namespace of the budget by their labels. An empty selector
	// selects all plans.
	//
	// +required
	PlanSelector metav1.LabelSelector `json:"planSelector"`
	// MaxPerHour is the maximum number of clusters that runs may delete within any hour. 0 allows
	// none.
	//
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=500
	MaxPerHour *int32 `json:"maxPerHour,omitempty"`
	// MaxDown is how many clusters of the selected plans may be down at the same time: a number, or
	// a percentage, rounded down. Clusters that are down for another reason count, too.
	//
	// +optional
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:XValidation:rule="type(self) == int ? self >= 0 && self <= 10000 : self.matches('^(100|[1-9]?[0-9])%$')",message="must be a number from 0 to 10000 or a percentage from 0% to 100%"
	MaxDown *intstr.IntOrString `json:"maxDown,omitempty"`
	// WaitFor is how long a run waits for a slot before it fails. With 0s it fails immediately. A run that has
	// begun to drain its cluster does not wait.
	//
	// +optional
	// +kubebuilder:default="1h"
	// +kubebuilder:validation:XValidation:rule="self >= duration('0s') && self <= duration('168h')",message="must be at least 0s and at most 7d"
	WaitFor *Duration `json:"waitFor,omitempty"`
}

// TeardownBudgetStatus shows how much of the budget is used.
type TeardownBudgetStatus struct {
	// Conditions include Ready.
	//
	// +optional
	// +listType=map
	// +listMapKey=type
	// +patchStrategy=merge
	// +patchMergeKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty" patchStrategy:"merge" patchMergeKey:"type"`
	// ObservedGeneration is the generation of the spec that this status is for.
	//
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// Clusters is the number of clusters of the selected plans, whether they exist or not.
	//
	// +optional
	Clusters int32 `json:"clusters"`
	// Down is how many of them do not work, or may be deleted by a run at any moment.
	//
	// +optional
	Down int32 `json:"down"`
	// Slots are the runs that use the budget. A run takes a slot before it changes its cluster.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=512
	Slots []TeardownSlot `json:"slots,omitempty"`
}

// TeardownSlot is the use of a budget by one run.
type TeardownSlot struct {
	// Run is the name of the run.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run"`
	// UID of the run.
	//
	// +required
	UID types.UID `json:"uid"`
	// Cluster that the run deletes.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Cluster string `json:"cluster"`
	// DeletedAt is when the run recorded the deletion, if known.
	//
	// +optional
	DeletedAt *metav1.MicroTime `json:"deletedAt,omitempty"`
	// Finished is true when the run has ended or was deleted.
	//
	// +optional
	Finished bool `json:"finished,omitempty"`
}
