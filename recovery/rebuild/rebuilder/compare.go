package rebuilder

import (
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report"
)

// settleTimeout is how long a cluster may take to match after its objects became healthy, while
// controllers still write and delete. Objects that still progress, such as a DaemonSet on a new
// node, have until the deadline of the phase.
const settleTimeout = time.Minute

// stableMismatch is how long the same mismatch has to last before it counts.
const stableMismatch = 10 * time.Second

type comparison struct {
	verification *report.Verification
	// checks are the results of the plan's own checks, which follow a match.
	checks []report.CheckResult
	// inventory is to be recorded, unless it is nil.
	inventory *verify.Inventory
	// differs is when this process first saw that the cluster does not match.
	differs time.Time
}

// Details implements action.Detailed.
func (c *comparison) Details() func(*report.Report) {
	return func(earlier *report.Report) { earlier.Verification, earlier.Checks = c.verification, c.checks }
}

// compared judges a comparison by the previous one, which is nil at first. An error asks for
// another one, because the cluster may still come to match.
func compared(before *comparison, found *engine.Verified, pinned int, now time.Time) (*comparison, error) {
	v := found.Verification
	c := &comparison{verification: v, inventory: found.Inventory, differs: now}
	if v.Matches() || v.Rendered != pinned {
		return c, nil
	}
	if before != nil {
		c.differs = before.differs
		age := now.Sub(c.differs)
		progressing := slices.ContainsFunc(v.Details.Unhealthy, func(f report.Finding) bool { return f.Progressing })
		if !progressing && (age >= settleTimeout || age >= stableMismatch && same(before.verification, v)) {
			return c, nil
		}
	}
	return c, errors.New(report.Mismatch(v, pinned))
}

func same(a, b *report.Verification) bool {
	return a.Missing == b.Missing && a.Changed == b.Changed && a.Unhealthy == b.Unhealthy &&
		maps.Equal(found(a), found(b))
}

func found(v *report.Verification) map[[2]string]int {
	count := map[[2]string]int{}
	for _, list := range [][]report.Finding{v.Details.Missing, v.Details.Changed, v.Details.Unhealthy} {
		for _, f := range list {
			count[[2]string{f.ID, f.Detail}]++
		}
	}
	return count
}
