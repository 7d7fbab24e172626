// Package all provides every function of refloat-helper in this process. Only refloat-helper, the
// fault harness and tests import it.
package all

import (
	"context"

	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/internal/specrules"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/check/validate/apiserver"
	"github.com/refloat-dev/refloat/manifests/render/sops"
	"github.com/refloat-dev/refloat/manifests/render/sops/opener"
)

func init() {
	helper.Provide(sops.Function, opener.Open)
	helper.Provide(validate.Function, apiserver.Create)
	helper.Provide(validate.DefinitionFunction, apiserver.Definition)
	helper.Provide(validate.CustomFunction, apiserver.Custom)
	helper.Provide(helper.SpecFunction, brokenRules)
}

func brokenRules(ctx context.Context, r helper.SpecRequest) (broken []string, err error) {
	schema, err := crds.SpecOf(r.Kind)
	if err != nil {
		return nil, err
	}
	rules, err := specrules.Of(schema)
	if err != nil {
		return nil, err
	}
	var spec map[string]any
	if err := utiljson.Unmarshal(r.Spec, &spec); err != nil {
		return nil, err
	}
	for _, one := range rules.Broken(ctx, spec, nil) {
		broken = append(broken, one.Error())
	}
	return broken, nil
}
