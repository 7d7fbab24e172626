package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// FailoverPolicy watches the cluster of a plan. When the cluster is dead, it creates a run that a
// user approves, or one that starts at once. It does not act while another run or Cluster API works
// on the cluster, or while many clusters look dead, because then the fault is probably in the
// network or the management cluster.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=fpol,path=failoverpolicies,singular=failoverpolicy,categories=dr
// +kubebuilder:printcolumn:name="Plan",type=string,JSONPath=`.spec.planRef.name`
// +kubebuilder:printcolumn:name="Mode",type=string,JSONPath=`.spec.mode`
// +kubebuilder:printcolumn:name="Healthy",type=string,JSONPath=`.status.conditions[?(@.type=="ClusterHealthy")].status`
// +kubebuilder:printcolumn:name="Armed",type=string,JSONPath=`.status.conditions[?(@.type=="Armed")].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=="Armed")].reason`
// +kubebuilder:printcolumn:name="Run",type=string,JSONPath=`.status.outages[0].run`
// +kubebuilder:printcolumn:name="Signals",type=string,JSONPath=`.status.conditions[?(@.type=="ClusterHealthy")].message`
// +kubebuilder:printcolumn:name="Status",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type FailoverPolicy struct {
	metav1.TypeMeta `json:",inline"`
	// Standard object metadata.
	//
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec sets when a cluster counts as dead and what Refloat does then.
	//
	// +required
	Spec FailoverPolicySpec `json:"spec"`
	// Status is the observed state of a policy.
	//
	// +optional
	Status FailoverPolicyStatus `json:"status,omitzero"`
}

// FailoverPolicyList is a list of policies.
//
// +kubebuilder:object:root=true
type FailoverPolicyList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []FailoverPolicy `json:"items"`
}

// PolicyMode sets whether runs of a policy need approval.
//
// +kubebuilder:validation:Enum=Propose;Automatic
type PolicyMode string

const (
	// FailoverPropose creates runs that wait for a user's approval.
	FailoverPropose PolicyMode = "Propose"
	// FailoverAutomatic creates runs that start without approval.
	FailoverAutomatic PolicyMode = "Automatic"
)

// FailoverPolicySpec sets when a cluster counts as dead and what Refloat does then.
//
// +kubebuilder:validation:XValidation:rule="!has(self.standbyRef) || self.standbyRef.name != self.planRef.name",message="standbyRef and planRef must be different plans"
type FailoverPolicySpec struct {
	// PlanRef names a plan in the same namespace. The policy watches its cluster. If a plan has
	// several policies, only the oldest one acts.
	//
	// +required
	PlanRef PlanReference `json:"planRef"`
	// Mode is Propose (a user must approve each run) or Automatic (runs start without approval).
	//
	// +optional
	// +kubebuilder:default=Propose
	Mode PolicyMode `json:"mode,omitempty"`
	// Suspend stops all checks and new runs of the policy.
	//
	// +optional
	Suspend bool `json:"suspend,omitempty"`
	// Unhealthy sets when the cluster counts as dead.
	//
	// +optional
	// +kubebuilder:default={}
	Unhealthy UnhealthyRule `json:"unhealthy,omitzero"`
	// MaxUnhealthyClusters is how many of all watched clusters may look dead: a number, or a
	// percentage, rounded down. One cluster may always look dead. With more, the breaker stops the policy,
	// because a fault in the network or the management cluster is more likely.
	//
	// +optional
	// +kubebuilder:default="30%"
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:XValidation:rule="type(self) == int ? int(self) >= 1 && int(self) <= 10000 : string(self).matches('^([0-9]|[1-9][0-9]|100)%$')",message="must be a number of at least 1, or 0% to 100%"
	MaxUnhealthyClusters *intstr.IntOrString `json:"maxUnhealthyClusters,omitempty"`
	// StandbyRef names the plan whose cluster takes over in a failover. Without it, the policy rebuilds the dead cluster.
	//
	// +optional
	StandbyRef *PlanReference `json:"standbyRef,omitempty"`
	// Cooldown is the minimum time between two runs of the policy. After a run that was withdrawn
	// before it changed anything, it is at most five minutes.
	//
	// +optional
	// +kubebuilder:default="1h"
	// +kubebuilder:validation:XValidation:rule="self >= duration('0s') && self <= duration('168h')",message="must be at least 0s and at most 7d"
	Cooldown *Duration `json:"cooldown,omitempty"`
	// MaxAttempts is the maximum number of runs for one outage.
	//
	// +optional
	// +kubebuilder:default=2
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10
	MaxAttempts int32 `json:"maxAttempts,omitempty"`
}

// UnhealthyRule sets when a cluster counts as dead.
//
// +kubebuilder:validation:XValidation:rule="!has(self.quorum) || !has(self.signals) || self.quorum <= size(self.signals)",message="quorum must not be greater than the number of signals"
// +kubebuilder:validation:XValidation:rule="!has(self.signals) || !has(self.__for__) || self.signals.all(s, has(s.condition) || !has(s.interval) || s.interval <= self.__for__)",message="the interval of a signal must not be longer than for, because the signal must fail more than once in that time"
// +kubebuilder:validation:XValidation:rule="!has(self.quorum) || has(self.signals) || self.quorum == 1",message="quorum must be 1 without signals, because Refloat then only checks the API server"
type UnhealthyRule struct {
	// For is how long the signals must fail without interruption.
	//
	// +optional
	// +kubebuilder:default="12s"
	// +kubebuilder:validation:XValidation:rule="self >= duration('1s') && self <= duration('24h')",message="must be at least 1s and at most 24h"
	For *Duration `json:"for,omitempty"`
	// RecoverFor is how long fewer signals must fail before the outage is over.
	//
	// +optional
	// +kubebuilder:default="30s"
	// +kubebuilder:validation:XValidation:rule="self >= duration('1s') && self <= duration('24h')",message="must be at least 1s and at most 24h"
	RecoverFor *Duration `json:"recoverFor,omitempty"`
	// Quorum is how many signals must fail at the same time. The default is all of them.
	//
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=16
	Quorum int32 `json:"quorum,omitempty"`
	// Signals are the health checks. The default is one check of the API server.
	//
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Signals []Signal `json:"signals,omitempty"`
}

// Conditions of a policy, in addition to Ready.
const (
	// ConditionClusterHealthy is False while the cluster counts as dead, and Unknown while Refloat
	// knows nothing about it.
	ConditionClusterHealthy = "ClusterHealthy"
	// ConditionArmed is True if an outage would lead to a run. Otherwise, its reason is what
	// prevents the run.
	ConditionArmed = "Armed"
)
