package render

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/api/types"
	sigsyaml "sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
)

// Inflater renders a chart instead of the helm command. It must not set a namespace on objects that
// have none.
type Inflater func(ctx context.Context, c HelmChart) (objects []manifests.Object, warnings []manifests.Problem, err error)

// HelmChart is an entry of helmCharts in a kustomization.
type HelmChart struct {
	types.HelmChart
	// Files is the tree. Dir is the directory of the kustomization in it. Home is the directory
	// where kustomize looks for charts first.
	Files     fs.FS
	Dir, Home string
}

// mostCharts limits the charts in one kustomization.
const mostCharts = 100

// charts is the state of the helmCharts in one build.
type charts struct {
	*faultList
	r *renderer
	// inflated contains the objects that charts rendered, by overlay file and by kind and name.
	inflated map[string]map[string]manifests.Object
	// kustomizations and entries are keyed by directory.
	kustomizations map[string]*kustomization
	entries        map[string][]chartEntry
	// turns has the content of a chart's file for each time that kustomize reaches it, because each
	// overlay passes its own namespace.
	turns  map[string][][]byte
	visits int
	// skipped is true if the Inflater has skipped a chart.
	skipped bool
}

func newCharts(r *renderer, faults *faultList) *charts {
	return &charts{
		faultList: faults, r: r, inflated: map[string]map[string]manifests.Object{},
		kustomizations: map[string]*kustomization{}, entries: map[string][]chartEntry{}, turns: map[string][][]byte{},
	}
}

type chartEntry struct {
	HelmChart
	at   place
	file string
	// texts are the renderings by namespace.
	texts map[string][]byte
}

// listCharts replaces each chart of a kustomization by a resource file, because kustomize would run
// a program for it.
func (h *charts) listCharts(k *kustomization, dir string, overlay map[string][]byte) {
	h.kustomizations[dir] = k
	list := field(k.root, "helmCharts")
	if list == nil || len(list.Content) == 0 {
		return
	}
	at := k.at(list, "helmCharts")
	switch {
	case h.r.options.Inflate == nil:
		h.faultBy(ErrProgram, at, "is not supported here, because it runs the helm program: commit the rendered chart")
		return
	case len(list.Content) > mostCharts:
		h.fault(at, "lists more than %d charts", mostCharts)
		return
	}
	var globals types.HelmGlobals
	if n := field(k.root, "helmGlobals"); n != nil && decodeNode(n, &globals) != nil {
		h.fault(k.at(n, "helmGlobals"), "is not valid: chartHome and configHome must be strings")
		return
	}
	for i, n := range list.Content {
		name := fmt.Sprintf(".helm-chart-%d.yaml", i)
		c := HelmChart{Files: h.r.files, Dir: dir, Home: path.Join(dir, cmp.Or(globals.ChartHome, types.HelmDefaultHome))}
		if at = k.at(n, "helmCharts"); decodeNode(resolved(n), &c.HelmChart) != nil {
			h.fault(at, "has an entry that is not valid: one of its fields has the wrong type")
		}
		file := path.Join(dir, name)
		h.entries[dir] = append(h.entries[dir], chartEntry{c, at, file, map[string][]byte{}})
		overlay[file], h.inflated[file] = nil, map[string]manifests.Object{}
		k.add("resources", name)
	}
	k.without("helmCharts", "helmGlobals")
}

// inflateBelow visits kustomizations in the order of kustomize. A chart without a namespace gets
// that of the nearest kustomization.
func (h *charts) inflateBelow(ctx context.Context, dir, namespace string) {
	k := h.kustomizations[dir]
	if k == nil || h.visits > mostBuilds { // only a cycle gets this far, and kustomize reports it
		return
	}
	h.visits++
	if n := field(k.root, "namespace"); n != nil && n.Tag != "!!null" && h.r.options.Kustomize != OlderKustomize {
		namespace = cmp.Or(n.Value, namespace)
	}
	for _, c := range h.entries[dir] {
		c.Namespace = cmp.Or(c.Namespace, namespace)
		if _, done := c.texts[c.Namespace]; !done {
			c.texts[c.Namespace] = h.inflateOne(ctx, c)
		}
		h.turns[c.file] = append(h.turns[c.file], c.texts[c.Namespace])
	}
	for _, name := range []string{"resources", "bases", "components"} {
		for _, n := range cmp.Or(field(k.root, name), &yaml.Node{}).Content {
			if below, err := Delink(h.r.files, path.Join(dir, resolved(n).Value)); err == nil {
				h.inflateBelow(ctx, below, namespace)
			}
		}
	}
}

// inflateOne returns the objects of a chart as text.
func (h *charts) inflateOne(ctx context.Context, c chartEntry) (text []byte) {
	objects, warnings, err := h.r.options.Inflate(ctx, c.HelmChart)
	if err != nil {
		h.faultBy(err, c.at, "cannot be rendered: %v", err)
		return nil
	}
	h.r.warnings.add(warnings...)
	h.skipped = h.skipped || slices.ContainsFunc(warnings, manifests.Problem.Unchecked)
	for _, o := range objects {
		if h.r.options.Kustomize != OlderKustomize { // kustomize keeps the namespace of marked objects, and removes the mark
			err = unstructured.SetNestedField(o.Object, "true", "metadata", "annotations", konfig.HelmGeneratedAnnotation)
		}
		doc, invalid := json.Marshal(o.Object)
		if err != nil || invalid != nil {
			h.fault(c.at, "renders %s, which cannot be written as JSON", o.ID())
			return nil
		}
		text = append(append(append(text, "---\n"...), doc...), '\n')
		h.inflated[c.file][o.GetKind()+"/"+o.GetName()] = o
	}
	return text
}

// traced restores the origin of an object from a chart, and the rules for fields that differ in
// each rendering.
func (h *charts) traced(res *resource.Resource, o *manifests.Object, root string) {
	known, ok := h.inflated[o.Origin.File]
	if !ok {
		return
	}
	before, ok := renamed(known, res.GetKind()+"/", res.GetName())
	if !ok {
		o.Origin.File, o.Origin.Line = root, 0
		return
	}
	o.Origin.File, o.Origin.Line = before.Origin.File, before.Origin.Line
	if before.Rules != nil && len(before.Rules.Ignore) > 0 {
		o.Rules = &manifests.Rules{Ignore: before.Rules.Ignore}
	}
}

// renamed finds an object to whose name kustomize may have added a prefix or suffix. It returns the one with
// the longest name that the new name contains. The keys that count consist of keyPrefix and a name.
func renamed[V any](known map[string]V, keyPrefix, name string) (V, bool) {
	if object, ok := known[keyPrefix+name]; ok {
		return object, true
	}
	best := ""
	for key := range known {
		original, counts := strings.CutPrefix(key, keyPrefix)
		better := len(key) > len(best) || len(key) == len(best) && key < best
		if counts && better && strings.Contains(name, original) {
			best = key
		}
	}
	object, ok := known[best]
	return object, ok
}

// decodeNode decodes through JSON, because kustomize uses the JSON field names.
func decodeNode(n *yaml.Node, into any) error {
	text, err := yaml.Marshal(n)
	if err != nil {
		return err
	}
	return sigsyaml.Unmarshal(text, into)
}

// checkConfig returns an error if the configuration of a plugin would run a program or read a remote. All
// plugins that are not built in are programs. One of the built-in plugins runs helm.
func checkConfig(file string, d document, root *yaml.Node) error {
	api, kind := scalar(root, "apiVersion"), scalar(root, "kind")
	at := manifests.Origin{File: file, Line: d.at(root)}
	switch {
	case api == "" || kind == "" || kind == "List": // kustomize reports the problem
	case api != "builtin":
		return ErrorAt(at, ErrProgram, "%s of %s is a kustomize plugin, which is not run: commit its output", short(kind), short(api))
	case kind == "HelmChartInflationGenerator":
		return ErrorAt(at, ErrProgram, "HelmChartInflationGenerator is not supported, because it runs the helm program: "+
			"use helmCharts in the kustomization, or commit the rendered chart")
	}
	return remoteInside(file, d, root, "")
}
