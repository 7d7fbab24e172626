//go:build e2e

package validate_test

import (
	"context"
	"maps"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

func run(t *testing.T, objects []manifests.Object, change func(*validate.Options)) *validate.Result {
	t.Helper()
	o := validate.Options{Present: plane.Config, Release: "v" + builtin.Release + ".0"}
	if change != nil {
		change(&o)
	}
	r, err := validate.Rehearse(t.Context(), objects, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// refused returns the messages of the rejected objects by name.
func refused(r *validate.Result) map[string]string {
	all := map[string]string{}
	for _, one := range r.Refusals {
		all[one.Object.Name] = one.Message
	}
	return all
}

const widgets = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, properties: {status: {type: object, properties: {ready: {type: integer, maximum: 1}}}, spec: {type: object, default: {size: 1}, required: [size], x-kubernetes-validations: [{rule: "!has(self.most) || self.size <= self.most", message: size exceeds most}], properties: {size: {type: integer, format: int32, default: 1}, most: {type: integer}, names: {type: array, x-kubernetes-list-type: set, items: {type: string}}}}}}}}]}}`

// TestNewObjects checks that objects are found that the API server accepts as updates but
// rejects as new objects. This must also work if the object does not exist or has another name.
func TestNewObjects(t *testing.T) {
	const network = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: %, namespace: none}, spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: "
	const pods = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: %, namespace: none}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}], initContainers: [{name: i, image: i, "
	const custom = "{apiVersion: example.com/v1, kind: Widget, metadata: {name: %, namespace: none}, spec: "
	cases := []struct{ name, object, says string }{
		{"bits-beyond-the-prefix", network + "192.168.7.5/24}}]}]}}", "spec.ingress[0].from[0].ipBlock.cidr"},
		{"leading-zeros", network + "192.168.07.0/24}}]}]}}", "cidr"},
		{"plain-prefix", network + "192.168.7.0/24}}]}]}}", ""},
		{"restarts-containers", pods + "resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]}]}}}}", "spec.template.spec.initContainers[0].resizePolicy"},
		{"restarts-nothing", pods + "resizePolicy: [{resourceName: memory, restartPolicy: NotRequired}]}]}}}}", ""},
		{"privileged", pods + "securityContext: {privileged: true}}]}}}}", ""},
		{"local-traffic", "{apiVersion: v1, kind: Service, metadata: {name: %, namespace: none}, spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 80}]}}", ""},
		{"beyond-int32", custom + "{size: 4294967296}}", "spec.size"},
		{"a-rule-is-broken", custom + "{size: 3, most: 2}}", "size exceeds most"},
		{"twice-in-a-set", custom + "{names: [a, a]}}", "spec.names[1]"},
		{"default", custom + "{}, status: {ready: 3}}", ""},
		{"labels", "{apiVersion: example.com/v1, kind: Widget, metadata: {name: labels, namespace: none, labels: {a: b c}}}", "metadata.labels"},
		{"Upper", "{apiVersion: v1, kind: ConfigMap, metadata: {name: Upper, namespace: none}}", "metadata.name"},
		{"plain", "{apiVersion: v1, kind: ConfigMap, metadata: {name: plain, namespace: none}}", ""},
		{"", "{apiVersion: batch/v1, kind: Job, metadata: {generateName: migrate-, namespace: none}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}", ""},
		{"gadgets.example.com", strings.ReplaceAll(strings.ReplaceAll(widgets, "idget", "adget"), "wadget", "gadget"), ""},
		{"stores.example.com", "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: stores.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Store, plural: stores}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {bytes: {type: integer, format: int32, default: 4294967296}}}}}]}}", "default"},
		{"token", "{apiVersion: v1, kind: Secret, metadata: {name: token, namespace: none}, type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: " + canary + "}}", ".dockerconfigjson"},
	}
	lines := widgets
	for _, c := range cases {
		lines += "\n" + strings.Replace(c.object, "%", c.name, 1)
	}
	objects := parsed(t, lines)
	check := func(r *validate.Result, others bool) {
		t.Helper()
		got := refused(r)
		for _, c := range cases {
			here := strings.Contains(c.object, "example.com") // the manifests define this kind
			if message, found := got[c.name]; (others || here) && (found != (c.says != "") || !strings.Contains(message, c.says)) || strings.Contains(message, canary) {
				t.Errorf("%q: refused %t: %q, want it to say %q", c.name, found, message, c.says)
			}
		}
	}
	r := run(t, objects, nil)
	check(r, true)
	if len(r.Gaps) > 0 {
		t.Errorf("not tested: %v", r.Gaps)
	}
	if at := r.Refusals[0].Origin.String(); at != "state.yaml:2" || r.Refusals[0].Object.String() != "NetworkPolicy.networking.k8s.io none/bits-beyond-the-prefix" {
		t.Errorf("the first refusal is at %s", at)
	}
	// Without a cluster of the same release, kinds that the manifests define are still checked.
	r = run(t, objects, func(o *validate.Options) { o.Release = "v1.99.0" })
	check(r, false)
	if len(r.Gaps) == 0 || !strings.Contains(r.Gaps[0].String(), "the new cluster gets Kubernetes v1.99.0") {
		t.Errorf("not tested: %v", r.Gaps)
	}
	// Without a cluster, the validation code of the release returns the same result.
	r = run(t, objects, func(o *validate.Options) { o.Present = nil })
	check(r, true)
	if len(r.Gaps) > 0 {
		t.Errorf("not tested without a cluster: %v", r.Gaps)
	}
	// An earlier release accepts numbers of any size.
	r = run(t, objects, func(o *validate.Options) { o.Present, o.Release = nil, "v1.34.3" })
	if got := refused(r); got["beyond-int32"] != "" || got["stores.example.com"] != "" || got["a-rule-is-broken"] == "" {
		t.Errorf("Kubernetes 1.34 refuses %v", got)
	}
	left, err := dynamic.NewForConfigOrDie(plane.Config).Resource(schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}).List(t.Context(), metav1.ListOptions{})
	if err != nil || len(left.Items) > 0 {
		t.Errorf("a rehearsal created %d definitions; %v", len(left.Items), err)
	}
}

// created creates the objects in this order and deletes them after the test.
func created(t *testing.T, objects []manifests.Object) {
	t.Helper()
	c, err := cluster.New(plane.Config)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	kinds := &cluster.Kinds{}
	if err := c.Discover(t.Context(), kinds); err != nil {
		t.Fatal(err)
	}
	objectsOf := dynamic.NewForConfigOrDie(plane.Config)
	for _, o := range objects {
		r, _ := kinds.Lookup(o.GroupVersionKind())
		made := objectsOf.Resource(r.GroupVersionResource).Namespace(o.GetNamespace())
		if _, err := made.Create(t.Context(), o.Unstructured.DeepCopy(), metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := made.Delete(context.Background(), o.GetName(), metav1.DeleteOptions{}); err != nil {
				t.Error(err)
			}
		})
	}
}

// TestPresentCluster checks that the state of the present cluster does not lead to refusals:
// addresses and ports in use, quotas, policies and webhooks.
func TestPresentCluster(t *testing.T) {
	own := parsed(t, `{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {type: NodePort, clusterIP: 10.96.7.7, ports: [{port: 80, nodePort: 30777}]}}
{apiVersion: v1, kind: Service, metadata: {name: far, namespace: shop}, spec: {clusterIP: 10.1.2.3, ports: [{port: 80}]}}
{apiVersion: v1, kind: Service, metadata: {name: both, namespace: shop}, spec: {ipFamilyPolicy: RequireDualStack, ports: [{port: 80}]}}
{apiVersion: v1, kind: Service, metadata: {name: bad, namespace: shop}, spec: {clusterIP: 10.96.7.7, ports: [{port: 80, targetPort: -1}]}}`)
	created(t, own[:2])
	r := run(t, own, nil)
	if got := refused(r); len(got) != 1 || !strings.Contains(got["bad"], "targetPort") || len(r.Gaps) > 0 {
		t.Errorf("refused %v, not tested %v", got, r.Gaps)
	}

	created(t, parsed(t, `{apiVersion: v1, kind: ResourceQuota, metadata: {name: few, namespace: shop}, spec: {hard: {configmaps: 0}}}
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: down}, webhooks: [{name: down.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://127.0.0.1:1/"}, rules: [{apiGroups: [""], apiVersions: [v1], resources: [serviceaccounts], operations: [CREATE]}]}]}`))
	r = run(t, parsed(t, `{apiVersion: v1, kind: ConfigMap, metadata: {name: one, namespace: shop}}
{apiVersion: v1, kind: ServiceAccount, metadata: {name: two, namespace: shop}}
{apiVersion: example.com/v1, kind: Nothing, metadata: {name: three, namespace: shop}}`), nil)
	// Objects that the present cluster rejects for such reasons are checked locally.
	if len(r.Refusals) > 0 || len(r.Gaps) != 1 || !strings.Contains(r.Gaps[0].String(), "Nothing.example.com shop/three: its kind is defined neither") {
		t.Errorf("refused %v, not tested %v", refused(r), r.Gaps)
	}
}

// TestDefinitionOfTheManifestsCounts checks that a laxer definition in the present cluster hides no refusal.
func TestDefinitionOfTheManifestsCounts(t *testing.T) {
	definition := strings.ReplaceAll(widgets, "example.com", "example.org")
	stricter := strings.Replace(definition, "most: {type: integer}", "most: {type: integer, maximum: 3}", 1)
	const widget = "\n{apiVersion: example.org/v1, kind: Widget, metadata: {name: w, namespace: none}, spec: {most: 5}}"
	created(t, parsed(t, definition))
	if r := run(t, parsed(t, definition+widget), nil); len(r.Gaps)+len(r.Refusals) > 0 {
		t.Errorf("with the same definition: %+v", r)
	}
	if r := run(t, parsed(t, stricter+widget), nil); !strings.Contains(refused(r)["w"], "spec.most") {
		t.Errorf("with a stricter definition: %+v", r)
	}
}

// TestMemory checks that the same manifests are rehearsed once for each version, unless the
// result may be temporary.
func TestMemory(t *testing.T) {
	memory := validate.NewMemory()
	with := func(o *validate.Options) { o.Memory, o.Digest = memory, "one" }
	bad, good := parsed(t, "{apiVersion: v1, kind: ConfigMap, metadata: {name: A}}"), parsed(t, "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}")
	if r := run(t, bad, with); len(r.Refusals) != 1 {
		t.Errorf("%+v", r)
	}
	// The changed content shows that no new rehearsal runs, even if the cluster no longer
	// exists.
	for _, present := range []bool{true, false} {
		r := run(t, good, func(o *validate.Options) {
			with(o)
			if !present {
				o.Present = nil
			}
		})
		if len(r.Refusals) != 1 || len(r.Gaps) > 0 {
			t.Errorf("%+v", r)
		}
	}
	bad[0].Rules = &manifests.Rules{Optional: true}
	if r := run(t, bad, with); len(r.Refusals) > 0 {
		t.Errorf("an object that may fail is refused: %+v", r)
	}
	if r := run(t, good, func(o *validate.Options) { with(o); o.Present, o.Release = nil, "v1.99.0" }); len(r.Gaps) != 1 {
		t.Errorf("another release: %+v", r)
	}
}

// wantRefused checks the names of the objects in a path of a repository that a new cluster rejects.
func wantRefused(t *testing.T, dir, path string, want ...string) {
	t.Helper()
	snapshot, err := git.Directory(dir)
	if err != nil {
		t.Fatal(err)
	}
	state, err := render.Render(t.Context(), snapshot, []string{path}, render.Options{DefaultNamespace: "default"})
	if err != nil {
		t.Fatal(err)
	}
	if got := refused(run(t, state.Objects, nil)); !slices.Equal(slices.Sorted(maps.Keys(got)), want) {
		t.Errorf("%s: refused %q, want %q", path, got, want)
	}
}

func TestRepositories(t *testing.T) {
	wantRefused(t, "../../../examples/shop", "infrastructure")
	wantRefused(t, casetest.Dir(t, "testdata/refused-by-1.36.txtar"), ".", "big", "office", "stores.example.com", "web")
}

// TestCompletedByAWebhook checks that missing fields are not a refusal if a webhook of the
// manifests may add them.
func TestCompletedByAWebhook(t *testing.T) {
	const widget = "{apiVersion: example.com/v1, kind: Widget, metadata: {name: w, namespace: none}, spec: {size: 3, most: 2}}"
	const webhook = `{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: operator}, webhooks: [{name: w.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: w, namespace: none}}, rules: [{apiGroups: [example.com], apiVersions: [v1], resources: [%], operations: [CREATE]}]}]}`
	for resource, refusals := range map[string]int{"widgets": 0, "'*'": 0, "gadgets": 1} {
		r := run(t, parsed(t, widgets+"\n"+strings.ReplaceAll(webhook, "%", resource)+"\n"+widget), nil)
		if len(r.Refusals) != refusals || len(r.Gaps) != 1-refusals {
			t.Errorf("webhook for %s: %+v", resource, r)
		}
	}
}

// A later release can accept CEL rules that cost too much for the local code. It accepts no other fault.
func TestRulesOfALaterRelease(t *testing.T) {
	costly := strings.Replace(widgets, "!has(self.most) || self.size <= self.most", "!has(self.names) || self.names.all(a, self.names.all(b, a.contains(b)))", 1)
	for _, c := range []struct {
		definition, release string
		refusals            int
	}{{costly, "v1.36.3", 1}, {costly, "v1.37.3", 0}, {strings.Replace(widgets, "storage: true", "storage: false", 1), "v1.37.3", 1}} {
		r := run(t, parsed(t, c.definition), func(o *validate.Options) { o.Present, o.Release = nil, c.release })
		if len(r.Refusals) != c.refusals || len(r.Gaps) != 1-c.refusals {
			t.Errorf("%s: %+v", c.release, r)
		}
	}
}
