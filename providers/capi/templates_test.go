package capi_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/envsubst"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/providers/capi"
)

// refused are the published templates that cannot be drilled, each with the reason.
var refused = map[string]string{
	"aws-cluster-template-flatcar.yaml":                  "AWSCluster prod-drill-1a2b3c: names aws-s3-bucket-name in spec.s3Bucket.name",
	"proxmox-cluster-template-cilium-load-balancer.yaml": "spec.addresses has 10.20.0.60-10.20.0.69, an address of the live cluster",
	"proxmox-cluster-template-cilium.yaml":               virtualIP,
	"proxmox-cluster-template-dual-stack.yaml":           virtualIP,
	"proxmox-cluster-template-external-creds.yaml":       virtualIP,
	"proxmox-cluster-template-flatcar.yaml":              virtualIP,
	"proxmox-cluster-template-multiple-vlans.yaml":       "GlobalInClusterIPPool shared-inclusterippool-68850ee5: spec.addresses has 10.20.0.60-10.20.0.69",
	"proxmox-cluster-template-proxmox-labels.yaml":       virtualIP,
	"proxmox-cluster-template.yaml":                      virtualIP,
	"vsphere-cluster-template-node-ipam.yaml":            virtualIP,
	"vsphere-cluster-template-topology-supervisor.yaml":  "spec.topology.variables[kubeVipPodManifest] (kube-vip) has 10.20.0.50",
	"vsphere-cluster-template-topology.yaml":             "spec.topology.variables[kubeVipPodManifest] (kube-vip) has 10.20.0.50",
	"vsphere-cluster-template.yaml":                      virtualIP,
	"vip":                                                "spec.kubeadmConfigSpec.files[0].content (kube-vip) has 10.20.0.50",
	"nsobj":                                              "Namespace fleet: does not belong in the cluster path",
}

const virtualIP = "spec.controlPlaneEndpoint.host has 10.20.0.50, an address of the live cluster"

const drill = "prod-drill-1a2b3c"

// TestTemplates checks the result of a drill for each published template. Templates are used with
// names filled in and with ${CLUSTER_NAME}. Both must give the same result. A drill must not use
// any name of the live cluster.
func TestTemplates(t *testing.T) {
	cases := os.Getenv("CASES")
	if cases == "" {
		cases = "../../../shared/cases"
	}
	files, err := filepath.Glob(filepath.Join(cases, "providers", "templates", "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Skipf("%s has no templates", cases)
	}
	shapes, err := filepath.Glob(filepath.Join(cases, "providers", "shapes", "*", "capi", "cluster.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range append(files, shapes...) {
		name := filepath.Base(file)
		if strings.Contains(file, "shapes") {
			name = filepath.Base(filepath.Dir(filepath.Dir(file)))
		}
		for _, written := range []string{"prod", drill} {
			t.Run(name+" "+written, func(t *testing.T) {
				m, err := capi.Parse(generated(t, file, written), written, "fleet")
				if _, literal := errors.AsType[*capi.NameError](err); literal && written == drill {
					return
				}
				var renamed *capi.Manifests
				if err == nil {
					renamed = m.Rename(drill)
					err = errors.Join(renamed.OwnNames(), renamed.Isolated(""))
				}
				if want := refused[name]; want == "" && err != nil || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
					t.Errorf("got %v, want %q", err, want)
				}
				if err != nil {
					return
				}
				for _, src := range renamed.Sources() {
					live(t, src.Object.GetKind(), src.Object.Object)
				}
			})
		}
	}
}

// live reports every name of the live cluster in a value. Labels remain, because add-ons select
// clusters by them, and so do names of parts within a ClusterClass.
func live(t *testing.T, path string, in any) {
	switch v := in.(type) {
	case map[string]any:
		for key, each := range v {
			if key != "labels" && key != "matchLabels" && key != "class" && key != "machineDeploymentClass" {
				live(t, path+"."+key, each)
			}
		}
	case []any:
		for _, each := range v {
			live(t, path, each)
		}
	case string:
		if v == "prod" || strings.HasPrefix(v, "prod-") && !strings.HasPrefix(v, drill) {
			t.Errorf("%s is %s", path, v)
		}
	}
}

// odd matches unusual forms of variables that clusterctl accepts.
var odd = regexp.MustCompile(`\$\{ *([A-Z_]+) *(="")?\}`)

// generated returns the manifests that clusterctl generates from a template. A ClusterClass gets a
// Cluster.
func generated(t *testing.T, file, name string) []capi.Source {
	t.Helper()
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	raw = odd.ReplaceAll(raw, []byte("${$1}"))
	text, err := envsubst.Eval(string(raw), func(variable string) (string, bool) {
		for suffix, value := range map[string]string{
			"CLUSTER_NAME": name, "NAMESPACE": "fleet", "_COUNT": "1", "_PORT": "6443", "_PREFIX": "24", "_IP": "10.20.0.50", "_RANGES": "[10.20.0.60-10.20.0.69]",
			"_RANGE": "10.20.0.60", "DNS_SERVERS": "[10.20.0.1]", "KUBERNETES_VERSION": "v1.36.3",
		} {
			if strings.HasSuffix(variable, suffix) {
				return value, true
			}
		}
		plain := strings.Contains(string(raw), "${"+variable+"}") // otherwise it has a default
		return strings.ReplaceAll(strings.ToLower(variable), "_", "-"), plain
	})
	if err != nil {
		t.Fatal(err)
	}
	var out []capi.Source
	cluster := false
	for i, document := range regexp.MustCompile(`(?m)^---.*$`).Split(text, -1) {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(document), &u.Object); err != nil {
			t.Fatalf("%v in\n%s", err, document)
		}
		if len(u.Object) == 0 {
			continue
		}
		cluster = cluster || u.GetKind() == "Cluster"
		u.SetNamespace("")
		out = append(out, capi.Source{Object: u, From: fmt.Sprintf("%s:%d", filepath.Base(file), i+1)})
	}
	if !cluster {
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster"}}
		u.SetName(name)
		out = append(out, capi.Source{Object: u, From: "cluster.yaml:1"})
	}
	return out
}
