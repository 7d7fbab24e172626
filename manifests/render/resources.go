package render

import (
	"context"
	"crypto/sha256"
	"errors"
	"path"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/kyaml/kio"

	"github.com/refloat-dev/refloat/internal/nested"
)

// resourceFiles are the files with the objects of a build. It finds the line of each object, and prepares the files for kustomize.
type resourceFiles struct {
	r       *renderer
	overlay map[string][]byte
	names   []string // without duplicates
	// configs has each name. It is true for the configurations of transformers and similar plugins.
	configs map[string]bool
	lines   map[string]outline
	// mergedSecrets are the names of the Secrets that generators merge into.
	mergedSecrets []string
	customSchema  bool

	// abridged has files without their schemas, and schemas what the placeholders stand for: see schemas.go.
	mu       sync.Mutex
	abridged map[string][]byte
	schemas  map[string]any
}

func newResourceFiles(r *renderer, overlay map[string][]byte) *resourceFiles {
	return &resourceFiles{
		r: r, overlay: overlay, configs: map[string]bool{}, lines: map[string]outline{},
		abridged: map[string][]byte{}, schemas: map[string]any{},
	}
}

func (f *resourceFiles) add(name string, isConfig bool) {
	wasConfig, listed := f.configs[name]
	if !listed {
		f.names = append(f.names, name)
	}
	f.configs[name] = wasConfig || isConfig
}

// outlines parses the resource files in parallel and records where each object is.
func (f *resourceFiles) outlines(ctx context.Context) error {
	results, err := inParallel(ctx, f.names, path.Clean, f.outline)
	if err != nil {
		return err
	}
	for i, file := range f.names {
		f.lines[file] = results[i]
	}
	return nil
}

func (f *resourceFiles) outline(file string) (outline, error) {
	data, ok := f.overlay[file]
	if !ok {
		var err error
		if data, err = f.r.read(file); err != nil {
			return nil, err
		}
		if text := f.abridge(file, data); text != nil {
			data = text
		}
	}
	return f.sharedOutline(file, data)
}

// sharedOutline is outlineOf for a file that another build may have read.
func (f *resourceFiles) sharedOutline(file string, data []byte) (outline, error) {
	if f.configs[file] || f.r.options.Variables != nil {
		return f.outlineOf(file, data)
	}
	key := outlineKey{sha256.Sum256(data), f.r.options.Decrypt != nil}
	if o, found := knownOutlines.Get(key); found {
		return o, nil
	}
	// What passes the strictest reading causes no warning in any other.
	strict := &resourceFiles{r: newRenderer(nil, "", Options{Decrypt: f.r.options.Decrypt})}
	o, err := strict.outlineOf(file, data)
	if err != nil {
		return f.outlineOf(file, data)
	}
	knownOutlines.Add(key, o)
	return o, nil
}

func (f *resourceFiles) outlineOf(file string, data []byte) (outline, error) {
	o := outline{}
	docs, err := f.r.documents(file, data)
	if err != nil {
		return o, err
	}
	for _, d := range docs {
		if err := f.r.refused(file, d); err != nil {
			return o, err
		}
		if f.configs[file] {
			if err := checkConfig(file, d, d.root); err != nil {
				return o, err
			}
		}
		if err := o.add(file, d, d.root); err != nil && f.r.flux != nil {
			f.r.suspectedFaults.add(err)
		} else if err != nil {
			return o, err
		}
	}
	return o, nil
}

// keepStringData copies stringData to data in the Secrets that a generator merges into, because the
// built-in kustomize drops stringData there.
func (f *resourceFiles) keepStringData() error {
	for file, o := range f.lines {
		if !slices.ContainsFunc(f.mergedSecrets, func(name string) bool { return o["Secret"][name] > 0 }) || f.overlay[file] != nil {
			continue
		}
		data, err := f.r.read(file)
		if err != nil {
			return err
		}
		nodes, err := kio.FromBytes(data)
		for _, n := range nodes {
			var values map[string]string
			if plain := n.Field("stringData"); plain != nil && n.Field("sops") == nil && slices.Contains(f.mergedSecrets, n.GetName()) {
				err = errors.Join(err, plain.Value.YNode().Decode(&values))
				err = errors.Join(err, n.LoadMapIntoSecretData(values))
			}
		}
		text, unwritten := kio.StringAll(nodes)
		if err != nil || unwritten != nil { // these errors quote values
			return inputErrorf(file, 0, "has a Secret that secretGenerator cannot merge into: its stringData must contain only strings")
		}
		f.overlay[file] = []byte(text)
	}
	return nil
}

// outline lists the objects in a file with their lines.
type outline map[string]map[string]int // kind -> name -> line

func (o outline) objects() (n int) {
	for _, names := range o {
		n += len(names)
	}
	return n
}

// find returns the line of an object, or 0. If kustomize added a prefix or suffix to the name, it
// returns the object with the longest name that the new name contains.
func (o outline) find(kind, name string) int {
	names := o[kind]
	line, found := renamed(names, "", name)
	if !found && len(names) == 1 {
		for _, at := range names {
			return at // completely renamed, but the only one of its kind
		}
	}
	return line
}

// add records an object, or the items of a list, from its structure. kustomize decodes the values.
func (o outline) add(file string, d document, n *yaml.Node) error {
	if n.Kind != yaml.MappingNode {
		return inputErrorf(file, d.at(n), "is %s, not a Kubernetes object", kindOfNode(n))
	}
	i := item{file: file, line: d.at(n), content: map[string]any{"apiVersion": scalar(n, "apiVersion"), "kind": scalar(n, "kind")}}
	_, kind, err := i.types()
	if err != nil {
		return err
	}
	items := field(n, "items")
	if kind == "List" || (strings.HasSuffix(kind, "List") && items != nil && items.Kind == yaml.SequenceNode) {
		return o.addItems(file, d, items, kind)
	}
	metadata := map[string]any{}
	for _, name := range []string{"name", "generateName"} {
		if v := field(field(n, "metadata"), name); v != nil && v.Tag != "!!null" {
			metadata[name] = v.Value
		}
	}
	i.content["metadata"] = metadata
	name := nested.String(metadata, "name")
	if err := i.check(kind); err != nil && !strings.Contains(name, "${") { // checked when it is replaced
		return err
	}
	if o[kind] == nil {
		o[kind] = map[string]int{}
	}
	o[kind][name] = i.line
	return nil
}

func (o outline) addItems(file string, d document, items *yaml.Node, kind string) error {
	if items == nil || items.ShortTag() == "!!null" {
		return nil
	}
	if items.Kind != yaml.SequenceNode {
		return inputErrorf(file, d.at(items), "%s has items that are not a list", kind)
	}
	for _, element := range items.Content {
		element = resolved(element)
		if kind != "List" && field(element, "kind") == nil {
			continue // a typed list: kustomize knows the type of its items
		}
		if err := o.add(file, d, element); err != nil {
			return err
		}
	}
	return nil
}
