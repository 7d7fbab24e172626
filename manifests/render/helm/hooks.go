package helm

import (
	"slices"
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

const (
	hookAnnotation   = "helm.sh/hook"
	weightAnnotation = "helm.sh/hook-weight"
	deleteAnnotation = "helm.sh/hook-delete-policy"
	argoHook         = "argocd.argoproj.io/hook"
)

// HookRules select how hooks of Helm are interpreted.
type HookRules string

const (
	// HooksOfInstall runs the hooks that an installation by Helm or Flux runs.
	HooksOfInstall HookRules = ""
	// HooksOfSync follows Argo CD: upgrade hooks run too, and weights also order objects that are
	// not hooks. Objects with a hook annotation of Argo CD are left to package argocd, which also
	// names hooks with a generateName.
	HooksOfSync HookRules = "Sync"
)

// phases maps hooks to the phase in which they run.
var phases = map[string]manifests.Phase{
	"pre-install": manifests.PhaseBefore, "pre-upgrade": manifests.PhaseBefore,
	"post-install": manifests.PhaseAfter, "post-upgrade": manifests.PhaseAfter,
}

// others are hooks that never run in a rebuild.
var others = []string{"pre-delete", "post-delete", "pre-rollback", "post-rollback", "test", "test-success"}

// hook reads the hook annotations of an object. If the object is left out, it returns the reason.
func (j *job) hook(o manifests.Object) (rules *manifests.Rules, reason string) {
	annotations := annotationsOf(o)
	weight, weightErr := strconv.Atoi(strings.TrimSpace(annotations[weightAnnotation]))
	if weightErr != nil {
		weight = 0
	}
	text, isHook := annotations[hookAnnotation]
	sync := j.Hooks == HooksOfSync
	switch {
	case isHook && unknownHook(text):
		return nil, "unknown Helm hook " + printable(text)
	case j.SkipTests && slices.Contains(words(text), "test"):
		return nil, "skipTests is set"
	case sync && annotations[argoHook] != "":
		return nil, ""
	case !isHook:
		if sync && weight != 0 {
			return &manifests.Rules{Wave: weight}, ""
		}
		return nil, ""
	}
	phase, reason := phaseOf(words(text), sync)
	if reason != "" {
		return nil, reason
	}
	rules = &manifests.Rules{Phase: phase, Wave: weight, Hook: &manifests.Hook{}}
	for _, policy := range words(annotations[deleteAnnotation]) {
		switch policy {
		case "hook-succeeded":
			rules.Hook.DeleteSucceeded = true
		case "hook-failed":
			rules.Hook.DeleteFailed = true
		}
	}
	return rules, ""
}

// onlyOnUpgrade returns a warning if a Job or pod that is left out would run in an upgrade.
func onlyOnUpgrade(o manifests.Object) []manifests.Problem {
	text := annotationsOf(o)[hookAnnotation]
	upgrades := slices.ContainsFunc(words(text), func(event string) bool { return strings.HasSuffix(event, "-upgrade") })
	if !upgrades || unknownHook(text) || o.GetKind() != "Job" && o.GetKind() != "Pod" {
		return nil
	}
	return []manifests.Problem{manifests.Problemf(manifests.UpgradeHook, o.Origin, "%s runs only on upgrades, so a rebuild skips it", o.ID())}
}

// idleHook returns an object that is left out as a hook of a release, unless Helm ignores it.
func idleHook(o manifests.Object) []manifests.Object {
	if unknownHook(annotationsOf(o)[hookAnnotation]) {
		return nil
	}
	o.Rules = &manifests.Rules{Hook: &manifests.Hook{}, Write: manifests.WriteNever}
	return []manifests.Object{o}
}

// unknownHook reports whether Helm does not know one of the hooks. It then ignores the whole object.
func unknownHook(text string) bool {
	return len(words(text)) <= strings.Count(text, ",") || slices.ContainsFunc(words(text), func(event string) bool {
		_, runs := phases[event]
		return !runs && !slices.Contains(others, event)
	})
}

// phaseOf returns the phase of a hook. A hook for both before and after runs before, so that its
// result is available for the other objects.
func phaseOf(events []string, sync bool) (manifests.Phase, string) {
	found := map[manifests.Phase]bool{}
	for _, event := range events {
		if phase, places := phases[event]; places && (sync || strings.HasSuffix(event, "-install")) {
			found[phase] = true
		}
	}
	switch {
	case found[manifests.PhaseBefore]:
		return manifests.PhaseBefore, ""
	case found[manifests.PhaseAfter]:
		return manifests.PhaseAfter, ""
	}
	return 0, "a rebuild does not run hooks for " + printable(strings.Join(events, ", "))
}

// words splits a comma-separated annotation into lower-case words.
func words(list string) []string { return text.SplitList(strings.ToLower(list)) }
