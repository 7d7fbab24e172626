package request

import (
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// weakens says for each field of a plan which changes may weaken what protects its cluster, its data or its
// evidence. The longest path applies. Every change of a field without a rule counts, so a new field is protected
// until someone decides otherwise.
var weakens = map[string]func(Change) bool{
	"spec.cluster.managementClusterSecretRef": always,
	"spec.cluster.name":                       always,
	"spec.cluster.nameInGit":                  always,
	"spec.drill.egress":                       always,
	"spec.drill.overrides":                    always,
	"spec.check.images":                       always,
	"spec.failover":                           always,
	"spec.source.promotedFrom":                always,
	"spec.source.verify":                      always,
	"spec.teardown":                           always,

	"spec.access":               drops,
	"spec.after":                drops,
	"spec.drill":                drops,
	"spec.hubs":                 drops,
	"spec.keptSecrets":          drops,
	"spec.objective.lostWrites": drops,
	"spec.verify":               drops,

	"spec.cluster.ca":      lowers(v1beta1.CAKeep),
	"spec.data.restore":    lowers(v1beta1.RestoreIfBackedUp, v1beta1.RestoreAlways),
	"spec.source.fallback": lowers(v1beta1.FallbackNever),
	"spec.teardown.policy": lowers(v1beta1.TeardownNeedsApproval, v1beta1.TeardownForbidden),

	// These describe the cluster and how to build it. The preflight checks them.
	"spec.argoCD":                 never,
	"spec.bootstrapSecrets":       never,
	"spec.cluster.path":           never,
	"spec.cluster.ready":          never,
	"spec.cluster.variables":      never,
	"spec.data.timeout":           never,
	"spec.check.every":            never,
	"spec.check.maxDrillAge":      never,
	"spec.check.webhookSecretRef": never,
	"spec.hourlyPrice":            never,
	"spec.hubs.timeout":           never,
	"spec.knownKinds":             never,
	"spec.dependencyMirrors":      never,
	"spec.objective.recoveryTime": never,
	"spec.runHistoryLimit":        never,
	"spec.source.mirrors":         never,
	"spec.source.ref":             never,
	"spec.source.secretRef":       never,
	"spec.source.submodules":      never,
	"spec.source.url":             never,
	"spec.state":                  never,
	"spec.waves":                  never,
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// Weakens reports whether a change may weaken a protection.
func (c Change) Weakens() bool {
	rule := ruleFor(listIndex.ReplaceAllString(c.Field, ""))
	return rule == nil || rule(c)
}

func ruleFor(field string) func(Change) bool {
	for weakens[field] == nil && field != "" {
		field = field[:max(strings.LastIndex(field, "."), 0)]
	}
	return weakens[field]
}

func always(Change) bool { return true }

func never(Change) bool { return false }

// drops reports whether a change replaces or removes a value. A new field in an item of a list replaces that item.
func drops(c Change) bool { return c.From != "" || strings.Contains(c.Field, "].") }

// lowers returns the rule for a field whose values protect more and more. Other values protect nothing.
func lowers[T ~string](values ...T) func(Change) bool {
	rank := func(value string) int { return slices.Index(values, T(strings.Trim(value, `"`))) }
	return func(c Change) bool { return rank(c.To) < rank(c.From) }
}
