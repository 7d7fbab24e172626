package template_test

import (
	"encoding/base64"
	"errors"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

func TestIsolated(t *testing.T) {
	const cloudUser = "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: CloudMachineTemplate, metadata: {name: dev}, " +
		"spec: {secretRef: {name: dev-cloud}}}"
	cluster := "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: dev}\nspec: {controlPlaneEndpoint: {host: api.example.com, port: 6443}}"
	infra := "apiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: FakeCluster\nmetadata: {name: dev}\nspec: "
	secret := "apiVersion: v1\nkind: Secret\nmetadata: {name: "
	encoded := base64.StdEncoding.EncodeToString([]byte("server: https://api.example.com:6443"))
	for name, test := range map[string]struct {
		document string
		endpoint string
		want     string
	}{
		"nothing":                    {infra + "{a: b}", "api.example.com:6443", ""},
		"in a URL":                   {infra + "{a: [{b: 'https://API.example.com:6443'}]}", "api.example.com:6443", "f:2: FakeCluster dev-drill: contains api.example.com"},
		"in a script":                {infra + "{a: 'echo 10.0.0.5 api >> /etc/hosts'}", "10.0.0.5:6443", "contains 10.0.0.5"},
		"at the end of words":        {infra + "{a: 'see api.example.com.'}", "api.example.com:6443", "contains"},
		"a longer number":            {infra + "{a: '10.0.0.55', b: '110.0.0.5'}", "10.0.0.5:6443", ""},
		"another name":               {infra + "{a: 'my-api.example.com', b: api.example.com.au, c: x.api.example.com}", "api.example.com:6443", ""},
		"second time whole":          {infra + "{a: 'x10.0.0.5 10.0.0.5'}", "10.0.0.5:6443", "contains"},
		"IPv6":                       {infra + "{a: 'https://[2001:db8::1]:6443'}", "[2001:db8::1]:6443", "contains"},
		"loopback":                   {infra + "{a: 127.0.0.1}", "127.0.0.1:6443", ""},
		"no endpoint":                {infra + "{a: b}", "", ""},
		"in a Secret":                {secret + "x}\ndata: {a: " + encoded + "}", "api.example.com:6443", "Secret x-"},
		"CA by name":                 {secret + "dev-ca}", "", "contains the ca of the cluster"},
		"renamed":                    {secret + "other-etcd}\ntype: cluster.x-k8s.io/secret", "", ""},
		"service accounts":           {secret + "dev-sa}", "", "contains the sa of the cluster"},
		"etcd":                       {secret + "dev-etcd}", "", "contains the etcd of the cluster"},
		"front proxy":                {secret + "dev-proxy}\ntype: cluster.x-k8s.io/secret", "", "contains the proxy of the cluster"},
		"kubeconfig":                 {secret + "dev-kubeconfig}", "", "contains the kubeconfig of the cluster"},
		"not part of the CA keys":    {secret + "dev-cloud}\nstringData: {value: a}\n---\n" + cloudUser, "", ""},
		"without the field of a key": {secret + "dev-cloud}", "", ""},
		"found only by its name":     {secret + "dev-cloud}\nstringData: {value: a}", "", "no object refers to it"},
		"typed, of the new name":     {secret + "dev-drill-team-ca}\ntype: cluster.x-k8s.io/secret", "", "contains the ca of the cluster"},
		"untyped, of other names":    {secret + "corporate-ca}", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			m, err := template.Parse(fake.Decode(t, strings.Split(cluster+"\n---\n"+test.document, "\n---\n")...), "dev", "fleet")
			if err != nil {
				t.Fatal(err)
			}
			err = m.Rename("dev-drill").Isolated(test.endpoint)
			var input *template.InputError
			if test.want == "" && err != nil || test.want != "" && (!errors.As(err, &input) || !strings.Contains(err.Error(), test.want)) {
				t.Errorf("got %v, want %q", err, test.want)
			}
			if err != nil && strings.Contains(err.Error(), encoded) {
				t.Errorf("quotes a Secret: %v", err)
			}
		})
	}
}

// TestOwnNames checks that only names are refused by which a provider finds existing resources.
func TestOwnNames(t *testing.T) {
	for name, test := range map[string]struct{ kind, spec, want string }{
		"EKS":                      {"AWSManagedControlPlane", "{eksClusterName: prod-eu}", "names prod-eu in spec.eksClusterName"},
		"EKS, its own":             {"AWSManagedControlPlane", "{eksClusterName: dev-drill-eu}", ""},
		"GKE":                      {"GCPManagedControlPlane", "{clusterName: prod-gke}", "spec.clusterName"},
		"GKE, in a template":       {"GCPManagedControlPlaneTemplate", "{template: {spec: {clusterName: prod-gke}}}", "spec.template.spec.clusterName"},
		"ROSA, in a variable":      {"FakeCluster", "{variables: [{name: region, value: eu}, {name: rosaClusterName, value: prod}]}", "names prod in spec.variables[rosaClusterName]"},
		"a hypervisor's cluster":   {"FakeCluster", "{variables: [{name: machine, value: {clusterName: PHX-1}}]}", ""},
		"kubeadm":                  {"FakeCluster", "{clusterConfiguration: {clusterName: kubernetes}}", ""},
		"load balancer":            {"AWSCluster", "{controlPlaneLoadBalancer: {name: prod-api, scheme: internal}}", "spec.controlPlaneLoadBalancer.name"},
		"bucket":                   {"AWSCluster", "{s3Bucket: {name: ignition}}", "names ignition in spec.s3Bucket.name"},
		"load balancer, followed":  {"AWSCluster", "{controlPlaneLoadBalancer: {name: dev-api}}", ""},
		"virtual IP":               {"VSphereCluster", "{controlPlaneEndpoint: {host: 10.0.0.5, port: 6443}}", "spec.controlPlaneEndpoint.host has 10.0.0.5"},
		"virtual IP, by name":      {"VSphereCluster", "{controlPlaneEndpoint: {host: dev-drill.example.com, port: 6443}}", ""},
		"virtual IP, not needed":   {"AWSCluster", "{controlPlaneEndpoint: {host: 10.0.0.5, port: 6443}}", ""},
		"addresses of machines":    {"ProxmoxCluster", "{ipv4Config: {addresses: [10.0.0.10-10.0.0.19]}}", "spec.ipv4Config.addresses[0] has 10.0.0.10-10.0.0.19"},
		"addresses, in a variable": {"FakeCluster", "{variables: [{name: controlPlaneEndpoint, value: {host: 10.0.0.5}}]}", "spec.variables[controlPlaneEndpoint].host has 10.0.0.5"},
		"kube-vip":                 {"FakeCluster", "{files: [{content: 'image: kube-vip, env: [{name: address, value: \"10.0.0.5\"}]'}]}", "spec.files[0].content (kube-vip) has 10.0.0.5"},
		"a resource by its ID":     {"AzureCluster", "{resourceGroup: dev, subnet: /subscriptions/a/resourceGroups/Dev/providers/b}", "spec.subnet is in resource group dev"},
		"a fixed object":           {"FakeCluster", "{patches: [{valueFrom: {template: \"{{ if .a }}\\nresources:\\n- apiVersion: resources.azure.com/v1\\n  kind: ResourceGroup\\n  metadata: {name: shop}\\n{{ end }}\"}}]}", "spec.patches[0].valueFrom.template creates ResourceGroup shop"},
		"an object of its own":     {"FakeCluster", "{patches: [{valueFrom: {template: \"resources:\\n- apiVersion: resources.azure.com/v1\\n  kind: ResourceGroup\\n  metadata: {name: '{{ .builtin.cluster.name }}-a'}\"}}]}", ""},
		"load balancer, unnamed":   {"AWSCluster", "{controlPlaneLoadBalancer: {scheme: internal}, loadBalancer: {internalLoadBalancer: {name: api}}}", ""},
	} {
		document := "apiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: " + test.kind + "\nmetadata: {name: dev}\nspec: " + test.spec
		m, err := template.Parse(fake.Decode(t, "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: dev}", document), "dev", "fleet")
		if err != nil {
			t.Fatal(err)
		}
		if err = m.Rename("dev-drill").OwnNames(); test.want == "" && err != nil || test.want != "" && (err == nil || !strings.Contains(err.Error(), test.want)) {
			t.Errorf("%s: %v, want %q", name, err, test.want)
		}
	}
}
