package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// RecoveryPlanStatus is the observed state of a plan.
type RecoveryPlanStatus struct {
	// +optional
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// LastRun is the run that finished last.
	//
	// +optional
	LastRun *LastRun `json:"lastRun,omitempty"`
	// Points are the newest recovery points in the store, the newest first. Runs can also use older ones.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Points []RecoveryPoint `json:"points,omitempty"`
	// Active is the plan whose cluster is active. It is set after the first failover.
	//
	// +optional
	Active *ActiveStatus `json:"active,omitempty"`
	// Rebuilt is the cluster that a Rebuild of the plan last created and verified.
	//
	// +optional
	Rebuilt *RebuiltCluster `json:"rebuilt,omitempty"`
	// Compromise is set while the plan is marked as compromised. It is a copy: runs decide by the ClusterRecord.
	//
	// +optional
	Compromise *Compromise `json:"compromise,omitempty"`
	// Suspended is the cluster of the plan while GitOps is suspended in it, because it was made from a recovery point.
	//
	// +optional
	Suspended *SuspendedCluster `json:"suspended,omitempty"`
	// LastDrill is the last rebuild or drill that succeeded.
	//
	// +optional
	LastDrill *LastRun `json:"lastDrill,omitempty"`
	// FailedCommit is the last commit that a rebuild or drill failed with. It is removed when a
	// later run succeeds with the same commit.
	//
	// +optional
	FailedCommit *FailedCommit `json:"failedCommit,omitempty"`
	// Infrastructure is the kind and group of the infrastructure object of the cluster. It
	// identifies the provider.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=317
	Infrastructure string `json:"infrastructure,omitempty"`
	// Check is the result of the last check.
	//
	// +optional
	Check *CheckStatus `json:"check,omitempty"`
	// Ledger lists the load balancers, volumes and other external resources of the cluster when it
	// was last read. They may be left over if the cluster dies.
	//
	// +optional
	Ledger *OutsideLedger `json:"ledger,omitempty"`
}

// FailedCommit is a commit that a rebuild or drill failed with.
type FailedCommit struct {
	// +required
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit"`
	// Digest identifies the manifests of the commit. Another commit can have the same.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=129
	Digest string `json:"digest,omitempty"`
	// Run that failed.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run"`
	// ClusterUID is the UID of the Cluster that the run created.
	//
	// +optional
	ClusterUID types.UID `json:"clusterUID,omitempty"`
	// Message of the failure.
	//
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message"`
	// +required
	FinishedAt metav1.Time `json:"finishedAt"`
}

// Has reports whether the failure is about this commit, or about the same manifests in another one.
func (f *FailedCommit) Has(commit, digest string) bool {
	return f.Commit == commit || digest != "" && f.Digest == digest
}

// IsAbout is Has for the inputs of a run. A recovery point can have the same commit with other charts or
// variables, so only its manifests count.
func (f *FailedCommit) IsAbout(pinned *PinnedInputs) bool {
	return f.Has(pinned.Commit, pinned.RebuildDigest) && (pinned.Point == nil || f.Digest == pinned.RebuildDigest)
}

// RebuiltCluster is a cluster that a Rebuild created and verified.
type RebuiltCluster struct {
	// Run that created the cluster.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run"`
	// ClusterUID is the UID of the Cluster object.
	//
	// +required
	ClusterUID types.UID `json:"clusterUID"`
	// Commit that the cluster was created from.
	//
	// +required
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit"`
	// Digest of the rendered manifests of the commit.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Digest string `json:"digest,omitempty"`
	// PlanGeneration is the generation of the plan that the run used.
	//
	// +required
	PlanGeneration int64 `json:"planGeneration"`
	// Scheduled is true if a schedule created the run.
	//
	// +optional
	Scheduled bool `json:"scheduled,omitempty"`
	// Point is the recovery point that the cluster was created from instead of Git.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=25
	Point string `json:"point,omitempty"`
	// At is when the cluster was verified.
	//
	// +required
	At metav1.Time `json:"at"`
}

// LastRun is a summary of a finished run of the plan.
type LastRun struct {
	// +required
	Name string `json:"name"`
	// UID of the run, because names can be reused.
	//
	// +optional
	UID types.UID `json:"uid,omitempty"`
	// +required
	Operation Operation `json:"operation"`
	// +required
	Result Result `json:"result"`
	// Outcome of a drill.
	//
	// +optional
	Outcome DrillOutcome `json:"outcome,omitempty"`
	// Point is the recovery point that the run used instead of Git.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=25
	Point string `json:"point,omitempty"`
	// RecoveryTime of a rebuild or drill. It is empty for other operations.
	//
	// +optional
	RecoveryTime string `json:"recoveryTime,omitempty"`
	// LostWrites is status.data.loss of the run, or "unknown". It is empty if the run restored no data.
	//
	// +optional
	LostWrites string `json:"lostWrites,omitempty"`
	// +required
	FinishedAt metav1.Time `json:"finishedAt"`
}

// ListedPoints is the limit of RecoveryPlanStatus.Points.
const ListedPoints = 32
