package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Result is the result of a finished run.
//
// +kubebuilder:validation:MaxLength=32
type Result string

const (
	// ResultSucceeded means that the run completed and was verified.
	ResultSucceeded Result = "Succeeded"
	// ResultFailed means that the run failed. The Succeeded condition has the reason.
	ResultFailed Result = "Failed"
	// ResultInterrupted replaces ResultFailed in the status of a plan if a user, a policy or another run ended the run.
	ResultInterrupted Result = "Interrupted"
)

// RecoveryRunStatus is the record of a run. A restarted controller continues the run from it.
type RecoveryRunStatus struct {
	// Conditions include Succeeded, which is the result of the run.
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
	// Phase is a summary for users.
	//
	// +optional
	Phase RunPhase `json:"phase,omitempty"`
	// Epoch counts the controller processes that took over this run. A process that finds a higher
	// epoch than its own stops working on the run.
	//
	// +optional
	Epoch int64 `json:"epoch,omitempty"`
	// StartedAt is when the run got the lock of its cluster.
	//
	// +optional
	StartedAt *metav1.MicroTime `json:"startedAt,omitempty"`
	// FinishedAt is when the run ended.
	//
	// +optional
	FinishedAt *metav1.MicroTime `json:"finishedAt,omitempty"`
	// RecoveredAt is when the cluster was verified. The recovery time ends here. For a failover
	// with switch hooks, it ends with the phase Switch.
	//
	// +optional
	RecoveredAt *metav1.MicroTime `json:"recoveredAt,omitempty"`
	// DownSince is the first failed probe of the outage that the run ends, if a FailoverPolicy saw one.
	//
	// +optional
	DownSince *metav1.MicroTime `json:"downSince,omitempty"`
	// Pinned are the inputs of the run. Later changes in Git or in the plan do not affect them.
	//
	// +optional
	Pinned *PinnedInputs `json:"pinned,omitempty"`
	// Previous is the cluster that the run deletes, if there was one.
	//
	// +optional
	Previous *Incarnation `json:"previous,omitempty"`
	// Deletion is about the previous cluster. In a drill, which has none, it is about the target.
	//
	// +optional
	Deletion DeletionRecord `json:"deletion,omitzero"`
	// Compromised is the cluster that the run isolates and replaces, but does not delete.
	//
	// +optional
	Compromised *CompromisedCluster `json:"compromised,omitempty"`
	// GitOpsOwners would recreate the cluster, so the run suspends them while it is deleted.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	GitOpsOwners []GitOpsOwner `json:"gitOpsOwners,omitempty"`
	// Calls lists the calls of hooks and hubs, in order.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=48
	Calls []CallRecord `json:"calls,omitempty"`
	// Retried is the failed run that this run continues, or repeats from a recovery point.
	//
	// +optional
	Retried *RetriedRun `json:"retried,omitempty"`
	// Consequences say what the run deletes, what takes over, what happens to each volume, and how much is lost. The
	// preflight writes them if the run needs approval.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=4096
	Consequences []string `json:"consequences,omitempty"`
	// Approval that the run needs, if its plan requires one.
	//
	// +optional
	Approval *ApprovalRecord `json:"approval,omitempty"`
	// OverriddenHolds names the holds that were in force when the run deleted the cluster. The report has their reasons.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=253
	OverriddenHolds []string `json:"overriddenHolds,omitempty"`
	// Blockers that the run ignored.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Blockers []Finding `json:"blockers,omitempty"`
	// Target is the cluster that the run creates.
	//
	// +optional
	Target *Incarnation `json:"target,omitempty"`
	// Failover is the record of a Failover or Failback.
	//
	// +optional
	Failover *FailoverRecord `json:"failover,omitempty"`
	// Phases that the run has started, in order.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Phases []PhaseRecord `json:"phases,omitempty"`
	// Progress of the current phase.
	//
	// +optional
	Progress *Progress `json:"progress,omitempty"`
	// Waiting is what the run is waiting for now.
	//
	// +optional
	Waiting *Waiting `json:"waiting,omitempty"`
	// Failure is why the run fails. A drill records it before it deletes its cluster, so that the
	// result survives a restart.
	//
	// +optional
	Failure *Failure `json:"failure,omitempty"`
	// FallbackCause says why the commit did not come up, if the run is repeated from a recovery point.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	FallbackCause string `json:"fallbackCause,omitempty"`
	// Verification is the summary of the comparison with the rendering. The report has the details.
	//
	// +optional
	Verification *VerificationSummary `json:"verification,omitempty"`
	// Loss says whether and when the previous cluster was checked for losses. The report lists them.
	//
	// +optional
	Loss *LossSummary `json:"loss,omitempty"`
	// Data summarizes the last backup that the run took, and later what it restored. The report lists each backup.
	//
	// +optional
	Data *DataRecord `json:"data,omitempty"`
	// ReportBytes is the size of the final report, which is in the ConfigMap NAME-report. It is not set without one.
	//
	// +optional
	ReportBytes int64 `json:"reportBytes,omitempty"`
}

// FallbackDue returns the commit that the repetition of a run has to skip; nil if the run is not to be repeated.
func (s *RecoveryRunStatus) FallbackDue() *SkippedCommit {
	if s.FallbackCause == "" || s.Pinned == nil {
		return nil
	}
	return &SkippedCommit{Commit: s.Pinned.Commit, Message: s.FallbackCause}
}
