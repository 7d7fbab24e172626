package lint_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

func objectsOf(t *testing.T, documents ...string) (out []manifests.Object) {
	t.Helper()
	for _, text := range documents {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), u); err != nil {
			t.Fatal(err)
		}
		out = append(out, manifests.Object{Unstructured: u, Origin: manifests.Origin{File: "a.yaml", Line: 1}})
	}
	return out
}

// wantOne checks that the rules have one finding that contains the text, or none if it is empty. The
// finding is written as "severity: message | why | fix".
func wantOne(t *testing.T, in lint.Input, want string, rules ...string) {
	t.Helper()
	report, err := lint.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, f := range report.Findings {
		if slices.Contains(rules, f.Rule) {
			got = append(got, fmt.Sprintf("%s: %s | %s | %s", f.Severity, f.Message, f.Why, f.Fix))
		}
	}
	if want == "" && len(got) > 0 || want != "" && (len(got) != 1 || !strings.Contains(got[0], want)) || strings.Contains(fmt.Sprint(got), canary) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRemovedSettings(t *testing.T) {
	gates := func(value string) lint.Setting {
		return lint.Setting{Component: "kubelet", Flag: "feature-gates", Value: value}
	}
	for name, c := range map[string]struct {
		release  string
		settings []lint.Setting
		want     string
	}{
		"removed gate": {"v1.36.3-vendor.2", []lint.Setting{gates("GracefulNodeShutdown=true, MemoryManager=true")},
			"error: feature gate MemoryManager of kubelet was removed in Kubernetes 1.36"},
		"with its component": {"1.36", []lint.Setting{gates("kube:MemoryManager=true")}, "error: "},
		"next release": {"1.35", []lint.Setting{gates("MemoryManager=true")},
			"note: feature gate MemoryManager of kubelet will be removed in Kubernetes 1.36"},
		"later release": {"1.34", []lint.Setting{gates("MemoryManager=true")}, ""},
		"locked": {"1.36", []lint.Setting{gates("SidecarContainers=false")},
			"error: feature gate SidecarContainers of kubelet was locked to true in Kubernetes 1.33"},
		"locked and removed": {"1.37", []lint.Setting{gates("SidecarContainers=false")}, "was removed in Kubernetes 1.37"},
		"locked to that":     {"1.34", []lint.Setting{gates("SidecarContainers=True")}, ""},
		"emulated": {"1.34", []lint.Setting{gates("SidecarContainers=false"), {Component: "kubelet", Flag: "emulated-version"}},
			""},
		"unknown gate": {"1.36", []lint.Setting{gates("OfAVendor=true")}, ""},
		"gate of kubeadm": {"1.36", []lint.Setting{{Component: "kubeadm", Flag: "feature-gates", Value: "EtcdLearnerMode=true"}},
			"error: "},
		"older workers": {"1.36", []lint.Setting{{Component: "kubelet", Flag: "pod-infra-container-image", Release: "v1.33.2"}},
			""},
		"caveat": {"1.36", []lint.Setting{{Component: "kubelet", Flag: "container_runtime", Caveat: "unused"}},
			"warning: flag --container-runtime of kubelet was removed in Kubernetes 1.27; unused"},
		"flag": {"1.33", []lint.Setting{{Component: "kube-apiserver", Flag: "cloud-provider", Value: canary}},
			"error: flag --cloud-provider of kube-apiserver was removed"},
		"flag of another": {"1.36", []lint.Setting{{Component: "kubelet", Flag: "cloud-provider", Value: "external"}}, ""},
		"value": {"1.36", []lint.Setting{{Component: "kubelet", Flag: "cloud-provider", Value: "aws"}},
			"error: flag --cloud-provider of kubelet was limited to the value external"},
		"variable": {"1.36", []lint.Setting{{Component: "kubelet", Flag: "cloud-provider", Value: "${CLOUD}"}}, ""},
		"admission plugin": {"1.36", []lint.Setting{
			{Component: "kube-apiserver", Flag: "enable-admission-plugins", Value: "NodeRestriction,PodSecurityPolicy"},
		}, "error: admission plugin PodSecurityPolicy"},
	} {
		t.Run(name, func(t *testing.T) {
			for i := range c.settings {
				c.settings[i].Object = object("controlplane.cluster.x-k8s.io/v1beta2", "KubeadmControlPlane", "fleet", "dev", nil)
			}
			wantOne(t, lint.Input{Release: c.release, Settings: c.settings}, c.want, "removed-setting")
		})
	}
}

func TestRemovedAPIsAndFields(t *testing.T) {
	const cidr = `{apiVersion: networking.k8s.io/v1beta1, kind: ServiceCIDR, metadata: {name: a}}`
	pods := func(replicas int, template string) string {
		return fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: a, namespace: default}, spec: {replicas: %d, template: {%s}}}`, replicas, template)
	}
	const git, seccomp = `spec: {volumes: [{name: a, gitRepo: {}}]}`, `metadata: {annotations: {container.seccomp.security.alpha.kubernetes.io/a: runtime/default}}`
	for name, c := range map[string]struct{ release, object, want string }{
		"API":                 {"1.37", cidr, "error: apiVersion networking.k8s.io/v1beta1 of ServiceCIDR.networking.k8s.io a was removed in Kubernetes 1.37"},
		"API of the next":     {"1.36", cidr, "note: "},
		"API of a later":      {"1.35", cidr, ""},
		"removed replacement": {"1.36", `{apiVersion: flowcontrol.apiserver.k8s.io/v1beta1, kind: FlowSchema, metadata: {name: a}}`, "Write it as flowcontrol.apiserver.k8s.io/v1."},
		"gitRepo locked":      {"1.36", pods(1, git), "error: volume type gitRepo of Deployment.apps default/a was disabled in Kubernetes 1.36"},
		"gitRepo with a gate": {"1.35", pods(1, git), "warning: "},
		"gitRepo of the next": {"1.32", pods(1, git), "note: "},
		"no replicas":         {"1.36", pods(0, git), "warning: "},
		"name of a volume":    {"1.36", pods(1, `spec: {volumes: [{name: rbd, csi: {driver: rbd.csi.ceph.com}}]}`), ""},
		"replaced type":       {"1.36", pods(1, `spec: {volumes: [{name: a, rbd: null, emptyDir: {}}]}`), ""},
		"PersistentVolume":    {"1.31", `{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {cephfs: {}}}`, "warning: volume type cephfs"},
		"StorageClass":        {"1.36", `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: a}, provisioner: kubernetes.io/rbd}`, "warning: volume type rbd"},
		"migrated to CSI":     {"1.36", `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: a}, provisioner: kubernetes.io/aws-ebs}`, ""},
		"annotation":          {"1.36", pods(1, seccomp+", spec: {}"), "note: annotation container.seccomp"},
		"with its field":      {"1.36", pods(1, seccomp+", spec: {securityContext: {seccompProfile: {type: RuntimeDefault}}}"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			wantOne(t, lint.Input{Release: c.release, Objects: objectsOf(t, c.object)}, c.want, "removed-api", "deprecated-api", "removed-field")
		})
	}
}

func TestKindsOfEachRelease(t *testing.T) {
	for _, c := range []struct{ release, apiVersion, kind, want string }{
		{"1.37", "certificates.k8s.io/v1", "ClusterTrustBundle", ""},
		{"1.37", "lifecycle.k8s.io/v1alpha1", "EvictionRequest", ""},
		{"1.36", "certificates.k8s.io/v1", "ClusterTrustBundle", "error: "},
		{"1.37", "certificates.k8s.io/v2", "ClusterTrustBundle", "error: "},
	} {
		objects := objectsOf(t, fmt.Sprintf(`{apiVersion: %s, kind: %s, metadata: {name: a}}`, c.apiVersion, c.kind))
		wantOne(t, lint.Input{Release: c.release, Objects: objects}, c.want, "version-not-served", "missing-definition")
	}
}

func TestVersionsOfOperators(t *testing.T) {
	const (
		secret = `{apiVersion: external-secrets.io/v1beta1, kind: ExternalSecret, metadata: {name: a, namespace: default}}`
		crd    = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: externalsecrets.external-secrets.io},
  spec: {group: external-secrets.io, scope: Namespaced, names: {kind: ExternalSecret}, versions: [{name: v1beta1, served: true}]}}`
	)
	for name, c := range map[string]struct {
		objects []string
		want    string
	}{
		"the CRD decides": {[]string{secret, crd}, ""},
		"no CRD":          {[]string{secret}, "warning: version external-secrets.io/v1beta1 of"},
	} {
		t.Run(name, func(t *testing.T) {
			in := lint.Input{Objects: objectsOf(t, c.objects...), Now: time.Date(2026, 12, 26, 0, 0, 0, 0, time.UTC)}
			wantOne(t, in, c.want, "version-not-served", "retired-operator-api")
		})
	}
}

func TestRefusedDefinitionStopsFlux(t *testing.T) {
	in := rendered(t, filepath.Join(corpus, "gateway-api-older-crd", "repo"), lint.Input{})
	wantOne(t, in, "warning: ", "refused-definition")

	owner := manifests.ID{Group: "kustomize.toolkit.fluxcd.io", Kind: "Kustomization", Namespace: "default", Name: "crds"}
	in.Units, in.KnownKinds = []manifests.Unit{{Name: in.Objects[0].Origin.Unit, Definition: owner}}, map[schema.GroupKind]bool{owner.GroupKind(): true}
	wantOne(t, in, "error: ", "refused-definition")
}

func TestPolicyOfGatewayAPI(t *testing.T) {
	in := rendered(t, casetest.Dir(t, "testdata/gateway-api-policy.txtar"), lint.Input{})
	wantOne(t, in, `bundle version "v1.4.1"`, "refused-definition")
}
