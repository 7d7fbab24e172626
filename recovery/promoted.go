package recovery

import "fmt"

// UnpromotedWarning returns the warning of a run whose commit no recovery point
// proves; empty for other runs. Such a run continues, because the commit may be an urgent fix.
func UnpromotedWarning(scope Scope) string {
	src := scope.Spec.Source
	if scope.Unpromoted == "" || src.PromotedFrom == nil {
		return ""
	}
	return fmt.Sprintf("commit %.12s was set by hand, or its promotion cannot be checked: %s. "+
		"To promote it: refloat cluster promote %s -n %s --commit %[1]s",
		src.Ref.Commit, scope.Unpromoted, scope.Plan, scope.Namespace)
}
