package lint_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

func TestRules(t *testing.T) {
	file, err := os.ReadFile("rules.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var rules []lint.Rule
	if err := yaml.UnmarshalStrict(file, &rules); err != nil {
		t.Fatal(err)
	}
	for i, r := range rules {
		if i > 0 && rules[i-1].ID >= r.ID {
			t.Errorf("%s comes after %s", r.ID, rules[i-1].ID)
		}
		if _, err := manifests.ParseSeverity(string(r.Severity)); err != nil || r.Title == "" || r.Why == "" || r.Fix == "" {
			t.Errorf("incomplete: %+v", r)
		}
		if (r.Severity == lint.Error) != (r.Basis != "") {
			t.Errorf("%s: exactly the errors must say why they are certain", r.ID)
		}
		if !slices.Contains([]lint.Step{"", lint.Apply, lint.Start}, r.FailsAt) {
			t.Errorf("%s fails at %q", r.ID, r.FailsAt)
		}
	}
}

func parsed(t *testing.T, documents ...string) (objects []manifests.Object) {
	t.Helper()
	for _, document := range documents {
		encoded, err := yaml.YAMLToJSON([]byte(document))
		u := &unstructured.Unstructured{}
		if err == nil {
			err = u.UnmarshalJSON(encoded)
		}
		if err != nil {
			t.Fatal(err)
		}
		objects = append(objects, manifests.Object{Unstructured: u, Origin: manifests.Origin{File: "all.yaml", Line: 1}})
	}
	return objects
}

const (
	podWithSecret = `{containers: [{name: main, image: "web:1", envFrom: [{secretRef: {name: login}}]}]}`
	deployment    = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: default},
  spec: {replicas: 1, template: {spec: ` + podWithSecret + `}}}`
	cronJob = `{apiVersion: batch/v1, kind: CronJob, metadata: {name: web, namespace: default},
  spec: {suspend: false, jobTemplate: {spec: {template: {spec: ` + podWithSecret + `}}}}}`
	homeless = `{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}}`
)

func TestPodsThatDoNotRunCauseNoError(t *testing.T) {
	for document, want := range map[string]string{
		deployment: "error missing-secret Deployment.apps default/web",
		cronJob:    "error missing-secret CronJob.batch default/web",
		strings.Replace(deployment, "replicas: 1", "replicas: 0", 1): "warning missing-secret Deployment.apps default/web",
		strings.Replace(cronJob, "false", "true", 1):                 "warning missing-secret CronJob.batch default/web",
	} {
		same(t, ids(t, lint.Input{Objects: parsed(t, document)}), want)
	}
}

func TestAPolicyMayMakeAPodAcceptable(t *testing.T) {
	const (
		quota  = `{apiVersion: v1, kind: ResourceQuota, metadata: {name: all, namespace: default}, spec: {hard: {requests.cpu: "4"}}}`
		pod    = `{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: default}, spec: {containers: [{name: main, image: web}]}}`
		policy = `{apiVersion: kyverno.io/v1, kind: ClusterPolicy, metadata: {name: requests}, 
  spec: {rules: [{match: {resources: {kinds: [Pod]}}, mutate: {targets: []}}]}}`
	)
	for document, want := range map[string]string{
		policy: "warning quota-needs-resources Pod default/web",
		strings.Replace(policy, "mutate", "validate", 1):                                                        "error quota-needs-resources Pod default/web",
		strings.Replace(policy, "[Pod]", "[Ingress]", 1):                                                        "error quota-needs-resources Pod default/web",
		strings.Replace(policy, "ClusterPolicy, metadata: {", "Policy, metadata: {namespace: kube-system, ", 1): "error quota-needs-resources Pod default/web",
	} {
		if got := ids(t, lint.Input{Objects: parsed(t, quota, pod, document)}); !slices.Contains(got, want) {
			t.Errorf("got %q, want %s", got, want)
		}
	}
}

func TestAnAssumedReleaseCausesNoError(t *testing.T) {
	objects := parsed(t, `{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: default},
  spec: {containers: [{name: main, image: web}], volumes: [{name: site, gitRepo: {repository: "https://git.example.com/site"}}]}}`)
	same(t, ids(t, lint.Input{Objects: objects}), "warning removed-field Pod default/web")
	same(t, ids(t, lint.Input{Objects: objects, Release: "1.36"}), "error removed-field Pod default/web")
	same(t, ids(t, lint.Input{Objects: objects, Planned: true}), "error removed-field Pod default/web")
}

func TestDisproved(t *testing.T) {
	claims := func(in lint.Input, simulated bool) []string {
		report, err := lint.Run(in)
		if err != nil || !report.Worst(lint.Error) {
			t.Fatal(report, err)
		}
		return report.Disproved(simulated)
	}
	optional := manifests.Optional(parsed(t, homeless), []manifests.Pattern{{}})
	for name, c := range map[string]struct {
		objects         []manifests.Object
		real, simulated int
	}{
		"a Deployment has started":            {parsed(t, deployment), 1, 0},
		"an object was accepted":              {parsed(t, homeless), 1, 1},
		"a DaemonSet may have no node":        {parsed(t, strings.Replace(deployment, "Deployment", "DaemonSet", 1)), 0, 0},
		"a CronJob has not run":               {parsed(t, cronJob), 0, 0},
		"an optional object may have failed":  {optional, 0, 0},
		"the garbage collector may act later": {parsed(t, strings.Replace(homeless, "shop", "default, ownerReferences: [{uid: a}]", 1)), 0, 0},
	} {
		in := lint.Input{Objects: c.objects}
		if len(claims(in, false)) != c.real || len(claims(in, true)) != c.simulated {
			t.Errorf("%s: a real cluster disproves %q, and a simulated one %q", name, claims(in, false), claims(in, true))
		}
	}

	first := claims(lint.Input{Objects: parsed(t, deployment)}, false)
	other := strings.Replace(homeless, "shop", "default", 1)
	same(t, claims(lint.Input{Objects: parsed(t, other, deployment)}, false), first...)
	for change, in := range map[string]lint.Input{
		"image":   {Objects: parsed(t, strings.Replace(deployment, "web:1", "web:2", 1))},
		"program": {Objects: parsed(t, deployment, `{apiVersion: v1, kind: Pod, metadata: {name: maker, namespace: kube-system}}`)},
		"release": {Objects: parsed(t, deployment), Release: "1.35"},
		"plan":    {Objects: parsed(t, deployment), Restored: true},
	} {
		if slices.Equal(claims(in, false), first) {
			t.Errorf("the claim is the same with another %s", change)
		}
	}
}
