package preflight

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/decay/images"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/recoverability"
)

// sourceChecks are about what a rebuild would fetch. They only warn, so runs skip them.
var sourceChecks = []step{
	{checkEach, recoverability.CheckSources, (*evaluation).onlyCached},
	{checkEach, recoverability.CheckChanges, (*evaluation).changed},
}

// onlyCached warns of other repositories that only the cache can serve.
func (e *evaluation) onlyCached(context.Context) error {
	if e.manifests != nil && len(e.manifests.Rendered.OnlyCached) > 0 {
		r := e.manifests.Rendered
		e.facts.Faults = append(e.facts.Faults, recoverability.Fault{
			Check: recoverability.CheckSources, Warning: true, Message: r.Scrub(someOf(r.OnlyCached)) + "; fix the address, or add a mirror to spec.mirrors",
		})
	}
	return nil
}

// staleTable warns if the table of retired sources is too old to block, and lists a source as gone.
func staleTable(report *lint.Report) (out []recoverability.Fault) {
	gone := slices.IndexFunc(report.Findings, func(f lint.Finding) bool { return f.Rule == "source-gone" && f.Severity == lint.Warning })
	for _, remark := range report.Remarks {
		if remark.Subject == "table" && gone >= 0 {
			out = append(out, recoverability.Fault{Check: recoverability.CheckSources, Warning: true,
				Message: fmt.Sprintf("%s may need a source that is gone; see refloat lint. %s", report.Findings[gone].Object, remark.Message)})
		}
	}
	return out
}

// changed compares what a rebuild would fetch now with what the last verified run pinned. The
// history limit does not delete that run.
func (e *evaluation) changed(ctx context.Context) error {
	last := recovery.LastDrill(e.plan)
	if last == nil {
		return nil
	}
	run := &v1alpha1.RecoveryRun{}
	if err := e.Reader.Get(ctx, client.ObjectKey{Namespace: e.plan.Namespace, Name: last.Name}, run); err != nil {
		return client.IgnoreNotFound(err)
	}
	was := run.Status.Pinned
	if was == nil || run.UID != last.UID {
		return nil
	}
	warn := func(noun string, changes []string) {
		if len(changes) > 0 {
			e.facts.Faults = append(e.facts.Faults, recoverability.Fault{Check: recoverability.CheckChanges, Warning: true,
				Message: fmt.Sprintf("%s changed since run %s: %s", text.Count(len(changes), noun), run.Name, someOf(changes))})
		}
	}
	if e.manifests == nil {
		warn("chart", withdrawn(was.Charts, e.fetched.renderErr))
		return nil
	}
	r := e.manifests.Rendered
	scrubbed := func(changes []string) []string {
		for i := range changes {
			changes[i] = r.Scrub(changes[i])
		}
		return changes
	}
	warn("image tag", scrubbed(movedTags(was.ImageTags, e.fetched.images)))
	warn("chart", scrubbed(changedCharts(was.Charts, r.Charts)))
	warn("source", scrubbed(movedSources(was.Sources, r.Sources)))
	return nil
}

const (
	// tagPart is the length of each half of an entry in PinnedInputs.ImageTags.
	tagPart = 8
	// mostTags limits the entries.
	mostTags = 1000
)

// tagEntry returns the halves of an image's entry. It reports false if the digest is unknown, or if
// the name has one and so cannot move.
func tagEntry(image images.Image) (name, digest string, ok bool) {
	_, digest, _ = strings.Cut(image.Digest, ":")
	if len(digest) < tagPart || strings.Contains(image.Name, "@") {
		return "", "", false
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(image.Name)))[:tagPart], digest[:tagPart], true
}

// tagDigests returns the value of PinnedInputs.ImageTags.
func tagDigests(all []images.Image) string {
	entries := map[string]bool{}
	for _, image := range all {
		if name, digest, ok := tagEntry(image); ok && len(entries) < mostTags {
			entries[name+digest] = true
		}
	}
	return strings.Join(slices.Sorted(maps.Keys(entries)), "")
}

func movedTags(pinned string, now []images.Image) (changes []string) {
	was := map[string][]string{}
	for ; len(pinned) >= 2*tagPart; pinned = pinned[2*tagPart:] {
		was[pinned[:tagPart]] = append(was[pinned[:tagPart]], pinned[tagPart:2*tagPart])
	}
	for _, image := range now {
		if name, digest, ok := tagEntry(image); ok && was[name] != nil && !slices.Contains(was[name], digest) {
			changes = append(changes, fmt.Sprintf("%s moved from %s to %s", image.Name, was[name][0], digest))
		}
	}
	return slices.Compact(changes)
}

// changedCharts compares the charts that the manifests still request in the same way.
func changedCharts(was []v1alpha1.PinnedChart, now []gitops.ChartPin) (changes []string) {
	for _, is := range now {
		i := slices.IndexFunc(was, func(c v1alpha1.PinnedChart) bool {
			return c.Repository == is.Repository && c.Name == is.Name && c.Requested == is.Requested
		})
		if i < 0 || was[i].Digest == is.Digest {
			continue
		}
		old, requested := was[i], cmp.Or(is.Requested, "*")
		switch {
		case old.Version == is.Version:
			changes = append(changes, fmt.Sprintf("version %s of %s was published again with other content", old.Version, chartName(old)))
		case older(is.Version, old.Version):
			changes = append(changes, fmt.Sprintf("version %s of %s was withdrawn, and %q now gives %s", old.Version, chartName(old), requested, is.Version))
		default:
			changes = append(changes, fmt.Sprintf("%q of %s now gives %s instead of %s", requested, chartName(old), is.Version, old.Version))
		}
	}
	return changes
}

// withdrawn explains a chart version that is not found, if the run used the same request.
func withdrawn(was []v1alpha1.PinnedChart, err error) []string {
	missing, ok := errors.AsType[*helm.NotFoundError](err)
	if !ok {
		return nil
	}
	for _, c := range was {
		if c.Repository == strings.TrimRight(missing.Repository, "/") && c.Name == missing.Name && (missing.Version == "" || missing.Version == cmp.Or(c.Requested, "*")) {
			return []string{fmt.Sprintf("version %s of %s was withdrawn", c.Version, chartName(c))}
		}
	}
	return nil
}

func chartName(c v1alpha1.PinnedChart) string {
	if c.Name == "" {
		return c.Repository
	}
	return c.Name + " in " + c.Repository
}

func older(a, b string) bool {
	x, errX := semver.NewVersion(a)
	y, errY := semver.NewVersion(b)
	return errX == nil && errY == nil && x.LessThan(y)
}

// movedSources compares other repositories, remote bases and artifacts.
func movedSources(was []v1alpha1.PinnedSource, now []gitops.SourcePin) (changes []string) {
	for _, is := range now {
		i := slices.IndexFunc(was, func(s v1alpha1.PinnedSource) bool { return s.URL == is.URL && s.Requested == is.Requested })
		if i >= 0 && was[i].Revision != is.Revision {
			changes = append(changes, fmt.Sprintf("%s (%s) moved from %.8s to %.8s",
				is.URL, is.Requested, strings.TrimPrefix(was[i].Revision, "sha256:"), strings.TrimPrefix(is.Revision, "sha256:")))
		}
	}
	return changes
}
