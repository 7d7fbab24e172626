package releases

import "regexp"

// NewestFlux is the newest release of Flux that Refloat was compared with.
const NewestFlux = "2.10"

// The controllers of Flux have their own versions: Flux 2.N has kustomize-controller 1.N and, from
// 2.3 on, helm-controller 1.(N-3).
const (
	kustomizeChangelog = "https://github.com/fluxcd/kustomize-controller/blob/v1.10.3/CHANGELOG.md"
	helmChangelog      = "https://github.com/fluxcd/helm-controller/blob/v1.7.3/CHANGELOG.md"
)

// These are the changes of kustomize-controller.
var (
	FluxOnlyPatches     = Change{"1.0.0", "spec.patchesStrategicMerge and spec.patchesJson6902 have no effect", kustomizeChangelog}
	FluxStrictVariables = Change{"1.9.0", "a variable without a value and a default is an error", kustomizeChangelog}
	FluxMergesImages    = Change{"1.9.4", "spec.images keeps the other fields of the kustomization's entry", kustomizeChangelog}
	FluxCommentRules    = Change{"1.10.0", "objects are decrypted if comments select their encrypted values", kustomizeChangelog}
)

// These are the changes of helm-controller.
var (
	FluxOnlyPostRenderPatches = Change{"1.0.0", "patchesStrategicMerge and patchesJson6902 of post-renderers have no effect", helmChangelog}
	FluxTargetPathWins        = Change{"1.1.0", "a targetPath can overwrite inline values", helmChangelog}
	FluxHelm4                 = Change{"1.5.0", "Helm 4 ignores null in the values.yaml of a chart", helmChangelog}
	FluxOnlyCRDs              = Change{"1.5.5", "other kinds in the crds directory of a chart are ignored", helmChangelog}
	FluxPostRendersHooks      = Change{"1.6.0", "hooks pass through post-renderers by default", helmChangelog}
	FluxOverwritesCRDs        = Change{"1.5.0", "with server-side apply, the policy Create overwrites a CRD that exists", helmChangelog}
	FluxKeepsCRDs             = Change{"1.6.5", "the policy Create skips a CRD that exists again", helmChangelog}
	FluxInlineOCI             = Change{"1.7.0", "spec.chart can be an OCIRepository", helmChangelog}
	FluxDurations             = Change{"1.7.0", "Helm 4.3 has functions for durations", helmChangelog}
)

// FluxBeforeKeptCRDs matches the releases of Flux 2.9 whose helm-controller lacks FluxKeepsCRDs.
var FluxBeforeKeptCRDs = regexp.MustCompile(`^=?v?2\.9\.[0-5]$`)
