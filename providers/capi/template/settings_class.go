package template

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
)

// classSettings returns the flags in the templates and patches of a topology's ClusterClass, if the
// sources have it.
func classSettings(sources []Source, topology map[string]any) []Setting {
	className := cmp.Or(nested.String(topology, "classRef", "name"), nested.String(topology, "class"))
	class := named(sources, map[string]any{"kind": "ClusterClass", "name": className})
	if class.Object == nil {
		return nil
	}
	spec := nested.Map(class.Object.Object, "spec")
	out := settingsOf(named(sources, templateRef(nested.Map(spec, "controlPlane"))))
	var workers []string
	for _, list := range []string{"machineDeployments", "machinePools"} {
		for _, offered := range nested.Maps(spec, "workers", list) {
			name := nested.String(offered, "class")
			if !slices.ContainsFunc(nested.Maps(topology, "workers", list), func(w map[string]any) bool { return w["class"] == name }) {
				continue
			}
			workers = append(workers, name)
			for _, bootstrap := range []map[string]any{nested.Map(offered, "bootstrap"), nested.Map(offered, "template", "bootstrap")} {
				out = append(out, settingsOf(named(sources, templateRef(bootstrap)))...)
			}
		}
	}
	patches, external := patchesOf(spec, workers)
	addPatchCaveats(out, patches, external)
	for i, p := range patches {
		added := p.settings(class)
		addPatchCaveats(added, patches[i+1:], external)
		out = append(out, added...)
	}
	return out
}

// templateRef returns a reference in the format of v1beta2 or v1beta1.
func templateRef(parent map[string]any) map[string]any {
	if ref := nested.Map(parent, "templateRef"); ref != nil {
		return ref
	}
	return nested.Map(parent, "ref")
}

// classPatch is one JSON patch of a ClusterClass.
type classPatch struct {
	kind, path, enabledIf string
	value                 any
}

// patchesOf returns the patches for the control plane and these classes of workers, in their order.
// It also reports whether an extension patches the templates.
func patchesOf(class map[string]any, workers []string) (out []classPatch, external bool) {
	for _, patch := range nested.Maps(class, "patches") {
		external = external || patch["external"] != nil
		for _, d := range nested.Maps(patch, "definitions") {
			match := nested.Map(d, "selector", "matchResources")
			names := slices.Concat(nested.Strings(match, "machineDeploymentClass", "names"), nested.Strings(match, "machinePoolClass", "names"))
			if !nested.Bool(match, "controlPlane") && !slices.ContainsFunc(names, func(n string) bool { return selects(n, workers) }) {
				continue
			}
			for _, p := range nested.Maps(d, "jsonPatches") {
				out = append(out, classPatch{
					nested.String(d, "selector", "kind"),
					nested.String(p, "path"),
					nested.String(patch, "enabledIf"),
					p["value"],
				})
			}
		}
	}
	return out, external
}

// selects reports whether a name, which may start or end with a star, matches one of the classes.
func selects(pattern string, classes []string) bool {
	prefix, starAfter := strings.CutSuffix(pattern, "*")
	suffix, starBefore := strings.CutPrefix(pattern, "*")
	return slices.ContainsFunc(classes, func(c string) bool {
		return c == pattern || starAfter && strings.HasPrefix(c, prefix) || starBefore && strings.HasSuffix(c, suffix)
	})
}

// settings returns the flags in the literal value of a patch.
func (p classPatch) settings(class Source) []Setting {
	if strings.Contains(strings.ToLower(p.enabledIf), "version") {
		return nil // the class chooses the flags for each version
	}
	value := p.value
	for _, key := range slices.Backward(segments(p.path)) {
		if _, err := strconv.Atoi(key); err == nil || key == "-" {
			value = []any{value}
		} else {
			value = map[string]any{key: value}
		}
	}
	content, _ := value.(map[string]any)
	out := settingsIn(class, p.kind, content)
	if p.enabledIf != "" {
		addCaveat(out, "its patch may be disabled")
	}
	return out
}

// addPatchCaveats marks the flags that one of the patches may replace or remove.
func addPatchCaveats(settings []Setting, patches []classPatch, external bool) {
	for i, s := range settings {
		if external || slices.ContainsFunc(patches, func(p classPatch) bool { return p.mayReplace(s) }) {
			addCaveat(settings[i:i+1], "a patch of the ClusterClass may replace it")
		}
	}
}

func (p classPatch) mayReplace(s Setting) bool {
	appends := strings.HasSuffix(p.path, "/-")
	return !appends && (strings.HasPrefix(s.field+"/", p.path+"/") || strings.HasPrefix(p.path, s.field+"/"))
}
