package render

import (
	"io/fs"
	"path"

	"sigs.k8s.io/kustomize/api/types"
)

// Changes are changes that a tool makes to the kustomization of a directory before the build, like
// "kustomize edit". The zero value changes nothing.
type Changes struct {
	// Namespace, NamePrefix and NameSuffix replace the values in the kustomization.
	Namespace, NamePrefix, NameSuffix string
	// Images change the entry with the same name, or are added. Kustomization reads them only if Flux is set.
	Images []types.Image
	// Patches and Components are added after those of the kustomization.
	Patches    []types.Patch
	Components []string
	// IgnoreMissingComponents skips components whose directory does not exist.
	IgnoreMissingComponents bool
	// BuildMetadata replaces the options of the kustomization, for example originAnnotations, if Flux is set.
	BuildMetadata []string
	// Flux is set if Flux makes the changes.
	Flux *Flux
}

// change edits the kustomization of the rendered directory. Existing fields keep their line
// numbers.
func (k *kustomization) change(dir string) {
	c := k.r.changes
	k.text("namespace", c.Namespace)
	k.text("namePrefix", c.NamePrefix)
	k.text("nameSuffix", c.NameSuffix)
	for _, p := range c.Patches {
		k.add("patches", p)
	}
	for _, component := range c.Components {
		if !c.IgnoreMissingComponents || k.isDirectory(path.Join(dir, component)) {
			k.add("components", component)
		}
	}
}

func (k *kustomization) isDirectory(name string) bool {
	if !fs.ValidPath(name) {
		return true // paths outside the repository are reported when the entry is checked
	}
	info, err := fs.Stat(k.r.files, name)
	return err == nil && info.IsDir()
}
