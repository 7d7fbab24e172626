package argocd

import (
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// These are the hook types of Argo CD.
const (
	hookPreSync    = "PreSync"
	hookSync       = "Sync"
	hookPostSync   = "PostSync"
	hookSyncFail   = "SyncFail"
	hookPreDelete  = "PreDelete"
	hookPostDelete = "PostDelete"
	hookSkip       = "Skip"
)

// helmHooks maps hooks of Helm to those of Argo CD. Argo CD never runs hook types that are not
// listed, such as test and rollback.
var helmHooks = map[string]string{
	"pre-install": hookPreSync, "pre-upgrade": hookPreSync,
	"post-install": hookPostSync, "post-upgrade": hookPostSync,
	"pre-delete": hookPreDelete, "post-delete": hookPostDelete,
}

// helmDeletePolicies maps the delete policies of Helm to those of Argo CD.
var helmDeletePolicies = map[string]string{
	"hook-succeeded": "HookSucceeded", "hook-failed": "HookFailed", "before-hook-creation": "BeforeHookCreation",
}

// phases are the phases of a sync, in order.
var phases = []struct {
	hook  string
	phase manifests.Phase
}{{hookPreSync, manifests.PhaseBefore}, {hookSync, manifests.PhaseMain}, {hookPostSync, manifests.PhaseAfter}}

// hook sets the phase of an object that is a hook. A rebuild syncs until it succeeds, so hooks for
// failed syncs and for deletions never run.
func (r *reading) hook() {
	types, isHook := r.hookTypes()
	if !isHook {
		return
	}
	if len(types) == 1 && types[0] == hookSkip {
		r.rules.Write = manifests.WriteNever
		return
	}
	var runs []string
	for _, p := range phases {
		if slices.Contains(types, p.hook) {
			if len(runs) == 0 {
				r.rules.Phase = p.phase
			}
			runs = append(runs, p.hook)
		}
	}
	if len(runs) == 0 {
		r.neverRuns(types)
		return
	}
	if len(runs) > 1 {
		r.warn("is a hook for %s, but runs only once, in %s", strings.Join(runs, " and "), runs[0])
	}
	r.rules.Hook = r.deletion()
}

// neverRuns excludes a hook that runs in no phase of a rebuild.
func (r *reading) neverRuns(types []string) {
	r.rules.Write, r.rules.Hook = manifests.WriteNever, r.deletion()
	switch {
	case slices.Contains(types, hookSyncFail):
		r.warn("is skipped, because it is a hook for failed syncs")
	case slices.Contains(types, hookPreDelete), slices.Contains(types, hookPostDelete):
		r.warn("is skipped, because it is a hook for deletions")
	case r.annotations[annotationHook] != "":
		r.warn("is skipped, as in Argo CD, because its hook type is unknown: %q", cut(r.annotations[annotationHook]))
	}
}

// hookTypes returns the hook types of an object in terms of Argo CD. Helm's annotation counts only
// if Argo CD's annotation names no type, or only deletions.
func (r *reading) hookTypes() (types []string, isHook bool) {
	known := []string{hookPreSync, hookSync, hookPostSync, hookSyncFail, hookPreDelete, hookPostDelete, hookSkip}
	own := text.SplitList(r.annotations[annotationHook])
	for _, t := range own {
		if slices.Contains(known, t) {
			types = append(types, t)
		}
	}
	if slices.ContainsFunc(types, func(t string) bool { return t != hookPreDelete && t != hookPostDelete }) {
		return types, true
	}
	_, isOwn := r.annotations[annotationHook]
	helm, isHelm := r.annotations[annotationHelmHook]
	for _, t := range text.SplitList(helm) {
		if mapped, ok := helmHooks[t]; ok {
			types = append(types, mapped)
		}
	}
	// crd-install is left over from Helm 2: Argo CD treats the CRD as an ordinary object.
	return types, isOwn || isHelm && helm != "crd-install"
}

// deletion reads the delete policies. The default, BeforeHookCreation, has no effect on a new
// cluster, because the hook has never run there.
func (r *reading) deletion() *manifests.Hook {
	policies := text.SplitList(r.annotations[annotationHookDelete])
	for _, p := range text.SplitList(r.annotations[annotationHelmHookDelete]) {
		policies = append(policies, helmDeletePolicies[p])
	}
	return &manifests.Hook{
		DeleteSucceeded: slices.Contains(policies, "HookSucceeded"),
		DeleteFailed:    slices.Contains(policies, "HookFailed"),
	}
}

// NameHook names a hook that has only metadata.generateName. It uses the same name as Argo CD, but
// without the time of the sync. Refloat can then wait for the hook, and the next attempt finds it
// again. NameHook reports whether it set a name.
func NameHook(o manifests.Object, rules *manifests.Rules, revision string) bool {
	if rules == nil || rules.Hook == nil || rules.Write == manifests.WriteNever || o.GetName() != "" || o.GetGenerateName() == "" {
		return false
	}
	phase := hookSync
	for _, p := range phases {
		if p.phase == rules.Phase {
			phase = p.hook
		}
	}
	revision = notAlphanumeric.ReplaceAllString(revision, "")
	o.SetName(strings.ToLower(o.GetGenerateName() + short(revision, 7) + "-" + phase))
	o.SetGenerateName("")
	rules.Hook.NamedByRun = true
	return true
}

// notAlphanumeric matches the characters of a revision that are not valid in a name. A revision may be a
// version range.
var notAlphanumeric = regexp.MustCompile(`[^0-9a-zA-Z]`)

func short(revision string, n int) string { return revision[:min(n, len(revision))] }
