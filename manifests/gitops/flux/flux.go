// Package flux expands Flux objects as Flux would. It returns the objects of a Kustomization or a
// HelmRelease, their dependencies and their rules.
//
// It decides nothing about other units and does not access the network itself. Charts, other
// repositories and keys come through the interfaces of Expander. The input is untrusted. Unknown
// fields cause warnings, never errors.
package flux

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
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

// Sources fetches the other repositories and the artifacts that the manifests refer to, as source.Resolver does.
type Sources interface {
	Git(ctx context.Context, r source.GitRequest) (*git.Snapshot, error)
	Layer(ctx context.Context, r source.OCIReference) (*source.OCIArtifact, error)
}

// Decryption returns the decrypter for spec.decryption. keys are the data of its Secret; nil if it names none.
type Decryption func(keys map[string][]byte) (render.Decrypter, error)

// Expander renders definitions.
type Expander struct {
	Snapshot   *git.Snapshot
	Repository source.Repository
	Render     render.Options
	Charts     Charts
	Decryption Decryption
	// Sources is optional. Without it, a definition that needs it returns a manifests.SkippedError.
	Sources Sources
	// Closed is for callers that check what is written and have no keys. Encrypted objects stay
	// encrypted, and a placeholder replaces their values in other units.
	Closed bool
	// Unknown has the ConfigMaps and Secrets with variables or values that the manifests lack. Placeholders stand for those.
	// It also has the results of UnlistedSource, for which this repository stands.
	Unknown map[manifests.ID]bool
	// Assume reads charts and artifacts without their signatures, and all sources without credentials that are missing.
	Assume bool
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
	// Installed is true if the manifests install kustomize-controller. Otherwise the newest release is only assumed.
	Installed bool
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
// It returns *NotYetError if an input is missing, *manifests.SkippedError if the definition cannot or must
// not be expanded here, and a *manifests.Problem if the definition is invalid.
func (e *Expander) Expand(ctx context.Context, def manifests.Object, s State, waitForOptional bool) (*Expansion, error) {
	r := &reader{def: def, unit: UnitName(def.ID()), state: s, waitForOptional: waitForOptional, closed: e.Closed, assume: e.Assume}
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

// reader reads one definition.
type reader struct {
	Behavior
	def             manifests.Object
	unit            string
	state           State
	waitForOptional bool
	closed          bool // same as Expander.Closed
	assume          bool // same as Expander.Assume
	warnings        []manifests.Problem
	// incomplete is true if placeholders stand for some variables or values.
	incomplete bool
	// redact lists the values from Secrets in the values of a chart.
	redact []string
}

// faultf returns the problem of an invalid definition. field is empty if there is no single one.
func (r *reader) faultf(field, format string, args ...any) error {
	cause := fmt.Errorf(format, args...)
	p := manifests.Problemf("", r.def.Origin, "%s %v", strings.TrimSpace(r.unit+": "+field), cause)
	p.Object, p.Err = r.def.ID(), cause
	return &p
}

func (r *reader) notYetf(field, format string, args ...any) error {
	return &NotYetError{Err: r.faultf(field, format, args...)}
}

func (r *reader) unsupportedf(field, format string, args ...any) error {
	return &manifests.SkippedError{Err: r.faultf(field, format, args...)}
}

func (r *reader) warnf(format string, args ...any) {
	r.warnings = append(r.warnings, manifests.Warningf("%s: %s: %s", r.def.Origin, r.unit, fmt.Sprintf(format, args...)))
}

func (r *reader) pitfallf(rule string, at manifests.Origin, format string, args ...any) {
	r.warnings = append(r.warnings, manifests.Problemf(rule, at, format, args...))
}

// ownProblem returns the result of faultf in an error, or nil.
func (r *reader) ownProblem(err error) *manifests.Problem {
	return manifests.FindProblem(err, func(p *manifests.Problem) bool { return p.Object == r.def.ID() })
}

// explained adds the definition to an error that does not name it yet.
func (r *reader) explained(err error) error {
	if r.ownProblem(err) != nil || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return r.faultf("", "%w", err)
}

// id returns the ID of an object. The default namespace is that of the definition.
func (r *reader) id(gk schema.GroupKind, namespace, name string) manifests.ID {
	return manifests.NewID(gk, cmp.Or(namespace, r.def.GetNamespace()), name)
}
