package lint

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// Input contains the rendered repository.
type Input struct {
	Objects []manifests.Object
	// Units are the expanded units. If a Flux or Argo CD object does not declare one of them,
	// its content is unknown, so it could contain a missing object.
	Units []manifests.Unit
	// BootstrapSecrets exist on the new cluster before the first object.
	BootstrapSecrets []manifests.ID
	// OpaqueSecrets are the bootstrap Secrets whose values the rendering did not have.
	OpaqueSecrets []manifests.ID
	// Given are the bootstrap Secrets with their values, as far as they are known.
	Given []gitops.BootstrapSecret
	// Private are the values that no finding may quote; it may be nil.
	Private *redact.Texts
	// KnownKinds are kinds that exist on the cluster but are not defined in the manifests. The
	// value is true for namespaced kinds.
	KnownKinds map[schema.GroupKind]bool
	// Sources is the input of the rules about sources that are gone.
	Sources Sources
	// Faults are errors in files that could not be rendered.
	Faults []manifests.Problem
	// Unread are definitions that could not be expanded.
	Unread []manifests.Problem
	// Idle are definitions that put nothing on this cluster, so they cannot have a missing object.
	Idle []manifests.ID
	// Invalid are the objects that an API server would refuse, from validate.Offline.
	Invalid []manifests.Problem
	// Stripped is as in gitops.Result.
	Stripped bool
	// AlsoIn and Definitions are as in gitops.Result.
	AlsoIn      map[manifests.ID][]string
	Definitions []manifests.Object
	// Empty are definitions that were expanded to no object.
	Empty []manifests.Object
	// Ignore is as in Report.Ignore.
	Ignore []Ignore
	// Assume turns findings about what is outside Git by design into Report.Needs; nil keeps them. It is for callers
	// that touch no real cluster.
	Assume *Assumptions
	// Release is the Kubernetes version of the new cluster, for example 1.36. Empty means
	// builtin.Release, with the kinds of all supported releases.
	Release string
	// Settings are the flags of Kubernetes components in the manifests of the cluster.
	Settings []Setting
	// Now is the time of the rebuild. If it is zero, the rules that depend on a date are skipped.
	Now time.Time
	// Restored is true if runs restore the data, because the plan has spec.data.
	Restored bool
	// Planned is true if there is a plan. KeepsKeys is true if it gives the next cluster the same CA keys, and
	// Announces if it tells a hub about that cluster.
	Planned, KeepsKeys, Announces bool
	// NodesUnready is true if the plan applies the manifests before any node is ready.
	NodesUnready bool
	// Kept are the Secrets of spec.keptSecrets.
	Kept []manifests.ID
}

// forImages also counts the values that a chart was rendered without as opaque.
func (in Input) forImages() images.Input {
	opaque := slices.Clone(in.OpaqueSecrets)
	for _, f := range in.Faults {
		if f.Unchecked() && f.Object.GroupKind() == index.HelmRelease {
			opaque = append(opaque, f.Missing)
		}
	}
	return images.Input{Objects: in.Objects, Units: in.Units, OpaqueSecrets: opaque}
}

// checks run in this order. Only expiring depends on another one: it reads what sealedSecrets opened.
var checks = []func(*checker){
	fileFaults, unread, emptyDefinitions, duplicates,
	unknownKinds, missingNamespaces, addOns,
	nextAPIs, removedFields, settings,
	missingReferences, missingKeys, defaultStorage, dependsOn,
	webhooks, apiServices, conversions,
	registries, imageNames, preloadedImages,
	retiredSources, operatorAPIs,
	waves, cycles, besideRelease, lateNamespaces, lateInputs, startChecks, projectLimits,
	invalidObjects, probePorts, listKeys, sizes,
	quotas, limitRanges, podSecurity, networkPolicies,
	sealedSecrets, expiring, decryption, missingControllers, generatedFields,
	jobs, subscriptions, mistakes,
	oldUIDs, oldAddresses, volumes,
}

// Run applies all rules.
func Run(in Input) (*Report, error) {
	release, err := parseRelease(in.Release)
	if err != nil {
		return nil, err
	}
	c := &checker{state: newState(in), private: in.Private, in: in, release: release, upTo: map[string]map[string]bool{}}
	c.imageUses = images.List(in.forImages())
	c.patches = findPatches(c)
	for _, check := range checks {
		check(c)
	}
	needs := assume(c)
	report := &Report{
		Findings: settle(c.found),
		Ignored:  settle(c.ignored),
		Needs:    needs,
		Expiries: byDate(c.expiries),
		Remarks:  c.remarks,
		Objects:  len(c.Items),
	}
	report.Ignore(in.Ignore)
	for i, f := range report.Findings {
		report.Findings[i].Claim = claimOf(c, f)
	}
	return report, nil
}

// checker is what each rule gets: the objects, the rest of the input, and the place for its findings.
type checker struct {
	*state
	findings
	in      Input
	release minor
	// unsealed has the values of the SealedSecrets that could be opened.
	unsealed  map[*item]map[string][]byte
	imageUses []images.Use
	// upTo is the cache of unitsUpTo.
	upTo map[string]map[string]bool
}

// minor is the minor version of Kubernetes, for example 36 for 1.36.
type minor int

func parseRelease(text string) (minor, error) {
	if text == "" {
		text = builtin.Release
	}
	var m, patch int
	plain := strings.TrimPrefix(text, "v")
	if suffix := strings.IndexAny(plain, "-+"); suffix >= 0 { // of a vendor, as in v1.36.3-vendor.2
		plain = plain[:suffix]
	}
	if n, _ := fmt.Sscanf(plain, "1.%d.%d", &m, &patch); n == 0 || m < 16 || m > 99 || strings.Count(plain, ".") > 2 {
		return 0, fmt.Errorf("%q is not a Kubernetes release such as %s", text, builtin.Release)
	}
	return minor(m), nil
}

func (m minor) String() string { return fmt.Sprintf("1.%d", int(m)) }

// duplicates reports objects that different units define differently. Rendering already rejects
// duplicates in one unit.
func duplicates(c *checker) {
	for _, d := range c.twice {
		c.report(d[1], finding{rule: "duplicate-object", subject: d[0].Origin.File,
			message: fmt.Sprintf("%s is also defined, differently, in %s", d[1].ID, d[0].Origin)})
	}
}

func contains(list []string, values ...string) bool {
	return text.Overlap(list, values)
}
