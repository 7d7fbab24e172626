package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RestoreRule sets when a new cluster may start without data.
//
// +kubebuilder:validation:Enum=IfBackedUp;Always
type RestoreRule string

const (
	// RestoreIfBackedUp lets the first cluster of a name start empty if it finds no backup.
	RestoreIfBackedUp RestoreRule = "IfBackedUp"
	// RestoreAlways fails every run that finds no backup.
	RestoreAlways RestoreRule = "Always"
)

// DataPolicy makes runs back up and restore data with the tools that are in the repository.
type DataPolicy struct {
	// Restore is IfBackedUp (the first cluster starts empty if it finds no backup) or Always (the data
	// comes from a cluster that this management cluster does not know).
	//
	// +optional
	// +kubebuilder:default=IfBackedUp
	Restore RestoreRule `json:"restore,omitempty"`
	// Timeout for the last backup, and again for the restore.
	//
	// +optional
	// +kubebuilder:default="1h"
	// +kubebuilder:validation:XValidation:rule="duration(self) > duration('0s') && duration(self) <= duration('168h')",message="must be longer than 0s and at most 168h"
	Timeout metav1.Duration `json:"timeout,omitzero"`
}

// DataRecord describes the backups that a run took or restored.
type DataRecord struct {
	// Summary says in one sentence what was done, and what was not checked.
	//
	// +required
	// +kubebuilder:validation:MaxLength=4096
	Summary string `json:"summary"`
	// StoppedAt is when writes to the data stopped: before the last backup, at the start of the outage, or
	// else at the start of the run.
	//
	// +optional
	StoppedAt *metav1.Time `json:"stoppedAt,omitempty"`
	// Restored is true if the new cluster has the data of Backups.
	//
	// +optional
	Restored bool `json:"restored,omitempty"`
	// Loss is the measured recovery point: the largest loss of all restored backups. It is not set if one of
	// them is unknown.
	//
	// +optional
	Loss *metav1.Duration `json:"loss,omitempty"`
	// Backups that the run took or chose to restore.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1024
	Backups []DataBackup `json:"backups,omitempty"`
	// Proofs are what Jobs of the repository printed about the data.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Proofs []DataProof `json:"proofs,omitempty"`
}

// DataBackup is one backup of one tool.
type DataBackup struct {
	// Source is the object of the repository that configures the backup, such as a Velero Schedule.
	//
	// +required
	Source string `json:"source"`
	// Name of the backup. It is empty if the tool restored its newest data without naming it.
	//
	// +optional
	Name string `json:"name,omitempty"`
	// Time is when the backup started. It does not contain later writes.
	//
	// +optional
	Time *metav1.Time `json:"time,omitempty"`
	// Expires is when the tool deletes the backup.
	//
	// +optional
	Expires *metav1.Time `json:"expires,omitempty"`
	// Volumes are the claims, or the database, as NAMESPACE/NAME.
	//
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1024
	Volumes []string `json:"volumes"`
	// Loss is the time whose writes are missing from these volumes after the restore.
	//
	// +optional
	Loss *metav1.Duration `json:"loss,omitempty"`
	// Saved is JSON with what the next cluster needs to find the data, such as the handles of snapshots.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=262144
	Saved string `json:"saved,omitempty"`
}

// DataProof has the facts that a Job of the repository printed about the data.
type DataProof struct {
	// Name is NAMESPACE/NAME of the CronJob.
	//
	// +required
	Name string `json:"name"`
	// Before are the facts before the last backup.
	//
	// +optional
	Before map[string]string `json:"before,omitempty"`
	// After are the facts after the restore.
	//
	// +optional
	After map[string]string `json:"after,omitempty"`
}
