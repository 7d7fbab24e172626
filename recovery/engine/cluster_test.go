package engine

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

const (
	drillName  = "prod-drill-1a2b3c"
	oneCluster = "apiVersion: cluster.x-k8s.io/v1beta1\nkind: Cluster\nmetadata:\n  name: ${CLUSTER_NAME}\n"
)

// clusterOf renders and checks a cluster path for the plan's cluster or for a drill.
func clusterOf(t *testing.T, files map[string]string, plan v1beta1.RecoveryPlanSpec, name string, secrets ...gitops.BootstrapSecret) (*template.Manifests, error) {
	t.Helper()
	tree := fstest.MapFS{}
	for file, content := range files {
		tree[file] = &fstest.MapFile{Data: []byte(content)}
	}
	request := RequestFor(plan, "default", name, "", Access{})
	rendered, err := RenderCluster(t.Context(), &git.Snapshot{FS: tree}, request, gitops.Options{BootstrapSecrets: secrets})
	if err != nil {
		return nil, err
	}
	m, err := rendered.Parse(request)
	if err != nil || !request.renames() {
		return m, err
	}
	return m, cmp.Or(m.OwnNames(), m.Isolated(""))
}

// written returns the objects of a cluster as JSON without quotes.
func written(t *testing.T, m *template.Manifests) string {
	t.Helper()
	raw, err := json.Marshal(m.Sources())
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(raw), `"`, "")
}

func providerObject(kind, spec string) string {
	return "---\napiVersion: infrastructure.cluster.x-k8s.io/v1beta1\nkind: " + kind + "\nmetadata: {name: '${CLUSTER_NAME}'}\nspec: " + spec + "\n"
}

// TestDrillOfProviders has the wanted part of the result, or of the error after "!".
func TestDrillOfProviders(t *testing.T) {
	const (
		vip    = "{controlPlaneEndpoint: {host: 10.0.0.5}, ipv4Config: {addresses: [10.0.0.50-10.0.0.59]}}"
		ranges = "{from: 10.0.0.50-10.0.0.59, to: 10.0.1.0/28}"
		secret = "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {url: canary}}"
	)
	for name, test := range map[string]struct{ kind, spec, drill, want string }{
		"fixed addresses":        {"ProxmoxCluster", vip, "{}", "!has 10.0.0.5, an address of the live cluster"},
		"other addresses":        {"ProxmoxCluster", vip, "{patches: [{from: 10.0.0.5, to: 10.0.0.6}, " + ranges + "]}", "{host:10.0.0.6},ipv4Config:{addresses:[10.0.1.0/28]}"},
		"within the live range":  {"ProxmoxCluster", vip, "{patches: [{from: 10.0.0.5, to: 10.0.0.59}, " + ranges + "]}", "!has 10.0.0.59, which overlaps 10.0.0.50-10.0.0.59"},
		"around a live address":  {"ProxmoxCluster", vip, "{patches: [{from: 10.0.0.5, to: 10.0.2.1}, {from: 10.0.0.50-10.0.0.59, to: 10.0.0.0/29}]}", "!overlaps 10.0.0.5 "},
		"a patch without effect": {"ProxmoxCluster", vip, "{patches: [{from: 10.0.0.7, to: 10.0.0.6}]}", "!spec.drill.patches[0] of the plan matches nothing"},
		"a variable":             {"DevCluster", "{controlPlaneEndpoint: {host: '${VIP:=10.0.0.5}'}}", "{variables: {VIP: 10.0.0.6}}", "host:10.0.0.6"},
		"the same value":         {"VSphereCluster", "{controlPlaneEndpoint: {host: '${VIP:=10.0.0.5}'}}", "{variables: {VIP: 10.0.0.5}}", "!has 10.0.0.5"},
		"an unset variable":      {"AWSCluster", "{region: '${AWS_REGION}'}", "{}", "!spec.region uses the variable AWS_REGION"},
		"an unset subscription":  {"AzureCluster", "{subscriptionID: '${ID}'}", "{}", "!uses the variable ID"},
		"the address in a script": {"VSphereCluster", "{controlPlaneEndpoint: {host: 10.0.0.5}, commands: [ip addr add 10.0.0.5/32]}",
			"{patches: [{target: {name: prod, kind: VSphereCluster}, patch: 'spec: {controlPlaneEndpoint: {host: 10.0.0.6}}'}]}", "!contains 10.0.0.5"},
		"a JSON patch":          {"AWSCluster", "{s3Bucket: {name: a}}", `{patches: [{target: {kind: AWSCluster}, patch: '[{op: replace, path: /spec/s3Bucket/name, value: "a-${CLUSTER_NAME}"}]'}]}`, "name:a-" + drillName},
		"a wrong JSON patch":    {"AWSCluster", "{}", "{patches: [{target: {kind: AWSCluster}, patch: '[{op: remove, path: /spec/a}]'}]}", "!cannot be applied to AWSCluster"},
		"a shared group":        {"AzureCluster", "{resourceGroup: team, networkSpec: {apiServerLB: {name: api}}}", "{}", "!names api in spec.networkSpec.apiServerLB.name"},
		"its own group":         {"AzureCluster", "{resourceGroup: '${CLUSTER_NAME}', networkSpec: {apiServerLB: {name: api}}}", "{}", "name:api"},
		"credentials outside":   {"VSphereCluster", "{identityRef: {kind: Secret, name: vcenter}}", "{}", "!names vcenter in spec.identityRef.name"},
		"an identity":           {"VSphereCluster", "{identityRef: {kind: VSphereClusterIdentity, name: vcenter}}", "{}", "name:vcenter"},
		"no kind":               {"OpenStackCluster", "{identityRef: {name: db}}" + secret, "{}", "identityRef:{name:db-"},
		"ROSA":                  {"ROSAControlPlane", "{rosaClusterName: '${CLUSTER_NAME}', rosaNetworkRef: {name: db}}" + secret, "{}", "rosaNetworkRef:{name:db-"},
		"assisted, addresses":   {"OpenshiftAssistedControlPlane", "{config: {ingressVIPs: [10.0.0.5]}}", "{}", "!has 10.0.0.5"},
		"assisted, API":         {"OpenshiftAssistedControlPlane", "{config: {apiVIPs: [10.0.0.5]}}", "{}", "!has 10.0.0.5"},
		"assisted, name":        {"OpenshiftAssistedControlPlane", "{config: {clusterName: shop}}", "{}", "!names shop"},
		"assisted, Secret":      {"OpenshiftAssistedControlPlane", "{config: {pullSecretRef: {name: db}}}" + secret, "{}", "pullSecretRef:{name:db-"},
		"assisted, manifests":   {"OpenshiftAssistedControlPlane", "{config: {manifestsConfigMapRefs: [{name: db}]}}\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: db}}", "{}", "Refs:[{name:db-"},
		"GKE":                   {"GCPManagedControlPlane", "{clusterName: shop}", "{}", "!names shop"},
		"K3s":                   {"KThreesControlPlane", "{kthreesConfigSpec: {serverConfig: {advertiseAddress: 10.0.0.5}}}", "{}", "!has 10.0.0.5"},
		"RKE2":                  {"RKE2ControlPlane", "{serverConfig: {externalDatastoreSecret: {name: db}}}" + secret, "{}", "!gives a drill the data"},
		"k0smotron":             {"K0smotronControlPlane", "{kineDataSourceURL: 'postgres://a:canary@db/k0s'}", "{}", "!gives a drill the data"},
		"Kamaji":                {"KamajiControlPlane", "{dataStoreName: default, dataStoreSchema: shop}", "{}", "!names shop in spec.dataStoreSchema"},
		"Kamaji with its store": {"KamajiControlPlane", "{dataStoreName: default}", "{}", "dataStoreName:default"},
	} {
		plan := v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "prod", Path: "capi"}}
		if err := yaml.UnmarshalStrict([]byte(test.drill), &plan.Drill); err != nil {
			t.Fatal(err)
		}
		for _, cluster := range []string{"${CLUSTER_NAME}", "prod"} {
			file := strings.ReplaceAll(oneCluster+providerObject(test.kind, test.spec), "${CLUSTER_NAME}", cluster)
			m, err := clusterOf(t, map[string]string{"capi/a.yaml": file}, plan, drillName)
			want, refused := strings.CutPrefix(test.want, "!")
			got := fmt.Sprint(err)
			if err == nil {
				got = written(t, m)
			}
			if refused != (err != nil) || !strings.Contains(got, want) || refused && strings.Contains(got, "canary") {
				t.Errorf("%s with %s: %s\nwant %s", name, cluster, got, test.want)
			}
		}
	}
}

func TestVersionsOfControlPlanes(t *testing.T) {
	for kind, test := range map[string][2]string{
		"AWSManagedControlPlane":        {"version: '1.34'", "v1.34.0"},
		"AzureManagedControlPlane":      {"version: v1.34.3", "v1.34.3"},
		"GCPManagedControlPlane":        {"controlPlaneVersion: 1.34.3", "v1.34.3"},
		"ROSAControlPlane":              {"version: 4.19.2", "v1.32.0"},
		"OpenshiftAssistedControlPlane": {"distributionVersion: 4.20.0-okd-scos.1", "v1.33.0"},
		"OtherControlPlane":             {"version: 4.19.2", ""},
		"KThreesControlPlane":           {"version: v1.34.3+k3s1", "v1.34.3+k3s1"},
		"RKE2ControlPlane":              {"version: v1.34.3+rke2r1", "v1.34.3+rke2r1"},
		"K0smotronControlPlane":         {"version: v1.34.3-k0s.0, storage: {etcd: {autoDeletePVCs: true}}", "v1.34.3+k0s.0"},
		"KamajiControlPlane":            {"version: 1.34.3", "v1.34.3"},
	} {
		file := oneCluster + "spec: {controlPlaneRef: {kind: " + kind + ", name: '${CLUSTER_NAME}'}}\n" + providerObject(kind, "{"+test[0]+"}")
		m, err := clusterOf(t, map[string]string{"capi/a.yaml": file}, v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "prod", Path: "capi"}}, drillName)
		if err != nil {
			t.Fatal(err)
		}
		if got := template.KubernetesVersion(m.Sources()); got != test[1] {
			t.Errorf("%s: %q, want %q", kind, got, test[1])
		}
	}
}
