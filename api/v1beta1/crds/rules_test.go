package crds

import "github.com/refloat-dev/refloat/internal/specrules"

// RulesOf returns the rules for the spec of a kind.
func RulesOf(kind string) (*specrules.Rules, error) {
	spec, err := SpecOf(kind)
	if err != nil {
		return nil, err
	}
	return specrules.Of(spec)
}
