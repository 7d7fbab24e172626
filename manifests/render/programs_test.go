package render

import "testing"

// For the directory of another tool, the error explains what to add.
func TestDirectoriesOfOtherTools(t *testing.T) {
	for want, f := range map[string]files{
		"helmfile.yaml: is for Helmfile, which Refloat does not run, and the repository contains no manifests: commit its output": {
			"helmfile.yaml": "releases: [{name: redis, chart: bitnami/redis}]\n", "values/redis.yaml": "a: b\n"},
		"fleet.yaml: is for Rancher Fleet":             {"fleet.yaml": "helm: {chart: nginx}\n"},
		"environments/default/spec.json: is for Tanka": {"environments/default/main.jsonnet": "{}", "environments/default/spec.json": `{"apiVersion": "tanka.dev/v1alpha1", "kind": "Environment", "metadata": {"name": "default"}}`},
		"cdk8s.yaml: is for cdk8s":                     {"cdk8s.yaml": "language: go\n", "main.go": "package main\n"},
		"contains no Kubernetes objects":               {"infra/main.tf": "", ".github/x.cue": ""},
	} {
		renderFails(t, f, Options{}, want)
	}
}
