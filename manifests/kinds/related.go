package kinds

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// Related describes other objects that an object names.
type Related struct {
	// Each are the paths of maps that name one object each. The other paths then start at such a map,
	// and the condition has it as item.
	Each []Path `json:"each"`
	// When is optional. If it cannot be evaluated, the object counts as needed, but not as created.
	When Condition `json:"when"`
	// Kind is KIND.GROUP, or KIND for the core API group.
	Kind Template `json:"kind"`
	// Names are tried in order, until the object has the path of one. A name can be NAMESPACE/NAME.
	Names []Template `json:"names"`
	// Namespaces are tried in the same way. The default is the namespace of the object. A value can list
	// several, with commas. What is not the name of a namespace, such as *, stands for any or none.
	Namespaces []Template `json:"namespaces"`
}

// ids returns the objects that an object in a namespace names. ifFailed is the value of a condition that
// cannot be evaluated.
func (r Related) ids(object map[string]any, namespace string, ifFailed bool) (ids []manifests.ID) {
	items := []map[string]any{object}
	if len(r.Each) > 0 {
		items = nil
		for _, each := range r.Each {
			items = append(items, each.Maps(object)...)
		}
	}
	for _, item := range items {
		names := firstOf(r.Names, item)
		if len(names) == 0 || !r.When.allows(object, item, ifFailed) {
			continue
		}
		gk := schema.ParseGroupKind(r.Kind.Text(item))
		for _, in := range r.namespaces(item, namespace) {
			for _, name := range names {
				id := manifests.NewID(gk, in, name)
				if before, after, qualified := strings.Cut(name, "/"); qualified {
					id.Namespace, id.Name = before, after
				}
				ids = append(ids, id)
			}
		}
	}
	return ids
}

func (r Related) namespaces(item map[string]any, own string) (all []string) {
	lists := firstOf(r.Namespaces, item)
	if len(lists) == 0 {
		return []string{own}
	}
	for name := range strings.SplitSeq(strings.Join(lists, ","), ",") {
		if name = strings.TrimSpace(name); len(content.IsDNS1123Label(name)) > 0 {
			name = ""
		}
		all = append(all, name)
	}
	return all
}

// firstOf returns the texts of the first template whose path an object has.
func firstOf(templates []Template, object map[string]any) []string {
	for _, t := range templates {
		if texts := t.All(object); len(texts) > 0 {
			return texts
		}
	}
	return nil
}

// Creation describes objects that a controller creates.
type Creation struct {
	Related
	// Unordered is true if the apply order must not depend on it, as when only a running pod causes it.
	Unordered bool `json:"unordered"`
}

// IDs returns what is created for an object in a namespace. An ID without a namespace can be in any.
func (c Creation) IDs(object map[string]any, namespace string) []manifests.ID {
	return c.ids(object, namespace, false)
}

// Fill describes Secrets or ConfigMaps to which a controller adds keys.
type Fill struct {
	Creation
	// Keys is the path of their names. Without it, they can be any.
	Keys Path `json:"keys"`
}

// Need describes objects without which an object does not work. Lint reports them if they are missing.
type Need struct {
	Related
	// How starts a sentence that ends with the needed object, such as "it is signed by".
	How string `json:"how"`
	// Credential is true for the key to a secret store. It is often created with the cluster, so its absence is a warning.
	Credential bool `json:"credential"`
}

// IDs returns what an object in a namespace needs.
func (n Need) IDs(object map[string]any, namespace string) []manifests.ID {
	return n.ids(object, namespace, true)
}

// Derivation is a case in which a controller creates a live object again, so that it is neither extra nor
// lost. Only the metadata of the object is read.
type Derivation struct {
	// When does not hold if it cannot be evaluated.
	When MetadataCondition `json:"when"`
	// From is an object that must exist. It cannot have a condition of its own.
	From *Related `json:"from"`
	// By are field managers. One of them must have written the object.
	By []string `json:"by"`
	// UnlessEdited is true if the case does not apply after a user or a tool such as Helm wrote the object, unless that is in By.
	UnlessEdited bool `json:"unlessEdited"`
	// Why is the reason that reports give.
	Why string `json:"why"`
}

// Applies reports whether the case applies to an object. exists tells which objects the cluster has.
func (d Derivation) Applies(m Metadata, exists func(manifests.ID) bool) bool {
	if len(d.By) > 0 && !text.Overlap(d.By, m.Managers) {
		return false
	}
	if d.From != nil {
		u := &unstructured.Unstructured{}
		u.SetNamespace(m.ID.Namespace)
		u.SetName(m.ID.Name)
		u.SetLabels(m.Labels)
		u.SetAnnotations(m.Annotations)
		if !slices.ContainsFunc(d.From.ids(u.Object, m.ID.Namespace, false), exists) {
			return false
		}
	}
	return d.When.allows(m)
}

// OwnFields are fields that a product fills in by itself, or that only ask it to act once. They are never manual changes,
// also if a user or the product's API server wrote them.
type OwnFields struct {
	// Of is the name of the object; empty for all objects of the kind.
	Of string `json:"of"`
	// In is the path of the map that has the Keys; empty for the object itself.
	In   Path     `json:"in"`
	Keys []string `json:"keys"`
}

// OwnPaths returns the OwnFields of an object.
func OwnPaths(id manifests.ID) (paths [][]string) {
	for _, own := range Of(id.GroupKind()).OwnFields {
		if own.Of != "" && own.Of != id.Name {
			continue
		}
		var parent []string
		if own.In != "" {
			parent = own.In.Fields()
		}
		for _, key := range own.Keys {
			paths = append(paths, append(slices.Clone(parent), key))
		}
	}
	return paths
}

// Rewrite describes a controller that writes the spec back, with empty fields added or dropped. An empty field then
// equals a missing one.
type Rewrite struct {
	// Except are the names of the fields that mean something even if they are empty or false.
	Except []string `json:"except"`
}

// Definition describes a kind whose CRD a controller generates from an object.
type Definition struct {
	Group Template `json:"group"`
	// DefaultGroup is the API group if the object lacks the path of Group.
	DefaultGroup string   `json:"defaultGroup"`
	Kind         Template `json:"kind"`
	Plural       Template `json:"plural"`
	// Namespaced is a condition. Without one, the kind is cluster-scoped.
	Namespaced Condition `json:"namespaced"`
	// Versions are the served versions. The default is to read spec.versions as in a CRD.
	Versions []Template `json:"versions"`
}

// DefinedBy returns the kinds whose CRDs a controller generates from an object.
func DefinedBy(u *unstructured.Unstructured) (all []manifests.CRD) {
	for _, d := range Of(u.GroupVersionKind().GroupKind()).Defines {
		k := manifests.CRD{
			Kind:       schema.GroupKind{Group: cmp.Or(d.Group.Text(u.Object), d.DefaultGroup), Kind: d.Kind.Text(u.Object)},
			Plural:     d.Plural.Text(u.Object),
			Namespaced: d.Namespaced.given() && d.Namespaced.allows(u.Object, nil, false),
		}
		for _, v := range d.Versions {
			k.Served = append(k.Served, v.All(u.Object)...)
		}
		if len(d.Versions) == 0 {
			k.Served = manifests.ReadCRD(u.Object).Served // the object lists its versions as a CRD does
		}
		if k.Kind.Group != "" && k.Kind.Kind != "" {
			all = append(all, k)
		}
	}
	return all
}

// Package is what an operator adds to the cluster.
type Package struct {
	// Groups are the API groups of its CRDs, and can contain *.
	Groups []string `json:"groups"`
	// Namespaces are those that it creates.
	Namespaces []string `json:"namespaces"`
}

// Has reports whether the operator has kinds in an API group.
func (p Package) Has(group string) bool {
	return slices.ContainsFunc(p.Groups, func(pattern string) bool { return glob(pattern, group) })
}

// PackageName returns the name of the package that an object installs, without a registry, tag or digest.
func PackageName(u *unstructured.Unstructured) string {
	name, _, _ := strings.Cut(path.Base(Of(u.GroupVersionKind().GroupKind()).Package.Text(u.Object)), ":")
	return strings.TrimSuffix(name, "@sha256")
}

// PackageOf returns what is known about the package that an object installs.
func PackageOf(u *unstructured.Unstructured) Package {
	return Of(u.GroupVersionKind().GroupKind()).Packages[PackageName(u)]
}
