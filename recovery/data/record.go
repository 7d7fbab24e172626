package data

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Record describes the backups that a run took or restored.
type Record struct {
	v1beta1.DataRecord
	// StoppedAt is when writes to the data stopped: before the last backup, at the start of the outage, or
	// else at the start of the run.
	StoppedAt *metav1.Time `json:"stoppedAt,omitempty"`
	// Backups that the run took or chose to restore.
	Backups []Backup `json:"backups,omitempty"`
	// Unrestored becomes Memory.Unrestored. Only the copy of the record in the cluster has it.
	Unrestored []Backup `json:"unrestored,omitempty"`
	// Proofs are what Jobs of the repository printed about the data.
	Proofs []Proof `json:"proofs,omitempty"`
}

// Status returns the part of a record that the status of a run has; nil for nil.
func (r *Record) Status() *v1beta1.DataRecord {
	if r == nil {
		return nil
	}
	return new(r.DataRecord)
}

// Backup is one backup of one tool.
type Backup struct {
	// Source is the object of the repository that configures the backup, such as a Velero Schedule.
	Source string `json:"source"`
	// Name of the backup. It is empty if the tool restored its newest data without naming it.
	Name string `json:"name,omitempty"`
	// Time is when the backup started. It does not contain later writes.
	Time *metav1.Time `json:"time,omitempty"`
	// Expires is when the tool deletes the backup.
	Expires *metav1.Time `json:"expires,omitempty"`
	// Volumes are the claims, or the database, as NAMESPACE/NAME.
	Volumes []string `json:"volumes"`
	// LostWrites is the time whose writes are missing from these volumes after the restore.
	LostWrites *metav1.Duration `json:"lostWrites,omitempty"`
	// Saved is JSON with what the next cluster needs to find the data, such as the handles of snapshots.
	Saved string `json:"saved,omitempty"`
}

// Proof has the facts that a Job of the repository printed about the data.
type Proof struct {
	// Name is NAMESPACE/NAME of the CronJob.
	Name string `json:"name"`
	// Before are the facts before the last backup.
	Before map[string]string `json:"before,omitempty"`
	// After are the facts after the restore.
	After map[string]string `json:"after,omitempty"`
}
