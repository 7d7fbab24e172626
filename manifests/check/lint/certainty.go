package lint

import (
	"encoding/json"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// whyNotNeeded returns why a cluster comes up although an object does not start; "" if it does not. A run does not wait
// for a CronJob, but its Jobs fail later.
func whyNotNeeded(it *item) string {
	if it.Unstructured == nil || runsJobsLater(it) {
		return ""
	}
	if it.ID.Kind == "DaemonSet" && nested.String(it.Spec, "template", "spec", "nodeSelector", "kubernetes.io/os") == "windows" {
		return "it has pods only if there are Windows nodes"
	}
	return images.Dispensable(it.Object)
}

// mayChangePods returns a caveat for the refusal of a workload's pods if a policy could change them first; otherwise "".
func mayChangePods(c *checker, w *workload) string {
	kindsOfPods := []string{"*", "Pod", "pods", w.ID.Kind, c.Resource(w.ID.GroupKind())}
	for _, policy := range c.Items {
		inScope := policy.ID.Namespace == "" || policy.ID.Namespace == w.ID.Namespace
		mutates := slices.ContainsFunc(policy.Facts().Mutations, func(at kinds.Path) bool { return len(at.Maps(policy.Raw)) > 0 })
		if inScope && mutates && text.Overlap(policy.AdmittedKinds(), kindsOfPods) {
			return policy.ID.String() + " may change the pods first"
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
	// Lint does not know what has made the error false. It can be any program, or a custom resource that one acts on.
	for _, it := range c.Items {
		custom := builtin.Lookup(it.ID.GroupKind()) == nil
		switch {
		case custom && it.ID.Namespace == f.Object.Namespace:
			parts = append(parts, it.Raw)
		case custom, plainPods(it):
			parts = append(parts, it.ID)
		}
	}
	encoded, _ := json.Marshal(parts) // the objects were decoded from JSON
	return text.Digest(encoded)
}

// passes reports whether an object has passed a step in every rebuild that succeeds. Other kinds can be healthy without having
// started, such as a DaemonSet that has no node.
func passes(it *item, step Step) bool {
	rules := it.EffectiveRules()
	if it.NeverWritten() || rules.Optional {
		return false
	}
	if step == Apply {
		return true
	}
	startsPods := plainPods(it) && it.ID.Kind != "DaemonSet"
	return startsPods && !rules.NotAwaited && images.Dispensable(it.Object) == ""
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
