package engine

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/data"
)

// WithData is like Drilled, and also returns the data of the manifests; nil if the request restores none. The
// data is found first, because a drill removes the archive that a database is restored from.
func WithData(state *gitops.Result, request RenderRequest, cluster *ClusterPath) (plan *data.Plan, changes []drill.Change, err error) {
	invalid := func(err error) error {
		return recovery.Faultf(v1beta1.ReasonStateInvalid, "%v", state.Private.ScrubError(err))
	}
	switch {
	case !request.Data:
	case request.Drill != nil && len(request.DrillSecrets) == 0:
		state.Warnings = append(state.Warnings, manifests.Warningf("the drill restores no data, because it has no credentials of its own; "+
			"set drillSecretRef in spec.bootstrapSecrets of the plan"))
	default:
		if plan, err = data.Find(state.Objects); err != nil {
			return nil, nil, invalid(err)
		}
		_, lost := plan.Describe()
		state.Warnings = slices.Concat(state.Warnings, manifests.Warnings(lost...), manifests.Warnings(plan.UndonePromotions()...))
	}
	if plan == nil || request.Drill == nil {
		changes, err = Drilled(state, request, cluster)
		return plan, changes, err
	}
	request.Drill = new(*request.Drill)
	request.Drill.Restores = plan.Kinds(request.DrillSecrets)
	if changes, err = Drilled(state, request, cluster); err != nil {
		return nil, nil, err
	}
	part, err := plan.InDrill(state.Objects, request.DrillSecrets)
	if err != nil {
		return nil, nil, recovery.Faultf(v1beta1.ReasonDrillRefused, "%v", err)
	}
	if left := plan.Without(part); len(left) > 0 {
		state.Warnings = append(state.Warnings, manifests.Warningf("the drill does not restore the data of %s; "+
			"it needs a drillSecretRef in that namespace, and a tool that docs/guides/data.md lists for drills", strings.Join(left, ", ")))
	}
	return part, changes, nil
}

// volumesOf names the claims and databases of manifests, whether or not the plan restores data.
func volumesOf(state *gitops.Result) []string {
	_, names := data.Restores(nil, state.Objects)
	for i, name := range names {
		names[i] = state.Private.Scrub(name)
	}
	return names
}
