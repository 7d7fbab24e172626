package v1beta1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// CallStep is what a run asks of a hook or a hub.
//
// +kubebuilder:validation:Enum=Fence;Switch;Detach;Reattach;Announce;Register
type CallStep string

const (
	// CallFence asks a hook to stop the old cluster.
	CallFence CallStep = "Fence"
	// CallSwitch asks a hook to send users to the new cluster.
	CallSwitch CallStep = "Switch"
	// CallDetach pauses the registration on a hub before the cluster is drained and deleted.
	CallDetach CallStep = "Detach"
	// CallReattach undoes CallDetach if the cluster is not deleted.
	CallReattach CallStep = "Reattach"
	// CallAnnounce tells a hub about the new cluster before its workloads are applied.
	CallAnnounce CallStep = "Announce"
	// CallRegister points a hub to the new cluster.
	CallRegister CallStep = "Register"
)

// OnHub reports whether the step is for a hub, and not for a hook of spec.failover.
func (s CallStep) OnHub() bool { return s != CallFence && s != CallSwitch }

// CallOutcome is how a call ended.
//
// +kubebuilder:validation:Enum=Done;Refused;TimedOut
type CallOutcome string

const (
	// CallDone means that the call succeeded.
	CallDone CallOutcome = "Done"
	// CallRefused means that the plan or the receiver has to be fixed.
	CallRefused CallOutcome = "Refused"
	// CallTimedOut means that a hub did not complete the step within its timeout.
	CallTimedOut CallOutcome = "TimedOut"
)

// CallRecord is one call of a hook or a hub, with all its attempts.
type CallRecord struct {
	// Step is Fence or Switch for a hook of spec.failover, and Detach, Reattach, Announce or Register for a hub.
	//
	// +required
	Step CallStep `json:"step"`
	// Name of the hub or the hook. A hook is named fence or switch-NAME. The last attempt of a fence that a user
	// waived is named fence-again.
	//
	// +required
	// +kubebuilder:validation:MaxLength=80
	Name string `json:"name"`
	// StartedAt is recorded before the first attempt.
	//
	// +required
	StartedAt metav1.MicroTime `json:"startedAt"`
	// Outcome is Done, Refused or TimedOut. It is empty while the call is in progress, and if the run stopped
	// waiting for it. The call may have taken effect then.
	//
	// +optional
	Outcome CallOutcome `json:"outcome,omitempty"`
	// Message is the answer, such as 204 No Content, or the last error.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// Warning is what needs attention although the call succeeded, such as violated policies.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Warning string `json:"warning,omitempty"`
}
