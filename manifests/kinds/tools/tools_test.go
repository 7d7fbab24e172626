package tools

import (
	"strings"
	"testing"
)

func TestOf(t *testing.T) {
	if _, err := all(); err != nil {
		t.Fatal(err)
	}
	for file, want := range map[[2]string]string{
		{"a/helmfile.yaml.gotmpl", "releases:\n- chart: a/b"}:         "Helmfile",
		{"helmfile.d/10-base.yaml", "helmfiles:\n  - a.yaml"}:         "Helmfile",
		{"helmfile.yaml", "releases: []"}:                             "",
		{"a/fleet.yaml", "helm: {}"}:                                  "Rancher Fleet",
		{"a/fleet.yaml", "apiVersion: agones.dev/v1\nkind: Fleet"}:    "",
		{"deployment.yaml", "deployments:\n- path: a"}:                "Kluctl",
		{"deployment.yaml", "kind: Deployment"}:                       "",
		{"a.yaml", "image: #@ data.values.image"}:                     "ytt",
		{"a.yaml", "# mail to #@admin"}:                               "",
		{"main.tf", `resource "helm_release" "a" {}`}:                 "Terraform",
		{"main.tf", `# resource "helm_release" "a" {}`}:               "",
		{"main.tf", `resource "aws_eks_cluster" "a" {}`}:              "",
		{"index.ts", `import * as k8s from "@pulumi/kubernetes"`}:     "Pulumi",
		{"dashboard.jsonnet", "local grafana = import 'g.libsonnet'"}: "",
		{"app.jsonnet", "{apiVersion: 'v1'}"}:                         "Jsonnet",
	} {
		got := ""
		if tool := Of(file[0], func() []byte { return []byte(file[1]) }); tool != nil {
			got = tool.Name
		}
		if got != want {
			t.Errorf("%q is for %q, want %q", file, got, want)
		}
	}
}

func TestNamespacesOfTerraform(t *testing.T) {
	release := func(namespace string) string {
		return "resource \"helm_release\" \"cni\" {\n  name = \"cni\"\n  namespace = " + namespace + "\n}\n"
	}
	for content, want := range map[string]string{
		release(`"kube-system"`):      "default cni kube-system",
		release(`var.namespace`):      "",
		release(`"team-${var.name}"`): "",
		release(`"kube-system"`) + `resource "kubectl_manifest" "more" {}`: "",
	} {
		tool := Of("main.tf", func() []byte { return []byte(content) })
		if got := strings.Join(tool.Namespaces([]byte(content)), " "); got != want {
			t.Errorf("%s: got %q, want %q", content, got, want)
		}
	}
}
