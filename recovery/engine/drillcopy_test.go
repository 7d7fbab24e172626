package engine

import (
	"encoding/json"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// copyOf returns all that reaches a drill of the cluster prod as JSON without quotes, or else the error.
func copyOf(t *testing.T, clusterPath, workloads string, forDrill map[string]string, overrides ...drill.Override) string {
	t.Helper()
	snapshot := &git.Snapshot{FS: fstest.MapFS{
		"cluster/all.yaml": {Data: []byte("{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: '${CLUSTER_NAME}'}}\n" + clusterPath)},
		"state/all.yaml":   {Data: []byte("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n---\n" + workloads)},
	}}
	plan := v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "prod", Path: "cluster"}}
	request := RequestFor(plan, "default", "prod-drill", "", Access{})
	request.Variables, request.ForDrill.Variables, request.Drill = map[string]string{"API": "10.0.0.5"}, forDrill, &drill.Options{Overrides: overrides}
	cluster, err := RenderCluster(t.Context(), snapshot, request, gitops.Options{})
	state, errState := gitops.Expand(t.Context(), snapshot, []string{"state"}, gitops.Options{})
	if err != nil || errState != nil {
		t.Fatal(err, errState)
	}
	if _, err := Drilled(state, request, cluster); err != nil {
		return "refused: " + err.Error()
	}
	var all []any
	for _, src := range cluster.Objects {
		all = append(all, src.Object.Object)
	}
	for _, o := range state.Objects {
		all = append(all, o.Object)
	}
	raw, err := json.Marshal(all)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(raw), `"`, "")
}

func addOn(image, arg string) string {
	return `---
{apiVersion: addons.cluster.x-k8s.io/v1beta2, kind: ClusterResourceSet, metadata: {name: set}, spec: {resources: [{kind: ConfigMap, name: add-on}]}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: add-on}
data:
  all.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: add-on, namespace: tools}
    spec: {template: {metadata: {labels: {a: b}}, spec: {containers: [{image: ` + image + `, args: ["` + arg + `"]}]}}}
`
}

func TestAllThatReachesADrill(t *testing.T) {
	const (
		cni   = "{apiVersion: v1, kind: ConfigMap, metadata: {name: cni, namespace: shop}, data: {server: '10.0.0.5:6443'}}"
		chart = "---\n{apiVersion: addons.cluster.x-k8s.io/v1alpha1, kind: HelmChartProxy, metadata: {name: dns}, spec: {chartName: external-dns}}"
	)
	endpoint, network := providerObject("ProxmoxCluster", "{controlPlaneEndpoint: {host: '${API}'}}"), providerObject("AWSCluster", "{network: {vpc: {id: vpc-0123abcd}}}")
	moved := map[string]string{"API": "10.0.0.6"}
	for name, test := range map[string]struct{ got, has, lacks string }{
		"a controller as an add-on":  {copyOf(t, addOn("external-dns", "--policy=sync"), "", nil), "replicas: 0", "refused"},
		"the guard of an add-on":     {copyOf(t, addOn("app", ""), "", nil), `name: refloat-drill-egress\n  namespace: tools`, "replicas: 0"},
		"nodes wait for an add-on":   {copyOf(t, addOn("cloud-controller-manager", "--cluster-name=${CLUSTER_NAME}"), "", nil), "refloat-drill-open-add-on", "replicas: 0"},
		"it has the real name":       {copyOf(t, addOn("cloud-controller-manager", "--cluster-name=prod"), "", nil), "could delete the routes", "refloat-drill-open"},
		"it has the default name":    {copyOf(t, addOn("cloud-controller-manager", "--v=2"), "", nil), "could delete the routes", "refloat-drill-open"},
		"it changes no routes":       {copyOf(t, addOn("cloud-controller-manager", "--configure-cloud-routes=false"), "", nil), "refloat-drill-open-add-on", "refused"},
		"a chart for the network":    {copyOf(t, strings.ReplaceAll(chart, "external-dns", "cilium"), "", nil), "chartName:cilium", "refused"},
		"a chart as an add-on":       {copyOf(t, chart, "", nil), "refused: cluster/all.yaml:3: HelmChartProxy", "replicas"},
		"the address of the server":  {copyOf(t, endpoint, cni, moved), "server:10.0.0.6:6443", "10.0.0.5:6443"},
		"the real server is closed":  {copyOf(t, endpoint, cni, moved), "{cidr:10.0.0.0/8,except:[10.0.0.5/32]}", "refused"},
		"no other address":           {copyOf(t, endpoint, cni, nil), "ConfigMap shop/cni has 10.0.0.5, the address of the real API server", "server:"},
		"an existing network":        {copyOf(t, network, "", nil), "uses the existing resource vpc-0123abcd", "kind:AWSCluster"},
		"a network that may be used": {copyOf(t, network, "", nil, drill.Override{Kind: "AWSCluster", Action: drill.Keep}), "vpc-0123abcd", "refused"},
	} {
		if !strings.Contains(test.got, test.has) || strings.Contains(test.got, test.lacks) {
			t.Errorf("%s: want %q and not %q in\n%s", name, test.has, test.lacks, test.got)
		}
	}
}
