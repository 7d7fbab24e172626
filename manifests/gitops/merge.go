package gitops

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply/validity"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/render"
)

// result combines the objects of all units.
func (d *driver) result(ctx context.Context, rendered *render.Result, charts []ChartPin) (*Result, error) {
	d.lift(rendered)
	skipped, err := d.outcome()
	if err = cmp.Or(err, d.handedOver(rendered)); err != nil {
		return nil, err
	}
	unfinished := len(d.faults) > 0 // later faults hide no objects
	units, err := d.units(rendered.Objects)
	if err != nil {
		return nil, err
	}
	objects, err := d.merged(rendered.Objects, units)
	if err != nil {
		return nil, err
	}
	objects = d.withManagedNamespaces(ctx, objects)
	if err := d.decrypted(objects); err != nil {
		return nil, err
	}
	if d.options.Mode != Lint {
		objects = d.applicable(objects)
	}
	if err := d.valid(objects); err != nil {
		return nil, err
	}
	r := &Result{
		Objects:    objects,
		Skipped:    skipped,
		Digest:     rendered.Digest,
		Charts:     charts,
		Faults:     d.faults,
		Unfinished: unfinished,
		Empty:      d.empty(),
	}
	r.Makers = d.makers()
	confine(units, r.Objects)
	d.bootstrapped(units, r.Objects)
	for _, p := range units {
		r.Units = append(r.Units, p.Unit)
	}
	d.collectWarnings()
	r.Follows = append(r.Follows, d.followedFlux()...)
	if len(r.Objects) == 0 && !d.options.Unapplied && !slices.ContainsFunc(rendered.Warnings, manifests.Warning.Unchecked) {
		return nil, d.nothing(skipped)
	}
	special := func(o manifests.Object) bool { return o.Rules != nil }
	if len(units) > len(d.paths) || len(r.Objects) != len(rendered.Objects) || r.Digest == "" || slices.ContainsFunc(r.Objects, special) {
		if r.Digest, err = digest(r); err != nil {
			return nil, err
		}
	}
	r.Warnings = manifests.SortedWarnings(d.warnings)
	return r, nil
}

// valid returns an error for invalid rules, and for objects that an API server would refuse.
func (d *driver) valid(objects []manifests.Object) error {
	faults := append(invalidRules(objects), validity.Check(manifests.Optional(objects, d.options.Optional), d.options.Helm.KubeVersion)...)
	if !d.options.Unapplied {
		return d.tolerated(faults)
	}
	for _, fault := range faults {
		d.warn("a run would fail: " + fault.Error())
	}
	return nil
}

// collectWarnings adds the warnings of all definitions and tools.
func (d *driver) collectWarnings() {
	for _, a := range d.attempt {
		if a.declared != nil {
			d.warnings = append(d.warnings, a.declared.Warnings...)
		}
	}
	for _, t := range d.tools {
		d.warn(t.warnings()...)
	}
	if d.options.Mode != Lint { // lint has a rule for them
		d.warn(d.unread()...)
	}
}

// nothing returns the error for manifests that leave no object to apply.
func (d *driver) nothing(skipped []Skipped) error {
	message := "all objects in it are for a tool that the manifests do not install"
	if len(skipped) > 0 {
		message = skipped[0].Reason
	}
	if warned := manifests.Lines(manifests.SortedWarnings(d.warnings)); len(warned) > 0 { // they explain why definitions declare nothing
		message += "; " + strings.Join(warned[:min(len(warned), shownErrors)], "; ")
	}
	return fmt.Errorf("path %q has no objects to apply: %s", d.paths[0].Name, message)
}

// claim is the rendering of an object by one unit.
type claim struct {
	id     manifests.ID
	object manifests.Object
	unit   *planned // nil for a state path
	rank   int      // the lowest rank wins
}

// merged keeps one rendering of each object. Units win over state paths, because their tool manages
// the object in the end. Among units, the one that others wait for wins.
func (d *driver) merged(static []manifests.Object, units []*planned) ([]manifests.Object, error) {
	var claims []claim
	for i, p := range units {
		if p.declared == nil {
			continue
		}
		d.state.place(p.declared.Objects, p.declared.Namespace)
		for _, o := range p.declared.Objects {
			claims = append(claims, claim{o.ID(), o, p, i})
		}
	}
	for _, o := range static {
		claims = append(claims, claim{o.ID(), o, nil, len(units)})
	}
	taken := map[manifests.ID]bool{}
	for _, c := range claims {
		taken[c.id] = true
	}
	for i, p := range units {
		for _, o := range p.implied() {
			if id := o.ID(); !taken[id] && !d.ordinary(id) {
				taken[id] = true
				claims = append(claims, claim{id, o, p, i})
			}
		}
	}
	claims = append(claims, d.created(claims, units)...)
	slices.SortStableFunc(claims, func(a, b claim) int {
		return cmp.Or(a.id.Compare(b.id), cmp.Compare(a.rank, b.rank))
	})
	var kept []manifests.Object
	var faults []error
	var first claim
	for _, c := range claims {
		if c.id != first.id || first.object.Unstructured == nil {
			first = c
			kept = append(kept, c.object)
		} else if err := d.again(first, c, &kept[len(kept)-1]); err != nil {
			faults = append(faults, err)
		}
	}
	return kept, joined(faults)
}

func (p *planned) implied() []manifests.Object {
	if p.declared == nil {
		return namespacesOf(p.Unit)
	}
	return p.declared.Implied
}

// ordinary reports whether the object is a namespace that every cluster has.
func (d *driver) ordinary(id manifests.ID) bool {
	return id.GroupKind() == schema.GroupKind{Kind: "Namespace"} &&
		(builtin.Namespace(id.Name) || openshift.Namespace(id.Name) && openshift.Declared(d.options.KnownKinds))
}

// again checks an object that is rendered a second time.
func (d *driver) again(first, second claim, kept *manifests.Object) error {
	if second.unit == nil && first.object.Origin.File == second.object.Origin.File {
		return nil // the state path contains the file that the unit renders
	}
	same, err := equal(first, second)
	if err != nil {
		return err
	}
	a, b := where(first), where(second)
	if same {
		d.warn(fmt.Sprintf("%s is rendered twice, identically, by %s and by %s: it is applied once, with %s",
			second.id, a, b, first.object.Origin.Unit))
		return nil
	}
	if first.ifAbsent() || second.ifAbsent() {
		d.warn(sharedCRD(first, second, kept))
		return nil
	}
	if first.ofFlux() && (second.ofFlux() || second.unit == nil) {
		// The object keeps its place in the first unit, which may need it. A definition keeps the
		// content that was expanded.
		if second.unit != nil &&
			(d.tool(second.id.GroupKind()) == nil || d.state.objects[second.id].object.Unstructured == second.object.Unstructured) {
			kept.Unstructured, kept.Origin.File, kept.Origin.Line = second.object.Unstructured, second.object.Origin.File, second.object.Origin.Line
		}
		d.warn(fmt.Sprintf("%s is rendered twice with different content, by %s and by %s: in Flux the last one wins; keep one", second.id, a, b))
		return nil
	}
	if first.ofArgoCD() && second.ofArgoCD() {
		d.warn(fmt.Sprintf("%s is rendered twice with different content, by %s and by %s: "+
			"Refloat applies the first, and in Argo CD the last sync wins; keep one", second.id, a, b))
		return nil
	}
	return fmt.Errorf("%s: %s is rendered twice with different content, by %s and by %s: keep one", second.object.Origin, second.id, a, b)
}

// sharedCRD decides between two versions of a CRD if a chart skips one that exists. The CRD keeps its
// place in the first unit. It returns the warning.
func sharedCRD(first, second claim, kept *manifests.Object) string {
	if !second.ifAbsent() {
		kept.Unstructured, kept.Origin.File, kept.Origin.Line = second.object.Unstructured, second.object.Origin.File, second.object.Origin.Line
	}
	return fmt.Sprintf("%s is rendered twice with different content, by %s and by %s: "+
		"Flux skips a CRD in crds that exists, so the one at %s is applied; keep one",
		second.id, where(first), where(second), kept.Origin)
}

func (c claim) ifAbsent() bool {
	return c.unit != nil && c.unit.declared != nil && c.unit.declared.IfAbsent[c.id]
}

func (c claim) ofFlux() bool { return c.unit != nil && flux.Defines(c.unit.def.GroupKind()) }

func (c claim) ofArgoCD() bool { return c.unit != nil && c.unit.def.Group == argocd.Group }

func where(c claim) string { return fmt.Sprintf("%s (%s)", c.object.Origin.Unit, c.object.Origin) }

// equal compares two renderings without the labels and annotations of their owners.
func equal(a, b claim) (bool, error) {
	keys := append(a.ownership(), b.ownership()...)
	x, err := json.Marshal(unowned(a.object, keys))
	if err != nil {
		return false, err
	}
	y, err := json.Marshal(unowned(b.object, keys))
	return bytes.Equal(x, y), err
}

func (c claim) ownership() []string {
	if c.unit == nil || c.unit.declared == nil {
		return nil
	}
	return slices.Clone(c.unit.declared.Ownership)
}

func unowned(o manifests.Object, keys []string) map[string]any {
	u := o.DeepCopy()
	without := func(entries map[string]string) map[string]string {
		for _, key := range keys {
			delete(entries, key)
		}
		if len(entries) == 0 {
			return nil // removes the field
		}
		return entries
	}
	u.SetLabels(without(u.GetLabels()))
	u.SetAnnotations(without(u.GetAnnotations()))
	return u.Object
}

// applicable removes the objects of a tool that the manifests do not install.
func (d *driver) applicable(objects []manifests.Object) []manifests.Object {
	left := map[string][]manifests.Object{}
	kept := objects[:0:0]
	for _, o := range objects {
		gk := o.ID().GroupKind()
		if t := d.owner(gk); t != nil && !d.known(gk) && !d.awaited(o.ID()) {
			why := fmt.Sprintf("because the manifests do not install %[1]s; "+
				"the workloads are applied, but the new cluster will not sync from Git until you add %[1]s", t.name())
			if t.name() == flux.Tool && d.known(schema.GroupKind{Group: "kustomize.toolkit.fluxcd.io", Kind: "Kustomization"}) {
				why = "because the Flux in the manifests has no controller for this kind; " +
					"add it (for images: flux bootstrap --components-extra=image-reflector-controller,image-automation-controller)"
			}
			if d.operated(gk) {
				why = "because the Flux Operator installs its kind; Flux creates the objects of a FluxInstance when it starts"
			}
			left[why] = append(left[why], o)
			continue
		}
		kept = append(kept, o)
	}
	for why, all := range left {
		subject := all[0].ID().String() + " is"
		if len(all) > 1 {
			subject = fmt.Sprintf("%s and %s are", all[0].ID(), text.Count(len(all)-1, "more object"))
		}
		d.warn(fmt.Sprintf("%s: %s read but not applied, %s", all[0].Origin, subject, why))
	}
	return kept
}

// digest covers the objects and the units and rules for applying them.
func digest(r *Result) (string, error) {
	sum := sha256.New()
	encoder := json.NewEncoder(sum)
	units := make([]manifests.Unit, len(r.Units))
	for i, u := range r.Units {
		u.Origin = manifests.Origin{} // the location is not part of the content
		units[i] = u
	}
	if err := encoder.Encode(units); err != nil {
		return "", err
	}
	for _, o := range r.Objects {
		if err := encoder.Encode([]any{o.Origin.Unit, steady(o), unplaced(o.Rules)}); err != nil {
			return "", fmt.Errorf("%s: %s cannot be written as JSON: %w", o.Origin, o.ID(), err)
		}
	}
	for _, c := range r.Charts {
		if err := encoder.Encode(c); err != nil {
			return "", err
		}
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}

// unplaced returns rules without the locations where they are written.
func unplaced(r *manifests.Rules) *manifests.Rules {
	if r == nil {
		return nil
	}
	c := *r
	if c.Health != nil {
		h := *c.Health
		h.From = ""
		c.Health = &h
	}
	c.Ignore = slices.Clone(c.Ignore)
	for i := range c.Ignore {
		c.Ignore[i].From = ""
	}
	return &c
}
