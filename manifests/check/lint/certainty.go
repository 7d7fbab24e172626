package lint

import (
	"encoding/json"
	"slices"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// whyNotNeeded returns why a cluster comes up although an object does not start; "" if it does not. A run does not wait
// for a CronJob, but its Jobs fail later.
func whyNotNeeded(it *item) string {
	if it.Unstructured == nil || runsJobsLater(it) {
		return ""
	}
	return images.Dispensable(it.Object)
}

// mayChangePods returns a caveat for the refusal of a pod if a policy could change the pod first; otherwise "".
func mayChangePods(c *checker) string {
	for _, it := range c.Items {
		mutates := func(at kinds.Path) bool { return len(at.Maps(it.Raw)) > 0 }
		if it.ID.Kind == "MutatingAdmissionPolicy" || slices.ContainsFunc(it.Facts().Mutations, mutates) {
			return it.ID.String() + " may change the pods first"
		}
	}
	return ""
}

// claimOf returns Finding.Claim.
func claimOf(c *checker, f Finding) string {
	step := rule(f.Rule).FailsAt
	if f.Severity != Error || step == "" {
		return ""
	}
	// A run can bring back what the plan keeps or restores, so the next one has to do the same.
	parts := []any{f.Fingerprint, c.release, c.in.Kept, c.in.Restored}
	for _, id := range append([]manifests.ID{f.Object}, f.Also...) {
		it := c.Get(id)
		if it == nil || !passes(it, step) {
			return ""
		}
		parts = append(parts, it.Raw)
	}
	encoded, _ := json.Marshal(parts) // the objects were decoded from JSON
	return text.Digest(encoded)
}

// passes reports whether an object has passed a step in every rebuild that succeeds. The health of other kinds does not
// show that they found what they refer to.
func passes(it *item, step Step) bool {
	rules := it.EffectiveRules()
	if it.NeverWritten() || rules.Optional {
		return false
	}
	if step == Apply {
		return true
	}
	showsHealth := plainPods(it) || it.Is(index.Claim) || it.Is(index.APIService)
	return showsHealth && !rules.NotAwaited && images.Dispensable(it.Object) == ""
}

// Disproved returns the claims that a verified rebuild of the manifests shows to be false. On a simulated cluster, pods
// start whatever they lack.
func (r *Report) Disproved(simulated bool) (claims []string) {
	for _, f := range r.Findings {
		if f.Claim != "" && (!simulated || rule(f.Rule).FailsAt == Apply) {
			claims = append(claims, f.Claim)
		}
	}
	return claims
}
