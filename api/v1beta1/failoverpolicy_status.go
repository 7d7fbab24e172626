package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// SignalState is the result of a signal.
//
// +kubebuilder:validation:Enum=Healthy;Failing;Silent;Unknown
type SignalState string

const (
	// SignalHealthy means that the cluster works.
	SignalHealthy SignalState = "Healthy"
	// SignalFailing means that the cluster looks dead.
	SignalFailing SignalState = "Failing"
	// SignalSilent means that there is no answer, but not yet for long enough to fail.
	SignalSilent SignalState = "Silent"
	// SignalUnknown means that the signal has no result.
	SignalUnknown SignalState = "Unknown"
)

// FailoverPolicyStatus is the observed state of a policy.
type FailoverPolicyStatus struct {
	// Conditions include ClusterHealthy and Armed.
	//
	// +optional
	// +listType=map
	// +listMapKey=type
	// +patchStrategy=merge
	// +patchMergeKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty" patchStrategy:"merge" patchMergeKey:"type"`
	// ObservedGeneration is the generation of the spec that this status is for.
	//
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// Signals is the result of each signal when one of them last changed.
	//
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Signals []SignalStatus `json:"signals,omitempty"`
	// Cluster is the watched cluster while it is expected to be up. Refloat reports an outage if it disappears,
	// and continues to watch it if its management cluster does not answer.
	//
	// +optional
	Cluster *WatchedCluster `json:"cluster,omitempty"`
	// Outages are the last outages, newest first. Only the first can be unresolved. The others are kept so that a
	// receiver that was down can be told about them.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Outages []Outage `json:"outages,omitempty"`
	// LastRequestedAt is when the policy last created a run.
	//
	// +optional
	LastRequestedAt *metav1.MicroTime `json:"lastRequestedAt,omitempty"`
}

// LastOutage returns the current outage, or the last one; nil if there was none.
func (s *FailoverPolicyStatus) LastOutage() *Outage {
	if len(s.Outages) == 0 {
		return nil
	}
	return &s.Outages[0]
}

// WatchedCluster identifies a cluster and its API server.
type WatchedCluster struct {
	// Name of the Cluster object.
	//
	// +required
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
	// UID of the Cluster object.
	//
	// +required
	UID types.UID `json:"uid"`
	// Endpoint of the API server, as host:port.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=300
	Endpoint string `json:"endpoint,omitempty"`
}

// SignalStatus is the result of one signal.
type SignalStatus struct {
	// Name of the signal.
	//
	// +required
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
	// State is Healthy, Failing, Silent or Unknown.
	//
	// +required
	State SignalState `json:"state"`
	// Since is when the signal changed to this state.
	//
	// +required
	Since metav1.MicroTime `json:"since"`
	// Message says what the last probe found.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
}

// Outage is an outage of a cluster.
type Outage struct {
	// Plan is the plan of the dead cluster: that of the policy, or the standby that was active for it.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Plan string `json:"plan,omitempty"`
	// ClusterUID is the UID of the dead Cluster.
	//
	// +required
	ClusterUID types.UID `json:"clusterUID"`
	// Since is when enough signals started to fail.
	//
	// +required
	Since metav1.MicroTime `json:"since"`
	// ConfirmedAt is when they had failed for long enough.
	//
	// +required
	ConfirmedAt metav1.MicroTime `json:"confirmedAt"`
	// OverAt is when the cluster had worked again for long enough, or no longer existed.
	//
	// +optional
	OverAt *metav1.MicroTime `json:"overAt,omitempty"`
	// ResolvedAt is when users had a cluster again, or when the policy stopped waiting for that.
	//
	// +optional
	ResolvedAt *metav1.MicroTime `json:"resolvedAt,omitempty"`
	// Resolution says how the outage ended.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Resolution string `json:"resolution,omitempty"`
	// Attempts is the number of runs that the policy created for this outage.
	//
	// +optional
	Attempts int32 `json:"attempts,omitempty"`
	// Run is the last run that the policy created.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run,omitempty"`
	// Result is how that run ended. It is empty until then. Only after Failed does the policy make another attempt.
	//
	// +optional
	Result AttemptResult `json:"result,omitempty"`
	// Untouched is true if that run or the outage ended before the run changed anything.
	//
	// +optional
	Untouched bool `json:"untouched,omitempty"`
}

// AttemptResult is how the run of a policy ended.
//
// +kubebuilder:validation:Enum=Succeeded;Failed;Cancelled
type AttemptResult string

// How the run of a policy can end. One that a user rejected or deleted is cancelled.
const (
	AttemptSucceeded AttemptResult = "Succeeded"
	AttemptFailed    AttemptResult = "Failed"
	AttemptCancelled AttemptResult = "Cancelled"
)

// Proposal is the reason why a policy created a run.
type Proposal struct {
	// Name of the policy, in the namespace of the run.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// UID of the policy.
	//
	// +required
	UID types.UID `json:"uid"`
	// OutageSince is when the outage started. If it ends early, so does the run.
	//
	// +required
	OutageSince metav1.MicroTime `json:"outageSince"`
	// NeedsApproval makes the run wait for approval, even if the plan does not require it.
	//
	// +optional
	NeedsApproval bool `json:"needsApproval,omitempty"`
	// Evidence tells the approver what each signal found.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=1024
	Evidence []string `json:"evidence,omitempty"`
}
