package health

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

func namespace(u *unstructured.Unstructured, _ Environment) Assessment {
	if phase := nested.String(u.Object, "status", "phase"); phase != "Active" {
		return progressing("the namespace is %q, not Active", phase)
	}
	return healthy("")
}

func volume(u *unstructured.Unstructured, _ Environment) Assessment {
	switch phase := nested.String(u.Object, "status", "phase"); phase {
	case "Available", "Bound", "Released":
		return healthy("")
	case "Failed":
		return failed("the volume failed%s", because(nested.String(u.Object, "status", "message")))
	default:
		return progressing("the volume is %q", phase)
	}
}

// selectedNode is the annotation that the scheduler sets on a claim when it has placed a pod
// that uses the claim.
const selectedNode = "volume.kubernetes.io/selected-node"

// claim treats an unbound claim as healthy if its class binds it only for the first pod and
// there is none yet, because that pod may wait for the claim.
func claim(u *unstructured.Unstructured, env Environment) Assessment {
	switch phase := nested.String(u.Object, "status", "phase"); phase {
	case "Bound":
		return healthy("")
	case "Lost":
		return failed("the claim lost its volume %q", nested.String(u.Object, "spec", "volumeName"))
	default:
		phase = cmp.Or(phase, "new")
		class, _ := builtin.ClaimClass(u.Object)
		node, taken := u.GetAnnotations()[selectedNode]
		switch {
		case taken:
			return progressing("the claim is %s: its volume is being provisioned for node %s", phase, node)
		case env.WaitsForConsumer != nil && env.WaitsForConsumer(class):
			return healthy("not bound: its StorageClass waits for the first pod that uses it")
		}
		return progressing("the claim is %s, not Bound", phase)
	}
}

func service(u *unstructured.Unstructured, _ Environment) Assessment {
	if nested.String(u.Object, "spec", "type") == "LoadBalancer" && !hasAddress(u) {
		return progressing("the load balancer has no address yet")
	}
	return healthy("")
}

// ingress is healthy without an address, because many controllers never publish one.
func ingress(u *unstructured.Unstructured, _ Environment) Assessment {
	if !hasAddress(u) {
		return healthy("no controller has published an address for it")
	}
	return healthy("")
}

func hasAddress(u *unstructured.Unstructured) bool {
	for _, i := range nested.Maps(u.Object, "status", "loadBalancer", "ingress") {
		if text(i["ip"]) != "" || text(i["hostname"]) != "" {
			return true
		}
	}
	return false
}

// autoscaler is healthy even if it cannot scale. Scaling needs metrics, which arrive much later
// and say nothing about the manifests.
func autoscaler(u *unstructured.Unstructured, _ Environment) Assessment {
	for _, kind := range []string{"AbleToScale", "ScalingActive"} {
		if c := conditionOf(u, kind); c.Status == "False" {
			return healthy("it does not scale yet: %s", c.Why())
		}
	}
	return healthy("")
}

func definition(u *unstructured.Unstructured, _ Environment) Assessment {
	names, established := conditionOf(u, "NamesAccepted"), conditionOf(u, "Established")
	switch {
	case names.Status == "False":
		return failed("its names are not accepted: %s", names.Why())
	case established.Status == "False" && established.Reason != "Installing":
		return failed("it is not established: %s", established.Why())
	case names.Status != "True" || established.Status != "True":
		return progressing("the API server is still installing it")
	}
	return healthy("")
}

func apiService(u *unstructured.Unstructured, env Environment) Assessment {
	backend, aggregated, _ := unstructured.NestedMap(u.Object, "spec", "service")
	available := conditionOf(u, "Available")
	switch {
	case available.Status == "True":
		return healthy("")
	case env.Simulated && aggregated:
		return notProvable("the aggregated API is answered by Service %s/%s, which does not run on a simulated cluster",
			text(backend["namespace"]), text(backend["name"]))
	case available.Status == "False":
		return progressing("it is not available: %s", available.Why())
	}
	return progressing("the API server has not checked it yet")
}

// policyDelay is how long after its creation a binding is in effect. The API server loads policies once a second
// and reports that nowhere, and creationTimestamp is rounded down to a second.
const policyDelay = 3 * time.Second

func mutatingPolicy(u *unstructured.Unstructured, env Environment) Assessment {
	env.Settle = policyDelay
	a := env.settling(u, healthy(""))
	if a.Settles != nil {
		a.Message = "the API server is loading the policy"
	}
	return a
}

func webhooks(u *unstructured.Unstructured, env Environment) Assessment {
	var backends, bare []string
	for _, w := range nested.Maps(u.Object, "webhooks") {
		backend, ok, _ := unstructured.NestedMap(w, "clientConfig", "service")
		if !ok {
			continue
		}
		backends = append(backends, text(backend["namespace"])+"/"+text(backend["name"]))
		if strings.TrimSpace(nested.String(w, "clientConfig", "caBundle")) == "" {
			bare = append(bare, text(w["name"]))
		}
	}
	switch {
	case env.Simulated && len(backends) > 0:
		return notProvable("its webhooks are answered by Service %s, which does not run on a simulated cluster", backends[0])
	case len(bare) > 0 && kinds.InjectsCA(u.GetAnnotations()):
		return progressing("webhook %s waits for its caBundle to be injected", bare[0])
	case len(bare) > 0:
		return healthy("webhook %s has no caBundle, so calls fail until a controller adds one", bare[0])
	}
	return healthy("")
}
