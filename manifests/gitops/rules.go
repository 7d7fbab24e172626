package gitops

import (
	"cmp"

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
	check := func(o manifests.Object, from string, at manifests.Origin, validate func() error) {
		if seen[from] {
			return
		}
		seen[from] = true
		if err := validate(); err != nil {
			faults = append(faults, render.ErrorAt(cmp.Or(at, o.Origin), err, "%v; used for %s", err, o.ID()))
		}
	}
	for _, o := range objects {
		if o.Rules == nil {
			continue
		}
		if h := o.Rules.Health; h != nil {
			check(o, h.From, h.At, func() error { return health.Validate(h) })
		}
		for _, rule := range o.Rules.Ignore {
			check(o, rule.From, rule.At, func() error { return jq.Validate(rule) })
		}
	}
	return faults
}
