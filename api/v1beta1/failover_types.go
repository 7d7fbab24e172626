package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// PlanFailover sets how the cluster of another plan replaces this one. It applies to failovers and
// failbacks.
type PlanFailover struct {
	// To names the plan that takes over if a command names none.
	//
	// +optional
	To *PlanReference `json:"to,omitempty"`
	// Fence sets how Refloat stops the active cluster before another one takes over.
	//
	// +optional
	Fence FencePolicy `json:"fence,omitzero"`
	// Switch lists hooks that send users to the new cluster, such as DNS or load balancer updates.
	// Refloat calls them in order when the new cluster is verified.
	//
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Switch []SwitchHook `json:"switch,omitempty"`
}

// FenceMethod sets how a cluster is stopped.
//
// +kubebuilder:validation:Enum=Delete;Hook;DeleteAfterHook
type FenceMethod string

const (
	// FenceDelete deletes the Cluster through Cluster API and waits until it is gone.
	FenceDelete FenceMethod = "Delete"
	// FenceHook calls the hook, which must answer 2xx. The Cluster is not deleted.
	FenceHook FenceMethod = "Hook"
	// FenceDeleteAfterHook calls the hook and then deletes the Cluster.
	FenceDeleteAfterHook FenceMethod = "DeleteAfterHook"
)

// FencePolicy sets how the active cluster is stopped.
//
// +kubebuilder:validation:XValidation:rule="!has(self.method) || self.method == 'Delete' || has(self.hook)",message="this method requires a hook"
// +kubebuilder:validation:XValidation:rule="!has(self.drillURL) || has(self.hook) && self.drillURL != self.hook.url && (!has(self.hook.secretRef) || self.drillURL.startsWith('https://'))",message="drillURL requires a hook with another url, and https if that has a secretRef"
type FencePolicy struct {
	// Method is Delete (delete the Cluster), Hook (call hook and keep the Cluster) or
	// DeleteAfterHook (call hook, then delete the Cluster).
	//
	// +optional
	// +kubebuilder:default=Delete
	Method FenceMethod `json:"method,omitempty"`
	// Hook powers the cluster off or disconnects it from the network. It must answer 2xx only when
	// this is done.
	//
	// +optional
	Hook *Hook `json:"hook,omitempty"`
	// DrillURL is called instead of hook when a drill rehearses the failover, with the same Secret and timeout.
	// It must not stop the cluster.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s@/?#\\]+([/?#][^\s]*)?$`
	DrillURL string `json:"drillURL,omitempty"`
	// Timeout of the whole fence. Then the run waits until a user approves it without the fence or
	// cancels it. The default is the time that the hook, the drain and the deletion may take.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('168h')",message="must be longer than 0s and at most 7d"
	Timeout Duration `json:"timeout,omitzero"`
}

// Hook is an HTTP endpoint that gets a POST request. Refloat retries it until timeout if there is
// no answer or if the status is 429 or 5xx. All retries have the same Idempotency-Key header.
// Redirects are not followed.
//
// +kubebuilder:validation:XValidation:rule="!has(self.secretRef) || self.url.startsWith('https://')",message="a hook with a secretRef requires an https URL, which protects the token"
type Hook struct {
	// URL of the endpoint, without user and password. Put credentials into the Secret.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s@/?#\\]+([/?#][^\s]*)?$`
	URL string `json:"url"`
	// SecretRef names a Secret in the namespace of the plan. All entries are optional: key signs
	// the body (header Refloat-Signature: t=<unix time>,v1=<HMAC-SHA256 of "<t>.<body>" in hex>),
	// token is sent as bearer token, and ca.crt is the CA of the endpoint.
	//
	// +optional
	SecretRef *LocalSecretReference `json:"secretRef,omitempty"`
	// Timeout of the request with all retries. The default is 30s.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('1h')",message="must be longer than 0s and at most 1h"
	Timeout Duration `json:"timeout,omitzero"`
}

// SwitchHook sends users to the new cluster. It calls a URL or applies a directory.
//
// +kubebuilder:validation:XValidation:rule="!has(self.secretRef) || !has(self.url) || self.url.startsWith('https://')",message="a hook with a secretRef requires an https URL, which protects the token"
// +kubebuilder:validation:XValidation:rule="has(self.url) != has(self.apply)",message="set either url or apply"
// +kubebuilder:validation:XValidation:rule="!has(self.apply) || !has(self.secretRef)",message="remove secretRef; apply does not use it"
// +kubebuilder:validation:XValidation:rule="!has(self.drillURL) || has(self.url) && self.drillURL != self.url && (!has(self.secretRef) || self.drillURL.startsWith('https://'))",message="drillURL requires another url, and https if there is a secretRef"
type SwitchHook struct {
	// Name of the hook, for status and reports.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// URL of an endpoint that gets a POST request. It must answer 2xx.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s@/?#\\]+([/?#][^\s]*)?$`
	URL string `json:"url,omitempty"`
	// SecretRef names a Secret in the namespace of the plan with key, token and ca.crt, as for the
	// hook of the fence.
	//
	// +optional
	SecretRef *LocalSecretReference `json:"secretRef,omitempty"`
	// Timeout of the request with all retries. The default is 30s.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self > duration('0s') && self <= duration('1h')",message="must be longer than 0s and at most 1h"
	Timeout Duration `json:"timeout,omitzero"`
	// Apply is a directory with manifests to apply to the management cluster, such as DNSEndpoints, instead of url. It is read
	// from the repository of the plan that takes over. The path and the manifests can use ${CLUSTER_NAME}, the name of that
	// plan's cluster. The manifests can also use ${NAMESPACE}. Refloat applies the objects to the namespace of the plan. Its
	// service account needs the right to create and patch them.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	Apply string `json:"apply,omitempty"`
	// DrillURL is called instead of url when a drill rehearses the failover, with the same Secret and timeout.
	// It must not send users anywhere.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s@/?#\\]+([/?#][^\s]*)?$`
	DrillURL string `json:"drillURL,omitempty"`
}

// FailoverRequest names the plan whose cluster takes over.
type FailoverRequest struct {
	// To names the plan whose cluster takes over. For a Failback, it is planRef.
	//
	// +required
	To PlanReference `json:"to"`
}

// FailoverRecord is the record of a Failover or Failback. The calls of its hooks are in status.calls.
type FailoverRecord struct {
	// PrimaryCluster is the name of the Cluster of the primary plan.
	//
	// +required
	// +kubebuilder:validation:MaxLength=63
	PrimaryCluster string `json:"primaryCluster"`
	// FromPlan names the plan whose cluster was active when the run started. Its spec is in pinned.fromPlan.
	//
	// +required
	// +kubebuilder:validation:MaxLength=253
	FromPlan string `json:"fromPlan"`
	// FromPlanUID is the UID of that plan.
	//
	// +required
	FromPlanUID types.UID `json:"fromPlanUID"`
	// FromCompromisedSince is set if that plan was marked as compromised when the run started.
	//
	// +optional
	FromCompromisedSince *metav1.Time `json:"fromCompromisedSince,omitempty"`
	// FromManagementUID is the UID of the kube-system namespace of that plan's management cluster. It is
	// empty if the plan names none, or if that cluster did not answer in the preflight.
	//
	// +optional
	FromManagementUID types.UID `json:"fromManagementUID,omitempty"`
	// FromAlive is true if the API server of the old cluster answered in the preflight. Holds then protect it.
	//
	// +optional
	FromAlive bool `json:"fromAlive,omitempty"`
	// FromIdle is true if the failover that this run reverts ended before it sent users to the old cluster or
	// created anything there. Then this run does not change that cluster.
	//
	// +optional
	FromIdle bool `json:"fromIdle,omitempty"`
	// ToPlanUID is the UID of the plan in spec.failover.to. Its spec is in pinned.plan.
	//
	// +required
	ToPlanUID types.UID `json:"toPlanUID"`
	// Standby is true if the cluster that takes over existed and was verified.
	//
	// +optional
	Standby bool `json:"standby,omitempty"`
	// ActiveEpoch is the epoch that this failover has in the ClusterRecord of the primary cluster. It is one more
	// than the record had when the run started.
	//
	// +required
	ActiveEpoch int64 `json:"activeEpoch"`
	// Fence is Started from when the ClusterRecord has this failover, and then Fenced, Nothing (there was no
	// cluster to stop) or Unfenced (a user waived it). While it is empty, the old cluster is untouched.
	//
	// +optional
	Fence FenceState `json:"fence,omitempty"`
	// WaiverDigest is set if the fence did not succeed. A RunApproval with this digest lets the run continue, and the
	// message of the phase Fence then says who gave it and why.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=128
	WaiverDigest string `json:"waiverDigest,omitempty"`
}

// FenceState is how far the fence of a failover is.
//
// +kubebuilder:validation:Enum=Started;Fenced;Nothing;Unfenced
type FenceState string

const (
	// FenceStarted means that the old cluster may have been touched.
	FenceStarted FenceState = "Started"
	// FenceDone means that the old cluster is stopped.
	FenceDone FenceState = "Fenced"
	// FenceNothing means that there was no cluster to stop.
	FenceNothing FenceState = "Nothing"
	// FenceWaived means that a user let the run continue although the old cluster may still run.
	FenceWaived FenceState = "Unfenced"
)
