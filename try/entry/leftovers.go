package entry

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/manifests/gitops/flux"
)

// leftovers returns the files with definitions that an app of apps has replaced or does not use. They would count as
// alternatives to that root, or as a part of its cluster.
//
// A copy has the names and the paths of deployed definitions. Other loose definitions are leftovers only if the roots deploy
// more definitions than that, because a cluster can also consist of Applications that are applied one by one.
func (g graph) leftovers(entries []*entry) (copies, loose []*entry) {
	var roots []*entry
	var children []*part
	deployed, paths := sets.New[string](), sets.New[string]()
	for _, e := range entries {
		if found := g.children(e); len(found) > 0 {
			roots, children = append(roots, e), append(children, found...)
		}
	}
	for _, p := range children {
		deployed.Insert(p.objects...)
		paths.Insert(p.deploys...)
	}
	for _, e := range entries {
		if e.specs != nil && slices.ContainsFunc(entries, e.repeatedBy) { // the first test spares most files the search
			copies = append(copies, e)
			continue
		}
		sameStage := func(root *entry) bool { return stageOf(e) == "" || stageOf(e) == stageOf(root) }
		if !e.isLeaf() || slices.Contains(roots, e) || !slices.ContainsFunc(roots, sameStage) {
			continue
		}
		switch {
		case deployed.HasAll(e.objects...) && paths.HasAll(e.deploys...):
			copies = append(copies, e)
		case deployed.HasAll(e.objects...), !slices.ContainsFunc(roots, e.goesWith):
			loose = append(loose, e)
		}
	}
	if len(loose) < len(children) {
		return copies, loose
	}
	return copies, nil
}

// repeatedBy reports whether a file beside a root has the same definitions, and further objects.
func (e *entry) repeatedBy(other *entry) bool {
	if len(other.objects) <= len(e.objects) || !e.sameRoot(other) {
		return false
	}
	has := sets.New(other.objects...).Insert(other.namespaces...)
	return has.HasAll(e.objects...) && has.HasAll(e.namespaces...)
}

// sameRoot reports whether two files in one directory have the same definitions of Argo CD.
func (e *entry) sameRoot(other *entry) bool {
	return e.specs != nil && slices.Equal(other.specs, e.specs) && path.Dir(other.path) == path.Dir(e.path)
}

// goesWith reports whether a file is probably applied with a root: it is beside that, or in a directory such as bootstrap
// whose parent has the root too. A copy of such a directory in an archive does not count.
func (e *entry) goesWith(root *entry) bool {
	if path.Dir(root.path) == path.Dir(e.path) {
		return true
	}
	at := bootstrap.FindStringIndex(e.path)
	return at != nil && Within(root.path, cleaned(e.path[:at[0]]))
}

// children returns the parts with definitions that an entry point deploys, and does not apply itself.
func (g graph) children(e *entry) (parts []*part) {
	applied := closure(g.includes, e.part)
	for p := range e.reaches {
		if p.defines && !applied[p] {
			parts = append(parts, p)
		}
	}
	return parts
}

// isLeaf reports whether an entry point is a file with definitions, of which none generates others.
func (e *entry) isLeaf() bool {
	generates := func(id string) bool {
		return strings.HasPrefix(id, "ApplicationSet/") || strings.HasPrefix(id, "ResourceSet/")
	}
	return e.form == plainFile && e.root && len(e.objects) > 0 && !slices.ContainsFunc(e.objects, generates)
}

// stageOf returns the environment that the path of an entry point names; "" if there is none.
func stageOf(e *entry) string { return cmp.Or(environmentIn(e), stage.FindString(e.path)) }

// stage matches the usual names of environments in a path.
var stage = regexp.MustCompile(`\b(dev|development|local|prod|production|qa|stage|staging|test|uat)\b`)

// withBootstrap returns a directory that Flux syncs, and its flux-system if that installs Flux and is not listed. flux bootstrap
// builds and applies it all the same.
func (g graph) withBootstrap(dir string) []string {
	own, reached := path.Join(dir, flux.Bootstrap), g.from(g.at(dir)...).reaches
	installs := func(p *part) bool { return slices.Contains(p.includes, path.Join(own, "gotk-components.yaml")) }
	listed := func(p *part) bool { return reached[p] && Within(p.path, own) }
	if slices.ContainsFunc(g.at(own), installs) && !slices.ContainsFunc(g.parts, listed) {
		return []string{dir, own}
	}
	return []string{dir}
}

// enclosesBootstrap reports whether a directory of flux bootstrap also syncs the files of a later bootstrap below it. Flux
// cannot build both together, so no cluster runs from that directory.
func (g graph) enclosesBootstrap(dir string) bool {
	own, others := false, false
	for p := range closure(g.includes, g.at(dir)...) {
		if path.Base(p.path) == "gotk-sync.yaml" && Within(p.path, dir) {
			isOwn := path.Dir(p.path) == path.Join(dir, flux.Bootstrap)
			own = own || isOwn
			others = others || !isOwn && slices.Contains(p.syncs, path.Dir(path.Dir(p.path)))
		}
	}
	return own && others
}
