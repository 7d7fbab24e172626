package gitops

import (
	"regexp"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/jq"
	"github.com/refloat-dev/refloat/manifests/render"
)

// invalidRules compiles the programs that the repository contains for its objects: health checks in
// CEL and Lua, and jq expressions for ignored fields. Without this, a run would find an invalid
// program only when it waits on the new cluster.
func invalidRules(objects []manifests.Object) []error {
	var faults []error
	seen := map[string]bool{}
	check := func(o manifests.Object, from string, validate func() error) {
		if seen[from] {
			return
		}
		seen[from] = true
		if err := validate(); err != nil {
			faults = append(faults, ruleError(o, from, err))
		}
	}
	for _, o := range objects {
		if o.Rules == nil {
			continue
		}
		if h := o.Rules.Health; h != nil {
			check(o, h.From, func() error { return health.Validate(h) })
		}
		for _, rule := range o.Rules.Ignore {
			check(o, rule.From, func() error { return jq.Validate(rule) })
		}
	}
	return faults
}

// placed matches the location at the end of a rule's description.
var placed = regexp.MustCompile(`([^\s()]+:\d+)\)?$`)

// ruleError returns an error at the location of the rule. It names the first object that uses the
// rule.
func ruleError(o manifests.Object, from string, err error) error {
	at := o.Origin
	if m := placed.FindStringSubmatch(from); m != nil {
		at = manifests.ParseOrigin(m[1])
	}
	return render.ErrorAt(at, err, "%v; used for %s", err, o.ID())
}
