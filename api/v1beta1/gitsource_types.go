package v1beta1

// GitSource is a Git repository and the revision to read.
//
// +kubebuilder:validation:XValidation:rule="!has(self.verify) || self.verify.mode == 'Commit' || (has(self.ref) && (has(self.ref.tag) || has(self.ref.semver)))",message="verify modes Tag and TagAndCommit need ref.tag or ref.semver"
// +kubebuilder:validation:XValidation:rule="!has(self.promotedFrom) || !has(self.ref) || !(has(self.ref.branch) || has(self.ref.tag) || has(self.ref.semver))",message="with promotedFrom, ref can only be a commit"
// +kubebuilder:validation:XValidation:rule="!has(self.promotedFrom) || has(self.ref) && has(self.ref.commit) || has(oldSelf.promotedFrom) && !(has(oldSelf.ref) && has(oldSelf.ref.commit))",message="with promotedFrom, this change would leave no commit to rebuild from; set ref.commit to the commit that the cluster runs"
type GitSource struct {
	// URL of the repository (https, http, ssh, file or user@host:path), without credentials.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.matches('^(https?|ssh|file)://') || self.matches('^[A-Za-z0-9_.-]+@[A-Za-z0-9_.-]+:')",message="must be an https, http, ssh or file URL, or user@host:path"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^(https?|file)://[^/?#]*@')",message="must not contain a user, password or token; use secretRef"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^ssh://[^/?#]*@') || self.matches('^ssh://[A-Za-z0-9_.-]+@[^/?#@]*(/|$)')",message="must not contain credentials other than a user name; use secretRef"
	URL string `json:"url"`
	// Mirrors are copies of the repository. Refloat tries them in order, but only if it cannot read
	// url.
	//
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Mirrors []GitMirror `json:"mirrors,omitempty"`
	// Ref is the revision to read. The default is the default branch.
	//
	// +optional
	Ref GitRef `json:"ref,omitempty"`
	// PromotedFrom takes commits from another plan: refloat cluster promote sets ref.commit to a commit that
	// its cluster was verified at. Runs read only ref.commit, so they do not depend on that plan.
	//
	// +optional
	PromotedFrom *PromotedFrom `json:"promotedFrom,omitempty"`
	// SecretRef names a Secret in the namespace of the plan. For https it has username and
	// password, or bearerToken, and caFile for a private CA. For ssh it has identity and
	// known_hosts.
	//
	// +optional
	SecretRef *LocalSecretReference `json:"secretRef,omitempty"`
	// Verify requires signed commits or tags.
	//
	// +optional
	Verify *GitVerification `json:"verify,omitempty"`
	// Fallback is for rebuilds and failovers whose user names no commit. With LastVerified, the default, they use
	// the best recovery point if the commit cannot be fetched, does not render or has blockers. With
	// Never, they do not, and a teardown never compares the cluster with a point.
	//
	// +optional
	Fallback Fallback `json:"fallback,omitempty"`
	// Submodules includes the submodules of the repository. The credentials of secretRef are used
	// only for submodules on the same host.
	//
	// +optional
	Submodules bool `json:"submodules,omitempty"`
}

// GitMirror is a copy of the repository at another address.
type GitMirror struct {
	// URL of the mirror (https, http, ssh, file or user@host:path), without credentials.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.matches('^(https?|ssh|file)://') || self.matches('^[A-Za-z0-9_.-]+@[A-Za-z0-9_.-]+:')",message="must be an https, http, ssh or file URL, or user@host:path"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^(https?|file)://[^/?#]*@')",message="must not contain a user, password or token; use secretRef"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^ssh://[^/?#]*@') || self.matches('^ssh://[A-Za-z0-9_.-]+@[^/?#@]*(/|$)')",message="must not contain credentials other than a user name; use secretRef"
	URL string `json:"url"`
	// SecretRef names a Secret with the credentials of the mirror, in the same format as for the
	// repository. The credentials of the repository are never sent to a mirror.
	//
	// +optional
	SecretRef *LocalSecretReference `json:"secretRef,omitempty"`
}

// GitVerifyMode sets which objects must be signed.
//
// +kubebuilder:validation:Enum=Commit;Tag;TagAndCommit
type GitVerifyMode string

// GitVerification sets which signatures are required.
type GitVerification struct {
	// Mode is Commit, Tag (an annotated tag) or TagAndCommit.
	//
	// +optional
	// +kubebuilder:default=Commit
	Mode GitVerifyMode `json:"mode,omitempty"`
	// SecretRef names a Secret in the namespace of the plan with the trusted keys. Each entry is an
	// armored OpenPGP public key, or SSH public keys or allowed signers, one per line.
	//
	// +required
	SecretRef LocalSecretReference `json:"secretRef"`
}

// GitRef is a branch, a tag, a version range or a commit. Set at most one.
//
// +kubebuilder:validation:XValidation:rule="[has(self.branch), has(self.tag), has(self.semver), has(self.commit)].filter(x, x).size() <= 1",message="set at most one of branch, tag, semver and commit"
type GitRef struct {
	// Branch to read.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	Branch string `json:"branch,omitempty"`
	// Tag to read.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	Tag string `json:"tag,omitempty"`
	// SemVer is a version range such as 1.x or ">=1.2.0 <2.0.0". Refloat reads the tag with the
	// highest matching version. Pre-releases match only if the range names one.
	//
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	SemVer string `json:"semver,omitempty"`
	// Commit is the full hash of a commit.
	//
	// +optional
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[0-9a-f]{40}([0-9a-f]{24})?$`
	Commit string `json:"commit,omitempty"`
}

// LocalSecretReference names a Secret in the same namespace.
type LocalSecretReference struct {
	// Name of the Secret.
	//
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}
