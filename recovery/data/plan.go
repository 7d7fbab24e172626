package data

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
	"github.com/refloat-dev/refloat/manifests/order"
)

// maxProofs is the limit of Record.Proofs.
const maxProofs = 32

// Plan is what a repository has for its data.
type Plan struct {
	sources []*source
	proofs  []*unstructured.Unstructured
	// volumes are the claims that the manifests cause, as far as a source protects them.
	volumes []*volume
	objects []*unstructured.Unstructured
	// part is true if the Plan leaves out some sources of its objects on purpose.
	part bool
}

// source is an object of the repository that configures backups.
type source struct {
	manifests.Object
	tool *kinds.Backup
	// manifest is what a run applies. A drill changes it, or omits it.
	manifest *unstructured.Unstructured
	store    string
	standby  bool
	// alone is true unless its namespace has another source of its kind.
	alone bool
}

func (s *source) String() string { return s.ID().String() }

// name returns a name for the objects of one backup or restore. It is short enough for a label.
func (s *source) name(of ...string) string {
	return fmt.Sprintf("refloat-%.8x", sha256.Sum256(fmt.Append(nil, s, of)))
}

// failf returns an Error about the source.
func (s *source) failf(format string, args ...any) error {
	return failf("%s (%s): %s", s, s.Origin, fmt.Sprintf(format, args...))
}

// Find returns the Plan of the manifests. It fails if they cannot work with one.
func Find(objects []manifests.Object) (*Plan, error) {
	p := &Plan{}
	for _, o := range objects {
		p.objects = append(p.objects, o.Unstructured)
	}
	for _, o := range objects {
		if err := p.add(o); err != nil {
			return nil, err
		}
	}
	switch {
	case len(p.sources) == 0:
		return nil, failf("the plan has spec.data, but the manifests configure no backups that Refloat can restore; " +
			"add a Velero Schedule or another source from docs/guides/data.md")
	case len(p.proofs) > maxProofs:
		return nil, failf("%d CronJobs have the annotation %s (limit %d); let one print the facts of several",
			len(p.proofs), keys.AnnotationProof, maxProofs)
	}
	slices.SortFunc(p.sources, preferred)
	for _, s := range p.sources {
		s.alone = !slices.ContainsFunc(p.sources, func(o *source) bool {
			return o != s && o.tool == s.tool && o.GetNamespace() == s.GetNamespace()
		})
	}
	all := volumesOf(p.objects)
	if err := assign(all, p.sources, p.inGit); err != nil {
		return nil, err
	}
	p.volumes = slices.DeleteFunc(all, func(v *volume) bool { return v.source == nil })
	return p, nil
}

func (p *Plan) add(o manifests.Object) error {
	facts := kinds.Of(o.ID().GroupKind())
	switch proves := isProof(o.Unstructured); {
	case facts.Restore != nil:
		return failf("%s (%s) would restore a second time, because the plan has spec.data; remove it from the repository", o.ID(), o.Origin)
	case proves && (o.ID().GroupKind() != cronJobKind.GroupKind() || !nested.Bool(o.Object, "spec", "suspend")):
		return failf("%s (%s) has the annotation %s, so it must be a CronJob with spec.suspend: true", o.ID(), o.Origin, keys.AnnotationProof)
	case proves:
		p.proofs = append(p.proofs, o.Unstructured)
	case facts.Backup != nil:
		s, applies := &source{Object: o, tool: facts.Backup, manifest: o.Unstructured}, true
		variables := p.inGit(s)
		if err := s.tool.When.Into(&applies, variables); err != nil || !applies {
			return s.unreadable(err)
		}
		p.sources = append(p.sources, s)
		return s.unreadable(cmp.Or(s.tool.Store.Into(&s.store, variables), s.tool.Standby.Into(&s.standby, variables)))
	}
	return nil
}

func isProof(u *unstructured.Unstructured) bool {
	_, annotated := u.GetAnnotations()[keys.AnnotationProof]
	return annotated
}

// unreadable explains the error of an expression.
func (s *source) unreadable(err error) error {
	if err == nil {
		return nil
	}
	return s.failf("the file of its product cannot read it: %v", err)
}

// preferred orders the sources that could protect the same claim: a database knows its own claims best, and a
// namespaced object was written for the purpose, unlike a class.
func preferred(a, b *source) int {
	rank := func(s *source) int {
		return slices.Index([]bool{s.tool.Database, s.GetNamespace() != "", s.tool.Exclusive != "", true}, true)
	}
	return cmp.Or(cmp.Compare(rank(a), rank(b)), a.ID().Compare(b.ID()))
}

// inGit returns the variables of a source in the repository.
func (p *Plan) inGit(s *source) map[string]any {
	variables := map[string]any{"source": s.Object.Object}
	for name := range s.tool.Reads {
		found := []any{}
		for _, u := range p.read(s, name) {
			found = append(found, u.Object)
		}
		variables[name] = found
	}
	return variables
}

// read returns the manifests for a variable of kinds.Backup.Reads.
func (p *Plan) read(s *source, variable string) (found []*unstructured.Unstructured) {
	for _, u := range p.objects {
		if u.GroupVersionKind().GroupKind() == s.tool.Read(variable).GroupKind() &&
			cmp.Or(s.GetNamespace(), u.GetNamespace()) == u.GetNamespace() {
			found = append(found, u)
		}
	}
	return found
}

// drillable reports whether a drill can restore with a source. It has credentials of its own in some namespaces.
func (s *source) drillable(namespaces []string) bool {
	return s.tool.Exclusive == "" && !s.standby && (s.GetNamespace() == "" || slices.Contains(namespaces, s.GetNamespace()))
}

// Kinds returns the kinds of the sources that a drill with credentials in these namespaces can restore.
func (p *Plan) Kinds(namespaces []string) (all []schema.GroupKind) {
	for _, s := range p.sources {
		if s.drillable(namespaces) {
			all = append(all, s.ID().GroupKind())
		}
	}
	return all
}

// InDrill returns the Plan for the objects of a drill. It fails if a database would still write to its archive.
func (p *Plan) InDrill(drilled []manifests.Object, namespaces []string) (*Plan, error) {
	in, byID := &Plan{part: true}, map[manifests.ID]*unstructured.Unstructured{}
	for _, o := range drilled {
		byID[o.ID()], in.objects = o.Unstructured, append(in.objects, o.Unstructured)
	}
	volumes := volumesOf(in.objects) // a drill changes claims, too
	for _, s := range p.sources {
		copied := *s
		copied.manifest = byID[s.ID()]
		if copied.manifest == nil || !s.drillable(namespaces) {
			continue
		}
		variables, store := p.inGit(s), ""
		variables["source"] = copied.manifest.Object
		if err := s.tool.Store.Into(&store, variables); s.tool.Database && (err != nil || store != "") {
			return nil, s.failf("it would write to the archive of the real database; remove it from spec.drill.overrides of the plan")
		}
		in.sources = append(in.sources, &copied)
		for _, v := range volumes {
			if original := p.volume(key(v.claim)); original != nil && original.source == s {
				v.source, in.volumes = &copied, append(in.volumes, v)
			}
		}
	}
	for _, proof := range p.proofs {
		if u := byID[manifests.IDOf(proof)]; u != nil && slices.ContainsFunc(in.expected(), inNamespace(proof.GetNamespace())) {
			in.proofs = append(in.proofs, u)
		}
	}
	return in, nil
}

// Describe returns a sentence for each claim and database of the manifests: in kept if a source keeps it, and
// otherwise in lost.
func (p *Plan) Describe() (kept, lost []string) {
	hosts := index.Hosts{}
	for _, u := range p.objects {
		hosts.Add(u)
	}
	inside := map[*source]bool{}
	for _, s := range p.sources {
		var address string
		_ = s.tool.Address.Into(&address, p.inGit(s)) // the check for losses reports the error
		if by, served := hosts.Serving(index.HostOf(address)); served {
			inside[s] = true
			lost = append(lost, fmt.Sprintf("%s stores its backups in the cluster itself, behind %s, so they keep nothing", s, by))
		}
	}
	for _, v := range volumesOf(p.objects) {
		if protected := p.volume(key(v.claim)); protected != nil && !inside[protected.source] {
			kept = append(kept, fmt.Sprintf("claim %s is kept by %s", key(v.claim), protected.source))
		} else {
			lost = append(lost, "no backup tool of the repository keeps claim "+key(v.claim))
		}
	}
	for _, u := range p.objects {
		id := manifests.IDOf(u)
		switch tool, s := kinds.Of(id.GroupKind()).Backup, p.source(id.String()); {
		case tool == nil || !tool.Database || inside[s]:
		case s == nil:
			lost = append(lost, id.String()+" has no archive that a run can restore")
		case s.standby:
			kept = append(kept, id.String()+" follows another database")
		default:
			kept = append(kept, id.String()+" is kept by its archive")
		}
	}
	return kept, lost
}

// Restores names the claims and databases of manifests: those that a Plan restores, and the others. The Plan may be nil.
func Restores(p *Plan, objects []manifests.Object) (restored, others []string) {
	p = cmp.Or(p, &Plan{})
	add := func(name string, isRestored bool) {
		if isRestored {
			restored = append(restored, name)
		} else {
			others = append(others, name)
		}
	}
	var all []*unstructured.Unstructured
	for _, o := range objects {
		all = append(all, o.Unstructured)
		if tool := kinds.Of(o.ID().GroupKind()).Backup; tool != nil && tool.Database {
			add("database "+key(o.Unstructured), p.source(o.ID().String()) != nil)
		}
	}
	for _, v := range volumesOf(all) {
		add(key(v.claim), p.volume(key(v.claim)) != nil)
	}
	return restored, others
}

// Without names the sources of p that a part of it lacks.
func (p *Plan) Without(part *Plan) (names []string) {
	for _, s := range p.sources {
		if part.source(s.String()) == nil {
			names = append(names, s.String())
		}
	}
	return names
}

func (p *Plan) source(id string) *source {
	if i := slices.IndexFunc(p.sources, func(s *source) bool { return s.String() == id }); i >= 0 {
		return p.sources[i]
	}
	return nil
}

// Stores returns where each source keeps its backups.
func (p *Plan) Stores() map[string]string {
	stores := map[string]string{}
	for _, s := range p.sources {
		stores[s.String()] = s.store
	}
	return stores
}

// Held returns the objects that must not be applied before the restore has ended: claims and databases, which
// would be empty, what could write to them, and what would back them up empty.
func (p *Plan) Held() map[manifests.ID]bool {
	held := map[manifests.ID]bool{}
	for _, v := range p.volumes {
		for _, u := range append([]*unstructured.Unstructured{v.claim}, v.users...) {
			held[manifests.IDOf(u)] = true
		}
	}
	for _, s := range p.sources {
		held[s.ID()] = s.tool.Latest && !s.standby
		for _, u := range p.objects {
			if s.tool.Database && u.GetNamespace() == s.GetNamespace() && isClient(u) {
				held[manifests.IDOf(u)] = true
			}
		}
	}
	for _, proof := range p.proofs { // it is suspended, and a user needs it to find out why it fails
		delete(held, manifests.IDOf(proof))
	}
	return held
}

// isClient reports whether an object in the namespace of a database counts as one of its writers.
func isClient(u *unstructured.Unstructured) bool {
	_, hasPods := workload.Path(u.GroupVersionKind().GroupKind())
	return hasPods && !slices.ContainsFunc(kinds.Controllers(), func(c *kinds.Controller) bool { return c.RunsIn(u) })
}

// CheckOrder fails if something that the restore needs is applied only after an object that waits for the restore.
// A database is no such object, because it is released as soon as it has its own data.
func (p *Plan) CheckOrder(g *order.Graph) error {
	held, waitsFor, seen := p.Held(), make([]*order.Node, len(g.Nodes)), make([]bool, len(g.Nodes))
	needed := p.needed()
	for _, s := range p.sources {
		held[s.ID()] = held[s.ID()] && !s.tool.Database
	}
	var blocker func(i int) *order.Node
	blocker = func(i int) *order.Node {
		if n := &g.Nodes[i]; !seen[i] {
			seen[i] = true
			if !n.Virtual() && held[n.Object.ID()] {
				waitsFor[i] = n
			}
			for _, edge := range n.Needs {
				waitsFor[i] = cmp.Or(waitsFor[i], blocker(edge.From))
			}
		}
		return waitsFor[i]
	}
	for i, n := range g.Nodes[:g.Len()] {
		if (needed[n.Object.ID()] || p.isTool(n.Object.Unstructured)) && blocker(i) != nil {
			return failf("the restore needs %s (%s), but that is applied only after %s, which waits for the restore; move it to an earlier wave",
				n.Object.ID(), n.Object.Origin, blocker(i).Object.ID())
		}
	}
	return nil
}

// needed returns the settings of the tools, the classes of the claims, and what the pods of the proofs refer to.
func (p *Plan) needed() map[manifests.ID]bool {
	needed := map[manifests.ID]bool{}
	for _, s := range p.sources {
		for name := range s.tool.Reads {
			for _, u := range p.read(s, name) {
				groupKind := u.GroupVersionKind().GroupKind()
				_, hasPods := workload.Path(groupKind)
				needed[manifests.IDOf(u)] = !hasPods && u.GetNamespace() != "" && kinds.Of(groupKind).Record == "" && s.tool.Exclusive == ""
			}
		}
	}
	for _, v := range p.volumes {
		class := nested.String(v.claim.Object, "spec", "storageClassName")
		needed[manifests.ID{Group: "storage.k8s.io", Kind: "StorageClass", Name: class}] = true
	}
	for _, proof := range p.proofs {
		for _, r := range workload.References(nested.Map(proof.Object, "spec", "jobTemplate", "spec", "template", "spec")) {
			id := manifests.ID{Group: r.Kind.Group, Kind: r.Kind.Kind, Namespace: r.Namespace(proof.GetNamespace()), Name: r.Name}
			needed[id] = r.Kind != claimKind.GroupKind()
		}
	}
	return needed
}

// isTool reports whether a workload runs the controller of a source.
func (p *Plan) isTool(u *unstructured.Unstructured) bool {
	return slices.ContainsFunc(kinds.Controllers(), func(c *kinds.Controller) bool {
		return slices.ContainsFunc(p.sources, func(s *source) bool { return c.Handles.Match(s.ID().GroupKind()) }) && c.RunsIn(u)
	})
}
