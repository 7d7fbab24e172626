package render

import (
	"cmp"
	"path"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/types"
)

// KustomizeRelease is a release of kustomize. The zero value is the built-in one, 5.8.1.
type KustomizeRelease int

const (
	// OlderKustomize is 5.7. It sets its namespace on the objects of helmCharts instead of passing it to Helm.
	OlderKustomize KustomizeRelease = -1
	// NewerKustomize is 5.8.3. It has includeVolumeClaimTemplates, changes image volumes of CronJobs,
	// and keeps stringData when a generator merges into a Secret.
	NewerKustomize KustomizeRelease = 1
)

// asNewer rewrites a kustomization so that the built-in kustomize builds it like NewerKustomize.
func (s *survey) asNewer(k *kustomization, dir string) {
	if s.r.options.Kustomize != NewerKustomize {
		return
	}
	if labels := field(k.root, "labels"); labels != nil {
		for i, n := range labels.Content {
			labels.Content[i] = k.claimLabels(n)
		}
	}
	for _, n := range cmp.Or(field(k.root, "secretGenerator"), &yaml.Node{}).Content {
		var generator struct{ Name, Behavior string }
		if n.Decode(&generator) == nil && generator.Behavior == "merge" {
			s.resources.mergedSecrets = append(s.resources.mergedSecrets, generator.Name)
		}
	}
	if field(k.root, "images") != nil {
		const name = ".image-volumes.yaml"
		const volumeImages = `images: [{path: "spec/jobTemplate/spec/template/spec/volumes[]/image/reference", create: true}]`
		s.overlay[path.Join(dir, name)] = []byte(volumeImages)
		k.add("configurations", name)
	}
}

// claimLabels translates includeVolumeClaimTemplates in an entry of labels.
func (k *kustomization) claimLabels(n *yaml.Node) *yaml.Node {
	const option = "includeVolumeClaimTemplates"
	var entry map[string]any
	if n.Decode(&entry) != nil || entry[option] == nil && entry["includeTemplates"] != true {
		return n
	}
	claims := types.FieldSpec{
		Group: "apps", Kind: "StatefulSet",
		Path:               "spec/volumeClaimTemplates[]/metadata/labels",
		CreateIfNotPresent: true,
	}
	if entry[option] != true && entry["includeSelectors"] != true {
		claims.Version = "none" // replaces the default for this path, and matches no object
	}
	fields, _ := entry["fields"].([]any)
	entry["fields"], k.changed = append(fields, claims), true
	delete(entry, option)
	changed := k.node(entry)
	if pairs := field(resolved(n), "pairs"); pairs != nil && field(changed, "pairs") != nil {
		*field(changed, "pairs") = *pairs // keeps anchors and the spelling of values
	}
	changed.Anchor = n.Anchor
	return changed
}
