// Package baseline finds the paths that many plans share, and tells how a cluster deviates from the
// objects in them. Only survey.go reads clusters and repositories.
package baseline

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Choose returns the plan that renders the baseline: a copy of one of the plans, with only the
// paths of the baseline. Without given paths, these are the paths that more than half of the plans
// list. from names the plan to copy. If it is empty, Choose takes the first that lists all paths.
func Choose(plans []v1beta1.RecoveryPlan, paths []string, from string) (*v1beta1.RecoveryPlan, error) {
	if from != "" && !slices.ContainsFunc(plans, func(p v1beta1.RecoveryPlan) bool { return p.Name == from }) {
		return nil, fmt.Errorf("plan %q is not one of the selected plans", from)
	}
	if len(paths) == 0 {
		paths = shared(plans)
	}
	if len(paths) == 0 {
		return nil, errors.New("no path is shared by more than half of the plans. Select plans with --selector, or name the baseline with --path")
	}
	// A plan that was never promoted has no commit, so it comes last.
	var ready, waiting []v1beta1.RecoveryPlan
	for _, plan := range plans {
		if plan.Spec.Source.AwaitsPromotion() {
			waiting = append(waiting, plan)
		} else {
			ready = append(ready, plan)
		}
	}
	for _, plan := range slices.Concat(ready, waiting) {
		if plan.Name == from || from == "" && !slices.ContainsFunc(paths, func(p string) bool { return indexOf(plan.Spec.State, p) < 0 }) {
			return withPaths(&plan, paths), nil
		}
	}
	return nil, fmt.Errorf("no plan lists all of %s. Name the plan whose repository has them: refloat verify --baseline PLAN",
		strings.Join(paths, ", "))
}

// shared returns the paths that more than half of the plans list, and at least two.
func shared(plans []v1beta1.RecoveryPlan) []string {
	counts := map[string]int{}
	var all []string
	for _, plan := range plans {
		for i, s := range plan.Spec.State {
			if indexOf(plan.Spec.State, s.Path) < i {
				continue
			}
			p := path.Clean(s.Path)
			if counts[p]++; counts[p] == 1 {
				all = append(all, p)
			}
		}
	}
	return slices.DeleteFunc(all, func(p string) bool { return counts[p] < 2 || 2*counts[p] <= len(plans) })
}

func indexOf(state []v1beta1.StatePath, p string) int {
	return slices.IndexFunc(state, func(s v1beta1.StatePath) bool { return path.Clean(s.Path) == path.Clean(p) })
}

// withPaths keeps the default namespaces of the paths that the plan lists.
func withPaths(plan *v1beta1.RecoveryPlan, paths []string) *v1beta1.RecoveryPlan {
	out := plan.DeepCopy()
	out.Spec.State = nil
	for _, p := range paths {
		s := v1beta1.StatePath{Path: p}
		if i := indexOf(plan.Spec.State, p); i >= 0 {
			s = plan.Spec.State[i]
		}
		if indexOf(out.Spec.State, p) < 0 {
			out.Spec.State = append(out.Spec.State, s)
		}
	}
	return out
}
