package health

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// known has the rules that compare entries of a list or numbers of replicas. All other rules for custom
// kinds are data in package kinds. Both apply only if kstatus found no problem.
var known = map[schema.GroupKind]func(*unstructured.Unstructured) Assessment{
	{Group: "gateway.networking.k8s.io", Kind: "HTTPRoute"}: route,
	{Group: "gateway.networking.k8s.io", Kind: "GRPCRoute"}: route,
	{Group: "gateway.networking.k8s.io", Kind: "TLSRoute"}:  route,
	{Group: "gateway.networking.k8s.io", Kind: "TCPRoute"}:  route,
	{Group: "gateway.networking.k8s.io", Kind: "UDPRoute"}:  route,

	openshift.Route:             admitted,
	openshift.DeploymentConfig:  deploymentConfig,
	openshift.MachineConfigPool: machineConfigPool,
	openshift.ClusterExtension:  clusterExtension,
}

// ruleOf returns the rule of a product or of known for a kind, and whether there is one.
func ruleOf(gk schema.GroupKind) (func(*unstructured.Unstructured) Assessment, bool) {
	if h := kinds.Of(gk).Health; h != nil {
		return func(u *unstructured.Unstructured) Assessment { return byProduct(u, h) }, true
	}
	return known[gk], known[gk] != nil
}

// byProduct applies what the file of a product says.
func byProduct(u *unstructured.Unstructured, h *kinds.Health) Assessment {
	for _, r := range h.Rules {
		switch applies, err := r.When.Holds(u, nil); {
		case err != nil:
			return progressing("its health rule cannot read its status: %v", err)
		case applies:
			var details []string
			for _, path := range r.Details {
				details = append(details, path.Strings(u.Object)...)
			}
			return Assessment{Status: Status(r.Status), Message: r.Message.Text(u.Object) + because(details...)}
		}
	}
	for _, name := range h.Conditions {
		switch c := conditionOf(u, name); c.Status {
		case "True":
		case "":
			return progressing("its operator has not reported %s yet", name)
		default:
			return progressing("it is not %s%s", name, because(c.Why()))
		}
	}
	if phase := nested.String(u.Object, "status", "phase"); h.Phase != "" && phase != h.Phase {
		return progressing("its phase is %q, not %s%s", phase, h.Phase, because(nested.String(u.Object, "status", "message")))
	}
	return healthy("")
}

// route requires that all Gateways in the status accept the route.
func route(u *unstructured.Unstructured) Assessment {
	parents := nested.Maps(u.Object, "status", "parents")
	if len(parents) == 0 {
		return progressing("no Gateway has processed it yet")
	}
	for _, p := range parents {
		name := nested.String(p, "parentRef", "name")
		if c := nested.ConditionIn(p, "Accepted"); c.Status != "True" {
			return progressing("Gateway %s does not accept it%s", name, because(c.Why()))
		}
	}
	return healthy("")
}
