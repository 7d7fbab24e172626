package cli

import (
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// Ownership returns what the last check of a plan says about the deletion of its cluster. Users may
// lack the rights to make the proof themselves. Without -v, it returns only a refusal.
func (env Env) Ownership(plan *v1beta1.RecoveryPlan) string {
	if plan == nil || plan.Status.Check == nil || plan.Status.Check.CheckedAt == nil {
		return ""
	}
	r := plan.Status.Check
	when := " (checked " + Age(r.CheckedAt.Time) + " ago)"
	for _, b := range r.Findings {
		if b.Check == verdict.CheckOwnership {
			return "\nA teardown would be refused" + when + ": " + b.Message + "\n"
		}
	}
	if !env.Verbose() {
		return ""
	}
	return Deletes(r.Deletes, when)
}

// Deletes lists what the proof of ownership found.
func Deletes(objects []string, when string) string {
	if len(objects) == 0 {
		return ""
	}
	return "\nA teardown deletes on the management cluster" + when + ":\n  " + strings.Join(objects, "\n  ") + "\n"
}
