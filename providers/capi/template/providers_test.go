package template

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// The fields in these tests are those of the versions in providers.yaml.

// providerObject returns an object of a provider, from its kind and further fields.
func providerObject(t *testing.T, fields string) Source {
	t.Helper()
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte("{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: "+fields+"}"), &u.Object); err != nil {
		t.Fatal(err)
	}
	return Source{Object: u}
}

func TestAllocatedHost(t *testing.T) {
	const (
		google  = "GCPCluster, spec: {controlPlaneEndpoint: {host: 192.0.2.1}"
		hetzner = "HetznerCluster, status: {controlPlaneLoadBalancer: {ipv4: 192.0.2.1}}"
		older   = "OpenStackCluster, status: {apiServerLoadBalancer: {ip: 192.0.2.1}}"
		newer   = "OpenStackCluster, status: {apiServerManagedLoadBalancer: {ip: 192.0.2.1}}"
	)
	for fields, want := range map[string]bool{
		google + "}": true, hetzner: true, older: true, newer: true,
		google + ", loadBalancer: {internalLoadBalancer: {ipAddress: 192.0.2.1}}}": false,
		google + "}, metadata: {annotations: {cluster.x-k8s.io/managed-by: ''}}":   false,
		hetzner + ", spec: {controlPlaneLoadBalancer: {name: ours}}":               false,
		older + ", spec: {apiServerFloatingIP: 192.0.2.1}":                         false,
		newer + ", spec: {apiServer: {floatingIP: 192.0.2.1}}":                     false,
		"ProxmoxCluster, spec: {controlPlaneEndpoint: {host: 192.0.2.1}}":          false,
	} {
		if got := allocatedHost(providerObject(t, fields).Object); (got == "192.0.2.1") != want {
			t.Errorf("%s: got %q", fields, got)
		}
	}
}

func TestBorrowed(t *testing.T) {
	for fields, want := range map[string]string{
		"AWSCluster, spec: {network: {vpc: {id: ours}}}":                                                                           "ours",
		"AWSCluster, spec: {controlPlaneLoadBalancer: {name: ours}}":                                                               "",
		"HetznerCluster, spec: {controlPlaneLoadBalancer: {name: ours}}":                                                           "ours",
		"HetznerCluster, spec: {controlPlaneLoadBalancer: {type: lb11}}":                                                           "",
		"OpenStackCluster, spec: {router: {id: ours}}":                                                                             "",
		"OpenStackCluster, spec: {externalRouterIPs: [{subnet: {id: a}}]}":                                                         "",
		"OpenStackCluster, spec: {router: {id: ours}, externalRouterIPs: [{}]}":                                                    "ours",
		"OpenStackClusterTemplate, spec: {template: {spec: {router: {filter: {name: ours}}, managedRouter: {externalIPs: [{}]}}}}": "ours",
	} {
		if _, got := Borrowed(providerObject(t, fields)); got != want {
			t.Errorf("%s: got %q, want %q", fields, got, want)
		}
	}
}

func TestTagsOfADrill(t *testing.T) {
	// NAME is the live cluster before, and the drill afterward.
	for _, spec := range []string{
		"additionalTags: {kubernetes.io_cluster_NAME: owned, Cluster: NAME, team: dev-tools}",
		"additionalLabels: {Cluster: NAME}",
		"additionalNetworkTags: [NAME, NAME-node, dev-ssh]",
		"network: {firewall: {firewallRules: [{targetTags: [NAME-control-plane]}]}}",
		"additionalMetadata: [{key: cluster, value: NAME}]",
		"resourceManagerTags: [{parentID: dev, key: cluster, value: dev}]",
		"tags: [NAME, cluster=NAME, 'Cluster:NAME', kubernetes.io/cluster/NAME, webdev]",
		"serverMetadata: [{key: cluster, value: NAME}, {key: kubernetes.io/cluster/NAME, value: owned}]",
		"network: {filter: {tags: [dev]}}",
		"templateSelector: {matchTags: [dev]}",
	} {
		of := func(name string) Source {
			return providerObject(t, "AnyCluster, metadata: {name: dev}, spec: {"+strings.ReplaceAll(spec, "NAME", name)+"}")
		}
		cluster := providerObject(t, "Cluster, metadata: {name: dev}")
		cluster.Object.SetAPIVersion("cluster.x-k8s.io/v1beta2")
		m := &Manifests{Name: "dev", Cluster: cluster, Others: []Source{of("dev")}}
		drill := m.Rename("copy")
		got, want := fmt.Sprint(drill.Others[0].Object.Object["spec"]), fmt.Sprint(of("copy").Object.Object["spec"])
		if got != want || (len(drill.Notes) > 0) != strings.Contains(spec, "NAME") {
			t.Errorf("got %s with the notes %q, want %s", got, drill.Notes, want)
		}
	}
}
