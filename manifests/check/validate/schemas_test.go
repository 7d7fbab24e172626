package validate_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

const canary = "canary-4711"

// TestCheck checks that invalid objects are found with file and line, and that valid objects
// are accepted.
func TestCheck(t *testing.T) {
	const deployment = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {selector: {}, template: {spec: {containers: [{name: c, image: x, %s}]}}}}"
	container := func(more string) string { return strings.Replace(deployment, "%s", more, 1) }
	for name, c := range map[string]struct{ object, release, says string }{
		"a number as data":             {object: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {PORT: 8080}}", says: "data.PORT: expected string: put the value in quotes"},
		"a number in the environment":  {object: container("env: [{name: PORT, value: 8080}]"), says: "value: expected string"},
		"a field that does not exist":  {object: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {replcas: 1}}", says: "spec.replcas: unknown field"},
		"text for a number":            {object: "{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: '80'}]}}", says: "port: expected numeric"},
		"a secret that is a number":    {object: "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {pin: 4711}}", says: "stringData.pin: expected string"},
		"a secret that is not encoded": {object: "{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {token: " + canary + "}}", says: "data.token: not base64"},
		"a later release":              {object: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {replcas: 1}}", release: "v1.99.0"},
		"an earlier release":           {object: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {replcas: 1}}", release: "v1.30.0"},
		"a type of any release":        {object: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {PORT: 8080}}", release: "v1.99.0", says: "data.PORT"},
		"an unknown release":           {object: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {replcas: 1}}", release: "none"},
		"the same release":             {object: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {replcas: 1}}", release: "v1.36.9", says: "replcas"},
		"the oldest release":           {object: container("imag: x"), release: "v1.33.4", says: "imag: unknown field"},
		"a field that came later":      {object: container("restartPolicyRules: []"), release: "v1.33.4", says: "restartPolicyRules: unknown field in Kubernetes v1.33.4; 1.37 accepts it"},
		"a new field":                  {object: container("volumeMounts: [{name: a, mountPath: /a, bindMountOptions: [noexec]}]"), release: "v1.37.3"},
		"a new field too early":        {object: container("volumeMounts: [{name: a, mountPath: /a, bindMountOptions: [noexec]}]"), says: "bindMountOptions: unknown field"},
		"a field that is gone":         {object: "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {workloadRef: {name: a}}}", release: "v1.37.3", says: "1.35 accepts it"},
		"below a field that is gone":   {object: "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {workloadRef: {nam: a}}}", release: "v1.35.1", says: "workloadRef.nam: unknown field"},
		"a new kind":                   {object: "{apiVersion: certificates.k8s.io/v1, kind: ClusterTrustBundle, metadata: {name: a}, spec: {trustBundl: a}}", release: "v1.37.3", says: "spec.trustBundl: unknown field"},
		"twice in a list":              {object: container("env: [{name: A, value: one}, {name: A, value: two}]")},
		"numbers for quantities":       {object: container("resources: {limits: {cpu: 1, memory: 1Gi}}, ports: [{containerPort: 80}]")},
		"nulls and exported fields":    {object: "{apiVersion: v1, kind: Service, metadata: {name: a, creationTimestamp: null, labels: null}, spec: {ports: [{port: 80, targetPort: http}]}, status: {loadBalancer: {}, old: 1}}"},
		"a kind of the user":           {object: "{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}, spec: {replcas: 1}}"},
		"a removed version":            {object: "{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: a}, spec: {minAvailable: 1}}"},
		"a definition":                 {object: "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: a}, spec: {group: a}}"},
		"encrypted":                    {object: "{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {a: 'ENC[AES256_GCM,data:x]'}, sops: {mac: x}}"},
	} {
		t.Run(name, func(t *testing.T) {
			u := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte(c.object), &u.Object); err != nil {
				t.Fatal(err)
			}
			if c.release == "" {
				c.release = "v" + builtin.Release + ".0"
			}
			faults := validate.Schemas([]manifests.Object{{Unstructured: u, Origin: manifests.Origin{File: "a.yaml", Line: 3}}}, c.release)
			text := ""
			for _, f := range faults {
				text += f.Error()
			}
			if (text == "") != (c.says == "") || !strings.Contains(text, c.says) || text != "" && !strings.Contains(text, "a.yaml:3") {
				t.Errorf("%q, want it to say %q", text, c.says)
			}
			if strings.Contains(text, canary) || strings.Contains(text, "4711") {
				t.Errorf("a value is quoted: %s", text)
			}
		})
	}
}

// TestOwnKinds checks objects whose kind is defined in the manifests.
func TestOwnKinds(t *testing.T) {
	const definition = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.example.com}, spec: {group: example.com, names: {kind: Widget}, versions: [
{name: v1, served: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {
  size: {type: integer}, port: {x-kubernetes-int-or-string: true}, color: {type: string, nullable: true}, free: {type: object, x-kubernetes-preserve-unknown-fields: true}, labels: {type: object, additionalProperties: {type: string}}}}}}}},
{name: v1alpha1, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`
	for spec, says := range map[string]string{
		"v1, spec: {size: 3, port: http, color: null, free: {a: [1]}, labels: {a: b}}, status: {any: thing}": "",
		"v1, spec: {port: 80}":                "",
		"v1, spec: {size: big}":               "spec.size: expected numeric",
		"v1, spec: {sise: 3}":                 "spec.sise: unknown field",
		"v1, spec: {labels: {a: 1}}":          "spec.labels.a: expected string: put the value in quotes",
		"v1alpha1, spec: {whatever: {is: 1}}": "",
		"v2, spec: {size: big}":               "", // this version is not served, which another check reports
	} {
		var objects []manifests.Object
		for _, text := range []string{definition, "{kind: Widget, metadata: {name: a, annotations: {x: z}, creationTimestamp: null}, apiVersion: example.com/" + spec + "}"} {
			u := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte(text), &u.Object); err != nil {
				t.Fatal(err)
			}
			objects = append(objects, manifests.Object{Unstructured: u, Origin: manifests.Origin{File: "a.yaml", Line: len(objects) + 1}})
		}
		faults := validate.Schemas(objects, "")
		if len(faults) > 1 || (len(faults) == 0) != (says == "") || len(faults) == 1 && !strings.Contains(faults[0].Error(), says) {
			t.Errorf("%s: %v, want %q", spec, faults, says)
		}
	}
}

// Refloat applies on the server side, which refuses an unknown field on every release.
func TestUnknownFieldsAreDroppedOnEarlierReleases(t *testing.T) {
	for release, want := range map[string]int{"v1.30.0": 1, "v1.99.0": 0, "": 0} {
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "enabled": true}}
		all := func(manifests.Object) bool { return true }
		if got := validate.DropUnknownFields([]manifests.Object{{Unstructured: u}}, release, all); len(got) != want {
			t.Errorf("%q: %v", release, got)
		}
	}
}
