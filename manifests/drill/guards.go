package drill

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// Names of the objects that a drill adds.
const (
	// GuardName is the admission policy that rejects load balancers.
	GuardName = "refloat-drill-no-load-balancers"
	// EgressName is the network policy that restricts the outgoing connections of a namespace.
	EgressName = "refloat-drill-egress"
	// openName is the prefix of network policies for workloads that need unrestricted
	// connections.
	openName = "refloat-drill-open-"
)

// UnitName is the unit of the guards. All other units wait for it.
const UnitName = "drill profile"

// added returns an object that is not in the manifests.
func added(apiVersion, kind, namespace, name string, spec map[string]any) manifests.Object {
	metadata := map[string]any{"name": name, "labels": map[string]any{keys.LabelDrill: "quarantine"}}
	if namespace != "" {
		metadata["namespace"] = namespace
	}
	return manifests.Object{
		Unstructured: &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": apiVersion, "kind": kind, "metadata": metadata, "spec": spec,
		}},
	}
}

func purpose(o manifests.Object) string {
	switch {
	case o.GetKind() == "ValidatingAdmissionPolicy":
		return "it rejects load balancers, also those that controllers request"
	case o.GetKind() == "ValidatingAdmissionPolicyBinding":
		return "it enables the policy"
	case strings.HasPrefix(o.GetName(), openName):
		return "the cluster needs these pods, so they can connect to any address"
	}
	return "it blocks connections outside the cluster, if the network enforces policies"
}

// admissionGuards returns an admission policy that rejects Services of type LoadBalancer. It also covers
// Services that controllers create, for example for a Gateway.
func admissionGuards(d *draft) []manifests.Object {
	if d.o.OlderThan130 {
		d.warnings = append(d.warnings, "the cluster is older than Kubernetes 1.30, so it cannot reject load balancers that controllers create")
		return nil
	}
	expression := "!has(object.spec.type) || object.spec.type != 'LoadBalancer'"
	var names []string
	for _, o := range d.objects {
		if id := o.ID(); id.GroupKind() == index.Service && d.o.Keeps(id) && nested.String(o.Object, "spec", "type") == "LoadBalancer" {
			names = append(names, fmt.Sprintf("'%s/%s'", id.Namespace, id.Name))
		}
	}
	if _, found := openshift.Sign(d.objects); found {
		names = append(names, "'openshift-ingress/router-default'") // it belongs to the drill's own cluster
	}
	if len(names) > 0 {
		expression += fmt.Sprintf(" || (object.metadata.namespace + '/' + object.metadata.name) in [%s]", strings.Join(names, ", "))
	}
	const group = "admissionregistration.k8s.io/v1"
	guards := []manifests.Object{
		added(group, "ValidatingAdmissionPolicy", "", GuardName, map[string]any{
			"failurePolicy": "Fail",
			"matchConstraints": map[string]any{"resourceRules": []any{map[string]any{
				"apiGroups": []any{""}, "apiVersions": []any{"v1"}, "operations": []any{"CREATE", "UPDATE"}, "resources": []any{"services"},
			}}},
			"validations": []any{map[string]any{
				"expression": expression, "message": "this cluster is a Refloat drill, which does not allow load balancers",
			}},
		}),
		added(group, "ValidatingAdmissionPolicyBinding", "", GuardName, map[string]any{
			"policyName": GuardName, "validationActions": []any{"Deny"},
		}),
	}
	for i := range guards {
		guards[i].Origin.Unit = UnitName
	}
	return guards
}

// systemNamespace contains pods that the cluster needs but that are not in the manifests.
const systemNamespace = "kube-system"

// shared reports whether a namespace has pods that the cluster needs but that are not in the
// manifests. openshift-operators has only operators that the manifests subscribe to.
func shared(namespace string) bool {
	return namespace == systemNamespace || openshift.Namespace(namespace) && namespace != openshift.Operators
}

// egress returns network policies that deny outgoing connections in all namespaces of the
// manifests.
func egress(d *draft, pods []*workload) []manifests.Object {
	if d.o.OpenEgress {
		return nil
	}
	var out []manifests.Object
	for _, ns := range namespaces(d) {
		if !shared(ns) {
			out = append(out, policy(ns, EgressName, map[string]any{}, d.o.destinations()))
		}
	}
	taken := map[string]bool{}
	for _, w := range pods {
		name, rules := ownPolicy(d, w)
		if name == "" {
			continue
		}
		name = text.NamePrefix(name, 240)
		if taken[w.id.Namespace+"/"+name] {
			name += "-" + strings.ToLower(w.id.Kind)
		}
		taken[w.id.Namespace+"/"+name] = true
		labels := map[string]any{}
		for k, v := range w.podLabels {
			labels[k] = v
		}
		out = append(out, policy(w.id.Namespace, name, map[string]any{"matchLabels": labels}, rules))
	}
	return out
}

// ownPolicy returns the name and rules of a separate policy for a workload. Workloads with
// unrestricted connections need one. So do the others in kube-system, because that namespace
// has no policy for all pods.
func ownPolicy(d *draft, w *workload) (name string, rules []any) {
	open, system := w.treatment == serves && w.product != nil && w.product.Drill == kinds.RunWithEgress, shared(w.id.Namespace)
	switch {
	case len(w.podLabels) == 0, w.treatment == stopped, d.gone[w.at], open == system:
		return "", nil
	case open:
		return openName + w.id.Name, []any{map[string]any{}}
	}
	return EgressName + "-" + w.id.Name, d.o.destinations()
}

func policy(namespace, name string, selector map[string]any, rules []any) manifests.Object {
	return added("networking.k8s.io/v1", "NetworkPolicy", namespace, name, map[string]any{
		"podSelector": selector, "policyTypes": []any{"Egress"}, "egress": rules,
	})
}

func namespaces(d *draft) []string {
	var out []string
	for i, o := range d.objects {
		if d.gone[i] {
			continue
		}
		if id := o.ID(); id.GroupKind() == index.Namespace {
			out = append(out, id.Name)
		} else if id.Namespace != "" {
			out = append(out, id.Namespace)
		}
	}
	return text.Distinct(out)
}

// private contains the private networks in which API servers can be.
var private = []string{"10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7"}

// Opens reports whether the pods of a drill can reach an API server at an address, unless Options names it.
func Opens(ip netip.Addr) bool {
	return slices.ContainsFunc(private, func(network string) bool { return netip.MustParsePrefix(network).Contains(ip) })
}

// nodeCache is the address of the DNS cache on a node, if there is one.
const nodeCache = "169.254.20.10/32"

// kubelet is the port of the kubelet, which serves metrics.
const kubelet = 10250

// destinations returns the allowed destinations of pods: other pods, DNS, the API server and
// the destinations in the plan. Most networks check the address behind the API server's
// Service, which is not known yet. So the ports of the API server and the kubelet are open on
// all private networks, except for the known addresses of other API servers.
func (o Options) destinations() []any {
	ports := o.APIPorts
	if len(ports) == 0 {
		ports = []int32{6443}
	}
	rules := []any{
		map[string]any{"to": []any{map[string]any{"namespaceSelector": map[string]any{}}}},
		map[string]any{"to": blocks(nodeCache), "ports": append(portList("UDP", 53), portList("TCP", 53)...)},
		map[string]any{"to": o.privateNetworks(), "ports": append(portList("TCP", ports...), portList("TCP", kubelet)...)},
	}
	if len(o.Networks) > 0 {
		rules = append(rules, map[string]any{"to": blocks(o.Networks...)})
	}
	for _, d := range o.Destinations {
		rule := map[string]any{"to": blocks(d.CIDR)}
		if len(d.Ports) > 0 {
			rule["ports"] = portList("TCP", d.Ports...)
		}
		rules = append(rules, rule)
	}
	return rules
}

func (o Options) privateNetworks() []any {
	all := blocks(private...)
	for i, network := range private {
		var except []any
		for _, host := range text.Distinct(slices.Concat(o.LiveServers, o.OtherServers)) {
			if ip, err := netip.ParseAddr(host); err == nil && netip.MustParsePrefix(network).Contains(ip) {
				except = append(except, netip.PrefixFrom(ip, ip.BitLen()).String())
			}
		}
		if except != nil {
			all[i] = map[string]any{"ipBlock": map[string]any{"cidr": network, "except": except}}
		}
	}
	return all
}

func blocks(cidrs ...string) []any {
	out := make([]any, len(cidrs))
	for i, cidr := range cidrs {
		out[i] = map[string]any{"ipBlock": map[string]any{"cidr": cidr}}
	}
	return out
}

func portList(protocol string, ports ...int32) []any {
	out := make([]any, len(ports))
	for i, port := range ports {
		out[i] = map[string]any{"protocol": protocol, "port": int64(port)}
	}
	return out
}
