// Package planorder orders the plans of a namespace by their spec.after.
package planorder

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Graph has the plans that each plan waits for, by name.
type Graph map[string][]v1beta1.PlanReference

// Of returns the graph of some plans.
func Of(plans []v1beta1.RecoveryPlan) Graph {
	g := Graph{}
	for i := range plans {
		if after := plans[i].Spec.After; len(after) > 0 {
			g[plans[i].Name] = after
		}
	}
	return g
}

// Cycle returns an error that names a cycle which a plan is in or waits for; nil if there is none.
func (g Graph) Cycle(plan string) error {
	done := map[string]bool{}
	var search func(path []string) error
	search = func(path []string) error {
		last := path[len(path)-1]
		if first := slices.Index(path, last); first < len(path)-1 {
			return fmt.Errorf("plans wait for each other: %s. Remove one of them from a spec.after", strings.Join(path[first:], " waits for "))
		}
		for _, next := range g[last] {
			if done[next.Name] {
				continue
			}
			if err := search(append(path, next.Name)); err != nil {
				return err
			}
		}
		done[last] = true
		return nil
	}
	return search([]string{plan})
}

// Compare returns a function for a stable sort that puts each plan after those that it waits for. The order of
// plans in a cycle is undefined.
func (g Graph) Compare() func(a, b string) int {
	depths := map[string]int{}
	var depth func(plan string) int
	depth = func(plan string) int {
		d, known := depths[plan]
		if known || len(g[plan]) == 0 {
			return d
		}
		depths[plan] = 0 // this ends a cycle
		for _, before := range g[plan] {
			d = max(d, depth(before.Name)+1)
		}
		depths[plan] = d
		return d
	}
	return func(a, b string) int { return cmp.Compare(depth(a), depth(b)) }
}
