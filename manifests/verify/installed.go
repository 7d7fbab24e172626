package verify

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
)

// deployers are the field managers of tools that apply manifests. A CRD that one of them wrote was
// installed outside the repository, or is left from an earlier commit.
var deployers = []string{manifests.FieldManager, "helm", "helm-controller", "kustomize-controller", "argocd-controller", "Terraform"}

// deployed reports whether a field manager belongs to a user or to a tool that applies manifests.
func deployed(manager string) bool { return ByHand(manager) || slices.Contains(deployers, manager) }

// installations recognizes the CRDs that operators create when they start.
type installations struct {
	// used are the API groups of the rendered objects, and defined those of the rendered CRDs.
	used, defined map[string]bool
	products      *generated.Index
}

func installationsOf(rendered []manifests.Object) installations {
	in := installations{used: map[string]bool{}, defined: map[string]bool{}, products: generated.Of(rendered, nil)}
	for _, o := range rendered {
		id := o.ID()
		in.used[id.Group] = true
		if group, ok := definedGroup(id); ok {
			in.defined[group] = true
		}
	}
	return in
}

// explains reports whether an object is a CRD that an operator wrote, for an API group that the
// repository expects but does not define.
func (in installations) explains(s stray) bool {
	group, ok := definedGroup(s.id)
	if !ok || in.defined[group] || len(s.managers) == 0 || slices.ContainsFunc(s.managers, deployed) {
		return false
	}
	_, installed := in.products.Installer(group)
	return installed || in.used[group]
}

// definedGroup returns the API group of a CRD. ok is false for other objects.
func definedGroup(id manifests.ID) (group string, ok bool) {
	_, group, ok = strings.Cut(id.Name, ".")
	return group, ok && id.GroupKind().String() == "CustomResourceDefinition.apiextensions.k8s.io"
}
