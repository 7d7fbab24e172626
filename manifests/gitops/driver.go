package gitops

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// driver expands definitions until nothing changes any more.
type driver struct {
	*problems
	options Options
	tools   toolset
	// flux and argo are two of the tools.
	flux  fluxTool
	argo  *argoTool
	state *state
	paths []manifests.Unit
	given []manifests.Object // bootstrap Secrets and the content of the state paths
	// unreadable has the errors of state paths that only their Kustomization may be able to render.
	unreadable map[string]error

	// turns lists the definitions in the order of their expansion, from 1.
	turns   []manifests.ID
	objects int // rendered so far
	settled bool
	attempt attempts
	// times counts the expansions of each definition.
	times map[manifests.ID]int
	// stages says how far each definition was expanded in advance.
	stages map[manifests.ID]stage
	charts *Charts
	// opened has the values that were decrypted so far.
	opened *redact.Texts
	// stripped is true once encrypted values were left out of a file.
	stripped *atomic.Bool
}

func newDriver(snap *git.Snapshot, o Options, charts *Charts) *driver {
	inner := o.Options
	inner.Decrypt, inner.DefaultNamespace, inner.PathNamespaces = nil, "", nil
	inner.SkipRemote = o.Mode.keyless()
	d := &driver{
		problems: &problems{lint: o.Mode == Lint}, options: o, state: newState(),
		turns: make([]manifests.ID, 1), attempt: attempts{}, times: map[manifests.ID]int{}, stages: map[manifests.ID]stage{}, charts: charts,
		argo: newArgoTool(snap, o, inner, charts),
	}
	d.flux.Expander = &flux.Expander{
		Snapshot: snap, Repository: o.Repository, Render: inner, Closed: o.Mode.keyless(), Assume: o.Assume,
		Unknown: map[manifests.ID]bool{},
		Charts:  o.charts, Sources: o.sources, Decryption: o.decryption, KubeVersion: o.KubeVersion,
	}
	d.tools = toolset{d.flux, d.argo, operatorTool{render: inner, closed: o.Mode == Lint}}
	return d
}

// start adds everything that is known before the first definition is read.
func (d *driver) start(rendered *render.Result, paths []string) error {
	d.paths = pathUnits(paths)
	for _, s := range d.options.BootstrapSecrets {
		o, err := bootstrapObject(s)
		if err != nil {
			return err
		}
		d.given = append(d.given, o)
	}
	// A definition is expanded under its ID, and finds its input in its namespace.
	d.place(rendered.Objects, func(gk schema.GroupKind) bool { return d.tools.owner(gk) != nil })
	warnings, err := ruled(rendered.Objects, d.argo.snapshot.Commit)
	if err != nil {
		return err
	}
	d.warn(warnings...)
	d.given = append(d.given, rendered.Objects...)
	for _, o := range d.given {
		d.state.add(o, 0)
	}
	d.objects = len(rendered.Objects)
	d.warnings = append(d.warnings, rendered.Warnings...)
	return nil
}

// expandAll runs until no definition is left to expand. While there is progress, definitions wait
// for input that others may still render, even if it is optional.
func (d *driver) expandAll(ctx context.Context) error {
	for {
		progress, err := d.round(ctx, true)
		if err == nil && !progress {
			progress, err = d.round(ctx, false)
		}
		if err != nil {
			return err
		}
		if !progress && d.settled && !d.giveUpOnVariables() {
			return nil
		}
		d.settled = !progress
	}
}

// giveUpOnVariables lets a lint continue with placeholders for the variables that nothing creates, so that they do not
// hide all units. With Options.Assume, it does so for all missing variables and values, and for the source of this
// repository. It reports whether there are new ones.
func (d *driver) giveUpOnVariables() bool {
	if !d.lint && !d.options.Assume {
		return false
	}
	before := len(d.flux.Unknown)
	made := sync.OnceValue(func() *generated.Index { return generated.Of(d.state.all(), nil) })
	for id, a := range d.attempt {
		if !flux.Defines(id.GroupKind()) || a.waiting == nil {
			continue
		}
		if source, found := d.flux.UnlistedSource(d.state.objects[id].object, d.state); found && d.options.Assume {
			d.flux.Unknown[source] = true
		}
		if a.waiting.Needs.Name == "" {
			continue
		}
		_, later := made().Maker(a.waiting.Needs)
		if d.options.Assume || !later && id.GroupKind() == index.FluxKustomization {
			d.flux.Unknown[a.waiting.Needs] = true
		}
	}
	return len(d.flux.Unknown) > before
}

// mayBeDueToVariable reports whether a placeholder can be the reason why a definition fails.
func (d *driver) mayBeDueToVariable(def manifests.Object, err error) bool {
	if len(d.flux.Unknown) == 0 && !d.options.Assume {
		return false
	}
	if len(d.flux.Unknown) > 0 && helm.Temporary(err) { // the address of its source can have a placeholder, too
		return true
	}
	if missing, ok := errors.AsType[*render.MissingPathError](err); ok {
		return envsubst.HasPlaceholder(missing.Path)
	}
	if errors.As(err, new(*manifests.FetchError)) { // it names the address, the chart and the version
		return envsubst.HasPlaceholder(err.Error())
	}
	return envsubst.HasPlaceholder(def.Object)
}

// errPlaceholder is why a definition is skipped that fails with the placeholder of a variable.
var errPlaceholder = errors.New("needs the values of variables that are unknown here")

// round tries all new and changed definitions. If waitForOptional is false, it stops after the first
// definition that was expanded.
func (d *driver) round(ctx context.Context, waitForOptional bool) (progress bool, err error) {
	for _, t := range d.tools {
		t.begin(d.state)
	}
	ids := d.definitions()
	for i, id := range ids {
		if ctx.Err() != nil {
			return false, context.Cause(ctx)
		}
		d.lookAhead(ctx, ids[i:])
		done, err := d.try(ctx, id, waitForOptional)
		if err != nil {
			return false, err
		}
		progress = progress || done
		if done && !waitForOptional {
			return true, nil
		}
	}
	return progress, nil
}

// definitions returns the known definitions. The one that installed Flux comes first, because it
// may change others.
func (d *driver) definitions() []manifests.ID {
	var all []manifests.ID
	for gk, ids := range d.state.kinds {
		if d.tools.tool(gk) != nil {
			all = slices.AppendSeq(all, maps.Keys(ids))
		}
	}
	slices.SortFunc(all, func(a, b manifests.ID) int {
		if first := a.Name == a.Namespace; first != (b.Name == b.Namespace) {
			if first {
				return -1
			}
			return 1
		}
		return a.Compare(b)
	})
	return all
}

// try expands one definition if it is new or its input changed. It reports whether anything
// changed.
func (d *driver) try(ctx context.Context, id manifests.ID, waitForOptional bool) (bool, error) {
	def, known := d.state.objects[id]
	if !known {
		return false, nil // its parent was rendered again in this round and no longer contains it
	}
	t := d.tools.tool(id.GroupKind())
	content, err := json.Marshal(t.content(def.object))
	if err != nil {
		return false, fmt.Errorf("%s: %s cannot be read: %w", def.object.Origin, id, err)
	}
	before := d.attempt[id]
	changed := ""
	if before != nil && before.waiting == nil && bytes.Equal(before.content, content) {
		if changed = cmp.Or(before.read.changed(d.state), d.argo.stale(id, d.state), d.outdated(id, before)); changed == "" {
			return false, nil
		}
	}
	a := &attempt{content: content, origin: def.object.Origin, depth: 1 + d.depth(def.turn), read: newReads(d.state)}
	if err := d.bounded(id, a, changed); err != nil {
		return false, err
	}
	if d.options.Progress != nil {
		d.options.Progress(d.private().Scrub(unitName(id)))
	}
	d.charts.takeConditions() // those of the state paths, which are not rendered again
	a.declared, err = t.expand(ctx, def.object, a.read, waitForOptional && !before.made())
	a.read.state = nil // the state is replaced; the record of what was read is kept
	a.conditions = d.charts.takeConditions()
	switch err = d.lenient(err); {
	case err == nil:
	case errors.As(err, &a.waiting):
		d.attempt[id] = a
		d.forget(before)
		return false, nil
	case errors.As(err, &a.skipped):
		a.skipped = &skippedError{Err: err, OnPurpose: a.skipped.OnPurpose, Cause: a.skipped.Cause} // adds the location
	case errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return false, err
	case d.mayBeDueToVariable(def.object, err):
		a.skipped = &skippedError{Err: fmt.Errorf("%s: %s %w", a.origin, unitName(id), errPlaceholder)}
	default:
		if helm.Temporary(err) {
			return false, withMirrors(err)
		}
		a.fault = err
	}
	d.times[id]++
	d.replace(id, before, a)
	if a.declared == nil {
		return before.made(), nil
	}
	return true, d.take(id, a)
}

// skipRest skips the definitions that an interrupt has kept from being expanded, or from getting their input.
func (d *driver) skipRest() {
	for _, id := range d.definitions() {
		if a := d.attempt[id]; a == nil || a.waiting != nil {
			at := d.state.objects[id].object.Origin
			d.attempt[id] = &attempt{origin: at, skipped: &skippedError{Err: fmt.Errorf("%s: %s %w", at, unitName(id), manifests.Interrupted)}}
		}
	}
}

// lenient lets a partial rendering skip a unit with a remote base. In mode Lint, that is a fault with a place.
func (d *driver) lenient(err error) error {
	if d.options.Mode.skips() && d.options.Mode != Lint && errors.Is(err, render.ErrRemote) {
		return &skippedError{Err: err}
	}
	return err
}

// replace stores a new result. It adds the new objects before it removes the old ones. Otherwise
// the definitions among them would be orphans for a moment and would be expanded again without end.
func (d *driver) replace(id manifests.ID, before, a *attempt) {
	d.attempt[id] = a
	if a.declared != nil {
		a.turn = len(d.turns)
		d.turns = append(d.turns, id)
		d.state.place(a.declared.Objects, a.declared.Namespace)
	}
	d.forget(before)
}

// withMirrors adds a hint to use a mirror if another repository does not answer.
func withMirrors(err error) error {
	var repository *manifests.UnreachableError
	if errors.As(err, &repository) && repository.Git() && repository.Why == manifests.NoAnswer {
		return fmt.Errorf("%w; or use a mirror: spec.dependencyMirrors of a RecoveryPlan, or --mirror", err)
	}
	return err
}

// outdated is like reads.changed for the kinds that charts have asked for. It waits until nothing else is left to expand,
// so that a chart is rendered again only once.
func (d *driver) outdated(id manifests.ID, a *attempt) string {
	if !d.settled || len(a.conditions) == 0 {
		return ""
	}
	crds := d.state.OtherCRDs(unitName(id))
	if slices.ContainsFunc(a.conditions, func(holds condition) bool { return !holds(crds) }) {
		return "the list of installed kinds"
	}
	return ""
}

// depth returns the depth of the unit that was expanded in a turn; 0 for state paths.
func (d *driver) depth(turn int) int {
	if a := d.attempt[d.turns[turn]]; a != nil {
		return a.depth
	}
	return 0
}

// mostTimes limits how often one definition is expanded, in addition to twice for each other
// definition. Each expansion has a reason: another definition rendered something new. Units that
// change each other's input would never end.
const mostTimes = 64

// bounded returns an error if an expansion exceeds its limits. changed names the input that
// requires another rendering.
func (d *driver) bounded(id manifests.ID, a *attempt, changed string) error {
	b := d.options.bounds
	switch {
	case d.times[id] >= mostTimes+2*len(d.attempt) && changed != "":
		return fmt.Errorf("%s: %s keeps changing its own input: after %d renderings, %s changed again; "+
			"set a fixed value in one of the units in this loop", a.origin, unitName(id), d.times[id], changed)
	case a.depth > maxDepth:
		return fmt.Errorf("%s: %s is nested %d levels deep; at most %d are allowed: add a path that is closer to it",
			a.origin, unitName(id), a.depth, maxDepth)
	case len(d.attempt) >= b.units && d.attempt[id] == nil:
		return fmt.Errorf("%s: %s: more than %d units in all", a.origin, unitName(id), b.units)
	case len(d.turns) > 4*b.units:
		return fmt.Errorf("%s: %s keeps changing, because the units that render it give different results", a.origin, unitName(id))
	}
	return nil
}

// take adds the objects that a definition declares.
func (d *driver) take(id manifests.ID, a *attempt) error {
	x := a.declared
	if d.objects += x.size(); d.objects > d.options.bounds.objects {
		return fmt.Errorf("%s: %s: more than %d objects in all", a.origin, unitName(id), d.options.bounds.objects)
	}
	d.state.place(x.Objects, x.Namespace)
	for _, o := range x.Objects {
		d.state.add(o, a.turn)
	}
	d.handOver(id, a)
	return nil
}

// forget removes the objects that an earlier expansion of a definition declared.
func (d *driver) forget(before *attempt) {
	if before == nil || before.declared == nil {
		return
	}
	d.objects -= before.declared.size()
	d.restate()
}

// restate computes the state again from the state paths and the current expansions.
func (d *driver) restate() {
	for again := true; again; {
		d.state = newState()
		for _, o := range d.given {
			d.state.add(o, 0)
		}
		for _, a := range d.attempt {
			if a.declared != nil && a.turn != 0 {
				for _, o := range a.declared.Objects {
					d.state.add(o, a.turn)
				}
			}
		}
		again = d.orphans()
	}
}

// orphans removes definitions that are no longer rendered. It reports whether one of them had
// rendered objects itself.
func (d *driver) orphans() (rendered bool) {
	for id, a := range d.attempt {
		if _, known := d.state.objects[id]; known {
			continue
		}
		delete(d.attempt, id)
		if a.declared != nil && a.turn != 0 {
			d.objects -= a.declared.size()
			rendered = true
		}
	}
	return rendered
}
