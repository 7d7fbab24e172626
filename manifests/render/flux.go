package render

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"go.yaml.in/yaml/v3"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/kustomize/api/types"
	sigsyaml "sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// Flux makes a build follow kustomize-controller, which accepts more than kustomize does.
type Flux struct {
	// ReplaceImages makes Changes.Images replace whole entries, not only the fields that they set.
	ReplaceImages bool
	// Finish changes a built object before it is checked. It returns false to drop the object.
	Finish func(manifests.Object) (keep bool, err error)
}

// finished passes the objects of a build through Flux.Finish.
func (r *renderer) finished(objects []manifests.Object) ([]manifests.Object, error) {
	if r.flux == nil {
		return objects, nil
	}
	kept := objects[:0]
	for _, o := range objects {
		written := o.GetName()
		if r.flux.Finish != nil {
			if keep, err := r.flux.Finish(o); err != nil {
				return nil, err
			} else if !keep {
				continue
			}
		}
		i := item{file: o.Origin.File, line: o.Origin.Line, content: o.Object, loose: true}
		if err := i.check(o.GetKind()); err != nil {
			if r.flux.Finish != nil { // the error could quote the value of a variable
				err = i.fault("%s %q gets an invalid metadata.name, namespace or annotations", short(o.GetKind()), short(written))
			}
			return nil, err
		}
		kept = append(kept, o)
	}
	return kept, nil
}

// suspectedFaults are faults that kustomize may get over. They explain a build that fails.
type suspectedFaults struct {
	mu     sync.Mutex
	faults []error
}

func (d *suspectedFaults) add(fault error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.faults = append(d.faults, fault)
}

func (d *suspectedFaults) explain(err error) error {
	if err == nil || len(d.faults) == 0 {
		return err
	}
	return errors.Join(joined(d.faults), err)
}

// scan lists what Flux puts into the kustomization of a directory that has none.
func (r *renderer) scan(ctx context.Context, dir string) (names []string, err error) {
	var skipped []string
	err = fs.WalkDir(r.files, dir, func(name string, d fs.DirEntry, err error) error {
		if err = cmp.Or(context.Cause(ctx), err); err != nil || name == dir {
			return err
		}
		if len(names) >= maxFiles {
			return inputErrorf(name, 0, "more than %d files: use a smaller directory", maxFiles)
		}
		switch ext := path.Ext(name); {
		case d.IsDir() && r.hasKustomization(name):
			err = fs.SkipDir
		case d.IsDir(), ext != ".yaml" && ext != ".yml":
			return nil
		}
		if what := r.unlistable(name, d); what != "" {
			skipped = append(skipped, name)
			r.warnings.add(manifests.Problemf(manifests.FluxWillFail, manifests.Origin{File: tree.OriginIn(r.files, name)},
				"skipped: it is %s; Flux will fail to build %s unless you move it or add a kustomization.yaml", what, dir))
		} else {
			names = append(names, name)
		}
		return err
	})
	if len(names) == 0 {
		return skipped, err // the path is probably wrong, so the build must fail
	}
	return names, err
}

// unlistable describes a file or directory that cannot be a resource; "" if it may be one.
func (r *renderer) unlistable(name string, d fs.DirEntry) string {
	if d.IsDir() {
		if slices.ContainsFunc(KustomizationNames, func(file string) bool { return r.isComponent(path.Join(name, file)) }) {
			return "a kustomize component"
		}
		return ""
	}
	data, err := r.read(name)
	if err != nil || !unrelated(data) {
		return ""
	}
	docs, err := r.documents(name, data)
	if err != nil || slices.ContainsFunc(docs, func(d document) bool { return d.root.Value != "" || len(d.root.Content) > 0 }) {
		return "not a Kubernetes manifest"
	}
	return ""
}

// openAsFlux returns a kustomization with the fields that kustomize will see. Flux decodes the
// topmost one leniently and writes it again.
func (s *survey) openAsFlux(file string, docs []document) (*kustomization, bool) {
	k := &kustomization{faultList: s.faultList, r: s.r, file: file, changed: file == s.root}
	if len(docs) > 0 {
		k.doc = docs[0]
	}
	var typed types.Kustomization
	if err := sigsyaml.Unmarshal(k.doc.text, &typed); err != nil {
		s.fault(place{file: file, line: k.doc.line}, "is not a valid kustomization: %s", kustomizeReason(err.Error()))
		return nil, false
	}
	if k.changed {
		k.compare(k.doc.root, k.node(typed), "")
		k.changeAsFlux(&typed)
	}
	k.root = k.node(typed)
	placeLike(k.root, k.doc.root)
	return k, true
}

// changeAsFlux applies Changes.Images and Changes.BuildMetadata by the rules of Flux.
func (k *kustomization) changeAsFlux(typed *types.Kustomization) {
	c := k.r.changes
	switch {
	case len(c.BuildMetadata) > 0:
		typed.BuildMetadata = c.BuildMetadata
	case len(typed.Resources) == 0 && typed.Namespace != emptyNamespace:
		typed.BuildMetadata = []string{types.OriginAnnotations}
	}
	for _, image := range c.Images {
		at := slices.IndexFunc(typed.Images, func(has types.Image) bool { return has.Name == image.Name })
		if at < 0 {
			typed.Images = append(typed.Images, image)
			continue
		}
		if was := typed.Images[at]; !k.r.flux.ReplaceImages {
			image.NewName, image.TagSuffix = cmp.Or(image.NewName, was.NewName), was.TagSuffix
			if image.NewTag+image.Digest == "" {
				image.NewTag, image.Digest = was.NewTag, was.Digest
			}
		}
		typed.Images[at] = image
	}
}

// emptyNamespace is the namespace that Flux sets for a directory without manifests. The objects of
// spec.components get it.
const emptyNamespace = "_placeholder"

// compare warns about the parts of a kustomization that Flux ignores or changes.
func (k *kustomization) compare(written, read *yaml.Node, key string) {
	if written = resolved(written); written == nil {
		return
	}
	at := manifests.Origin{File: tree.OriginIn(k.r.files, k.file), Line: k.doc.at(written)}
	switch {
	case read == nil:
		if key != "<<" && (written.Tag == "!!str" && written.Value != "" || written.Kind == yaml.SequenceNode && len(written.Content) > 0) {
			k.r.warnings.addf("%s: Flux ignores the unknown field %q", at, short(key))
		}
	case written.Kind == yaml.ScalarNode && written.Tag != "!!null" && read.Tag == "!!str" && read.Value != written.Value:
		k.r.warnings.add(manifests.Problemf(manifests.UnquotedNumber, at, "Flux reads the value of %s as a number or boolean and changes it, "+
			"like 1.30 to 1.3: quote it", short(key)))
	}
	if read != nil {
		eachChild(written, read, func(name string, a, b *yaml.Node) { k.compare(a, b, cmp.Or(name, key)) })
	}
}

// placeLike copies the line numbers of the text.
func placeLike(n, written *yaml.Node) {
	if n != nil && written != nil {
		n.Line = written.Line
		eachChild(resolved(written), n, func(_ string, a, b *yaml.Node) { placeLike(b, a) })
	}
}

// eachChild visits the children of a, each with its counterpart in b or nil. Of duplicate keys it
// visits the last one.
func eachChild(a, b *yaml.Node, visit func(key string, inA, inB *yaml.Node)) {
	if a.Kind == yaml.SequenceNode {
		for i := range min(len(a.Content), len(b.Content)) {
			visit("", a.Content[i], b.Content[i])
		}
		return
	}
	inB, seen := map[string]*yaml.Node{}, map[string]bool{}
	for key, value := range pairs(b) {
		inB[strings.ToLower(key.Value)] = value
	}
	for i := len(a.Content) - 2; i >= 0; i -= 2 {
		if key := strings.ToLower(a.Content[i].Value); !seen[key] {
			seen[key] = true
			visit(a.Content[i].Value, a.Content[i+1], inB[key])
		}
	}
}

var fluxAPI = []byte(".toolkit.fluxcd.io/v")

// eachEntryFile is eachFile for a plain directory. If it has a Kustomization of Flux, Flux most likely
// syncs it, so the other files are read again as Flux decodes them.
func (r *renderer) eachEntryFile(
	ctx context.Context,
	files []string,
	parse func(string, []byte) ([]manifests.Object, error),
) ([]manifests.Object, error) {
	var synced, others atomic.Bool
	objects, err := r.eachFile(ctx, files, func(file string, data []byte) ([]manifests.Object, error) {
		if !bytes.Contains(data, fluxAPI) {
			others.Store(true)
		} else if bytes.Contains(data, []byte("apiVersion: kustomize.toolkit.fluxcd.io/")) {
			synced.Store(true)
		}
		return parse(file, data)
	})
	if r.options.Ignored == nil || !synced.Load() || !others.Load() {
		return objects, err
	}
	r.besideFlux = true
	defer func() { r.besideFlux = false }()
	return r.eachFile(ctx, files, parse)
}

// decodeAsFlux decodes a document with the parser of kustomize, for which yes and on are text. It
// returns nil if that fails.
func decodeAsFlux(d document) (content map[string]any) {
	var decoded map[string]any
	if d.root.Decode(&decoded) != nil {
		return nil
	}
	if text, err := json.Marshal(decoded); err != nil || utiljson.Unmarshal(text, &content) != nil {
		return nil
	}
	return content
}

func (d document) annotations() *yaml.Node { return field(field(d.root, "metadata"), "annotations") }

// quoteAnnotations keeps annotations as they are written, like a build by kustomize.
func (d document) quoteAnnotations() {
	if all := d.annotations(); all != nil {
		for _, n := range all.Content {
			if n.Kind == yaml.ScalarNode && n.Anchor == "" && n.Tag != "!!merge" {
				n.Tag = "!!str"
			}
		}
	}
}

// earlyNamespace warns if a component copies a namespace that a kustomization above it sets later.
func (s *survey) earlyNamespace(k *kustomization) {
	kind, replacements := field(k.root, "kind"), field(k.root, "replacements")
	if s.namespacedBy == "" || s.namespacedBy == k.file || kind == nil || kind.Value != types.ComponentKind || replacements == nil {
		return
	}
	for _, each := range replacements.Content {
		if from := field(field(resolved(each), "source"), "fieldPath"); from != nil && from.Value == "metadata.namespace" {
			const early = "the component copies metadata.namespace before %s sets it: move the replacement there"
			at := manifests.Origin{File: k.file, Line: k.doc.at(from)}
			s.r.warnings.add(manifests.Problemf(manifests.ComponentNamespace, at, early, s.namespacedBy))
			s.r.suspectedFaults.add(ErrorAt(at, nil, early, s.namespacedBy))
		}
	}
}
