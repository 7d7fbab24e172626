package compat

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

type argoMap = map[string]any

// argoDice makes the parts of random cases.
type argoDice struct {
	*rand.Rand
	goTemplate bool
	// keys are the parameters that together identify an Application.
	keys []string
}

func (d *argoDice) one(of ...any) any { return of[d.IntN(len(of))] }

// few returns one to three elements, which may repeat.
func (d *argoDice) few(of ...any) []any {
	return []any{d.one(of...), d.one(of...), d.one(of...)}[d.IntN(3):]
}

// some adds about one in n of the optional fields.
func (d *argoDice) some(to argoMap, n int, optional argoMap) argoMap {
	for _, key := range slices.Sorted(maps.Keys(optional)) {
		if d.IntN(n) == 0 {
			to[key] = optional[key]
		}
	}
	return to
}

func (d *argoDice) scalar() any {
	return d.one("x", "y", "", "Feature/A__b.c-long", "1", 0, 1, 1.5, 12345678, true, false, nil, []any{}, []any{"p", 2})
}

func (d *argoDice) values() argoMap {
	below := d.some(argoMap{}, 2, argoMap{"a": d.scalar(), "b": d.one(d.scalar(), argoMap{"c": d.scalar()})})
	return d.some(argoMap{}, 2, argoMap{"a": d.scalar(), "b": d.scalar(), "m": below})
}

// argoYAML returns documents in block style, so that Shrink can remove fields.
func argoYAML(documents ...any) string {
	var all []string
	for _, document := range documents {
		data, _ := yaml.Marshal(document) // plain values cannot fail
		all = append(all, string(data))
	}
	return strings.Join(all, "---\n")
}

func argoObject(apiVersion, kind, name, field string, content any) argoMap {
	return argoMap{"apiVersion": apiVersion, "kind": kind, "metadata": argoMap{"name": name, "namespace": "argocd"}, field: content}
}

// randomApplicationSet returns an ApplicationSet for another cluster, so that nothing else is rendered.
func randomApplicationSet(r *rand.Rand) Files {
	d := &argoDice{Rand: r, goTemplate: r.IntN(3) > 0}
	g := d.generator(2)
	for kind, body := range g {
		if body, ok := body.(argoMap); ok && kind != "selector" {
			d.some(body, 5, argoMap{"template": d.template("")})
		}
	}
	name := "app"
	for _, key := range d.keys {
		name += "-" + d.parameter(key)
	}
	spec := d.some(argoMap{"goTemplate": d.goTemplate, "generators": []any{g}, "template": d.template(name)}, 5, argoMap{
		"goTemplateOptions": []any{d.one("missingkey=zero", "missingkey=invalid", "missingkey=error")},
		"syncPolicy":        argoMap{"preserveResourcesOnDeletion": true}, "templatePatch": d.patch(),
	})
	settings := d.some(argoMap{}, 3, argoMap{
		"applicationsetcontroller.enable.new.git.file.globbing": "true",
		"reposerver.include.hidden.directories":                 "true",
	})
	return Files{
		"repo/state/set.yaml": argoYAML(argoObject("argoproj.io/v1alpha1", "ApplicationSet", "s", "spec", spec),
			argoObject("v1", "ConfigMap", "argocd-cmd-params-cm", "data", settings), d.cluster()),
		"repo/apps/web/c.yaml": argoYAML(d.values()), "repo/apps/web/My_DB/c.yaml": argoYAML([]any{d.values()}), "repo/apps/.old/d.yaml": "",
	}
}

func (d *argoDice) cluster() argoMap {
	o := argoObject("v1", "Secret", "eu", "stringData", d.some(argoMap{
		"name": "EU_1", "server": d.one("https://eu.example.com", "https://kubernetes.default.svc"),
	}, 2, argoMap{"project": "team"}))
	o["metadata"] = argoMap{
		"name": "eu", "namespace": "argocd", "labels": d.some(argoMap{"argocd.argoproj.io/secret-type": "cluster"}, 2, argoMap{"a": "x"}),
		"annotations": d.some(argoMap{}, 2, argoMap{"a": "y", "argocd.argoproj.io/refresh": "normal"}),
	}
	return o
}

func (d *argoDice) parameter(name any) string {
	if d.goTemplate {
		return fmt.Sprintf("{{ .%s }}", name)
	}
	return fmt.Sprintf("{{%s}}", name)
}

func (d *argoDice) text() any {
	plain := d.parameter(d.one("a", "b", "m.a", "name", "k0", "k1", "path", "path.basename", "path.filename", "values.v", "metadata.labels.a"))
	if !d.goTemplate {
		return d.one(plain, plain+"/{{ b }}", "{{path[1]}}{{a.0}}{{m.b.c}}", "{{values.v}}{{metadata.annotations.a}}")
	}
	return d.one(plain, plain, plain+"/{{ .a }}", `{{ dig "a" "none" . }}`, `{{ .b | default "d" | toYaml }}`, `{{ tpl "{{ .a }}" . }}`,
		`{{ with .metadata }}{{ index .labels "a" }}{{ end }}`, `{{ .a | toString | normalize }}`, `{{ typeOf .values }}`,
		fmt.Sprintf(`{{ cat "Fix: é" .a .b | slugify %d %s }}`, 1+d.IntN(20), d.one("", "true", "false")))
}

func (d *argoDice) template(name string) argoMap {
	notes := d.some(argoMap{"one": d.text()}, 2, argoMap{"two": d.one("", d.text())})
	if d.goTemplate {
		notes["all"] = "{{ toJson . }}"
	}
	return argoMap{
		"metadata": d.some(argoMap{"name": name, "annotations": notes}, 6, argoMap{"finalizers": []any{"example.com/a"}, "namespace": "other"}),
		"spec": argoMap{"project": d.one("default", "team"), "destination": argoMap{"name": "far"},
			"source": d.some(argoMap{"repoURL": argoURL}, 3, argoMap{"helm": d.someHelm()})},
	}
}

func (d *argoDice) someHelm() argoMap {
	return d.some(argoMap{}, 2, argoMap{"valuesObject": d.values(), "valueFiles": d.few("a.yaml", "b.yaml"), "skipCrds": d.one(true, false)})
}

func (d *argoDice) patch() string {
	helm := d.some(d.someHelm(), 4, argoMap{"$patch": d.one("replace", "delete")})
	return argoYAML(d.some(argoMap{}, 2, argoMap{
		"metadata": d.some(argoMap{}, 2, argoMap{
			"annotations": argoMap{"one": nil, "three": d.parameter("k0")},
			"finalizers":  []any{"example.com/b"},
		}),
		"spec": argoMap{"project": "patched", "source": argoMap{"helm": d.one(helm, helm, nil)}},
	}))
}

func (d *argoDice) generator(depth int) argoMap {
	var g argoMap
	switch n := d.IntN(4 + 2*depth); {
	case n < 2:
		d.keys = append(d.keys, fmt.Sprint("k", len(d.keys)))
		g = d.list(d.keys[len(d.keys)-1:], []string{"p", "q"}[n:]...)
	case n < 4:
		g = d.leaf()
	case n%2 == 0:
		g = argoMap{"matrix": argoMap{"generators": []any{d.generator(depth - 1), d.generator(depth - 1)}}}
	default:
		before := len(d.keys)
		all := []any{d.generator(depth - 1)}
		// Each list has one element, because Argo CD merges the elements of a list in random order.
		for range 1 + d.IntN(2) {
			all = append(all, d.list(d.keys[before:], fmt.Sprint(d.one("p", "q", "q", "web", "eu-1"))))
		}
		g = argoMap{"merge": argoMap{"mergeKeys": slices.Clone(d.keys[before:]), "generators": all}}
	}
	return d.some(g, 8, argoMap{"selector": d.selector(d.one("a", "m.a", "b.0", "path.segments.0", "metadata.labels.a", "values.v"))})
}

func (d *argoDice) selector(key any) argoMap {
	return argoMap{"matchExpressions": []any{d.one(
		argoMap{"key": key, "operator": d.one("In", "NotIn", "NotIn"), "values": d.few("x", "1", "true", "apps")},
		argoMap{"key": key, "operator": d.one("Exists", "DoesNotExist")})}}
}

func (d *argoDice) list(keys []string, names ...string) argoMap {
	var elements []any
	asText := d.IntN(5) == 0
	for _, name := range names {
		element := d.values()
		if !d.goTemplate && !asText {
			element = d.some(argoMap{}, 4, argoMap{"a": d.one("x", ""), "b": "y", "values": argoMap{"v": "z"}})
		}
		for _, key := range keys {
			element[key] = name
		}
		elements = append(elements, d.some(element, 6, argoMap{"b": d.parameter("k0")}))
	}
	if asText {
		return argoMap{"list": argoMap{"elementsYaml": argoYAML(elements)}}
	}
	return argoMap{"list": argoMap{"elements": elements}}
}

// leaf returns a generator for clusters, directories or files.
func (d *argoDice) leaf() argoMap {
	body := d.some(argoMap{}, 2, argoMap{"values": argoMap{fmt.Sprint(d.one("v", "w")): d.text()}})
	if d.IntN(3) == 0 && !slices.Contains(d.keys, "nameNormalized") {
		d.keys = append(d.keys, "nameNormalized")
		return argoMap{"clusters": d.some(body, 3, argoMap{"selector": d.selector("a")})}
	}
	key := "path.basenameNormalized"
	if slices.Contains(d.keys, key) || d.IntN(4) == 0 {
		body["pathParamPrefix"] = fmt.Sprint("g", len(d.keys))
		key = fmt.Sprint("g", len(d.keys), ".", key)
	}
	d.keys = append(d.keys, key)
	field, patterns := "directories", d.few("apps/*", "apps/*/*", "apps/**", "apps/w?b", "apps/web/", "./apps/*", "*/[a-w]*")
	if d.IntN(2) == 0 {
		field, patterns = "files", d.few(
			"apps/*/c.yaml",
			"**/c.yaml",
			"apps/web/**/*.yaml",
			"./apps/web/c.yaml",
			"apps/*/{c,d}.yaml",
			"apps/**.yaml",
			"apps/*/[!c].yaml",
		)
	}
	for i, pattern := range patterns {
		patterns[i] = argoMap{"path": pattern, "exclude": i == 2}
	}
	body["repoURL"], body["revision"], body[field] = argoURL, "HEAD", patterns
	return argoMap{"git": body}
}
