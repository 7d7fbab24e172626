package v1beta1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ConditionRecoverable of a plan is True if the last check found nothing that blocks a rebuild.
const ConditionRecoverable = "Recoverable"

// ConditionApprovalsTrusted of a plan that needs approval for deletions is True if the API server
// verifies who approves. Otherwise, approvals do not count.
const ConditionApprovalsTrusted = "ApprovalsTrusted"

// CheckPolicy sets how often Refloat checks whether the cluster can be rebuilt.
type CheckPolicy struct {
	// Every is the time between two checks. With 0s, Refloat checks the plan only on request:
	// refloat check --now.
	//
	// +optional
	// +kubebuilder:default="30m"
	// +kubebuilder:validation:XValidation:rule="self == duration('0s') || (self >= duration('1m') && self <= duration('168h'))",message="must be at least 1m and at most 7d, or 0s to check only on request"
	Every *Duration `json:"every,omitempty"`
	// MaxDrillAge is the maximum time since the last successful rebuild or drill. If it is
	// exceeded, the check warns.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self >= duration('1h') && self <= duration('17520h')",message="must be at least 1h and at most 730d"
	MaxDrillAge *Duration `json:"maxDrillAge,omitempty"`
	// Images sets what happens if a registry does not have an image for the nodes. Block, the
	// default, makes it a blocker, which also stops deletions. Use Warn or Skip if the nodes can pull
	// images that the management cluster cannot see.
	//
	// +optional
	Images ImagePolicy `json:"images,omitempty"`
	// WebhookSecretRef lets the Git server start a check after a push. The key "token" of the Secret is the
	// secret of the webhook, whose path is /git/NAMESPACE/SECRET.
	//
	// +optional
	WebhookSecretRef *LocalSecretReference `json:"webhookSecretRef,omitempty"`
}

// ImagePolicy sets how the images of a plan are checked.
//
// +kubebuilder:validation:Enum=Block;Warn;Skip
type ImagePolicy string

const (
	// ImagesBlock makes a missing image a blocker.
	ImagesBlock ImagePolicy = "Block"
	// ImagesWarn makes a missing image a warning.
	ImagesWarn ImagePolicy = "Warn"
	// ImagesSkip asks no registry for images.
	ImagesSkip ImagePolicy = "Skip"
)

// FindingSeverity is the severity of a finding.
//
// +kubebuilder:validation:Enum=Blocker;Warning
type FindingSeverity string

const (
	// SeverityBlocker means that a rebuild would fail.
	SeverityBlocker FindingSeverity = "Blocker"
	// SeverityWarning means that a rebuild would work, but maybe too late or not for certain.
	SeverityWarning FindingSeverity = "Warning"
)

// Finding is a problem that blocks a rebuild or puts it at risk.
type Finding struct {
	// Check that found it, as one CamelCase word.
	//
	// +required
	// +kubebuilder:validation:MaxLength=63
	Check string `json:"check"`
	// Severity is Blocker if a rebuild would fail, and Warning otherwise.
	//
	// +required
	Severity FindingSeverity `json:"severity"`
	// Message is the problem and how to fix it.
	//
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message"`
}

// Expiry is a date at which something that the cluster needs stops working.
type Expiry struct {
	// Subject names what expires.
	//
	// +required
	// +kubebuilder:validation:MaxLength=256
	Subject string `json:"subject"`
	// At is when it expires.
	//
	// +required
	At metav1.Time `json:"at"`
	// Blocks is true if a rebuild fails after that time.
	//
	// +optional
	Blocks bool `json:"blocks,omitempty"`
}

// Volumes names the claims and databases of a commit, apart from those that are marked as disposable.
type Volumes struct {
	// Restored are those that get their data from a backup, an archive or another database.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=400
	Restored []string `json:"restored,omitempty"`
	// Empty are those for which Refloat restores nothing.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=400
	Empty []string `json:"empty,omitempty"`
	// Unlisted is the number of those that do not fit into these lists.
	//
	// +optional
	Unlisted int32 `json:"unlisted,omitempty"`
}

// ListedVolumes is the limit of each list of Volumes.
const ListedVolumes = 32

// PublishedNames are DNS names, and the owner IDs under which a cluster publishes them.
type PublishedNames struct {
	// Owners has the values of --txt-owner-id.
	//
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	Owners []string `json:"owners"`
	// Names are the first ones in alphabetical order.
	//
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	Names []string `json:"names"`
}

// CheckStatus is the result of the last check of a plan.
type CheckStatus struct {
	// CheckedAt is when the plan was last checked.
	//
	// +optional
	CheckedAt *metav1.Time `json:"checkedAt,omitempty"`
	// Commit that was rendered. It is empty if none could be rendered.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit,omitempty"`
	// Findings lists blockers first, then warnings. In a long list, the last entry counts the rest.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Findings []Finding `json:"findings,omitempty"`
	// Volumes says what a rebuild does with the claims and databases of the commit.
	//
	// +optional
	Volumes *Volumes `json:"volumes,omitempty"`
	// DNS is what external-dns publishes for the cluster. The checks of other plans read it.
	//
	// +optional
	DNS *PublishedNames `json:"dns,omitempty"`
	// CloudResources has a digest for each cloud resource that the manifests name. The drains of other plans leave those alone.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4096
	// +kubebuilder:validation:items:MaxLength=12
	CloudResources []string `json:"cloudResources,omitempty"`
	// Deletes names the objects on the management cluster that a teardown would delete. It is empty
	// if there is no cluster, or if not all of them provably belong to the plan.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=24
	// +kubebuilder:validation:items:MaxLength=400
	Deletes []string `json:"deletes,omitempty"`
	// Expiries are the dates at which certificates, keys and sources stop working, the earliest
	// first.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Expiries []Expiry `json:"expiries,omitempty"`
	// NextAt is when the next check is due. It is unset if the plan is checked only on request.
	//
	// +optional
	NextAt *metav1.Time `json:"nextAt,omitempty"`
	// LastHandledRequest is the value of the annotation refloat.dev/check that was answered last.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	LastHandledRequest string `json:"lastHandledRequest,omitempty"`
}
