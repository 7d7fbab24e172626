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

// A reduction is a sum of these. All but the first stand for what fails if an object is missing.
const (
	remotes reduction = 1 << iota
	strictPatches
	merges
	replacements
)

// reductions are tried in this order, so that little is left out.
var reductions = []reduction{
	remotes, remotes | strictPatches, remotes | merges, remotes | replacements,
	remotes | strictPatches | merges, remotes | strictPatches | merges | replacements,
}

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
	if k.r.reduced&remotes != 0 {
		k.changed = true
		k.drop(func(n *yaml.Node) bool { return isRemote(n.Value) }, "resources", "bases", "components")
	}
	if k.r.reduced&strictPatches != 0 {
		k.targetPatches(dir)
	}
	if k.r.reduced&merges != 0 {
		changesOther := func(n *yaml.Node) bool { return slices.Contains([]string{"merge", "replace"}, scalar(n, "behavior")) }
		k.drop(changesOther, "configMapGenerator", "secretGenerator")
	}
	if k.r.reduced&replacements != 0 {
		k.without("replacements", "replicas", "vars")
	}
}

// targetPatches gives each patch a target, because it may match nothing then. It keeps those that cannot be read, for the error.
func (k *kustomization) targetPatches(dir string) {
	var targeted []types.Patch
	k.drop(func(n *yaml.Node) bool {
		if field(n, "target") != nil {
			return false
		}
		text := []byte(cmp.Or(scalar(n, "patch"), n.Value))
		if file := cmp.Or(scalar(n, "path"), n.Value); file != "" && !inline(file) {
			text, _ = k.r.read(path.Join(dir, file))
		}
		patches, _ := kio.FromBytes(text)
		for _, p := range patches {
			patch, _ := p.String() // it was just parsed
			id := resid.FromRNode(p)
			id.Name = regexp.QuoteMeta(id.Name)
			targeted = append(targeted, types.Patch{Patch: patch, Target: &types.Selector{ResId: id}})
		}
		return len(patches) > 0
	}, "patchesStrategicMerge", "patches")
	for _, p := range targeted {
		k.add("patches", p)
	}
}

// drop removes the entries of some lists that meet a condition.
func (k *kustomization) drop(condition func(*yaml.Node) bool, lists ...string) {
	for _, name := range lists {
		if list := field(k.root, name); list != nil {
			list.Content = slices.DeleteFunc(list.Content, func(n *yaml.Node) bool { return condition(resolved(n)) })
		}
	}
}
