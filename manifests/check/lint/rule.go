package lint

import (
	_ "embed"
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"
)

// Rule is a lint rule. The rules are data in rules.yaml.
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
	// Basis says why an error of this rule is certain. Exactly the rules with the severity Error have one.
	Basis string `json:"basis,omitempty"`
	// FailsAt is where a rebuild stops if a finding is true. It is empty if a rebuild can succeed all the same, or if
	// success says nothing about the next one, as with a certificate that expires.
	FailsAt Step `json:"failsAt,omitempty"`
}

// Step is a part of the way of an object into a cluster.
type Step string

const (
	// Apply is when the API server accepts the object.
	Apply Step = "apply"
	// Start is when its pods start, or it becomes ready in another way.
	Start Step = "start"
)

//go:embed rules.yaml
var rulesFile []byte

var rules = sync.OnceValue(func() (all []Rule) {
	_ = yaml.UnmarshalStrict(rulesFile, &all) // TestRules reads the file
	return all
})

// Rules returns all rules, sorted by ID.
func Rules() []Rule { return slices.Clone(rules()) }

// rule returns a rule by its ID. A test checks that all used IDs exist.
func rule(id string) Rule {
	i, found := slices.BinarySearchFunc(rules(), id, func(r Rule, id string) int { return strings.Compare(r.ID, id) })
	if !found {
		return Rule{}
	}
	return rules()[i]
}

// SeverityOf returns the default severity of a rule.
func SeverityOf(id string) Severity { return rule(id).Severity }

// Known reports whether a rule exists.
func Known(id string) bool { return rule(id).ID != "" }
