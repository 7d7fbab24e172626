package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RecoveryPlanStatus is the observed state of a plan.
type RecoveryPlanStatus struct {
	// Conditions include Ready and Recoverable. Runs set the first and checks the second, so each has its own
	// observedGeneration.
	//
	// +optional
	// +listType=map
	// +listMapKey=type
	// +patchStrategy=merge
	// +patchMergeKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty" patchStrategy:"merge" patchMergeKey:"type"`
	// LastRuns starts with the run that finished last. If that one does not prove the plan, the last one that does follows.
	// Between them is the last drill, if it failed.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=3
	LastRuns []LastRun `json:"lastRuns,omitempty"`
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
	// Compromise is set while the plan is marked as compromised. It is a copy from the ClusterRecord, and stays if that
	// loses the mark.
	//
	// +optional
	Compromise *Compromise `json:"compromise,omitempty"`
	// Check is the result of the last check.
	//
	// +optional
	Check *CheckStatus `json:"check,omitempty"`
}

// FailedOverTo returns the plan whose cluster is active in place of this plan's own; empty if there is none.
func (p *RecoveryPlan) FailedOverTo() string {
	if a := p.Status.Active; a != nil && a.Plan != p.Name {
		return a.Plan
	}
	return ""
}

// LastRun returns the run that finished last; nil if there was none.
func (s *RecoveryPlanStatus) LastRun() *LastRun {
	if len(s.LastRuns) == 0 {
		return nil
	}
	return &s.LastRuns[0]
}

// LastProof returns the last run that proves the plan; nil if there was none.
func (s *RecoveryPlanStatus) LastProof() *LastRun {
	for i := range s.LastRuns {
		if s.LastRuns[i].Proves {
			return &s.LastRuns[i]
		}
	}
	return nil
}

// LastTest returns the last run that proves the plan, or a later drill that failed; nil if there was neither.
func (s *RecoveryPlanStatus) LastTest() *LastRun {
	for i, run := range s.LastRuns {
		if run.Proves || run.Operation == OperationDrill && run.Result != ResultInterrupted {
			return &s.LastRuns[i]
		}
	}
	return nil
}

// AddMark copies the mark of an attack from a record, unless the status has one that distrusts more. Only a user removes
// a mark, so a record that was deleted, edited or restored from an older backup must not.
func (s *RecoveryPlanStatus) AddMark(mark *Compromise) {
	if mark == nil {
		return
	}
	if s.Compromise == nil || !s.Compromise.Since.Before(&mark.Since) {
		s.Compromise = mark
	}
}

// LastRun is a summary of a finished run of the plan.
type LastRun struct {
	// Name of the run.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// Operation of the run.
	//
	// +required
	Operation Operation `json:"operation"`
	// Result is Succeeded, Failed, Refused or Interrupted.
	//
	// +required
	Result Result `json:"result"`
	// Proves is true if the run succeeded and verified a cluster of this plan. A failover proves the plan that took over.
	//
	// +optional
	Proves bool `json:"proves,omitempty"`
	// Point is the recovery point that the run used instead of Git.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=25
	Point string `json:"point,omitempty"`
	// RecoveryTime is how long the run took to recover the cluster, if it did.
	//
	// +optional
	RecoveryTime metav1.Duration `json:"recoveryTime,omitzero"`
	// Restored is true if the run restored data.
	//
	// +optional
	Restored bool `json:"restored,omitempty"`
	// LostWrites is the measured RPO of that restore. It is not set if that is unknown.
	//
	// +optional
	LostWrites *metav1.Duration `json:"lostWrites,omitempty"`
	// FinishedAt is when the run ended.
	//
	// +required
	FinishedAt metav1.Time `json:"finishedAt"`
}

// Data returns what the summary has of status.data of the run.
func (r *LastRun) Data() *DataRecord {
	return &DataRecord{Restored: r.Restored, LostWrites: r.LostWrites}
}

// ListedPoints is the limit of RecoveryPlanStatus.Points.
const ListedPoints = 32
