package render

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"regexp"

	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/kustomize/kyaml/kio"

	"github.com/refloat-dev/refloat/internal/memo"
	"github.com/refloat-dev/refloat/internal/nested"
)

// The schemas of CustomResourceDefinitions are most of the text of a typical base, and kustomize would parse, copy
// and encode them for each overlay. So it gets a placeholder for each, and the schema is put back into its output.
// That gives the same objects, because a patch, a replacement or a field specification can reach into a schema only
// by naming its field. If any other text of a build has that name, or if the build fails, kustomize gets the files
// as they are.

const (
	schemaField = "openAPIV3Schema"
	// placeholderKey is the only key of a placeholder. Its value identifies the schema.
	placeholderKey = "refloat-omitted-schema"
	placeholder    = schemaField + ": {" + placeholderKey + ": "
)

var (
	schemaLine = regexp.MustCompile(`^ +` + schemaField + `: *\r?\n`)

	errSchemaNeeded = errors.New("the build needs the schemas of its CustomResourceDefinitions")

	// abridgedFiles is by the digest of a file, so all renderings can share it.
	abridgedFiles = memo.New[[sha256.Size]byte]("schemas", 48<<20, func(a abridged, _ bool) int { return a.size })
	abridging     memo.Locks[[sha256.Size]byte]
)

// abridged is a file with placeholders. Its other lines keep their numbers.
type abridged struct {
	// text is nil if the file must stay as it is.
	text    []byte
	schemas map[string]any
	size    int
}

// abridge returns a file of resources without its schemas; nil if it has none that can be left out.
func (f *resourceFiles) abridge(file string, data []byte) []byte {
	if f.r.options.Variables != nil || f.customSchema || f.configs[file] || !bytes.Contains(data, []byte(schemaField)) {
		return nil
	}
	digest := sha256.Sum256(data)
	a := abridgedOnce(file, data, digest)
	if a.text != nil {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.abridged[file] = a.text
		maps.Copy(f.schemas, a.schemas)
	}
	return a.text
}

func abridgedOnce(file string, data []byte, digest [sha256.Size]byte) abridged {
	unlock, _ := abridging.Lock(context.Background(), digest) // the holder only computes
	defer unlock()
	a, found := abridgedFiles.Get(digest)
	if !found {
		a = newAbridged(file, data, digest)
		abridgedFiles.Add(digest, a)
	}
	return a
}

// newAbridged cuts the schemas out by their indentation, and proves that with the parser of kustomize.
func newAbridged(file string, data []byte, digest [sha256.Size]byte) abridged {
	unchanged := abridged{size: 100}
	// This applies the limits, and leaves a file with faults to the code that reports them.
	strict := newRenderer(nil, "", Options{})
	_, err := strict.documents(file, data)
	if err != nil || len(strict.warnings.sorted()) > 0 || bytes.Contains(data, []byte(placeholderKey)) {
		return unchanged
	}
	a := abridged{text: withPlaceholders(data, digest), schemas: map[string]any{}}
	whole, cut := decoded(data), decoded(a.text)
	if len(whole) == 0 || len(whole) != len(cut) {
		return unchanged
	}
	for i := range cut {
		holders := schemaHolders(whole[i])
		for n, holder := range schemaHolders(cut[i]) {
			if name := placeholderIn(holder); name != "" && n < len(holders) {
				a.schemas[name], holder[schemaField] = holders[n][schemaField], holders[n][schemaField]
			}
		}
	}
	if len(a.schemas) == 0 || !reflect.DeepEqual(whole, cut) {
		return unchanged
	}
	const expansion = 3 // of YAML when it is decoded
	a.size = len(a.text) + expansion*len(data)
	return a
}

func withPlaceholders(data []byte, digest [sha256.Size]byte) []byte {
	var text []byte
	within := 0 // the indentation of the key whose value is being left out
	for line := range bytes.Lines(data) {
		indent := len(line) - len(bytes.TrimLeft(line, " "))
		if within > 0 && (indent > within || blank(line)) {
			text = append(text, '\n')
			continue
		}
		if within = 0; schemaLine.Match(line) {
			within, line = indent, fmt.Appendf(nil, "%s%ss%x-%d}\n", line[:indent], placeholder, digest, len(text))
		}
		text = append(text, line...)
	}
	return text
}

// decoded returns the objects of a file as kustomize reads them; nil if it cannot.
func decoded(data []byte) (objects []map[string]any) {
	// To resolve anchors, kustomize copies each map twice for each level above it. Only a merge key makes that matter.
	reader := kio.ByteReader{Reader: bytes.NewReader(data), OmitReaderAnnotations: true, AnchorsAweigh: bytes.Contains(data, []byte("<<"))}
	nodes, err := reader.Read()
	if err != nil {
		return nil
	}
	for _, node := range nodes {
		var content map[string]any
		if text, err := node.MarshalJSON(); err != nil || utiljson.Unmarshal(text, &content) != nil {
			return nil
		}
		objects = append(objects, content)
	}
	return objects
}

// schemaHolders returns the maps of a CustomResourceDefinition that have a schema.
func schemaHolders(object map[string]any) (holders []map[string]any) {
	for _, version := range nested.Maps(object, "spec", "versions") {
		if holder, ok := version["schema"].(map[string]any); ok && object["kind"] == "CustomResourceDefinition" {
			holders = append(holders, holder)
		}
	}
	return holders
}

func placeholderIn(holder map[string]any) string {
	schema := nested.Map(holder, schemaField)
	if name, ok := schema[placeholderKey].(string); ok && len(schema) == 1 {
		return name
	}
	return ""
}

// namesSchema reports whether a text for kustomize has the field of a schema, other than with a placeholder.
func namesSchema(text []byte) bool {
	return bytes.Count(text, []byte(schemaField)) > bytes.Count(text, []byte(placeholder))
}

// restore puts the schemas back into an object with this number of placeholders. It fails if one is elsewhere.
func (f *resourceFiles) restore(object map[string]any, left int) error {
	if len(f.abridged) == 0 {
		return nil
	}
	for _, holder := range schemaHolders(object) {
		if schema, found := f.schemas[placeholderIn(holder)]; found {
			holder[schemaField] = runtime.DeepCopyJSONValue(schema) // callers change objects
			left--
		}
	}
	if left != 0 {
		return errSchemaNeeded
	}
	return nil
}
