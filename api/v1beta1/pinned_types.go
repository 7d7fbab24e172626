package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// PinnedInputs are the inputs of a run, fixed in its preflight.
type PinnedInputs struct {
	// Commit is the full hash.
	//
	// +required
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit"`
	// Author is the name in the commit. Git does not check it.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Author string `json:"author,omitempty"`
	// Ref that pointed to the commit. The report says where the commit came from, and who signed it.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Ref string `json:"ref,omitempty"`
	// Point names the recovery point that the commit, the charts and the paths of the plan come from. The
	// condition FromRecoveryPoint says why.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=25
	Point string `json:"point,omitempty"`
	// CompromisedSince is the time from which the run trusts neither Git nor the earlier cluster.
	//
	// +optional
	CompromisedSince *metav1.Time `json:"compromisedSince,omitempty"`
	// OldCAFingerprint is the SHA-256 of the CA certificate of the previous or compromised cluster. It is set if the new
	// cluster must get another one.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	OldCAFingerprint string `json:"oldCAFingerprint,omitempty"`
	// Suspension is set if GitOps is suspended in the cluster of the run.
	//
	// +optional
	Suspension *GitOpsSuspension `json:"suspension,omitempty"`
	// FallbackFrom is the first phase whose failure a recovery point could avoid: Provision if that point has other
	// Cluster API manifests, and otherwise Waves. It is empty if no run follows a failure.
	//
	// +optional
	FallbackFrom Phase `json:"fallbackFrom,omitempty"`
	// OtherServers are the private addresses of other clusters' API servers, to which the pods of a drill cannot connect.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=64
	OtherServers []string `json:"otherServers,omitempty"`
	// Borrowed names an existing cloud resource that the provider changes for a drill and does not restore.
	//
	// +optional
	Borrowed string `json:"borrowed,omitempty"`
	// RenderDigest is the SHA-256 of the rendered workloads.
	//
	// +required
	// +kubebuilder:validation:MaxLength=64
	RenderDigest string `json:"renderDigest"`
	// ClusterDigest is the SHA-256 of the rendered Cluster API manifests.
	//
	// +required
	// +kubebuilder:validation:MaxLength=64
	ClusterDigest string `json:"clusterDigest"`
	// RebuildDigest is the SHA-256 of the manifests that a rebuild would use. It is the same for a drill
	// and a rebuild of the same manifests.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	RebuildDigest string `json:"rebuildDigest,omitempty"`
	// FrozenSecret is the name of a Secret with random values that charts generated, such as
	// passwords. With it, they stay the same after a restart. It is empty if there are none.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=253
	FrozenSecret string `json:"frozenSecret,omitempty"`
	// Sources are the charts, other Git repositories and OCI artifacts that were fetched. After a restart, the
	// run uses the same revisions. Remote files of kustomizations are listed, but downloaded again.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=384
	Sources []PinnedSource `json:"sources,omitempty"`
	// Objects is the number of rendered objects.
	//
	// +required
	Objects int32 `json:"objects"`
	// Waves is the number of waves of the workloads.
	//
	// +required
	Waves int32 `json:"waves"`
	// PlanUID is the UID of the plan that was copied.
	//
	// +required
	PlanUID types.UID `json:"planUID"`
	// PlanGeneration is the generation of the plan that was copied.
	//
	// +required
	PlanGeneration int64 `json:"planGeneration"`
	// PlanAuthors cannot approve the run. The first last changed spec.teardown of the plan whose cluster the run
	// deletes. The others changed that plan before a restore of the management cluster.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=17
	// +kubebuilder:validation:items:MaxLength=1024
	PlanAuthors []string `json:"planAuthors,omitempty"`
	// PromotedBy is the user who last changed the promoted commit of the plan whose cluster the run
	// deletes, if recorded. This user cannot approve the run.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	PromotedBy string `json:"promotedBy,omitempty"`
	// Unpromoted is why no recovery point proves the commit of a plan with spec.source.promotedFrom.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Unpromoted string `json:"unpromoted,omitempty"`
	// Plan is a copy of the spec of the plan. The run uses it until it ends.
	//
	// +required
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	Plan RecoveryPlanSpec `json:"plan"`
	// FromPlan is a copy of the spec of the plan that a failover leaves, also if a drill only rehearses that. Its
	// teardown rules apply to the fence. Its field failover is that of the primary plan.
	//
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	FromPlan RecoveryPlanSpec `json:"fromPlan,omitzero"`
	// ManagementUID is the UID of the kube-system namespace of the other management cluster. It is
	// empty if the plan has none.
	//
	// +optional
	ManagementUID types.UID `json:"managementUID,omitempty"`
}

// PinnedSource is a Helm chart, repository or artifact that the manifests request, and the revision that was
// fetched.
type PinnedSource struct {
	// URL, as in the manifests.
	//
	// +required
	// +kubebuilder:validation:MaxLength=2048
	URL string `json:"url"`
	// Chart is the name of a chart. It is empty if the URL is the chart itself.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Chart string `json:"chart,omitempty"`
	// Requested version or reference, such as "1.x" or "branch main".
	//
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Requested string `json:"requested,omitempty"`
	// Version that was fetched. Only charts have one.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Version string `json:"version,omitempty"`
	// Revision that was fetched: a commit, or the digest of an OCI manifest.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Revision string `json:"revision,omitempty"`
	// Digest of the archive of a chart, or of the layer of an artifact.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Digest string `json:"digest,omitempty"`
}
