package report

import "fmt"

// Mismatch describes a mismatch, with the first finding of each kind.
func Mismatch(v *Verification, pinned int) string {
	return fmt.Sprintf("the cluster does not match Git: %d of %d objects match", v.Matched, pinned) +
		counted(v.Missing, "missing"+firstOf(v.Details.Missing)) +
		counted(v.Changed, "changed"+firstOf(v.Details.Changed)) +
		counted(v.Unhealthy, "unhealthy"+firstOf(v.Details.Unhealthy))
}

func firstOf(findings []Finding) string {
	if len(findings) == 0 {
		return ""
	}
	return fmt.Sprintf(" (first: %s %s)", findings[0].ID, findings[0].Detail)
}
