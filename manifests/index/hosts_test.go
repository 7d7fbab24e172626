package index_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests/index"
)

func TestHosts(t *testing.T) {
	hosts := index.Hosts{}
	for _, text := range []string{
		"{apiVersion: v1, kind: Service, metadata: {name: nfs, namespace: storage}, status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}",
		"{apiVersion: v1, kind: Service, metadata: {name: s3, annotations: {metallb.io/loadBalancerIPs: '192.0.2.7, 192.0.2.8'}}}",
		"{apiVersion: v1, kind: Service, metadata: {name: alias, namespace: storage}, spec: {type: ExternalName}}",
		"{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: forge}, spec: {rules: [{host: git.example.com}, {host: '*.apps.example.com'}]}}",
		"{apiVersion: networking.istio.io/v1, kind: VirtualService, metadata: {name: egress}, spec: {hosts: [vault.example.com]}}",
		"{apiVersion: externaldns.k8s.io/v1alpha1, kind: DNSEndpoint, metadata: {name: nas}, spec: {endpoints: [{dnsName: nas.example.com}]}}",
	} {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), &u.Object); err != nil {
			t.Fatal(err)
		}
		hosts.Add(u)
	}
	for address, want := range map[string]string{
		"nfs.storage:2049": "nfs", "http://nfs.storage.svc.corp.local./a": "nfs", "https://192.0.2.1:9000": "nfs",
		"git@git.example.com:team/fleet.git": "forge", "ssh://git@GIT.example.com:22/a": "forge", "oci://a.apps.example.com/b": "forge?",
		"http://192.0.2.8:8333": "s3",
		"alias.storage":         "", "https://vault.example.com": "", "nas.example.com": "", "": "", "%": "",
	} {
		id, certain := hosts.Serving(index.HostOf(address))
		if !certain && id.Name != "" {
			id.Name += "?"
		}
		if id.Name != want {
			t.Errorf("%q is served by %q, want %q", address, id.Name, want)
		}
	}
}
