package v1beta1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ConditionRecoverable of a plan is True if the last evaluation found nothing that blocks a
// rebuild.
const ConditionRecoverable = "Recoverable"

// ConditionApprovalsTrusted of a plan that needs approval for deletions is True if the API server
// verifies who approves. Otherwise, approvals do not count.
const ConditionApprovalsTrusted = "ApprovalsTrusted"

// EvaluatePolicy sets how often Refloat checks whether the cluster can be rebuilt.
type EvaluatePolicy struct {
	// Every is the time between two evaluations. With 0s, Refloat evaluates the plan only on
	// request: refloat check --now.
	//
	// +optional
	// +kubebuilder:default="30m"
	// +kubebuilder:validation:XValidation:rule="duration(self) == duration('0s') || (duration(self) >= duration('1m') && duration(self) <= duration('168h'))",message="must be at least 1m and at most 168h, or 0s to evaluate only on request"
	Every *metav1.Duration `json:"every,omitempty"`
	// MaxDrillAge is the maximum time since the last successful rebuild or drill. If it is
	// exceeded, the evaluation has a warning.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('1h') && duration(self) <= duration('17520h')",message="must be at least 1h and at most 17520h"
	MaxDrillAge *metav1.Duration `json:"maxDrillAge,omitempty"`
	// Images sets what happens if a registry does not have an image for the nodes. Block, the
	// default, makes it a blocker, which also stops deletions. Use Warn or Skip if the nodes can pull
	// images that the management cluster cannot see.
	//
	// +optional
	Images ImagePolicy `json:"images,omitempty"`
	// WebhookSecretRef lets the Git server start an evaluation after a push. The key "token" of the Secret is the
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

// BlockerSeverity is the severity of a finding.
//
// +kubebuilder:validation:Enum=Blocker;Warning
type BlockerSeverity string

const (
	// SeverityBlocker means that a rebuild would fail.
	SeverityBlocker BlockerSeverity = "Blocker"
	// SeverityWarning means that a rebuild would work, but maybe too late or not for certain.
	SeverityWarning BlockerSeverity = "Warning"
)

// RecoverabilityBlocker is a finding that blocks a rebuild or puts it at risk.
type RecoverabilityBlocker struct {
	// Check that found it, as one CamelCase word.
	//
	// +kubebuilder:validation:MaxLength=63
	Check    string          `json:"check"`
	Severity BlockerSeverity `json:"severity"`
	// Message is the problem and how to fix it.
	//
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message"`
}

// Expiry is a date at which something that the cluster needs stops working.
type Expiry struct {
	// Subject names what expires.
	//
	// +kubebuilder:validation:MaxLength=256
	Subject string `json:"subject"`
	// At is when it expires.
	At metav1.Time `json:"at"`
	// Blocks is true if a rebuild fails after that time.
	//
	// +optional
	Blocks bool `json:"blocks,omitempty"`
}

// RecoverabilityChange is an evaluation with another result than the one before it.
type RecoverabilityChange struct {
	// At is the time of the evaluation.
	At metav1.Time `json:"at"`
	// Recoverable is true if the cluster could be rebuilt.
	Recoverable bool `json:"recoverable"`
	// Commit that was evaluated. It is empty if none could be rendered.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit,omitempty"`
	// Check that found the first blocker, or Expiry if the cluster could be rebuilt until a date.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Check string `json:"check,omitempty"`
	// Message is the start of the first blocker, or the date and what expires then.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=320
	Message string `json:"message,omitempty"`
}

// Volumes names the claims and databases of a commit, apart from those that are marked as disposable. In a
// long list, the last entry counts the rest.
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
}

// PublishedNames are DNS names, and the owner IDs under which a cluster publishes them.
type PublishedNames struct {
	// Owners has the values of --txt-owner-id.
	//
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	Owners []string `json:"owners"`
	// Names are the first ones in alphabetical order.
	//
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=253
	Names []string `json:"names"`
}

// Recoverability is the result of the last evaluation of a plan.
type Recoverability struct {
	// EvaluatedAt is when the plan was last evaluated.
	//
	// +optional
	EvaluatedAt *metav1.Time `json:"evaluatedAt,omitempty"`
	// Commit that was rendered. It is empty if none could be rendered.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit,omitempty"`
	// Blockers lists blockers first, then warnings.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Blockers []RecoverabilityBlocker `json:"blockers,omitempty"`
	// More is the number of further findings that are not listed.
	//
	// +optional
	More int32 `json:"more,omitempty"`
	// Volumes says what a rebuild does with the claims and databases of the commit.
	//
	// +optional
	Volumes *Volumes `json:"volumes,omitempty"`
	// DNS is what external-dns publishes for the cluster. The evaluations of other plans read it.
	//
	// +optional
	DNS *PublishedNames `json:"dns,omitempty"`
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
	// History lists the evaluations that changed the result, the oldest first. Unknown results are
	// left out.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	History []RecoverabilityChange `json:"history,omitempty"`
	// NextAt is when the next evaluation is due. It is unset if the plan is evaluated only on
	// request.
	//
	// +optional
	NextAt *metav1.Time `json:"nextAt,omitempty"`
	// Asked is the value of the annotation refloat.dev/evaluate that was answered last.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Asked string `json:"asked,omitempty"`
}
