package gitops

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/gitops/releases"
	"github.com/refloat-dev/refloat/manifests/index"
)

// fluxController is a controller of Flux as the manifests install it.
type fluxController struct {
	version releases.Version
	// settings is text that contains its arguments.
	settings string
}

// gate returns the value of a feature gate.
func (c fluxController) gate(name string, byDefault bool) bool {
	return strings.Contains(c.settings, name+"=true") || byDefault && !strings.Contains(c.settings, name+"=false")
}

var (
	controllerImage = regexp.MustCompile(`(?:kustomize|helm)-controller:v(\d+\.\d+\.\d+)`)
	// fixedMinor matches versions and ranges that allow only one minor release of Flux.
	fixedMinor = regexp.MustCompile(`^[~=]?v?2\.(\d+)(\.[\dx*]+)?$`)
)

// findController reads the Deployment of a controller, or else a FluxInstance. behind is the distance
// between the minor versions of Flux and of the controller.
func findController(s *state, name string, behind int) (c fluxController) {
	var ids []manifests.ID
	for id := range s.kinds[index.Deployment] {
		if id.Name == name {
			ids = append(ids, id)
		}
	}
	if len(ids) > 0 {
		c.settings = fmt.Sprint(s.objects[slices.MinFunc(ids, manifests.ID.Compare)].object.Object["spec"])
		if m := controllerImage.FindStringSubmatch(c.settings); m != nil {
			c.version = releases.Version(m[1])
		}
		return c
	}
	for _, o := range s.List(index.FluxInstance) {
		c.settings = fmt.Sprint(o.Object["spec"])
		version := nested.String(o.Object, "spec", "distribution", "version")
		if m := fixedMinor.FindStringSubmatch(version); m != nil {
			minor, _ := strconv.Atoi(m[1])
			c.version = releases.Version(fmt.Sprintf("1.%d.999", max(0, minor-behind))) // its last patch release
		}
		if name == "helm-controller" && releases.FluxBeforeKeptCRDs.MatchString(version) {
			c.version = "1.6.4"
		}
	}
	return c
}

// begin makes the expander follow the Flux that the manifests install.
func (t fluxTool) begin(s *state) {
	k, h := findController(s, "kustomize-controller", 0), findController(s, "helm-controller", 3)
	if k.settings+h.settings == "" {
		return // keep what was found: the unit that installs Flux may be about to be rendered again
	}
	t.Behavior = flux.Behavior{
		Installed:            k.settings != "",
		OldPatches:           !k.version.Has(releases.FluxOnlyPatches),
		LenientVariables:     !k.gate("StrictPostBuildSubstitutions", k.version.Has(releases.FluxStrictVariables)),
		ReplaceImages:        !k.version.Has(releases.FluxMergesImages),
		NoCommentRules:       !k.version.Has(releases.FluxCommentRules),
		AlwaysWait:           k.gate("AdditiveCELDependencyCheck", false) || h.gate("AdditiveCELDependencyCheck", false),
		OldPostRenderPatches: !h.version.Has(releases.FluxOnlyPostRenderPatches),
		InlineValuesWin:      !h.version.Has(releases.FluxTargetPathWins),
		AnyKindInCRDs:        !h.version.Has(releases.FluxOnlyCRDs),
		RawHooks:             !h.version.Has(releases.FluxPostRendersHooks) || h.gate("UseHelm3Defaults", false),
		Helm3:                !h.version.Has(releases.FluxHelm4),
		NoInlineOCI:          !h.version.Has(releases.FluxInlineOCI),
		NoDurations:          !h.version.Has(releases.FluxDurations),
		OverwritesCRDs:       h.version.Has(releases.FluxOverwritesCRDs) && !h.version.Has(releases.FluxKeepsCRDs),
		ClientSideApply:      h.gate("UseHelm3Defaults", false),
		NoChartDigest:        h.gate("DisableChartDigestTracking", false),
	}
}
