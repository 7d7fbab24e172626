package verify

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
)

// deployers are the field managers of tools that write what a person has asked for. An object that one of them wrote was
// installed outside the repository, or is left from an earlier commit.
var deployers = []string{
	manifests.FieldManager, "helm", "helm-controller", "kustomize-controller", "argocd-controller", "Terraform", "flux",
}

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
	return group, ok && id.GroupKind() == index.CRD
}

// inputOf returns the object from which an operator has created a stray, although no owner reference says so. Either a label or an
// annotation has its UID, or it is a manifest and the file of its product says what it creates. What a person has written has none.
func (c *classifier) inputOf(s stray, in installations) (input metav1.OwnerReference, found bool) {
	if len(s.managers) == 0 || slices.ContainsFunc(s.managers, deployed) {
		return input, false
	}
	if maker, found := in.products.Maker(s.id); found {
		return metav1.OwnerReference{APIVersion: maker.Group + "/", Kind: maker.Kind, Name: maker.Name}, true
	}
	for _, marks := range []map[string]string{s.labels, s.annotations} {
		for _, value := range sortedmap.All(marks) {
			if input, found = c.custom[value]; found && input.UID != s.uid {
				return input, true
			}
		}
	}
	return input, false
}
