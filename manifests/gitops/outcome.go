package gitops

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render"
)

// outcome returns the definitions that were not expanded, or an error.
func (d *driver) outcome() ([]Skipped, error) {
	var skipped []Skipped
	var faults []error
	for _, id := range slices.SortedFunc(maps.Keys(d.attempt), manifests.ID.Compare) {
		a := d.attempt[id]
		var reason, cause error
		onPurpose, leftToTool := false, true
		switch {
		case a.fault != nil:
			reason, leftToTool = d.located(a), false
		case a.waiting != nil:
			reason, leftToTool = a.waiting, a.waiting.LeftToTool || d.options.Mode.skips()
		case a.skipped != nil:
			reason, cause, onPurpose = a.skipped, a.skipped.Cause, a.skipped.OnPurpose
		case len(a.declared.leftOut) > 0:
			reason, cause = errors.New(strings.Join(a.declared.leftOut, "; ")), a.declared.leftOutCause
		default:
			continue
		}
		hasTool := d.known(id.GroupKind()) || d.operated(id.GroupKind())
		skippable := hasTool || d.options.Mode.skips() && !d.final(a)
		if !onPurpose && !(leftToTool && skippable) {
			if leftToTool {
				reason = d.unmade(id, a.origin, reason)
			}
			faults = append(faults, reason)
			continue
		}
		cause = cmp.Or(cause, reason)
		skipped = append(skipped, Skipped{
			Definition: id, Origin: a.origin, Reason: reason.Error(), Obstacle: manifests.ObstacleOf(cause), OnPurpose: onPurpose,
		})
	}
	return skipped, d.tolerated(causes(faults))
}

// final reports whether the definition fails for every caller, and not only because the network or
// a bootstrap Secret is missing. Then a caller in mode Lint sees the same error as a plan.
func (d *driver) final(a *attempt) bool {
	if d.options.Mode != Lint || d.options.Helm.Offline || a.waiting != nil {
		return false
	}
	var unfetched *flux.UnfetchedError
	return a.skipped == nil || !errors.As(a.skipped, &unfetched)
}

// located returns the fault of a definition. In mode Lint, it adds file and line.
func (d *driver) located(a *attempt) error {
	var (
		input      *render.InputError
		definition *flux.DefinitionError
	)
	if d.options.Mode != Lint || errors.As(a.fault, &input) || errors.As(a.fault, &definition) {
		return a.fault
	}
	return errorAt(a.origin, a.fault)
}

// errorAt adds a location to an error.
func errorAt(at manifests.Origin, err error) error {
	return &render.InputError{File: at.File, Line: at.Line, Message: err.Error(), Err: err}
}

// unmade returns the error for a definition whose tool is not on the cluster.
func (d *driver) unmade(id manifests.ID, at manifests.Origin, reason error) error {
	err := fmt.Errorf("%w; its objects would be missing, because the manifests do not install %s: add it, or, if the cluster "+
		"has it, use spec.knownKinds of the plan or --known-kind %s/%s", reason, d.tool(id.GroupKind()).name(), id.Group, id.Kind)
	if d.options.Mode != Lint {
		return err
	}
	return &render.InputError{File: at.File, Line: at.Line, Message: strings.TrimPrefix(err.Error(), at.String()+": "), Err: render.ErrUnmade}
}

// causes removes definitions that wait for input if other definitions are invalid. The invalid ones
// may have rendered that input.
func causes(faults []error) []error {
	wrong := slices.DeleteFunc(slices.Clone(faults), func(err error) bool {
		var waits *notYetError
		return errors.As(err, &waits)
	})
	if len(wrong) > 0 {
		return wrong
	}
	return faults
}

// tolerated returns the faults as an error. In mode Lint, it adds them to the result instead.
func (d *driver) tolerated(faults []error) error {
	if d.options.Mode != Lint {
		return joined(faults)
	}
	d.faults = append(d.faults, faults...)
	return nil
}

// shownErrors limits how many faults one error lists.
const shownErrors = 10

func joined(faults []error) error {
	if more := len(faults) - shownErrors; more > 0 {
		faults = append(faults[:shownErrors:shownErrors], fmt.Errorf("and %d more", more))
	}
	return errors.Join(faults...)
}

// empty returns Result.Empty. A FluxInstance without spec.sync only installs Flux, and is not among them.
func (d *driver) empty() (all []manifests.Object) {
	if d.options.Mode != Lint {
		return nil
	}
	for _, id := range slices.SortedFunc(maps.Keys(d.attempt), manifests.ID.Compare) {
		x := d.attempt[id].declared
		if x != nil && len(x.Objects)+len(x.leftOut) == 0 && id.GroupKind() != fluxInstance {
			all = append(all, d.state.objects[id].object)
		}
	}
	return all
}
