package gitops

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/Masterminds/semver/v3"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/gitops/releases"
	"github.com/refloat-dev/refloat/manifests/index"
)

// attempt is the result of expanding a definition.
type attempt struct {
	// content is the content of the definition at that time.
	content []byte
	origin  manifests.Origin
	depth   int
	turn    int
	// read has its lookups.
	read *reads
	// conditions are those of its charts.
	conditions []condition
	// Exactly one of the following is set. Waiting attempts are retried.
	declared *declaration
	skipped  *skippedError
	waiting  *notYetError
	fault    error
	// delegated is set, besides waiting, if the unit is left to Flux.
	delegated *manifests.Unit
}

// leave delegates a definition, unless the error of its outline shows that Flux would fail too.
func (a *attempt) leave(def manifests.Object, input, maker manifests.ID, outline []manifests.ID, err error) {
	if err != nil && !errors.As(err, new(*notYetError)) && !errors.As(err, new(*skippedError)) {
		a.waiting, a.fault = nil, err
		return
	}
	a.fault, a.delegated = nil, new(flux.Delegated(def, input))
	a.delegated.Outline = outline
	a.waiting = &notYetError{LeftToTool: true, Err: fmt.Errorf("%s: %s is left to Flux, because it needs %s, which %s creates on the cluster",
		a.origin, a.delegated.Name, input, maker)}
}

// made reports whether a definition has been rendered. Such a definition never waits again for
// optional input. Removing its objects would restore its old input, and the expansion would not
// end.
func (a *attempt) made() bool { return a != nil && a.declared != nil }

// attempts has the last attempt for each definition.
type attempts map[manifests.ID]*attempt

// ids returns the definitions in a fixed order.
func (last attempts) ids() []manifests.ID {
	return slices.SortedFunc(maps.Keys(last), manifests.ID.Compare)
}

// leaves reports whether definitions are left to a tool on the cluster. The tool must then be ready
// before the end.
func (last attempts) leaves() bool {
	for _, a := range last {
		if a.waiting != nil || a.skipped != nil && !a.skipped.OnPurpose {
			return true
		}
	}
	return false
}

// mayDeclare reports whether a unit that is left to Flux has the definition of a unit, or further
// Kustomizations, whose content is unknown.
func (last attempts) mayDeclare(unit string) bool {
	declares := func(id manifests.ID) bool { return id.Kind == "Kustomization" || unitName(id) == unit }
	for _, a := range last {
		if a.delegated != nil && slices.ContainsFunc(a.delegated.Outline, declares) {
			return true
		}
	}
	return false
}

// definitions returns Result.Definitions.
func (last attempts) definitions(s *state) (all []manifests.Object) {
	for _, id := range last.ids() {
		onPurpose := last[id].skipped != nil && last[id].skipped.OnPurpose
		if definition, found := s.Get(id); found && !onPurpose {
			all = append(all, definition)
		}
	}
	return all
}

// makers returns Result.Makers. A definition for another cluster is not among them, because that may be this
// cluster under a name that only the tool knows.
func (last attempts) makers(s *state) map[manifests.ID]manifests.Maker {
	all := map[manifests.ID]manifests.Maker{}
	for id, a := range last {
		switch {
		case id.GroupKind() == index.FluxInstance: // only its operator renders the controllers of Flux
		case a.declared != nil && a.declared.leftOut == nil:
			all[id] = manifests.Expanded
		case a.skipped != nil && suspended(s.objects[id].object):
			all[id] = manifests.Suspended
		}
	}
	return all
}

// followedFlux names the release of Flux that units were rendered like, if there are any.
func (last attempts) followedFlux(s *state) []string {
	release := releases.NewestFlux
	if v, err := semver.NewVersion(string(findController(s, "kustomize-controller", 0).version)); err == nil && v.Major() == 1 {
		release = fmt.Sprint("2.", v.Minor())
	}
	for id := range last {
		if flux.Defines(id.GroupKind()) {
			return []string{"Flux " + release + withHelm(findController(s, "helm-controller", 3).version.Has(releases.FluxHelm4))}
		}
	}
	return nil
}
