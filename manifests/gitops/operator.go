package gitops

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
)

// operatorGroup is the API group of the Flux Operator.
const operatorGroup = "fluxcd.controlplane.io"

// operatorTool expands the kinds of the Flux Operator. For a FluxInstance, the operator installs
// Flux and creates the source and the Kustomization from spec.sync, like "flux bootstrap". For a
// ResourceSet, it fills in templates.
type operatorTool struct {
	render render.Options
	// closed is the same as flux.Expander.Closed.
	closed bool
}

func (operatorTool) name() string               { return "the Flux Operator" }
func (operatorTool) owns(schema.GroupKind) bool { return false }
func (operatorTool) defines(gk schema.GroupKind) bool {
	return gk == index.FluxInstance || gk == resourceSet
}
func (operatorTool) begin(*state) {}
func (operatorTool) content(def manifests.Object) any {
	return []any{def.Object["spec"], def.GetAnnotations()[reconciles]}
}

// instanceSpec contains the fields of a FluxInstance that create objects besides Flux itself.
type instanceSpec struct {
	Sync *struct {
		Kind       string `json:"kind"`
		Name       string `json:"name"`
		URL        string `json:"url"`
		Ref        string `json:"ref"`
		Path       string `json:"path"`
		PullSecret string `json:"pullSecret"`
		Provider   string `json:"provider"`
	} `json:"sync"`
	Kustomize struct {
		Patches []types.Patch `json:"patches"`
	} `json:"kustomize"`
}

// expand implements tool. For a FluxInstance it returns definitions for Flux. The operator creates
// them, so Refloat never applies them.
func (t operatorTool) expand(ctx context.Context, def manifests.Object, s *reads, _ bool) (*declaration, error) {
	if def.GroupKind() == resourceSet {
		return t.resourceSet(ctx, def, s)
	}
	where := fmt.Sprintf("%s: %s", def.Origin, unitName(def.ID()))
	var spec instanceSpec
	err := nested.Decode(def.Object["spec"], &spec)
	if err != nil {
		return nil, fmt.Errorf("%s: spec cannot be read: %w", where, err)
	}
	d := &declaration{generator: true}
	if spec.Sync == nil {
		return d, nil
	}
	source, fault := spec.source()
	if fault != "" {
		return nil, fmt.Errorf("%s: spec.sync.%s", where, fault)
	}
	name := cmp.Or(spec.Sync.Name, def.GetNamespace())
	d.Objects = []manifests.Object{
		synced(def, "source.toolkit.fluxcd.io/v1", spec.Sync.Kind, name, source),
		synced(def, "kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, map[string]any{
			"interval": "10m", "prune": true, "path": cmp.Or(spec.Sync.Path, "./"),
			"sourceRef": map[string]any{"kind": spec.Sync.Kind, "name": name},
		}),
	}
	if d.Objects, err = t.patched(ctx, def, d.Objects, spec.Kustomize.Patches); err != nil {
		return nil, fmt.Errorf("%s: spec.kustomize.patches cannot be applied: %w", where, err)
	}
	return d, nil
}

// source returns the spec of the source object. fault completes a message that starts with
// "spec.sync.".
func (s instanceSpec) source() (spec map[string]any, fault string) {
	spec = map[string]any{"interval": "1m", "url": s.Sync.URL}
	switch ref := s.Sync.Ref; s.Sync.Kind {
	case "GitRepository":
		spec["ref"] = map[string]any{"name": ref}
	case "OCIRepository":
		key := "tag"
		if strings.HasPrefix(ref, "sha256:") {
			key = "digest"
		}
		spec["ref"] = map[string]any{key: ref}
	case "Bucket":
		spec = map[string]any{"interval": "1m", "endpoint": s.Sync.URL, "bucketName": ref}
	default:
		return nil, fmt.Sprintf("kind %q is unknown; use GitRepository, OCIRepository or Bucket", s.Sync.Kind)
	}
	if s.Sync.URL == "" {
		return nil, "url is missing"
	}
	if s.Sync.PullSecret != "" {
		spec["secretRef"] = map[string]any{"name": s.Sync.PullSecret}
	}
	if s.Sync.Provider != "" {
		spec["provider"] = s.Sync.Provider
	}
	return spec, ""
}

func synced(def manifests.Object, api, kind, name string, spec map[string]any) manifests.Object {
	u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": api, "kind": kind, "spec": spec}}
	u.SetName(name)
	u.SetNamespace(def.GetNamespace())
	// The object has no unit as its origin. The synced path often contains the FluxInstance itself
	// and must not wait for what the FluxInstance waits for.
	return manifests.Object{Unstructured: u, Origin: def.Origin.In("")}
}

// patched applies the patches for the synced objects. Most patches are for the controllers, which
// only the operator renders.
func (t operatorTool) patched(
	ctx context.Context,
	def manifests.Object,
	objects []manifests.Object,
	patches []types.Patch,
) ([]manifests.Object, error) {
	var ours []types.Patch
	for _, p := range patches {
		for _, o := range objects {
			selected, err := flux.Selects(p.Target, o)
			if err != nil {
				return nil, err
			}
			if selected && p.Target != nil {
				ours = append(ours, p)
				break
			}
		}
	}
	if len(ours) == 0 {
		return objects, nil
	}
	return render.Patched(ctx, unitName(def.ID()), objects, render.Changes{Patches: ours}, t.render)
}
