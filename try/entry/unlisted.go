package entry

import (
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests/render"
)

// withUnlistedRoots returns a graph in which a definition beside or below a kustomization is an entry point if the
// kustomization does not mention it, and it deploys other definitions. Such a root is applied by hand. So is an overlay of one.
func (s *scanner) withUnlistedRoots(g graph) graph {
	var unlisted, roots []*part
	for _, p := range s.parts {
		if p.inner && !g.included[p] && (p.form == plainFile && p.defines || g.overlaysRoot(p)) && !s.mentioned(p.path) {
			p.inner, unlisted = false, append(unlisted, p)
		}
	}
	if len(unlisted) == 0 {
		return g
	}
	g = newGraph(s.parts)
	for _, p := range unlisted {
		generates := slices.ContainsFunc(p.deploys, func(pattern string) bool { return strings.Contains(pattern, "*") })
		if generates || slices.ContainsFunc(g.next[p], func(to *part) bool { return to != p && g.defines(to) }) {
			roots = append(roots, p)
		}
	}
	reached := closure(g.next, roots...)
	for _, p := range unlisted {
		p.inner = !reached[p]
	}
	return newGraph(s.parts)
}

// overlaysRoot reports whether no definition names a kustomization, and it builds on an app of apps.
func (g graph) overlaysRoot(p *part) bool {
	return !g.named[p] && slices.ContainsFunc(g.includes[p], func(base *part) bool {
		return !base.inner && base.form == kustomization && len(g.children(&entry{part: base, reaches: closure(g.next, base)})) > 0
	})
}

// mentioned reports whether a kustomization above a file has its name, as that of a patch or in an entry that is commented out.
func (s *scanner) mentioned(file string) bool {
	return slices.ContainsFunc(s.parts, func(p *part) bool {
		if p.form != kustomization || p.path == file || !Within(file, p.path) {
			return false
		}
		name := regexp.MustCompile(`(^|[^\w.-])` + regexp.QuoteMeta(strings.ToValidUTF8(strings.TrimPrefix(file, p.path+"/"), "")))
		return name.Match(prose.ReplaceAll(s.read(render.KustomizationIn(s.files, p.path)), nil))
	})
}

// prose matches a comment with a sentence.
var prose = regexp.MustCompile(`(?m)#[# ]*[^-#\s]\S* +\S+ .*$`)
