package order_test

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/order"
)

// TestPolicyOfGatewayAPIWaitsForOlderCRDs checks the order also against the declared waves.
func TestPolicyOfGatewayAPIWaitsForOlderCRDs(t *testing.T) {
	const name = "safe-upgrades.gateway.networking.k8s.io"
	policy := cluster("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy", name) +
		`spec: {validations: [{expression: "!matches(object.metadata.annotations.bundle, 'v1.[0-4].')"}]}`
	for _, c := range []struct {
		bundle, action string
		waits          bool
	}{{"v1.4.1", "Deny", true}, {"v1.5.0", "Deny", false}, {"v1.4.1", "Warn", false}} {
		binding := cluster("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicyBinding", name) +
			"spec: {policyName: " + name + ", validationActions: [" + c.action + "]}"
		crd := strings.NewReplacer("example.com}", "gateway.networking.k8s.io, annotations: {bundle: "+c.bundle+", "+wave+`: "1"}}`,
			"example.com", "gateway.networking.k8s.io").Replace(widgets)
		g := build(t, docs(policy, binding, crd), order.Options{})
		at := levels(g)
		waits := at["ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io "+name] > at["CustomResourceDefinition.apiextensions.k8s.io widgets.gateway.networking.k8s.io"]
		if waits != c.waits || (len(g.RefusedCRDs) == 1) != c.waits {
			t.Errorf("%+v: waves %v, refusals %v", c, at, g.RefusedCRDs)
		}
	}
}
