package gitops

import (
	"context"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
)

// tool is a GitOps tool that reads definitions from the cluster on which it runs.
type tool interface {
	// name is the product name.
	name() string
	// owns reports whether the kind belongs to the tool and exists only on clusters with it.
	owns(schema.GroupKind) bool
	// defines reports whether the kind declares units.
	defines(schema.GroupKind) bool
	// begin passes the known objects at the start of a round.
	begin(*state)
	// content returns the parts of a definition that its expansion depends on.
	content(manifests.Object) any
	// expand renders one definition. It returns the same errors as flux.Expander.
	expand(ctx context.Context, def manifests.Object, s *reads, waitForOptional bool) (*declaration, error)
}

// Every tool returns the errors of package flux for definitions that it does not expand.
type (
	skippedError = manifests.SkippedError
	notYetError  = flux.NotYetError
)

// declaration is the result of expanding a definition.
type declaration struct {
	flux.Expansion
	// generator is true if the definition declares no unit. Its objects are further definitions,
	// which Refloat never applies.
	generator bool
	// created are namespaces that are dropped if any unit renders them.
	created []manifests.Object
	// atCommit is true if an Application reads the rendered commit.
	atCommit bool
	// onHub is true if the unit is only read for its definitions: see ArgoOptions.Spoke.
	onHub bool
	// hasWindow is true if a sync window applies to an Application.
	hasWindow bool
	// waved is true if the unit orders the definitions among its objects by phases and waves.
	waved bool
	// apart is true if the readiness of the unit does not depend on the definitions in it.
	apart bool
	// leftOut says which parts of the definition were not expanded; nil if all were.
	leftOut *skippedError
}

// size is the number of objects.
func (x *declaration) size() int { return len(x.Objects) + len(x.Implied) + len(x.created) }

// unitName returns the name of the unit of a definition, for every tool.
func unitName(id manifests.ID) string { return flux.UnitName(id) }

// fluxTool expands the definitions of Flux.
type fluxTool struct{ *flux.Expander }

func (fluxTool) name() string                     { return flux.Tool }
func (fluxTool) owns(gk schema.GroupKind) bool    { return flux.Owns(gk) }
func (fluxTool) defines(gk schema.GroupKind) bool { return flux.Defines(gk) }

func (t fluxTool) content(def manifests.Object) any { return []any{flux.Content(def), t.Behavior} }

func (t fluxTool) expand(ctx context.Context, def manifests.Object, s *reads, waitForOptional bool) (*declaration, error) {
	x, err := t.Expand(ctx, def, s, waitForOptional)
	if err != nil {
		return nil, err
	}
	return &declaration{Expansion: *x}, nil
}

// toolset contains the tools that Refloat follows.
type toolset []tool

// tool returns the tool that expands a kind; nil if the kind is not a definition.
func (s toolset) tool(gk schema.GroupKind) tool {
	for _, t := range s {
		if t.defines(gk) {
			return t
		}
	}
	return nil
}

// owner returns the tool that a kind belongs to; nil for other kinds.
func (s toolset) owner(gk schema.GroupKind) tool {
	for _, t := range s {
		if t.owns(gk) {
			return t
		}
	}
	return nil
}
