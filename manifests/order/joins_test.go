package order_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/manifests/order"
)

// limited returns a namespace with so many Deployments that a barrier connects them to their
// quota and policy.
func limited(policy, quota string) string {
	all := []string{
		"apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: deny, namespace: default, annotations: {" + policy + "}}\nspec: {podSelector: {}}\n",
		"apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: few, namespace: default, annotations: {" + quota + "}}\n",
	}
	for i := range 70 {
		all = append(all, deployment(fmt.Sprintf("d%02d", i), "{}"))
	}
	return docs(all...)
}

// If one member of a barrier contradicts the declared order, only its edge is dropped.
func TestOnlyContradictingMembersOfABarrierAreDropped(t *testing.T) {
	const all = "namespace limits"
	tests := map[string]struct {
		objects string
		// afterQuota and afterPolicy are the numbers of Deployments that wait for the quota and
		// the policy.
		afterQuota, afterPolicy int
		warnings                []string
	}{
		"no contradiction": {objects: limited("", ""), afterQuota: 70, afterPolicy: 70},
		"one limit in a later wave": {
			objects: limited(wave+": '1'", ""), afterQuota: 70,
			warnings: []string{"Deployment.apps default/d00 (f.yaml:3) and 69 more objects should wait for NetworkPolicy.networking.k8s.io default/deny (" + all + ", f.yaml:1), " +
				"but sync-waves 0 and 1 put it first. This dependency is ignored"},
		},
		"both limits in a later wave": {
			objects: limited(wave+": '1'", wave+": '1'"),
			warnings: []string{
				"Deployment.apps default/d00 (f.yaml:3) and 69 more objects should wait for ResourceQuota default/few (" + all + ", f.yaml:2), " +
					"but sync-waves 0 and 1 put it first. This dependency is ignored",
				"Deployment.apps default/d00 (f.yaml:3) and 69 more objects should wait for NetworkPolicy.networking.k8s.io default/deny (" + all + ", f.yaml:1), " +
					"but sync-waves 0 and 1 put it first. This dependency is ignored",
			},
		},
		"a limit that declares to wait for one of them": {
			objects: limited(dependsOn+": apps/namespaces/default/Deployment/d07", ""), afterQuota: 70, afterPolicy: 69,
			warnings: []string{"Deployment.apps default/d07 (f.yaml:10) should wait for NetworkPolicy.networking.k8s.io default/deny (" + all + ", f.yaml:1), " +
				"but that creates a cycle with NetworkPolicy.networking.k8s.io default/deny (depends-on annotation, f.yaml:1). This dependency is ignored"},
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			g := build(t, tt.objects, order.Options{})
			if got := deploymentsAfter(g, "ResourceQuota"); got != tt.afterQuota {
				t.Errorf("%d Deployments wait for the quota, want %d", got, tt.afterQuota)
			}
			if got := deploymentsAfter(g, "NetworkPolicy"); got != tt.afterPolicy {
				t.Errorf("%d Deployments wait for the policy, want %d", got, tt.afterPolicy)
			}
			if diff := cmp.Diff(tt.warnings, g.Warnings); diff != "" {
				t.Errorf("warnings (-want +got):\n%s", diff)
			}
		})
	}
}

// deploymentsAfter counts the Deployments that wait for an object of a kind, directly or
// through barriers.
func deploymentsAfter(g *order.Graph, kind string) int {
	var waits func(n int) bool
	waits = func(n int) bool {
		return slices.ContainsFunc(g.Nodes[n].Needs, func(e order.Edge) bool {
			from := g.Nodes[e.From]
			return from.Virtual() && waits(e.From) || !from.Virtual() && from.Object.GetKind() == kind
		})
	}
	count := 0
	for i, n := range g.Nodes {
		if !n.Virtual() && strings.HasPrefix(n.Object.GetKind(), "Deployment") && waits(i) {
			count++
		}
	}
	return count
}
