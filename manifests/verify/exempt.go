package verify

import (
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// Rules that exempt a whole object. Rules about fields contain their own description.
const (
	ruleNever    = "the repository says not to apply it"
	ruleCreate   = "the repository says not to change it if it exists"
	ruleHook     = "hook that is deleted after it succeeds"
	ruleTTL      = "spec.ttlSecondsAfterFinished"
	ruleNameless = "metadata.generateName"
	ruleOptional = "optional"
	ruleRestore  = "request for a restore, which its controller changes and deletes"
	ruleHealth   = "the repository ignores its health"
)

// unsought returns the rule by which an object is not looked up, or an empty string.
func unsought(o manifests.Object) (rule, detail string) {
	switch {
	case o.NeverWritten():
		return ruleNever, "not checked"
	case o.GetName() == "":
		return ruleNameless, "its name is generated, so it was not checked"
	}
	return "", ""
}

// mayBeGone returns the rule by which an object can be missing, or an empty string. For
// example, a Job with a TTL is deleted after it finishes.
func mayBeGone(o manifests.Object) (rule, detail string) {
	if ttl := nested.Field(o.Object, "spec", "ttlSecondsAfterFinished"); ttl != nil && o.GroupKind() == index.Job {
		return ruleTTL, fmt.Sprintf("not found. It is deleted %v s after it finishes, so its result is unknown", ttl)
	}
	if restores(o) {
		return ruleRestore, "not found. It is deleted with its backup, so its result is unknown"
	}
	rules := o.EffectiveRules()
	if rules.Hook != nil && rules.Hook.DeleteSucceeded {
		return ruleHook, "not found. It is deleted after it succeeds, so its result is unknown"
	}
	if rules.Hook != nil && rules.Hook.NamedByRun {
		return ruleNameless, "not found. It has another name in each sync, so its result is unknown"
	}
	if rules.Optional {
		return ruleOptional, "it does not exist"
	}
	return "", ""
}

// excused returns the rule by which an object can be unhealthy, or an empty string.
func excused(o manifests.Object) string {
	switch {
	case o.Rules == nil:
		return ""
	case o.Rules.HealthIgnored:
		return ruleHealth
	case o.Rules.Optional:
		return ruleOptional
	}
	return ""
}

func createdOnly(o manifests.Object) bool {
	return o.EffectiveRules().Write == manifests.WriteCreate || restores(o)
}

// whyCreatedOnly returns the rule by which an object can differ from its manifest.
func whyCreatedOnly(o manifests.Object) string {
	if restores(o) {
		return ruleRestore
	}
	return ruleCreate
}

func restores(o manifests.Object) bool {
	return kinds.Of(o.GroupKind()).Restore != nil
}

// ignoreRules returns the rules for the fields of an object as the API server stores it.
func ignoreRules(o manifests.Object) []manifests.IgnoredFields {
	if o.Rules == nil {
		return nil
	}
	if o.GroupKind() != cluster.Secret {
		return o.Rules.Ignore
	}
	rules := slices.Clone(o.Rules.Ignore)
	for i, rule := range rules {
		rules[i].Pointers = nil
		for _, pointer := range rule.Pointers {
			rules[i].Pointers = append(rules[i].Pointers, cluster.StoredPointer(pointer))
		}
	}
	return rules
}
