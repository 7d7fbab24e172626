// Package flux expands Flux objects as Flux would. It returns the objects of a Kustomization or a
// HelmRelease, their dependencies and their rules.
//
// It decides nothing about other units and does not access the network itself. Charts, other
// repositories and keys come through the interfaces of Expander. The input is untrusted. Unknown
// fields cause warnings, never errors.
package flux

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
)

// These are the API groups of the kinds that Flux installs.
const (
	kustomizeGroup = "kustomize.toolkit.fluxcd.io"
	helmGroup      = "helm.toolkit.fluxcd.io"
	sourceGroup    = "source.toolkit.fluxcd.io"
	extensionGroup = "source.extensions.fluxcd.io"
)

func sourceKind(kind string) schema.GroupKind {
	return schema.GroupKind{Group: sourceGroup, Kind: kind}
}

// Tool is the product name.
const Tool = "Flux"

// Owns reports whether a kind belongs to Flux and exists only on clusters with Flux.
func Owns(gk schema.GroupKind) bool {
	switch gk.Group {
	case kustomizeGroup, helmGroup, sourceGroup, extensionGroup, "notification.toolkit.fluxcd.io", "image.toolkit.fluxcd.io":
		return true
	}
	return false
}

// Defines reports whether a kind declares a unit.
func Defines(gk schema.GroupKind) bool {
	return gk == index.FluxKustomization || gk == index.HelmRelease
}

// UnitName returns the name of the unit of a definition.
func UnitName(id manifests.ID) string { return id.Kind + " " + id.Namespace + "/" + id.Name }

// State contains the known objects of the new cluster while a definition is read: the bootstrap
// Secrets and what other units have rendered so far.
type State interface {
	// Get finds an object in any version.
	Get(id manifests.ID) (manifests.Object, bool)
	// List returns the objects of a kind, sorted.
	List(gk schema.GroupKind) []manifests.Object
	// OtherCRDs returns the CRDs of all units but one. An installation does not find those of its own templates, and many
	// charts render a CRD only if it is missing.
	OtherCRDs(unit string) []manifests.Object
}

// Repository describes the rendered snapshot.
type Repository struct {
	// URLs are the addresses by which a GitRepository may refer to it, including mirrors.
	URLs []string
}

// With returns the repository with one more address, unless that is empty.
func (r Repository) With(url string) Repository {
	if url != "" {
		r.URLs = append([]string{url}, r.URLs...)
	}
	return r
}

// Has reports whether an address is one of those of the repository, in any spelling.
func (r Repository) Has(address string) bool {
	return slices.ContainsFunc(r.URLs, func(url string) bool { return url != "" && CanonicalURL(url) == CanonicalURL(address) })
}

// Git fetches other repositories that the manifests refer to.
type Git interface {
	Fetch(ctx context.Context, r GitRequest) (*source.Snapshot, error)
}

// GitRequest is a GitRepository without types of Flux.
type GitRequest struct {
	URL string
	// If several are set, the order is Commit, Name, SemVer, Tag, Branch. If none is set, it is the
	// default branch.
	Branch, Tag, SemVer, Name, Commit string
	// Revision is a single value as in Argo CD: a version range, else a branch, else a tag. The
	// fields above are then empty.
	Revision string
	// Tags applies to version ranges.
	Tags source.Tags
	// Credentials are the data of the Secret in secretRef, and Proxy those of proxySecretRef; nil
	// for none.
	Credentials, Proxy map[string][]byte
	// Verify sets the signature check; nil for none.
	Verify *GitVerification
	// Submodules includes submodules in the tree.
	Submodules bool
	// Provider is the provider of access tokens; "" and generic mean none.
	Provider string
}

// GitVerification sets what must be signed and by which keys.
type GitVerification struct {
	Mode source.VerifyMode
	// Keys are the data of a Secret with public keys.
	Keys map[string][]byte
}

// OCI fetches artifacts that contain manifests.
type OCI interface {
	Pull(ctx context.Context, r OCIReference) (*OCIArtifact, error)
}

// OCIArtifact is an unpacked artifact.
type OCIArtifact struct {
	Files fs.FS
	// Digest is the digest of the manifest, sha256:….
	Digest string
	// Warnings are about the content.
	Warnings []string
}

// Decryption creates decrypters.
type Decryption interface {
	// Decrypter returns a decrypter for a provider. keys are the data of the Secret with the keys;
	// nil if no Secret is set.
	Decrypter(provider string, keys map[string][]byte) (render.Decrypter, error)
}

// Expander renders definitions.
type Expander struct {
	Snapshot   *source.Snapshot
	Repository Repository
	Render     render.Options
	// Charts, Git, OCI and Decryption are optional. A definition that needs a missing one returns a
	// SkippedError.
	Charts     Charts
	Git        Git
	OCI        OCI
	Decryption Decryption
	// Closed is for callers that check what is written and have no keys. Encrypted objects stay
	// encrypted, and a placeholder replaces their values in other units.
	Closed bool
	// KubeVersion is the Kubernetes version of the cluster; "" if it is unknown.
	KubeVersion string
	Behavior    Behavior

	trees map[string]*sourceTree
	// outline collects the IDs for Outline.
	outline *[]manifests.ID
}

// Behavior lists how older releases and feature gates differ from the newest Flux. Package releases
// describes the changes.
type Behavior struct {
	// These belong to kustomize-controller.
	OldPatches, LenientVariables, ReplaceImages, NoCommentRules bool
	// These belong to helm-controller.
	OldPostRenderPatches, InlineValuesWin, AnyKindInCRDs, RawHooks, NoChartDigest, Helm3 bool
	NoInlineOCI, NoDurations, OverwritesCRDs, ClientSideApply                            bool
	// AlwaysWait requires a dependency with a readyExpr to be ready too.
	AlwaysWait bool
}

// Expansion is the result of expanding a definition.
type Expansion struct {
	Unit    manifests.Unit
	Objects []manifests.Object
	// Path is the directory that a Kustomization builds, if it is in the snapshot.
	Path string
	// Release is set for a HelmRelease.
	Release *helm.Release
	// Implied objects are created only if no unit renders them.
	Implied []manifests.Object
	// IfAbsent lists the objects that the unit skips if they exist already.
	IfAbsent map[manifests.ID]bool
	// Namespace is set on namespaced objects without a namespace; "" for the default one.
	Namespace string
	// Ownership lists the labels that name the owner of an object. Two renderings that differ only
	// in them are equal.
	Ownership []string
	Warnings  []manifests.Problem
}

// Expand renders one definition. If waitForOptional is true, it waits for optional input that another unit
// may still render.
//
// It returns *NotYetError if an input is missing, *SkippedError if the definition cannot or must
// not be expanded here, and *DefinitionError if the definition is invalid.
func (e *Expander) Expand(ctx context.Context, def manifests.Object, s State, waitForOptional bool) (*Expansion, error) {
	r := &reader{def: def, unit: UnitName(def.ID()), state: s, waitForOptional: waitForOptional, closed: e.Closed}
	r.Behavior = e.Behavior
	var x *Expansion
	var err error
	switch def.GroupKind() {
	case index.FluxKustomization:
		x, err = e.kustomization(ctx, r)
	case index.HelmRelease:
		x, err = e.helmRelease(ctx, r)
	default:
		return nil, fmt.Errorf("%s declares no unit", def.ID())
	}
	if err != nil {
		return nil, r.explained(err)
	}
	x.Unit.Name, x.Unit.Definition, x.Unit.Origin = r.unit, def.ID(), def.Origin
	for i := range x.Objects {
		x.Objects[i].Origin.Unit = r.unit
	}
	for i, w := range x.Warnings {
		if w.Rule == manifests.FluxWillFail {
			x.Warnings[i].Message = r.unit + ": " + w.Message
		}
	}
	x.Warnings = append(r.warnings, x.Warnings...)
	return x, nil
}

// NotYetError means that an input is missing that another unit may still render.
type NotYetError struct {
	Err error
	// LeftToTool is true if the input is not a bootstrap Secret, so that the tool itself may find it. If
	// the manifests install the tool, the unit can be left to it.
	LeftToTool bool
	// Needs is the missing Secret or ConfigMap, if that is the input.
	Needs manifests.ID
}

func (e *NotYetError) Error() string { return e.Err.Error() }
func (e *NotYetError) Unwrap() error { return e.Err }

// SkippedError means that a definition is not expanded.
type SkippedError struct {
	Err error
	// OnPurpose is true if the definition disables itself. Otherwise its objects are missing until Flux
	// creates them.
	OnPurpose bool
	// Cause is the error that Err only quotes, if any. It is not wrapped, because it no longer ends the
	// rendering.
	Cause error
}

func (e *SkippedError) Error() string { return e.Err.Error() }
func (e *SkippedError) Unwrap() error { return e.Err }

// UnfetchedError means that something was not fetched here. A run that applies the manifests may be
// able to fetch it.
type UnfetchedError struct{ Message string }

func (e *UnfetchedError) Error() string { return e.Message }

// DefinitionError means that a definition is invalid.
type DefinitionError struct {
	Origin manifests.Origin
	Unit   string
	// Field is the invalid field; "" if there is no single one.
	Field string
	Err   error
}

func (e *DefinitionError) Error() string {
	field := e.Field
	if field != "" {
		field += " "
	}
	return fmt.Sprintf("%s: %s: %s%v", e.Origin, e.Unit, field, e.Err)
}

func (e *DefinitionError) Unwrap() error { return e.Err }

// reader reads one definition.
type reader struct {
	Behavior
	def             manifests.Object
	unit            string
	state           State
	waitForOptional bool
	closed          bool // same as Expander.Closed
	warnings        []manifests.Problem
	// redact lists the values from Secrets in the values of a chart.
	redact []string
}

func (r *reader) faultf(field, format string, args ...any) error {
	return &DefinitionError{Origin: r.def.Origin, Unit: r.unit, Field: field, Err: fmt.Errorf(format, args...)}
}

func (r *reader) notYetf(field, format string, args ...any) error {
	return &NotYetError{Err: r.faultf(field, format, args...)}
}

func (r *reader) unsupportedf(field, format string, args ...any) error {
	return &SkippedError{Err: r.faultf(field, format, args...)}
}

func (r *reader) warnf(format string, args ...any) {
	r.warnings = append(r.warnings, manifests.Warningf("%s: %s: %s", r.def.Origin, r.unit, fmt.Sprintf(format, args...)))
}

func (r *reader) pitfallf(rule string, at manifests.Origin, format string, args ...any) {
	r.warnings = append(r.warnings, manifests.Problemf(rule, at, format, args...))
}

// explained adds the definition to an error that does not name it yet.
func (r *reader) explained(err error) error {
	var known *DefinitionError
	if errors.As(err, &known) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return &DefinitionError{Origin: r.def.Origin, Unit: r.unit, Err: err}
}

// id returns the ID of an object. The default namespace is that of the definition.
func (r *reader) id(gk schema.GroupKind, namespace, name string) manifests.ID {
	if namespace == "" {
		namespace = r.def.GetNamespace()
	}
	return manifests.NewID(gk, namespace, name)
}
