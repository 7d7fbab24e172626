package lint

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// anyTag ends the name of an image whose tag is unknown, so that it does not count as latest.
const anyTag = "@"

// chartValues are the values of a chart that was not rendered, as far as the repository has them.
type chartValues struct {
	tree map[string]any
	// files have some of the values. The last one has the last word.
	files []string
}

// with adds values that are written as an object or as YAML.
func (v chartValues) with(more any) chartValues {
	return chartValues{helm.MergeValues(v.tree, valuesIn(more)), v.files}
}

// withFiles adds the values in files. It skips files that are not in the repository.
func (l *locator) withFiles(v chartValues, files ...string) chartValues {
	for _, file := range files {
		if lines := l.read(file); lines != nil {
			v = v.with(strings.Join(lines, "\n"))
			v.files = append(v.files, file)
		}
	}
	return v
}

// valuesOf returns the values of each chart that an object installs.
func (l *locator) valuesOf(it *item) []chartValues {
	var own chartValues
	for _, from := range nested.Maps(it.spec, "valuesFrom") {
		if cm := l.c.valuesSource(it, from); cm != nil && from["targetPath"] == nil {
			own = own.with(nested.String(cm.raw, "data", cmp.Or(nested.String(from, "valuesKey"), "values.yaml")))
		}
	}
	all := []chartValues{own.with(it.spec["valuesContent"]).with(it.spec["values"])}
	for _, source := range argoSources(it.spec) {
		all = append(all, l.argoValues(source))
	}
	return all
}

// argoValues returns the values of a source of an Application.
func (l *locator) argoValues(source map[string]any) (v chartValues) {
	dir := nested.String(source, "path")
	if dir != "" && l.hasDependencies(dir) {
		v = l.withFiles(v, path.Join(".", dir, "values.yaml"))
	}
	for _, name := range nested.Strings(source, "helm", "valueFiles") {
		if v.files != nil || strings.HasPrefix(name, "$") { // other names are files of a chart from elsewhere
			v = l.withFiles(v, valueFile(dir, name))
		}
	}
	if object := nested.Map(source, "helm", "valuesObject"); object != nil {
		v = v.with(object)
	} else {
		v = v.with(nested.Field(source, "helm", "values"))
	}
	for _, p := range nested.Maps(source, "helm", "parameters") {
		value := p["value"]
		for _, key := range slices.Backward(strings.SplitN(nested.String(p, "name"), ".", maxParameterDepth)) {
			value = map[string]any{key: value}
		}
		v = v.with(value)
	}
	return v
}

// hasDependencies reports whether a directory is a chart of the repository that needs other charts.
func (l *locator) hasDependencies(dir string) bool {
	return slices.ContainsFunc(l.c.in.Sources.Addresses, func(a manifests.Address) bool { return a.File == path.Join(".", dir, "Chart.yaml") })
}

// skippedValues returns the values of the charts that were not rendered for a directory of a state
// path, which is a chart or has helmCharts.
func (l *locator) skippedValues(dir string) (all []chartValues) {
	if l.hasDependencies(dir) {
		return []chartValues{l.withFiles(chartValues{}, path.Join(dir, "values.yaml"))}
	}
	file := l.overlay(dir).file
	for _, entry := range nested.Maps(valuesIn(strings.Join(l.read(file), "\n")), "helmCharts") {
		if nested.String(entry, "repo") == "" {
			continue
		}
		v := l.withFiles(chartValues{}, joinAll(dir, []string{nested.String(entry, "valuesFile")})...).with(entry["valuesInline"])
		v.files = append(v.files, file)
		all = append(all, l.withFiles(v, joinAll(dir, nested.Strings(entry, "additionalValuesFiles"))...))
	}
	return all
}

// maxParameterDepth limits the keys in the name of a Helm parameter.
const maxParameterDepth = 20

// valuesSource returns the ConfigMap of an entry of valuesFrom, or nil. Findings must not quote a Secret.
func (c *checker) valuesSource(it *item, from map[string]any) *item {
	if nested.String(from, "kind") != configMapKind.Kind {
		return nil
	}
	return c.find(configMapKind, it.id.Namespace, nested.String(from, "name"))
}

// valuesIn returns values that are written as an object or as YAML.
func valuesIn(v any) map[string]any {
	tree, _ := v.(map[string]any)
	if written, ok := v.(string); ok && yaml.Unmarshal([]byte(written), &tree) != nil {
		return nil // rendering reports it
	}
	return tree
}

// unrenderedImages returns the images in the values of the charts that were not rendered.
func (l *locator) unrenderedImages() (all []need) {
	for _, it := range l.c.opaque {
		all = append(all, imagesInValues(it, l.valuesOf(it))...)
	}
	seen := map[string]bool{}
	for _, f := range l.c.in.Faults {
		if f.Rule == NotChecked && f.File != "" && !seen[f.File] {
			seen[f.File] = true
			all = append(all, imagesInValues(inFile(manifests.Origin{File: f.File}), l.skippedValues(f.File))...)
		}
	}
	return all
}

func imagesInValues(it *item, charts []chartValues) (all []need) {
	for _, v := range charts {
		if nested.String(v.tree, "global", "imageRegistry") != "" || nested.String(v.tree, "global", "image", "registry") != "" {
			continue
		}
		walk("values", v.tree, func(field string, value any) {
			if name := imageInValue(field, value); name != "" {
				all = append(all, need{by: it, kind: retired.Image, name: name, in: field, files: v.files, login: true, // the chart may add a pull Secret
					caveat: "the chart was not rendered, so it may not use this image"})
			}
		})
	}
	return all
}

func imageInValue(field string, value any) string {
	if !strings.HasSuffix(strings.ToLower(field), "image") {
		return ""
	}
	if name, ok := value.(string); ok {
		return name
	}
	parts, _ := value.(map[string]any)
	name := nested.String(parts, "repository")
	if name == "" {
		return ""
	}
	if registry := nested.String(parts, "registry"); registry != "" {
		name = registry + "/" + name
	}
	if tag := nested.String(parts, "tag"); tag != "" {
		return name + ":" + tag
	}
	return name + anyTag
}
