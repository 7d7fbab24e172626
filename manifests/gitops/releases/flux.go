package releases

import "regexp"

// NewestFlux is the newest release of Flux that Refloat was compared with.
const NewestFlux = "2.10"

// The controllers of Flux have their own versions: Flux 2.N has kustomize-controller 1.N and, from
// 2.3 on, helm-controller 1.(N-3).

// These are the changes of kustomize-controller, from
// https://github.com/fluxcd/kustomize-controller/blob/v1.10.3/CHANGELOG.md.
const (
	// FluxOnlyPatches means that spec.patchesStrategicMerge and spec.patchesJson6902 have no effect.
	FluxOnlyPatches Change = "1.0.0"
	// FluxStrictVariables means that a variable without a value and a default is an error.
	FluxStrictVariables Change = "1.9.0"
	// FluxMergesImages means that spec.images keeps the other fields of the kustomization's entry.
	FluxMergesImages Change = "1.9.4"
	// FluxCommentRules means that objects are decrypted if comments select their encrypted values.
	FluxCommentRules Change = "1.10.0"
)

// These are the changes of helm-controller, from
// https://github.com/fluxcd/helm-controller/blob/v1.7.3/CHANGELOG.md.
const (
	// FluxOnlyPostRenderPatches means that patchesStrategicMerge and patchesJson6902 of post-renderers have no effect.
	FluxOnlyPostRenderPatches Change = "1.0.0"
	// FluxTargetPathWins means that a targetPath can overwrite inline values.
	FluxTargetPathWins Change = "1.1.0"
	// FluxHelm4 means that Helm 4 ignores null in the values.yaml of a chart.
	FluxHelm4 Change = "1.5.0"
	// FluxOnlyCRDs means that other kinds in the crds directory of a chart are ignored.
	FluxOnlyCRDs Change = "1.5.5"
	// FluxPostRendersHooks means that hooks pass through post-renderers by default.
	FluxPostRendersHooks Change = "1.6.0"
	// FluxOverwritesCRDs means that with server-side apply, the policy Create overwrites a CRD that exists.
	FluxOverwritesCRDs Change = "1.5.0"
	// FluxKeepsCRDs means that the policy Create skips a CRD that exists again.
	FluxKeepsCRDs Change = "1.6.5"
	// FluxInlineOCI means that spec.chart can be an OCIRepository.
	FluxInlineOCI Change = "1.7.0"
	// FluxDurations means that Helm 4.3 has functions for durations.
	FluxDurations Change = "1.7.0"
)

// FluxBeforeKeptCRDs matches the releases of Flux 2.9 whose helm-controller lacks FluxKeepsCRDs.
var FluxBeforeKeptCRDs = regexp.MustCompile(`^=?v?2\.9\.[0-5]$`)
