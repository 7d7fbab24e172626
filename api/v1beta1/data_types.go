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
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('168h')",message="must be longer than 0s and at most 7d"
	Timeout Duration `json:"timeout,omitzero"`
}

// DataRecord summarizes the backups that a run took or restored.
type DataRecord struct {
	// Summary says in one sentence what was done, and what was not checked.
	//
	// +required
	// +kubebuilder:validation:MaxLength=4096
	Summary string `json:"summary"`
	// Restored is true if the new cluster has the data of the backups.
	//
	// +optional
	Restored bool `json:"restored,omitempty"`
	// LostWrites is the measured RPO: the longest time whose writes a restored backup lacks. It is not set if
	// that is unknown for one of them.
	//
	// +optional
	LostWrites *metav1.Duration `json:"lostWrites,omitempty"`
}
