package render

import (
	"cmp"
	"path"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/kio"
	"sigs.k8s.io/kustomize/kyaml/resid"

	"github.com/refloat-dev/refloat/manifests"
)

// reduction says how much of a kustomization is left out, so that a part that was not read does not hide the rest.
type reduction int

const (
	whole reduction = iota
	withoutRemotes
	// withoutDependents also leaves out what fails if an object is missing.
	withoutDependents
)

// unread returns a warning for each remote base in an error.
func unread(err error) (warnings []manifests.Problem) {
	for _, p := range Problems(err) {
		if p.Unchecked() {
			p.Err = manifests.ObstacleOf(p.Err)
			warnings = append(warnings, p)
		}
	}
	return warnings
}

// reduce applies the reduction of the renderer.
func (k *kustomization) reduce(dir string) {
	if k.r.reduced == whole {
		return
	}
	k.changed = true
	k.drop(func(n *yaml.Node) bool { return isRemote(n.Value) }, "resources", "bases", "components")
	if k.r.reduced == withoutRemotes {
		return
	}
	changesOther := func(n *yaml.Node) bool { return slices.Contains([]string{"merge", "replace"}, scalar(n, "behavior")) }
	k.drop(changesOther, "configMapGenerator", "secretGenerator")
	k.without("replacements", "replicas", "vars")
	// Only a patch with a target may match nothing.
	untargeted := k.drop(func(n *yaml.Node) bool { return field(n, "target") == nil }, "patchesStrategicMerge", "patches")
	for _, n := range untargeted {
		text := []byte(cmp.Or(scalar(n, "patch"), n.Value))
		if file := cmp.Or(scalar(n, "path"), n.Value); file != "" && !inline(file) {
			text, _ = k.r.read(path.Join(dir, file)) // the build of the whole kustomization reports that
		}
		patches, _ := kio.FromBytes(text)
		for _, p := range patches {
			patch, _ := p.String() // it was just parsed
			target := resid.NewResIdKindOnly(p.GetKind(), regexp.QuoteMeta(p.GetName()))
			k.add("patches", types.Patch{Patch: patch, Target: &types.Selector{ResId: target}})
		}
	}
}

// drop removes the entries of some lists that meet a condition, and returns them.
func (k *kustomization) drop(condition func(*yaml.Node) bool, lists ...string) (dropped []*yaml.Node) {
	for _, name := range lists {
		list := cmp.Or(field(k.root, name), &yaml.Node{})
		var kept []*yaml.Node
		for _, n := range list.Content {
			if condition(resolved(n)) {
				dropped = append(dropped, resolved(n))
			} else {
				kept = append(kept, n)
			}
		}
		list.Content = kept
	}
	return dropped
}
