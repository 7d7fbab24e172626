package argocd

import (
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// manual reports whether only a user would sync the Application on a new cluster, and the plan does not stand in for one.
func (x *expansion) manual() bool {
	requested := nested.Field(x.object.Object, "operation", "sync") != nil
	named := slices.ContainsFunc(x.options.Sync, func(name string) bool { return manifests.Pattern{Name: name}.Matches(x.object.ID()) })
	return !x.app.Spec.SyncPolicy.automatic() && !requested && !named
}

// leaveToUser keeps a Job or hook of a manual Application from being applied, because what it does cannot be undone.
// The other objects are applied, since the cluster would otherwise lack them after each rebuild.
func (x *expansion) leaveToUser(o manifests.Object) {
	runsOnce := o.Rules.Hook != nil || o.GroupKind() == index.Job
	if !runsOnce || o.Rules.Write == manifests.WriteNever || !x.manual() {
		return
	}
	o.Rules.Write = manifests.WriteNever
	if o.Rules.Hook == nil {
		o.Rules.Hook = &manifests.Hook{} // a Job that a user has run is then no loss
	}
	x.leftToUser = true
}

// warnOfManualSync says why objects are not applied. Package gitops lists them.
func (x *expansion) warnOfManualSync() {
	switch {
	case x.leftToUser:
		x.warn("is not synced automatically, so Refloat leaves out its Jobs and hooks; "+
			"to run them on each new cluster, add %s to spec.argoCD.sync of a RecoveryPlan", x.app.Metadata.Name)
	case x.manual():
		x.warn("is not synced automatically: Refloat applies it now, but later changes need a manual sync")
	}
}
