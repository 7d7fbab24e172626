package workload_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// TestTemplates identifies the templates by their ServiceAccounts.
func TestTemplates(t *testing.T) {
	for _, test := range []struct{ kind, fields, want string }{
		{"v1 Pod", "spec: {serviceAccountName: a}", "a"},
		{"v1 PodTemplate", "template: {spec: {serviceAccountName: a}}", "a"},
		{"v1 ReplicationController", "spec: {template: {spec: {serviceAccountName: a}}}", "a"},
		{"apps/v1 Deployment", "spec: {template: {spec: {serviceAccountName: a}}}", "a"},
		{"batch/v1 CronJob", "spec: {jobTemplate: {spec: {template: {spec: {serviceAccountName: a}}}}}", "a"},
		{"argoproj.io/v1alpha1 Rollout", "spec: {template: {spec: {serviceAccountName: a}}}", "a"},
		{"argoproj.io/v1alpha1 Rollout", "spec: {workloadRef: {apiVersion: apps/v1, kind: Deployment, name: web}}", ""},
		{"apps.kruise.io/v1alpha1 CloneSet", "spec: {template: {spec: {serviceAccountName: a}}}", "a"},
		{"serving.knative.dev/v1 Service", "spec: {template: {spec: {serviceAccountName: a, containers: [{image: x}]}}}", "a"},
		{"keda.sh/v1alpha1 ScaledJob", "spec: {jobTargetRef: {template: {spec: {serviceAccountName: a}}}}", "a"},
		{"batch.volcano.sh/v1alpha1 Job", "spec: {tasks: [{template: {spec: {serviceAccountName: b}}}, {template: {spec: {serviceAccountName: a}}}]}", "b a"},
		{"kubeflow.org/v1 PyTorchJob", "spec: {pytorchReplicaSpecs: {Worker: {template: {spec: {serviceAccountName: w}}}, Master: {template: {spec: {serviceAccountName: m}}}}}", "m w"},
		{"sparkoperator.k8s.io/v1beta2 SparkApplication", "spec: {driver: {cores: 1}, executor: {template: {spec: {serviceAccountName: e}}}}", "e"},

		{"example.com/v1 Server", "spec: {template: {spec: {serviceAccountName: a, containers: [{name: c, image: x}]}}}", "a"},
		{"example.com/v1 Server", "spec: {template: {spec: {serviceAccountName: a, containers: [{name: c, image: x}, {name: d}]}}}", ""},
		{"example.com/v1 Server", "spec: {template: {spec: {serviceAccountName: a, containers: []}}}", ""},
		{"bitnami.com/v1alpha1 SealedSecret", "spec: {template: {metadata: {name: a}}}", ""},
		{"v1 ConfigMap", "data: {a: b}", ""},

		{"apps/v1 Deployment", "spec: web", ""},
		{"apps/v1 Deployment", "spec: {template: [1]}", ""},
		{"batch.volcano.sh/v1alpha1 Job", "spec: {tasks: 1}", ""},
		{"batch.volcano.sh/v1alpha1 Job", "spec: {tasks: [1, null, {template: null}]}", ""},
		{"example.com/v1 Server", "spec: {template: {spec: {containers: [1, {name: null}]}}}", ""},
		{"a/b/c Server", "spec: null", ""},
	} {
		t.Run(test.kind+" "+test.fields, func(t *testing.T) {
			apiVersion, kind, _ := strings.Cut(test.kind, " ")
			u := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte("apiVersion: "+apiVersion+"\nkind: "+kind+"\n"+test.fields), &u.Object); err != nil {
				t.Fatal(err)
			}
			var accounts []string
			for _, template := range workload.Templates(u) {
				account, _, _ := unstructured.NestedString(template, "spec", "serviceAccountName")
				accounts = append(accounts, account)
			}
			if got := strings.Join(accounts, " "); got != test.want {
				t.Errorf("found %q, want %q", got, test.want)
			}
		})
	}
}

// Drills set spec.replicas of the kinds with a path to 0, so others must not have one.
func TestPath(t *testing.T) {
	for gk, want := range map[schema.GroupKind]string{
		{Kind: "Pod"}:                                   "",
		{Group: "batch", Kind: "CronJob"}:               "spec.jobTemplate.spec.template",
		{Group: "argoproj.io", Kind: "Rollout"}:         "spec.template",
		{Kind: "PodTemplate"}:                           "none",
		{Group: "serving.knative.dev", Kind: "Service"}: "none",
		{Group: "batch.volcano.sh", Kind: "Job"}:        "none",
	} {
		path, ok := workload.Path(gk)
		if got := strings.Join(path, "."); ok != (want != "none") || ok && got != want {
			t.Errorf("%s: %q, %t, want %s", gk, got, ok, want)
		}
	}
}
