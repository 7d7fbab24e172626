package validate_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// parsed reads objects with one object per line.
func parsed(t *testing.T, lines string) []manifests.Object {
	t.Helper()
	var all []manifests.Object
	for i, line := range strings.Split(strings.TrimSpace(lines), "\n") {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(line), &u.Object); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		all = append(all, manifests.Object{Unstructured: u, Origin: manifests.Origin{File: "state.yaml", Line: i + 1}})
	}
	return all
}

func webWith(spec string) string {
	return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, spec: {` + spec +
		`selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}}}`
}

func TestOffline(t *testing.T) {
	const widgets = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.example.org}, ` +
		`spec: {group: example.org, scope: Cluster, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, ` +
		`schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer, maximum: 3}}}}}]}}` + "\n"
	const widget = `{apiVersion: example.org/v1, kind: Widget, metadata: {name: w}, size: 4}`
	const webhook = `{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: w}, webhooks: [{name: w.example.org, ` +
		`sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://example.org"}, ` +
		`rules: [{operations: [CREATE], apiGroups: [example.org], apiVersions: [v1], resources: [widgets]}]}]}` + "\n"
	// The gate RelaxedServiceNameValidation is on by default from 1.36.
	const digitFirst = `{apiVersion: v1, kind: Service, metadata: {name: 1st, namespace: shop}, spec: {ports: [{port: 80}]}}`
	// StrictIPCIDRValidation is on by default from 1.36.
	const hostBits = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a, namespace: shop}, ` +
		`spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 192.168.7.5/24}}]}]}}`
	const toZero = `{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a, namespace: shop}, spec: {minReplicas: 0, maxReplicas: 2, ` +
		`scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, ` +
		`metrics: [{type: External, external: {metric: {name: queue}, target: {type: Value, value: "1"}}}]}}`
	restarting := strings.Replace(webWith(""), "containers:",
		"initContainers: [{name: i, image: i, resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]}], containers:", 1)
	for name, c := range map[string]struct {
		objects, release string
		severity         manifests.Severity
		says             string
	}{
		"valid":                            {objects: webWith("")},
		"negative replicas":                {webWith("replicas: -1, "), "", manifests.Error, "Deployment.apps shop/web is invalid: spec.replicas"},
		"on an older release":              {webWith("replicas: -1, "), "v1.34.2", manifests.Error, "spec.replicas"},
		"on the next release":              {webWith("replicas: -1, "), "1.37", manifests.Error, "spec.replicas"},
		"what the next release allows":     {toZero, "1.37", manifests.Warning, "Kubernetes " + builtin.Release + " refuses it"},
		"what an older release allows":     {restarting, "1.34", manifests.Warning, "resizePolicy"},
		"what this release refuses":        {restarting, builtin.Release, manifests.Error, "resizePolicy"},
		"a webhook for updates":            {widgets + strings.Replace(webhook, "CREATE", "UPDATE", 1) + widget, "", manifests.Error, "size"},
		"a new rule":                       {hostBits, "1.36", manifests.Error, "cidr"},
		"before that rule":                 {objects: hostBits, release: "1.35"},
		"a new rule on an unknown release": {hostBits, "", manifests.Warning, "may have another release"},
		"no quantity":                      {strings.Replace(webWith(""), "image: web", "image: web, resources: {limits: {memory: 512MB}}", 1), "", manifests.Error, "quantities must match"},
		"an unknown field":                 {objects: webWith("colour: red, ")},
		"what the schemas report":          {objects: webWith("replicas: many, ")},
		"allowed by a gate":                {objects: digitFirst, release: "1.36"},
		"before that gate":                 {digitFirst, "1.35", manifests.Error, "metadata.name"},
		"against its CRD":                  {widgets + widget, "", manifests.Error, "size"},
		"without its CRD":                  {objects: widget},
		"a webhook may still change it":    {widgets + webhook + widget, "", manifests.Warning, "unless a webhook"},
	} {
		t.Run(name, func(t *testing.T) {
			problems, err := validate.Offline(t.Context(), parsed(t, c.objects), validate.Options{Release: c.release})
			if err != nil {
				t.Fatal(err)
			}
			if c.says == "" {
				if len(problems) > 0 {
					t.Errorf("got %v, want no problem", problems)
				}
				return
			}
			if len(problems) != 1 || problems[0].Severity != c.severity || !strings.Contains(problems[0].Message, c.says) {
				t.Errorf("got %v, want one %s with %q", problems, c.severity, c.says)
			}
		})
	}
}

// Without the error, an interrupted lint would look complete.
func TestOfflineSaysThatItWasInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := validate.Offline(ctx, parsed(t, webWith("")), validate.Options{}); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want the error of the context", err)
	}
}

// A rebuild that changes the release has no cluster for a dry run. Lint's own rules once caught such objects.
func TestRehearsalWithoutAClusterOfTheRelease(t *testing.T) {
	objects := parsed(t, strings.Replace(webWith(""), "{matchLabels: {app: web}}", "{matchLabels: {app: other}}", 1))
	for minor := builtin.Oldest; minor <= builtin.Newest; minor++ {
		r, err := validate.Rehearse(t.Context(), objects, validate.Options{Release: fmt.Sprintf("v1.%d.0", minor)})
		if err != nil || len(r.Refusals) != 1 {
			t.Errorf("1.%d: got %+v, %v; want one refusal", minor, r, err)
		}
	}
}
