package template_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/providers/capi/template"
)

// withSpec returns an object with the name dev.
func withSpec(t *testing.T, kind, spec string) template.Source {
	t.Helper()
	group, u := "cluster.x-k8s.io", &unstructured.Unstructured{}
	if strings.HasPrefix(kind, "KubeadmControlPlane") {
		group = "controlplane." + group
	}
	if err := yaml.Unmarshal(fmt.Appendf(nil, `{apiVersion: %s/v1beta2, kind: %s, metadata: {name: dev, namespace: fleet}, spec: {%s}}`, group, kind, spec), u); err != nil {
		t.Fatal(err)
	}
	return template.Source{Object: u, From: "a.yaml:1"}
}

const kubeadmRef = `controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: dev}`

func TestSettings(t *testing.T) {
	const (
		join    = `joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: a, value: b}]}}`
		api     = `clusterConfiguration: {apiServer: {extraArgs: {a: b}}}`
		apiPath = `/spec/template/spec/kubeadmConfigSpec/clusterConfiguration/apiServer/extraArgs`
		add     = `{op: add, path: ` + apiPath + `/-, value: {name: c, value: d}}`
	)
	plain := func(config string, more ...template.Source) []template.Source {
		return append(more, withSpec(t, "Cluster", kubeadmRef), withSpec(t, "KubeadmControlPlane", `version: v1.36.3, kubeadmConfigSpec: {`+config+`}`))
	}
	config := withSpec(t, "KubeadmConfigTemplate", `template: {spec: {`+join+`, `+api+`}}`)
	workers := func(replicas int, version string) template.Source {
		return withSpec(t, "MachineDeployment", fmt.Sprintf(`replicas: %d, template: {spec: {version: %s, bootstrap: {configRef: {kind: KubeadmConfigTemplate, name: dev}}}}`, replicas, version))
	}
	class := func(topology, condition, patch string) []template.Source {
		return []template.Source{
			withSpec(t, "Cluster", `topology: {classRef: {name: dev}, version: v1.36.3`+topology+`}`), config,
			withSpec(t, "KubeadmControlPlaneTemplate", `template: {spec: {kubeadmConfigSpec: {`+api+`}}}`),
			withSpec(t, "ClusterClass", `controlPlane: {templateRef: {kind: KubeadmControlPlaneTemplate, name: dev}},
  workers: {machineDeployments: [{class: w, bootstrap: {templateRef: {kind: KubeadmConfigTemplate, name: dev}}}]},
  patches: [{enabledIf: "`+condition+`", definitions: [{selector: {kind: KubeadmControlPlaneTemplate, matchResources: {controlPlane: true}}, jsonPatches: [`+patch+`]}]}]`),
		}
	}
	for name, c := range map[string]struct {
		sources []template.Source
		want    []string // a question mark stands for a caveat
	}{
		"map and gates":     {plain(`clusterConfiguration: {scheduler: {extraArgs: {a: b}}, featureGates: {G: true}}`), []string{"kube-scheduler a=b", "kubeadm feature-gates=G=true"}},
		"no machine joins":  {plain(join), []string{"kubelet a=b?"}},
		"workers":           {plain("", config, workers(2, "v1.36.1")), []string{"kubelet a=b"}},
		"older workers":     {plain("", config, workers(2, "v1.34.1")), []string{"kubelet a=b v1.34.1"}},
		"no workers":        {plain("", config, workers(0, "v1.36.1")), []string{"kubelet a=b?"}},
		"unused template":   {plain("", config), nil},
		"patch of kubeadm":  {plain(`initConfiguration: {patches: {directory: /p/}}, files: [{path: /p/kubeletconfiguration0+strategic.json, content: '{"featureGates": {"G": false, "H": null}}'}]`), []string{"kubelet feature-gates=G=false"}},
		"unused file":       {plain(`files: [{path: /k.yaml, content: "{kind: KubeletConfiguration, featureGates: {G: true}}"}]`), []string{"kubelet feature-gates=G=true?"}},
		"another file":      {plain(`files: [{path: /k.yaml, content: "{featureGates: {G: true}}"}]`), nil},
		"class":             {class(`, workers: {machineDeployments: [{class: w}]}`, "", add), []string{"kube-apiserver a=b", "kubelet a=b", "kube-apiserver c=d"}},
		"conditional patch": {class("", "{{ .on }}", add), []string{"kube-apiserver a=b", "kube-apiserver c=d?"}},
		"patch by version":  {class("", "{{ semverCompare `<1.33` .builtin.controlPlane.version }}", add), []string{"kube-apiserver a=b"}},
		"replacing patch":   {class("", "", `{op: replace, path: `+apiPath+`/a, value: e}`), []string{"kube-apiserver a=b?", "kube-apiserver a=e"}},
	} {
		var got []string
		for _, s := range template.Settings(c.sources) {
			line := strings.TrimSpace(fmt.Sprintf("%s %s=%s %s", s.Component, s.Flag, s.Value, s.Version))
			if s.Caveat != "" {
				line += "?"
			}
			got = append(got, line)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}
