package lint

import (
	"slices"
	"strings"
)

// Rule is a lint rule.
type Rule struct {
	// ID is stable. Its meaning does not change.
	ID string `json:"id"`
	// Severity is the default severity. A finding can have a lower one.
	Severity Severity `json:"severity"`
	// Title is a short description.
	Title string `json:"title"`
	// Why explains why the problem only affects a new cluster. Fix describes what to do.
	Why string `json:"why"`
	Fix string `json:"fix"`
}

// Rules returns all rules, sorted by ID.
func Rules() []Rule {
	all := slices.Concat(
		kindRules, releaseRules, sourceRules, referenceRules, orderRules, backendRules, olmRules,
		admissionRules, keyRules, expiryRules, noteRules, pitfallRules, coverageRules, againRules,
	)
	slices.SortFunc(all, func(a, b Rule) int { return strings.Compare(a.ID, b.ID) })
	return all
}

var byRule = func() map[string]Rule {
	m := map[string]Rule{}
	for _, r := range Rules() {
		m[r.ID] = r
	}
	return m
}()

// rule returns a rule by its ID. A test checks that all used IDs exist.
func rule(id string) Rule { return byRule[id] }

// SeverityOf returns the default severity of a rule.
func SeverityOf(id string) Severity { return byRule[id].Severity }

// Known reports whether a rule exists.
func Known(id string) bool { return byRule[id].ID != "" }
