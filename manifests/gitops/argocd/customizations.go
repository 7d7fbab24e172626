package argocd

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

const customizationsKey = "resource.customizations"

// healthRule is a Lua health check for the kinds that match a pattern.
type healthRule struct {
	key   string // group/kind, or kind alone
	match func(string) bool
	lua   string
	from  string
	at    manifests.Origin
}

func (r healthRule) matches(gk schema.GroupKind) bool {
	key := gk.Kind
	if gk.Group != "" {
		key = gk.Group + "/" + gk.Kind
	}
	return r.match(key)
}

// customization is one value of resource.customizations.
type customization struct {
	Health            string `json:"health.lua"`
	OpenLibs          bool   `json:"health.lua.useOpenLibs"`
	IgnoreDifferences string `json:"ignoreDifferences"`
}

// customizations reads both formats: one mapping of all kinds, whose keys may contain wildcards,
// and one key in the ConfigMap for each kind and purpose.
func (r *settingsReader) customizations(o manifests.Object, values map[string]string) {
	var all map[string]customization
	if err := yaml.Unmarshal([]byte(values[customizationsKey]), &all); err != nil {
		r.warn(o, "%s is ignored: it is not a mapping of kinds", customizationsKey)
		all = nil
	}
	for key, c := range sortedmap.All(all) {
		r.healthOf(o, key, customizationsKey+"["+key+"]", c.Health)
		r.ignoreOf(o, key, customizationsKey+"["+key+"]", c.IgnoreDifferences)
		if c.OpenLibs {
			r.openLibs(o, key)
		}
	}
	for key, value := range sortedmap.All(values) {
		rest, ok := strings.CutPrefix(key, customizationsKey+".")
		if !ok {
			continue
		}
		purpose, kind, _ := strings.Cut(rest, ".")
		group, name, split := strings.Cut(kind, "_")
		if split {
			kind = group + "/" + name
		}
		switch {
		case kind == "" || strings.Contains(name, "_"):
			r.warn(o, "%s is ignored: it does not name a kind as group_kind", key)
		case purpose == "health":
			r.healthOf(o, kind, key, value)
		case purpose == "ignoreDifferences" && kind == "all":
			r.ignoreOf(o, "*/*", key, value)
		case purpose == "ignoreDifferences":
			r.ignoreOf(o, kind, key, value)
		case purpose == "useOpenLibs" && value == "true":
			r.openLibs(o, kind)
		}
	}
	r.sortHealth()
}

func (r *settingsReader) openLibs(o manifests.Object, kind string) {
	r.warn(o, "the health check of %s needs Lua's open libraries, which are not available", cut(kind))
}

func (r *settingsReader) healthOf(o manifests.Object, kind, key, lua string) {
	if strings.TrimSpace(lua) == "" {
		return
	}
	match, err := compileGlob(kind, globOptions{braces: true})
	if err != nil {
		r.warn(o, "%s is ignored: %v", key, err)
		return
	}
	rule := healthRule{key: kind, match: match, lua: lua, from: key + " of " + where(o), at: o.Origin}
	r.settings.health = append(r.settings.health, rule)
	if rule.matches(index.Application) {
		r.settings.ApplicationHealth = true
	}
}

// sortHealth puts exact kinds before patterns, and long patterns before short ones.
func (r *settingsReader) sortHealth() {
	wild := func(key string) int {
		if strings.ContainsAny(key, "*?[{") {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(r.settings.health, func(a, b healthRule) int {
		return cmp.Or(cmp.Compare(wild(a.key), wild(b.key)), cmp.Compare(len(b.key), len(a.key)), strings.Compare(a.key, b.key))
	})
}

func (r *settingsReader) ignoreOf(o manifests.Object, kind, key, text string) {
	if strings.TrimSpace(text) == "" {
		return
	}
	var d differenceOf
	if err := yaml.Unmarshal([]byte(text), &d.differences); err != nil {
		r.warn(o, "%s is ignored: it is not a mapping of jsonPointers, jqPathExpressions and managedFieldsManagers", key)
		return
	}
	group, name, ok := strings.Cut(kind, "/")
	if d.Group, d.Kind = group, name; !ok {
		d.Group, d.Kind = "", kind
	}
	rule, err := newIgnoreRule(d, key+" of "+where(o), o.Origin)
	if err != nil {
		r.warn(o, "%s is ignored: %v", key, err)
		return
	}
	r.settings.ignore = append(r.settings.ignore, rule)
}
