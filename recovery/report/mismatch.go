package report

import "fmt"

// Mismatch describes a mismatch, with the first finding of each kind.
func Mismatch(v *Verification, pinned int) string {
	s := fmt.Sprintf("the cluster does not match Git: %d of %d objects match", v.Matched, pinned)
	for _, part := range []struct {
		what     string
		count    int
		findings []Finding
	}{
		{"missing", v.Missing, v.Details.Missing},
		{"changed", v.Changed, v.Details.Changed},
		{"unhealthy", v.Unhealthy, v.Details.Unhealthy},
	} {
		if part.count == 0 {
			continue
		}
		s += fmt.Sprintf(", %d %s", part.count, part.what)
		if len(part.findings) > 0 {
			f := part.findings[0]
			s += fmt.Sprintf(" (first: %s %s)", f.ID, f.Detail)
		}
	}
	return s
}
