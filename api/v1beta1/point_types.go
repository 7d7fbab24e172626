package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// PointSelector chooses a recovery point of a plan: the newest verified one that matches all fields. A
// point that was not verified is chosen only if no verified one matches.
type PointSelector struct {
	// Name of the point, as refloat get points shows it.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=25
	// +kubebuilder:validation:Pattern=`^[0-9]{8}T[0-9]{6}Z-[0-9a-f]{8}$`
	Name string `json:"name,omitempty"`
	// Commit is the hash of the point's commit, or at least its first 7 digits.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[0-9a-f]{7,40}$`
	Commit string `json:"commit,omitempty"`
	// Before excludes the points of this time and later.
	//
	// +optional
	Before *metav1.Time `json:"before,omitempty"`
	// Compromised makes a drill act as if the plan were marked as compromised since the time of before.
	//
	// +optional
	Compromised bool `json:"compromised,omitempty"`
}

// RecoveryPoint is a stored copy of the commits, charts and artifacts that a cluster was made from.
type RecoveryPoint struct {
	// Name of the recovery point in the store.
	//
	// +required
	// +kubebuilder:validation:MaxLength=25
	Name string `json:"name"`
	// Time is when the cluster was verified, or when the run started that stored a point without that.
	//
	// +optional
	Time *metav1.Time `json:"time,omitempty"`
	// Commit that the point has.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit,omitempty"`
	// Verified is true if a cluster was made from the point and matched it. Otherwise the point was stored
	// before a deletion, and has only passed the preflight.
	//
	// +optional
	Verified bool `json:"verified,omitempty"`
	// Suspect is true if the point was stored during an attack, so that it may have the attacker's commit.
	//
	// +optional
	Suspect bool `json:"suspect,omitempty"`
	// Run that stored the point.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run,omitempty"`
	// Operation of that run, if it verified the point.
	//
	// +optional
	Operation Operation `json:"operation,omitempty"`
	// Simulated is true if the cluster ran no containers.
	//
	// +optional
	Simulated bool `json:"simulated,omitempty"`
	// Data is BackedUp if the point records a last backup, Outdated if it records that writes went on after one,
	// and Restored if the verified cluster got data.
	//
	// +optional
	Data PointData `json:"data,omitempty"`
	// DeletedAt is when a run deleted the cluster that was verified, if the plan knows that.
	//
	// +optional
	DeletedAt *metav1.Time `json:"deletedAt,omitempty"`
	// FailedIn is a later run that failed at the same commit.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	FailedIn string `json:"failedIn,omitempty"`
	// Problem is why the point cannot be used. Only its name is known then.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Problem string `json:"problem,omitempty"`
}

// PointData is what a recovery point says about the data of its cluster.
//
// +kubebuilder:validation:Enum=BackedUp;Outdated;Restored
type PointData string

// These are explained at RecoveryPoint.Data.
const (
	PointBackedUp PointData = "BackedUp"
	PointOutdated PointData = "Outdated"
	PointRestored PointData = "Restored"
)

// Fallback sets what a run of a schedule or a policy does if it cannot use the current commit.
//
// +kubebuilder:validation:Enum=LastVerified;Never
type Fallback string

const (
	// FallbackLastVerified uses the last verified recovery point.
	FallbackLastVerified Fallback = "LastVerified"
	// FallbackNever lets the run fail.
	FallbackNever Fallback = "Never"
)

// SkippedCommit is the current commit of a plan, which a run could not use.
type SkippedCommit struct {
	// Commit is empty if it could not be fetched.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit,omitempty"`
	// Message says why, and names the author of the commit.
	//
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message"`
}

// CompromisedCluster is a cluster that is kept after an attack.
type CompromisedCluster struct {
	// Name of the Cluster object.
	//
	// +required
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
	// UID of the Cluster object.
	//
	// +required
	UID types.UID `json:"uid"`
}
