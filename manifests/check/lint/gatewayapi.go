package lint

import (
	"fmt"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/order"
)

// refusedDefinitions reports CRDs that the admission policy of Gateway API refuses. Refloat creates them
// before the policy takes effect, but Flux applies them again.
func refusedDefinitions(c *checker, graph *order.Graph) {
	for _, r := range graph.RefusedCRDs {
		crd, policy, binding := c.Get(r.Definition), c.Get(r.Policy), c.Get(r.Binding)
		if crd == nil || policy == nil || binding == nil {
			continue
		}
		f := finding{rule: "refused-definition", subject: policy.ID.Name,
			message: fmt.Sprintf("ValidatingAdmissionPolicy %s (%s) refuses this CRD with the bundle version %q",
				policy.ID.Name, policy.Origin, crd.Annotations[gatewayKind.Group+"/bundle-version"])}
		if appliedByFlux(c, crd) && !narrowed(policy, binding) {
			f.message += ", so Flux cannot apply " + crd.Origin.Unit
		} else {
			f.caveat = "Refloat creates the CRD first, but applying it again fails"
		}
		c.report(crd, f)
	}
}

// appliedByFlux reports whether a Flux Kustomization applies the object on a new cluster.
func appliedByFlux(c *checker, it *item) bool {
	ssa := it.Annotations["kustomize.toolkit.fluxcd.io/ssa"] // its values can keep Flux from applying it again
	definition := c.units[it.Origin.Unit].Definition
	return ssa == "" && c.uninstalled(index.FluxKustomization) == nil && definition.GroupKind() == index.FluxKustomization
}

// narrowed reports whether the policy or its binding was changed to exempt some objects.
func narrowed(policy, binding *item) bool {
	for _, match := range []map[string]any{nested.Map(policy.Spec, "matchConstraints"), nested.Map(binding.Spec, "matchResources")} {
		if len(nested.Map(match, "objectSelector")) > 0 || match["excludeResourceRules"] != nil {
			return true
		}
	}
	return policy.Spec["matchConditions"] != nil
}
