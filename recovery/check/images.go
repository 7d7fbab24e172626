package check

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/engine"
)

const (
	// imagesLimit limits the requests to all registries.
	imagesLimit = time.Minute
	// imagesOfNew replaces it if a run deletes no cluster, so that the answers cannot stop it.
	imagesOfNew = 10 * time.Second
	// answerForRun is the maximum age of a registry's answer that a run relies on.
	answerForRun = 10 * time.Minute
	// mostImageBlockers is how many images are listed as blockers, and mostNamed how many items a
	// warning names. The rest is counted.
	mostImageBlockers, mostNamed = 4, 3
)

// ImageOptions set how the images of plans are checked.
type ImageOptions struct {
	// Registries is shared by all plans; nil checks no images.
	Registries *images.Registries
	// Offline limits the requests to mirrors and to registries on loopback.
	Offline bool
	// Simulated is like Offline for plans without spec.check.images. It is for the sandbox, whose
	// nodes usually pull nothing.
	Simulated bool
}

// registryUse says how the registries are asked.
type registryUse struct {
	// query says which earlier answers of registries count.
	query images.Query
	// shortTimeout is a shorter limit for the requests; 0 for none. The nodes are then not asked either.
	shortTimeout time.Duration
}

// forRun lets a run see an image that was deleted or pushed since the last check.
func forRun(run *v1beta1.RecoveryRun, previous *v1beta1.Incarnation) registryUse {
	return registryUse{query: images.Query{MaxAge: answerForRun, Retry: true}, shortTimeout: shortTimeoutOf(run, previous)}
}

// shortTimeoutOf limits how long a slow registry can delay a recovery. It returns 0 if the run deletes a
// cluster that may work.
func shortTimeoutOf(run *v1beta1.RecoveryRun, previous *v1beta1.Incarnation) time.Duration {
	switch {
	case recovery.IntentOf(run).Dead():
		return ungracefulProbe
	case !previous.HasCluster():
		return imagesOfNew
	case previous.KubeSystemUID == "" && run.Spec.Schedule == nil && !run.IsTeardown():
		return ungracefulProbe // a user replaces a cluster that does not answer
	}
	return 0
}

// imagesPullable asks the registries for the images of the commit. It runs before lint, which uses the
// answers.
func imagesPullable(ctx context.Context, s *Subject) []Finding {
	policy := s.scope().Spec.Check.Images
	if s.Images.Registries == nil || policy == v1beta1.ImagesSkip {
		return nil
	}
	secrets, err := s.BootstrapSecretData(ctx, s.scope())
	if err != nil {
		return failure(err)
	}
	mirrors, err := s.Mirrors(ctx, s.scope())
	if err != nil {
		return failure(err)
	}
	known, err := s.record(ctx)
	if err != nil {
		return failure(err)
	}
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(s.registries.shortTimeout, imagesLimit))
	defer cancel()
	query, rendered := s.registries.query, s.Manifests.Rendered
	query.Offline = s.Images.Offline || s.Images.Simulated && policy == ""
	query.Mirror, query.Nodes = engine.ImageMirrors(mirrors), func() []images.Platform { return platforms(ctx, s) }
	answers := s.Images.Registries.Check(ctx, rendered.Images(secrets), query)
	images.Explain(answers)
	s.withImages = rendered.Checked(answers, policy)
	// If the Cluster API manifests changed since the cluster was created, the new nodes may have another architecture.
	made := known.Incarnation.Rebuilt
	otherNodes := made != nil && made.ClusterDigest != "" && made.ClusterDigest != rendered.ClusterPathDigest
	rules := imageRules{warn: policy == v1beta1.ImagesWarn, otherNodes: otherNodes}
	found := rules.judge(answers)
	for i := range found {
		found[i].Message = rendered.Scrub(found[i].Message)
	}
	return found
}

// platforms returns those of the nodes that the plan's cluster has now; none if it cannot be asked.
func platforms(ctx context.Context, s *Subject) (all []images.Platform) {
	if s.registries.shortTimeout > 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, stageLimit)
	defer cancel()
	config, _, err := s.Live(ctx, s.plan)
	if err != nil || config == nil {
		return nil
	}
	names, _ := capi.Platforms(ctx, config) // without them, an image for any platform passes
	for _, name := range names {
		if p, err := images.ParsePlatform(name); err == nil {
			all = append(all, p)
		}
	}
	return all
}

// imageRules decide which images block a rebuild.
type imageRules struct{ warn, otherNodes bool }

// judge returns a blocker for each missing image, one warning for the missing images that do not
// block, and one for all images that could not be checked. Lint reports invalid names.
func (r imageRules) judge(all []images.Image) (out []Finding) {
	var blocking, tolerated, unknown []string
	for _, image := range all {
		use := image.UsedBy[max(slices.IndexFunc(image.UsedBy, func(u images.Use) bool { return u.Dispensable == "" }), 0)]
		switch exemption := r.exemption(image, use); {
		case image.Status == images.NoAccess || image.Status.Unknown():
			unknown = append(unknown, fmt.Sprintf("%s (%s)", image.Name, reasonOf(image)))
		case image.Status != images.NotFound && image.Status != images.WrongPlatform:
		case exemption != "":
			tolerated = append(tolerated, fmt.Sprintf("%s of %s (%s; %s)", image.Name, use.Object, exemption, reasonOf(image)))
		default:
			blocking = append(blocking, blockerOf(image, use))
		}
	}
	out = findingsOf(Blocker, verdict.Truncate(blocking, mostImageBlockers, "%d more images cannot be pulled: see refloat render --images"))
	warn := func(names []string, what string) {
		if names = slices.Compact(names); len(names) > 0 {
			out = append(out, warning(text.Count(len(names), "image")+" "+what+": "+someOf(names), "")...)
		}
	}
	warn(tolerated, "cannot be pulled")
	warn(unknown, "could not be checked (if only the nodes have access, set spec.check.images to Skip)")
	return out
}

// exemption returns why an image that cannot be pulled does not block; empty if it does.
func (r imageRules) exemption(image images.Image, use images.Use) string {
	switch {
	case r.warn:
		return "spec.check.images is Warn"
	case r.otherNodes && image.Status == images.WrongPlatform:
		return "the new nodes may have another platform"
	case image.Status == images.WrongPlatform && !slices.ContainsFunc(image.UsedBy, needsAPod):
		return cmp.Or(use.Dispensable, "it may select none of these nodes")
	}
	return use.Dispensable
}

// needsAPod reports whether an object cannot be ready without a pod. A DaemonSet can, if it selects other
// nodes by any label, such as those with a GPU.
func needsAPod(use images.Use) bool { return use.Dispensable == "" && use.Object.Kind != "DaemonSet" }

func reasonOf(image images.Image) string {
	reason := image.Reason
	if image.Status == images.WrongPlatform {
		reason += ", not for " + image.Platform
	}
	if image.Retired != "" {
		reason += "; " + strings.TrimSuffix(image.Retired, ".")
	}
	return reason
}

func blockerOf(image images.Image, use images.Use) string {
	at := use.Object.String()
	if origin := use.Origin.String(); origin != "" {
		at += " (" + origin + ")"
	}
	advice := "; push the image or use another one. If the nodes get it elsewhere, set spec.check.images to Warn"
	if image.Retired != "" {
		advice = "."
	}
	return fmt.Sprintf("%s needs image %s: %s", at, image.Name, reasonOf(image)+advice)
}

// someOf lists the first items and counts the others.
func someOf(items []string) string {
	return strings.Join(text.First(items, mostNamed), "; ")
}
