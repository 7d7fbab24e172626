package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// PointSelector chooses the best recovery point of a plan that matches all fields: the one that the cluster ran
// last, and otherwise the newest one of the highest rank.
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
	// Rank is the evidence that the point works. Rebuilt and Drilled mean that a rebuild or a drill made a cluster from
	// it. Ran means that a cluster in use matched it. Rendered means that it has only passed a preflight.
	//
	// +optional
	Rank PointRank `json:"rank,omitempty"`
	// Suspect is true if the point was stored during an attack, so that it may have the attacker's commit.
	//
	// +optional
	Suspect bool `json:"suspect,omitempty"`
	// Run that stored the point.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Run string `json:"run,omitempty"`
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

// PointRank is the evidence that a recovery point works.
//
// +kubebuilder:validation:Enum=Rebuilt;Drilled;Ran;Rendered
type PointRank string

// These are explained at RecoveryPoint.Rank.
const (
	RankRebuilt  PointRank = "Rebuilt"
	RankDrilled  PointRank = "Drilled"
	RankRan      PointRank = "Ran"
	RankRendered PointRank = "Rendered"
)

// Verified reports whether a cluster has matched the point before any attack.
func (p RecoveryPoint) Verified() bool { return p.Rank != "" && p.Rank != RankRendered && !p.Suspect }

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

// Fallback sets what a run does if it cannot use the current commit.
//
// +kubebuilder:validation:Enum=LastVerified;Never
type Fallback string

const (
	// FallbackLastVerified uses the best recovery point that has not just failed.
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
