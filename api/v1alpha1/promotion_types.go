package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// AnnotationPromoted of a plan describes its last promotion, for users. Refloat does not read it.
const AnnotationPromoted = "refloat.dev/promoted"

// AnnotationPromotedBy names the user who last set the commit of a plan with promotedFrom, or added or
// removed promotedFrom. The API server refuses any name other than that of the user who makes the change.
const AnnotationPromotedBy = "refloat.dev/promoted-by"

// PromotedFrom sets which commits refloat cluster promote may write to ref.commit.
type PromotedFrom struct {
	// Plan names the plan in the same namespace whose cluster must have been verified at the commit.
	// It needs spec.verify.attestation.
	//
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Plan string `json:"plan"`
	// VerifiedFor is how long verified clusters of that plan must have run the commit, in total. A
	// failure at the commit restarts the time. By default, one verification is enough.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="duration(self) >= duration('0s') && duration(self) <= duration('2160h')",message="must be at least 0s and at most 2160h"
	VerifiedFor *metav1.Duration `json:"verifiedFor,omitempty"`
	// PublicKey checks the attestations of that plan. It is in PEM: Ed25519 or ECDSA P-256.
	//
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self.contains('BEGIN PUBLIC KEY') && !self.contains('PRIVATE KEY')",message="must be a public key in PEM"
	PublicKey string `json:"publicKey"`
	// AllowSimulated also accepts clusters that ran no containers, such as those of the sandbox.
	//
	// +optional
	AllowSimulated bool `json:"allowSimulated,omitempty"`
}

// AwaitsPromotion reports whether the source has no commit to read until its first promotion.
func (s *GitSource) AwaitsPromotion() bool { return s.PromotedFrom != nil && s.Ref.Commit == "" }
