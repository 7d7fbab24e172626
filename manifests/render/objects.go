package render

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	sigsyaml "sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// objects decodes one document. If it has values such as yes and 0644, that takes the parser of kubectl or of
// kustomize, so that they have the same meaning.
func (r *renderer) objects(unit, file string, d document) ([]manifests.Object, error) {
	if d.root.Kind != yaml.MappingNode {
		return nil, inputErrorf(file, d.at(d.root), "is %s, not a Kubernetes object", kindOfNode(d.root))
	}
	i := item{unit: unit, file: file, line: d.at(d.root), node: d.root, doc: d, loose: d.forFlux}
	if content, ok := simpleDocument(d); ok {
		i.content = content
		return r.expand(i)
	}
	if d.forFlux && !d.json {
		i.content = decodeAsFlux(d)
		if i.content != nil {
			return r.expand(i)
		}
		if !r.options.ForArgoCD {
			r.warnings.add(manifests.Problemf(manifests.FluxWillFail, manifests.Origin{File: file},
				"Flux will fail to read a %s, because a key occurs twice or is not a string: remove or quote it", short(d.kind())))
		}
	}
	var err error
	if i.content, err = decode(file, d, !r.lastKeyWins); err != nil {
		return nil, err
	}
	return r.expand(i)
}

func decode(file string, d document, strict bool) (map[string]any, error) {
	text := d.text
	if !d.json {
		toJSON := sigsyaml.YAMLToJSON
		if strict {
			toJSON = sigsyaml.YAMLToJSONStrict
		}
		var err error
		if text, err = toJSON(d.text); err != nil {
			return nil, syntaxError(file, d, err)
		}
	}
	var content map[string]any
	if err := utiljson.Unmarshal(text, &content); err != nil {
		return nil, inputErrorf(file, d.line, "is not a Kubernetes object: %v", err)
	}
	return content, nil
}

// configures maps API groups of configuration files to the program that reads them. The files look
// like objects, but no API server has these kinds.
var configures = map[string]string{
	"kind.x-k8s.io": "kind", "k3d.io": "k3d", "skaffold": "Skaffold", "eksctl.io": "eksctl", "k0sctl.k0sproject.io": "k0sctl",
	"kubeadm.k8s.io": "kubeadm", "kubelet.config.k8s.io": "kubelet", "kubeproxy.config.k8s.io": "kube-proxy",
	"kubescheduler.config.k8s.io":    "kube-scheduler",
	"apiserver.config.k8s.io":        "kube-apiserver",
	"audit.k8s.io":                   "the audit log of kube-apiserver",
	"tanka.dev":                      "Tanka",
	"scorecard.operatorframework.io": "the Operator SDK",
	"backstage.io":                   "Backstage", "ctlptl.dev": "ctlptl", "client.authentication.k8s.io": "kubectl",
}

// item is a mapping that should be an object or a list of objects.
type item struct {
	unit, file string
	line       int
	node       *yaml.Node // for positions; may not contain everything that content has
	doc        document
	content    map[string]any
	// loose accepts any values in labels and annotations, because Flux may drop them.
	loose bool
}

func (i item) fault(format string, args ...any) error {
	return inputErrorf(i.file, i.line, format, args...)
}

// expand returns the object of an item, or the items of a List.
func (r *renderer) expand(i item) ([]manifests.Object, error) {
	if err := r.open(&i); errors.Is(err, ErrFullyEncrypted) {
		r.warnings.add(i.leftOut())
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	apiVersion, kind, err := i.types()
	if err != nil {
		return nil, err
	}
	group, _, _ := strings.Cut(apiVersion, "/")
	if group == "kustomize.config.k8s.io" && (kind == "Kustomization" || kind == "Component") {
		return nil, nil // for kustomize, not an object
	}
	if program := configures[group]; program != "" {
		r.warnings.addf("%s:%d: skipped %s: it is a configuration file for %s", i.file, i.line, short(kind), program)
		return nil, nil
	}
	if i.local() && !r.options.ForArgoCD {
		r.warnings.addf("%s:%d: skipped %s: it has the annotation %s", i.file, i.line, short(kind), localConfig)
		return nil, nil
	}
	if items, isList := i.content["items"]; strings.HasSuffix(kind, "List") && (isList || kind == "List") {
		return r.list(i, apiVersion, kind, items)
	}
	r.emptyLabels(i)
	if !r.options.GeneratedNames || !i.generated() {
		if err := i.check(kind); err != nil {
			return nil, err
		}
	}
	return []manifests.Object{{
		Unstructured: &unstructured.Unstructured{Object: i.content},
		Origin:       manifests.Origin{Unit: i.unit, File: i.file, Line: i.line},
	}}, nil
}

// emptyLabels replaces null in labels by the empty value that an API server stores.
func (r *renderer) emptyLabels(i item) {
	labels := nested.Map(i.content, "metadata", "labels")
	for key, value := range labels {
		if value == nil && r.options.ForArgoCD {
			labels[key] = ""
		}
	}
}

// localConfig marks objects that kpt and kustomize read and that are never applied.
const localConfig = "config.kubernetes.io/local-config"

func (i item) local() bool {
	return nested.String(i.content, "metadata", "annotations", localConfig) == "true"
}

// types returns apiVersion and kind. If they are missing, the error suggests what the document may
// be.
func (i item) types() (apiVersion, kind string, err error) {
	apiVersion = nested.String(i.content, "apiVersion")
	kind = nested.String(i.content, "kind")
	switch {
	case apiVersion == "" && kind == "":
		return "", "", i.fault("has neither apiVersion nor kind, so it is not a Kubernetes object: " +
			"if the file is for something else, add a kustomization.yaml that lists the files to apply")
	case kind == "" && path.Base(i.file) == "Chart.yaml":
		return "", "", i.fault("belongs to a Helm chart, which cannot be mixed with manifests: " +
			"add the chart's directory as a separate path, or add a kustomization.yaml above it that lists the files to apply")
	case kind == "":
		return "", "", i.fault("has no kind")
	case apiVersion == "":
		return "", "", i.fault("%s has no apiVersion", kind)
	}
	if strings.HasPrefix(kind, "ENC[") || strings.HasPrefix(apiVersion, "ENC[") {
		return "", "", i.because(errKindEncrypted)
	}
	if _, err := schema.ParseGroupVersion(apiVersion); err != nil {
		return "", "", i.fault("%s has an invalid apiVersion: %q", short(kind), short(apiVersion))
	}
	return apiVersion, kind, nil
}

// list expands a List of any kind. As in the API, items of a typed list may omit their type.
func (r *renderer) list(i item, apiVersion, kind string, value any) ([]manifests.Object, error) {
	items, ok := value.([]any)
	if !ok && value != nil {
		return nil, i.fault("%s has items that are not a list", kind)
	}
	nodes := field(i.node, "items")
	var all []manifests.Object
	for n, v := range items {
		element := item{unit: i.unit, file: i.file, line: i.line, doc: i.doc, loose: i.loose}
		if nodes != nil && n < len(nodes.Content) {
			element.node = resolved(nodes.Content[n])
			element.line = i.doc.at(element.node)
		}
		if element.content, ok = v.(map[string]any); !ok {
			return nil, element.fault("item %d of the %s is not an object", n, kind)
		}
		if element.content["kind"] == nil && element.content["apiVersion"] == nil && kind != "List" {
			element.content["kind"] = strings.TrimSuffix(kind, "List")
			element.content["apiVersion"] = apiVersion
		}
		objects, err := r.expand(element)
		if err != nil {
			return nil, err
		}
		all = append(all, objects...)
	}
	return all, nil
}

// check rejects objects that no API server accepts, with file and line.
func (i item) check(kind string) error {
	metadata, ok := i.content["metadata"].(map[string]any)
	if !ok {
		return i.fault("%s has no metadata.name", kind)
	}
	name, isString := metadata["name"].(string)
	switch {
	case metadata["name"] == nil && metadata["generateName"] != nil:
		return i.fault("%s has generateName, so its name changes each time and it cannot be verified: set metadata.name", kind)
	case metadata["name"] == nil, isString && name == "":
		return i.fault("%s has no metadata.name", kind)
	case !isString:
		return i.fault("%s has a metadata.name that is not a string (%s): quote it", kind, shown(metadata["name"]))
	}
	if problems := content.IsPathSegmentName(name); len(problems) > 0 || !printable(name) {
		return i.fault("%s has an invalid metadata.name: %q", kind, short(name))
	}
	if ns := metadata["namespace"]; ns != nil {
		if s, ok := ns.(string); !ok || len(content.IsPathSegmentName(s)) > 0 || !printable(s) {
			return i.fault("%s %s has an invalid metadata.namespace: %s", kind, name, shown(ns))
		}
	}
	for _, f := range []string{"labels", "annotations"} {
		if err := i.stringMap(kind, name, f, metadata[f]); err != nil {
			return err
		}
	}
	return nil
}

// shown returns a name for messages, or a description if the value is not a name.
func shown(value any) string {
	switch value.(type) {
	case map[string]any:
		return "a mapping"
	case []any:
		return "a list"
	}
	return short(fmt.Sprint(value))
}

// generated reports whether an object has a valid generateName and no name.
func (i item) generated() bool {
	metadata := nested.Map(i.content, "metadata")
	prefix, ok := metadata["generateName"].(string)
	if !ok || metadata["name"] != nil || len(content.IsPathSegmentPrefix(prefix)) > 0 || !printable(prefix) {
		return false
	}
	// The rest of the metadata is checked as if the object had a name.
	with := maps.Clone(metadata)
	with["name"] = prefix + "x"
	named := i
	named.content = maps.Clone(i.content)
	named.content["metadata"] = with
	return named.check("") == nil
}

func (i item) stringMap(kind, name, f string, value any) error {
	if value == nil {
		return nil
	}
	entries, ok := value.(map[string]any)
	if !ok {
		return i.fault("%s %s has metadata.%s that are not a mapping", kind, name, f)
	}
	for key, v := range entries {
		if _, ok := v.(string); !ok && !i.loose {
			at := i
			if n := field(field(field(i.node, "metadata"), f), key); n != nil {
				at.line = i.doc.at(n)
			}
			return at.fault("%s %s has metadata.%s[%q] that is not a string: quote it", kind, name, f, short(key))
		}
	}
	return nil
}

// printable reports whether a name contains no control characters, which could change the terminal.
func printable(s string) bool {
	return !strings.ContainsFunc(s, unicode.IsControl)
}

func kindOfNode(n *yaml.Node) string {
	switch n.Kind {
	case yaml.SequenceNode:
		return "a list"
	case yaml.ScalarNode:
		return "a single value"
	}
	return "something else"
}

// ConfiguresTool reports whether an apiVersion is that of a tool's configuration, which no cluster accepts.
func ConfiguresTool(apiVersion string) bool {
	group, _, _ := strings.Cut(apiVersion, "/")
	return configures[group] != ""
}
