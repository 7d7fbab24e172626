package drill

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
)

// loadBalancerFields are fields of a Service that are invalid or have no effect without a load
// balancer.
var loadBalancerFields = []string{
	"loadBalancerIP", "loadBalancerClass", "allocateLoadBalancerNodePorts",
	"loadBalancerSourceRanges", "externalTrafficPolicy", "healthCheckNodePort",
}

// service changes the type LoadBalancer to ClusterIP. NodePorts stay, because they only open
// ports on the temporary nodes.
func service(d *draft, i int) {
	uncloud(d, i)
	if d.drop(i, "spec", "externalIPs") {
		d.record(i, "LoadBalancer", "loses spec.externalIPs", "these addresses belong to the real cluster")
	}
	if nested.String(d.objects[i].Object, "spec", "type") != "LoadBalancer" {
		return
	}
	d.set(i, "ClusterIP", "spec", "type")
	for _, field := range loadBalancerFields {
		d.drop(i, "spec", field)
	}
	for _, port := range nested.Maps(d.edit(i), "spec", "ports") {
		delete(port, "nodePort")
	}
	d.record(i, "LoadBalancer", "is of type ClusterIP instead of LoadBalancer",
		"a load balancer costs money and could take the address of the real one")
}

// networkPolicy removes egress rules that allow connections outside of the cluster. A single
// policy that allows them would override the policies of the drill.
func networkPolicy(d *draft, i int) {
	if d.o.OpenEgress {
		return
	}
	rules, _, _ := unstructured.NestedSlice(d.objects[i].Object, "spec", "egress")
	var kept []any
	for _, r := range rules {
		if rule, _ := r.(map[string]any); inside(rule) {
			kept = append(kept, r)
		}
	}
	if len(kept) == len(rules) {
		return
	}
	// If policyTypes is missing, the API server derives it from the egress rules.
	if len(kept) == 0 {
		d.drop(i, "spec", "egress")
	} else {
		d.set(i, kept, "spec", "egress")
	}
	d.record(i, "Egress", "allows no connections outside the cluster", "it would override the drill's own policies")
}

// inside reports whether an egress rule only allows connections to pods.
func inside(rule map[string]any) bool {
	peers := nested.Maps(rule, "to")
	return len(peers) > 0 && !slices.ContainsFunc(peers, func(p map[string]any) bool { return p["ipBlock"] != nil })
}
