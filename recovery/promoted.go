package recovery

import (
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// UnpromotedWarning returns the warning of a run whose commit no recovery point
// proves; empty for other runs. Such a run continues, because the commit may be an urgent fix.
func UnpromotedWarning(run *v1beta1.RecoveryRun) string {
	pinned := run.Status.Pinned
	src := pinned.Plan.Source
	if pinned.Unpromoted == "" || src.PromotedFrom == nil {
		return ""
	}
	return fmt.Sprintf("commit %.12s was set by hand, or its promotion cannot be checked: %s. "+
		"To promote it: refloat cluster promote %s -n %s --commit %[1]s",
		src.Ref.Commit, pinned.Unpromoted, IncomingSide(run).Plan, run.Namespace)
}
