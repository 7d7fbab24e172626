package gitops

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
)

// result combines the objects of all units.
func (d *driver) result(ctx context.Context, rendered *render.Result, pins []source.Pin, cluster clusterKinds) (*Result, error) {
	d.place(rendered.Objects, func(gk schema.GroupKind) bool { return d.state.scopes[gk] }) // only a unit may have told the scope
	cluster.lift(rendered, d.attempt)
	skipped, err := d.outcome(cluster)
	if err = cmp.Or(err, d.handedOver(rendered)); err != nil {
		return nil, err
	}
	unfinished := len(d.faults) > 0 // later faults hide no objects
	plan := &planner{problems: d.problems, attempt: d.attempt, state: d.state, turns: d.turns}
	units, err := plan.units(d.paths, rendered.Objects, d.argo)
	if err != nil {
		return nil, err
	}
	m := &merger{d.problems, cluster, d.tools, units, d.options.PathNamespaces, d.options.Assume, map[manifests.ID][]string{}}
	objects, err := m.merged(rendered.Objects)
	if err != nil {
		return nil, err
	}
	objects = m.withManagedNamespaces(ctx, objects)
	if err := d.decrypted(objects); err != nil {
		return nil, err
	}
	var onlyRead []manifests.ID
	if d.options.Mode != Lint {
		objects, onlyRead = m.applicable(objects, d.attempt)
	}
	d.warnings = append(d.warnings, validate.DropUnknownFields(objects, d.options.KubeVersion, d.options.dropsFields)...)
	if err := d.valid(objects); err != nil {
		return nil, err
	}
	r := &Result{
		Objects:     objects,
		OnlyRead:    onlyRead,
		Skipped:     skipped,
		Digest:      rendered.Digest,
		Pins:        pins,
		Faults:      d.faults,
		Unfinished:  unfinished,
		Definitions: d.attempt.definitions(d.state),
		AlsoIn:      m.alsoIn,
		Empty:       d.empty(),
	}
	r.Makers = d.attempt.makers(d.state)
	confine(units, r.Objects)
	m.bootstrapped(r.Objects)
	for _, p := range units {
		r.Units = append(r.Units, p.Unit)
	}
	d.collectWarnings()
	r.Follows = append(r.Follows, d.attempt.followedFlux(d.state)...)
	if len(r.Objects) == 0 && !d.options.Unapplied && !slices.ContainsFunc(rendered.Warnings, manifests.Problem.Unchecked) {
		return nil, d.nothing(skipped)
	}
	special := func(o manifests.Object) bool { return o.Rules != nil }
	expanded := len(units) > len(d.paths) || len(r.Objects) != len(rendered.Objects) || slices.ContainsFunc(r.Objects, special)
	if d.options.Mode == Lint {
		r.Digest = ""
	} else if expanded || r.Digest == "" {
		if r.Digest, err = digest(r); err != nil {
			return nil, err
		}
	}
	r.Warnings = manifests.SortedWarnings(d.warnings)
	return r, nil
}

// place gives objects of the state paths their default namespace, if they have none and their kind needs one.
func (d *driver) place(objects []manifests.Object, namespaced func(schema.GroupKind) bool) {
	named := map[string]string{}
	for p, namespace := range d.options.PathNamespaces {
		named[cleaned(p)] = namespace
	}
	for _, o := range objects {
		if o.GetNamespace() == "" && namespaced(o.GroupKind()) {
			o.SetNamespace(cmp.Or(named[o.Origin.Unit], d.options.DefaultNamespace))
		}
	}
}

// dropsFields reports whether the unknown fields of an object are dropped instead of refused. Argo CD can show such an object as
// out of sync forever, so a run, which waits for it to agree, refuses the object before it deletes anything.
func (o *Options) dropsFields(object manifests.Object) bool {
	rules := object.EffectiveRules()
	return rules.ClientSide && (o.Assume || rules.Manager != argocd.Manager)
}

// valid returns an error for invalid rules, and for objects that an API server would refuse.
func (d *driver) valid(objects []manifests.Object) error {
	if len(d.flux.Unknown) > 0 || d.options.Assume { // a placeholder can stand for a number
		objects = slices.DeleteFunc(slices.Clone(objects), func(o manifests.Object) bool { return envsubst.HasPlaceholder(o.Object) })
	}
	faults := append(invalidRules(objects), validate.Schemas(manifests.Optional(objects, d.options.Optional), d.options.KubeVersion)...)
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
	d.warn(d.argo.warnings()...)
	if d.options.Mode != Lint { // lint has a rule for them
		d.warn(d.state.unread()...)
	}
}

// nothing returns the error for manifests that leave no object to apply.
func (d *driver) nothing(skipped manifests.Problems) error {
	message := "all objects in it are for a tool that the manifests do not install"
	if len(skipped) > 0 {
		message = skipped[0].Error()
	}
	if warned := manifests.Lines(manifests.SortedWarnings(d.warnings)); len(warned) > 0 { // they explain why definitions declare nothing
		message += "; " + strings.Join(warned[:min(len(warned), render.ShownErrors)], "; ")
	}
	return fmt.Errorf("path %q has no objects to apply: %s", d.paths[0].Name, message)
}

// decrypted returns an error for objects that are still encrypted. Callers without keys get one only
// for values that no key would decrypt.
func (d *driver) decrypted(objects []manifests.Object) error {
	if d.options.Mode == Sandbox { // for the objects of Kustomizations that leave the keys to their controller
		for _, o := range objects {
			_, _ = placeholders{}.Object(o.Unstructured)
		}
	}
	if d.options.Mode.keyless() {
		return d.tolerated(undecryptable(objects))
	}
	d.warn(encryptedFiles(objects)...)
	return withKeysOf(d.options.BootstrapSecrets).opened(objects)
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
	for _, p := range source.Charts(r.Pins) {
		// Runs and recovery points keep the digest, so the names and the order of these fields must not change.
		c := struct{ Repository, Name, Requested, Version, Digest, Manifest string }{p.URL, p.Chart, p.Requested, p.Version, p.Digest, p.Revision}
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

// outcome returns the definitions that were not expanded, or an error.
func (d *driver) outcome(cluster clusterKinds) (manifests.Problems, error) {
	var skipped manifests.Problems
	var faults []error
	for _, id := range d.attempt.ids() {
		a := d.attempt[id]
		var reason, cause error
		onPurpose, leftToTool := false, true
		switch {
		case d.options.Assume && d.attempt.leaves() && asksForKind(a.fault):
			reason = fmt.Errorf("%w; a chart that was not rendered may have that kind", a.fault)
		case d.options.Assume && id.GroupKind() == index.HelmRelease && lookedUp(a.fault): // with Argo CD, lookup finds nothing
			reason = fmt.Errorf("%w; the chart looks for objects in the cluster, which may exist when it is installed", a.fault)
		case d.options.Assume && d.stripped.Load() && refusesValues(a.fault):
			reason = fmt.Errorf("%w; the cause may be an encrypted value, which is unknown here", a.fault)
		case a.fault != nil:
			reason, leftToTool = d.located(a), false
		case a.waiting != nil:
			reason, leftToTool = a.waiting, a.waiting.LeftToTool || d.options.Mode.skips()
		case a.skipped != nil:
			reason, cause, onPurpose = a.skipped, a.skipped.Cause, a.skipped.OnPurpose
		case a.declared.leftOut != nil:
			reason, cause = a.declared.leftOut, a.declared.leftOut.Cause
		default:
			continue
		}
		hasTool := d.options.Assume || cluster.known(id.GroupKind()) || d.state.operated(id.GroupKind())
		skippable := hasTool || d.options.Mode.skips() && !d.final(a)
		if !onPurpose && !(leftToTool && skippable) {
			if leftToTool {
				reason = d.unmade(id, a.origin, reason)
			}
			faults = append(faults, reason)
			continue
		}
		p := manifests.ProblemAt(manifests.NotChecked, a.origin, reason)
		p.Object, p.Err = id, manifests.ObstacleOf(cmp.Or(cause, reason)) // the cause itself could quote private values
		p.Subject = sharedReason(reason, cause)
		if onPurpose {
			p.Rule, p.Subject = "", d.argo.elsewhere[id]
		}
		skipped = append(skipped, p)
	}
	return skipped, d.tolerated(causes(faults))
}

// sharedReason returns what is equal for the definitions that are skipped for the same reason; "" if that is unknown.
func sharedReason(reason, cause error) string {
	if unfetched, ok := errors.AsType[*manifests.UnfetchedError](reason); ok {
		return unfetched.Server
	}
	if p, ok := errors.AsType[*manifests.Problem](reason); ok && errors.As(reason, new(*notYetError)) {
		cause = p.Err // it does not name the definition
	}
	if cause == nil {
		return ""
	}
	return cause.Error()
}

// refusesValues reports whether a chart has failed, and might render with other values.
func refusesValues(err error) bool {
	template, ok := errors.AsType[*helm.TemplateError](err)
	return ok && !template.Syntax || errors.As(err, new(*helm.ValuesError))
}

// lookedUp reports whether a chart has failed after a question that only a cluster can answer.
func lookedUp(err error) bool {
	template, ok := errors.AsType[*helm.TemplateError](err)
	return ok && template.LookedUp
}

var (
	// namesKind matches an API version of a custom kind, or the usual word for its definition.
	namesKind = regexp.MustCompile(`\w\.\w+/v\d|\bCRDs?\b`)
	// saysAbsent matches the usual words for something that the cluster lacks.
	saysAbsent = regexp.MustCompile(`(?i)\b(no|install(ed)?|missing|found|find|exists?|present|detected|(un)?available|require[sd]?|needs?)\b`)
)

// asksForKind reports whether a chart has refused to render because the cluster lacks a kind.
//
// Foreign text: only the message of the template tells.
func asksForKind(err error) bool {
	template, ok := errors.AsType[*helm.TemplateError](err)
	return ok && !template.Syntax && namesKind.MatchString(template.Message) && saysAbsent.MatchString(template.Message)
}

// final reports whether the definition fails for every caller, and not only because the network or
// a bootstrap Secret is missing. Then a caller in mode Lint sees the same error as a plan.
func (d *driver) final(a *attempt) bool {
	if d.options.Mode != Lint || d.options.Offline || a.waiting != nil {
		return false
	}
	if a.skipped == nil {
		return true
	}
	onlyHere := errors.Is(a.skipped, manifests.Interrupted) || errors.Is(a.skipped, errPlaceholder)
	return !onlyHere && !errors.As(a.skipped, new(*manifests.UnfetchedError))
}

// located returns the fault of a definition. In mode Lint, it adds file and line.
func (d *driver) located(a *attempt) error {
	if d.options.Mode != Lint || errors.As(a.fault, new(*manifests.Problem)) {
		return a.fault
	}
	return errorAt(a.origin, a.fault)
}

// unmade returns the error for a definition whose tool is not on the cluster.
func (d *driver) unmade(id manifests.ID, at manifests.Origin, reason error) error {
	err := fmt.Errorf("%w; its objects would be missing, because the manifests do not install %s: add it, or, if the cluster "+
		"has it, use spec.knownKinds of a RecoveryPlan or --known-kind %s/%s", reason, d.tools.tool(id.GroupKind()).name(), id.Group, id.Kind)
	if d.options.Mode != Lint {
		return err
	}
	return new(manifests.ProblemAt(manifests.MissingDefinition, at, err))
}

// causes removes definitions that wait for input if other definitions are invalid. The invalid ones
// may have rendered that input.
func causes(faults []error) []error {
	wrong := slices.DeleteFunc(slices.Clone(faults), func(err error) bool {
		return errors.As(err, new(*notYetError))
	})
	if len(wrong) > 0 {
		return wrong
	}
	return faults
}

// empty returns Result.Empty. A FluxInstance without spec.sync only installs Flux, and is not among them.
func (d *driver) empty() (all []manifests.Object) {
	if d.options.Mode != Lint {
		return nil
	}
	for _, id := range d.attempt.ids() {
		x := d.attempt[id].declared
		if x != nil && len(x.Objects) == 0 && x.leftOut == nil && !x.onHub && id.GroupKind() != index.FluxInstance {
			all = append(all, d.state.objects[id].object)
		}
	}
	return all
}

// errorAt adds a location to an error.
func errorAt(at manifests.Origin, err error) error {
	return render.ErrorAt(at, err, "%v", err)
}
