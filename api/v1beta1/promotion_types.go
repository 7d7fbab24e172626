package v1beta1

// PromotedFrom sets which commits refloat cluster promote may write to ref.commit.
type PromotedFrom struct {
	// Plan names the plan in the same namespace whose cluster must have been verified at the commit.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Plan string `json:"plan"`
	// VerifiedFor is how long verified clusters of that plan must have run the commit, in total. A
	// failure at the commit restarts the time. By default, one verification is enough.
	//
	// +optional
	// +kubebuilder:validation:XValidation:rule="self >= duration('0s') && self <= duration('2160h')",message="must be at least 0s and at most 90d"
	VerifiedFor *Duration `json:"verifiedFor,omitempty"`
	// AllowSimulated also accepts clusters that ran no containers, such as those of the sandbox.
	//
	// +optional
	AllowSimulated bool `json:"allowSimulated,omitempty"`
	// Point names the recovery point of that plan that proves ref.commit. refloat cluster promote sets it, and the
	// controller checks it in the store.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=25
	Point string `json:"point,omitempty"`
}

// AwaitsPromotion reports whether the source has no commit to read until its first promotion.
func (s *GitSource) AwaitsPromotion() bool { return s.PromotedFrom != nil && s.Ref.Commit == "" }
