package render

import (
	"cmp"
	"errors"
	"path"
	"slices"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/kio"
	"sigs.k8s.io/kustomize/kyaml/resid"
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
	e := &edit{s: s, k: k}
	if labels := field(k.root, "labels"); labels != nil {
		for i, n := range labels.Content {
			labels.Content[i] = e.claimLabels(n)
		}
	}
	for _, n := range cmp.Or(field(k.root, "secretGenerator"), &yaml.Node{}).Content {
		var generator struct{ Name, Behavior string }
		if n.Decode(&generator) == nil && generator.Behavior == "merge" {
			s.mergedSecrets = append(s.mergedSecrets, generator.Name)
		}
	}
	if field(k.root, "images") != nil {
		const name = ".image-volumes.yaml"
		const volumeImages = `images: [{path: "spec/jobTemplate/spec/template/spec/volumes[]/image/reference", create: true}]`
		s.overlay[path.Join(dir, name)] = []byte(volumeImages)
		e.add("configurations", name)
	}
}

// claimLabels translates includeVolumeClaimTemplates in an entry of labels.
func (e *edit) claimLabels(n *yaml.Node) *yaml.Node {
	const option = "includeVolumeClaimTemplates"
	var entry map[string]any
	if n.Decode(&entry) != nil || entry[option] == nil && entry["includeTemplates"] != true {
		return n
	}
	claims := types.FieldSpec{
		Gvk:                resid.Gvk{Group: "apps", Kind: "StatefulSet"},
		Path:               "spec/volumeClaimTemplates[]/metadata/labels",
		CreateIfNotPresent: true,
	}
	if entry[option] != true && entry["includeSelectors"] != true {
		claims.Version = "none" // replaces the default for this path, and matches no object
	}
	fields, _ := entry["fields"].([]any)
	entry["fields"], e.k.changed = append(fields, claims), true
	delete(entry, option)
	changed := e.node(entry)
	if pairs := field(resolved(n), "pairs"); pairs != nil && field(changed, "pairs") != nil {
		*field(changed, "pairs") = *pairs // keeps anchors and the spelling of values
	}
	changed.Anchor = n.Anchor
	return changed
}

// keepStringData copies stringData to data in the Secrets that a generator merges into, because the
// built-in kustomize drops stringData there.
func (s *survey) keepStringData() error {
	for file, o := range s.lines {
		if !slices.ContainsFunc(s.mergedSecrets, func(name string) bool { return o.byKind["Secret"][name] > 0 }) || s.overlay[file] != nil {
			continue
		}
		data, err := s.r.read(file)
		if err != nil {
			return err
		}
		nodes, err := kio.FromBytes(data)
		for _, n := range nodes {
			var values map[string]string
			if plain := n.Field("stringData"); plain != nil && n.Field("sops") == nil && slices.Contains(s.mergedSecrets, n.GetName()) {
				err = errors.Join(err, plain.Value.YNode().Decode(&values))
				err = errors.Join(err, n.LoadMapIntoSecretData(values))
			}
		}
		text, unwritten := kio.StringAll(nodes)
		if err != nil || unwritten != nil { // these errors quote values
			return inputErrorf(file, 0, "has a Secret that secretGenerator cannot merge into: its stringData must contain only strings")
		}
		s.overlay[file] = []byte(text)
	}
	return nil
}
