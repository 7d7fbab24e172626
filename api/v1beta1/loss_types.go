package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Disposable says what may be lost with a cluster although it is not in the repository.
//
// +kubebuilder:validation:Enum=Objects;ObjectsAndVolumes
type Disposable string

const (
	// DisposableObjects allows the loss of objects and manual changes. The data of volumes stays protected.
	DisposableObjects Disposable = "Objects"
	// DisposableObjectsAndVolumes also allows the loss of the data of all volumes.
	DisposableObjectsAndVolumes Disposable = "ObjectsAndVolumes"
)

// SnapshotContent says what the snapshot of a cluster contains.
//
// +kubebuilder:validation:Enum=Full;WithoutSecrets
type SnapshotContent string

// SnapshotWithoutSecrets leaves the objects of kind Secret out.
const SnapshotWithoutSecrets SnapshotContent = "WithoutSecrets"

// UnreachableRule sets what a run does if the cluster does not answer, so the losses are unknown.
//
// +kubebuilder:validation:Enum=Refuse;AllowRebuild
type UnreachableRule string

const (
	// UnreachableRefuse fails the run, because data that Refloat cannot see may be lost.
	UnreachableRefuse UnreachableRule = "Refuse"
	// UnreachableAllowRebuild allows a Rebuild to delete a cluster that has not answered for a
	// minute. A Teardown still fails.
	UnreachableAllowRebuild UnreachableRule = "AllowRebuild"
)

// LossPolicy sets which data and objects may be lost with the cluster. For drills, only waivers of
// leftovers apply.
type LossPolicy struct {
	// Unreachable applies to clusters that do not answer, unless their objects and volumes are disposable. It is Refuse,
	// or AllowRebuild (a Rebuild may delete a cluster that has not answered for a minute).
	//
	// +optional
	// +kubebuilder:default=Refuse
	Unreachable UnreachableRule `json:"unreachable,omitempty"`
	// Waivers list what may be lost with the cluster, and leftovers of earlier clusters that no
	// longer block a rebuild.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Waivers []LossWaiver `json:"waivers,omitempty"`
}

// LossWaiver accepts the loss of objects, or one leftover, until a given time.
//
// +kubebuilder:validation:XValidation:rule="has(self.object) != has(self.leftover)",message="set either object or leftover"
type LossWaiver struct {
	// Object selects objects that may be lost. To waive data, set the kind: PersistentVolumeClaim
	// or PersistentVolume for volumes, Deployment or StatefulSet for data that their pods keep on
	// nodes, and the kind of the custom resource for a database or another external resource.
	//
	// +optional
	Object ObjectPattern `json:"object,omitzero"`
	// Leftover is the ID of an external resource that an earlier cluster left, as in
	// status.deletion.drain.left of a run. It no longer blocks a rebuild or a drill.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Leftover string `json:"leftover,omitempty"`
	// Reason for the waiver, for other users and reports.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason"`
	// Until is when the waiver expires.
	//
	// +required
	Until metav1.Time `json:"until"`
}

// LossSummary says whether and when the cluster was checked for losses. The report lists them.
type LossSummary struct {
	// At is when the cluster was read, or when a repeated check ended.
	//
	// +optional
	At *metav1.Time `json:"at,omitempty"`
	// Unreadable is why the cluster could not be read. It is empty if it was read.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Unreadable string `json:"unreadable,omitempty"`
	// Going is true if that did not matter because the Cluster was already being deleted. If it
	// still exists later, Refloat checks it again.
	//
	// +optional
	Going bool `json:"going,omitempty"`
}
