//go:build e2e

package verify_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
)

func fromYAML(t *testing.T, text string) manifests.Object {
	t.Helper()
	encoded, err := yaml.YAMLToJSON([]byte(text))
	u := &unstructured.Unstructured{}
	if err != nil || u.UnmarshalJSON(encoded) != nil {
		t.Fatalf("not an object: %s: %v", text, err)
	}
	return testenv.Object(u.Object)
}

func resourceOf(t *testing.T, o manifests.Object) dynamic.ResourceInterface {
	t.Helper()
	resource, _ := meta.UnsafeGuessKindToResource(o.GroupVersionKind())
	return client(t).Resource(resource).Namespace(o.GetNamespace())
}

// createAs creates an object with a field manager, and deletes it after the test.
func createAs(t *testing.T, manager, text string) manifests.Object {
	t.Helper()
	o := fromYAML(t, text)
	if _, err := resourceOf(t, o).Create(t.Context(), o.Unstructured, metav1.CreateOptions{FieldManager: manager}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = resourceOf(t, o).Delete(context.Background(), o.GetName(), metav1.DeleteOptions{}) })
	return o
}

func patchAs(t *testing.T, manager string, o manifests.Object, patch string) {
	t.Helper()
	body, err := yaml.YAMLToJSON([]byte(patch))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := resourceOf(t, o).Patch(t.Context(), o.GetName(), types.StrategicMergePatchType, body, metav1.PatchOptions{FieldManager: manager}); err != nil {
		t.Fatal(err)
	}
}

const (
	bindingHead = "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, roleRef: {kind: ClusterRole, name: view}, "
	forStranger = "subjects: [{kind: User, name: stranger}]"
	workload    = "spec: {replicas: 0, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: main, image: example.com/a:1}]}}}"
)

func TestNamesProveNothingAfterTheInventory(t *testing.T) {
	objects := []manifests.Object{testenv.Namespace("claims")}
	applied(t, objects)
	binding := createAs(t, "kubeadm", bindingHead+"metadata: {name: 'kubeadm:early'}}")
	dns := createAs(t, "kubeadm", "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: kube-system, name: early}, "+workload+"}")
	inventory := verified(t, objects, verify.Options{}).Inventory
	o := verify.Options{Inventory: &inventory}
	namespace, err := client(t).Resource(schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}).Get(t.Context(), "claims", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	owned := "ownerReferences: [{apiVersion: v1, kind: Namespace, name: claims, controller: true, uid: " + string(namespace.GetUID()) + "}]"

	for name, planted := range map[string]struct{ manager, object string }{
		"a name of the system":      {"tool", bindingHead + "metadata: {name: 'system:stranger'}, " + forStranger + "}"},
		"a label of the API server": {"tool", bindingHead + "metadata: {name: a, labels: {kubernetes.io/bootstrapping: rbac-defaults}}, " + forStranger + "}"},
		"an owner":                  {"tool", bindingHead + "metadata: {name: b, " + owned + "}}"},
		"a false controller":        {"tool", "{apiVersion: apps/v1, kind: ReplicaSet, metadata: {namespace: claims, name: d, " + owned + "}, " + workload + "}"},
		"an owned webhook":          {"tool", "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: e, " + owned + "}}"},
		"the manager of kubeadm":    {"kubeadm", "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: claims, name: c}, data: {a: b}}"},
		"the name of an add-on":     {"tool", "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: kube-system, name: coredns}, " + workload + "}"},
	} {
		t.Run(name, func(t *testing.T) {
			id := createAs(t, planted.manager, planted.object).ID().String()
			only(t, "extra", verified(t, objects, o).Extra, id, verify.NotInInventory)
		})
	}

	t.Run("only a mirror pod belongs to a node", func(t *testing.T) {
		nodes, err := client(t).Resource(schema.GroupVersionResource{Version: "v1", Resource: "nodes"}).List(t.Context(), metav1.ListOptions{})
		if err != nil || len(nodes.Items) == 0 {
			t.Fatalf("no nodes: %v", err)
		}
		pod := func(name, annotations string) string {
			return fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {namespace: claims, name: %s, annotations: {%s},
  ownerReferences: [{apiVersion: v1, kind: Node, name: %[3]s, controller: true, uid: %[4]s}]},
  spec: {nodeName: %[3]s, terminationGracePeriodSeconds: 0, automountServiceAccountToken: false, containers: [{name: main, image: example.com/a:1}]}}`,
				name, annotations, nodes.Items[0].GetName(), nodes.Items[0].GetUID())
		}
		accounts := client(t).Resource(schema.GroupVersionResource{Version: "v1", Resource: "serviceaccounts"}).Namespace("claims")
		testenv.Eventually(t, "the account of the pods", func() error {
			_, err := accounts.Get(t.Context(), "default", metav1.GetOptions{})
			return err
		})
		createAs(t, "kubelet", pod("mirror", "kubernetes.io/config.mirror: a"))
		id := createAs(t, "kubelet", pod("other", "")).ID().String()
		only(t, "extra", verified(t, objects, o).Extra, id, verify.NotInInventory)
	})

	t.Run("a new namespace has only objects of Kubernetes", func(t *testing.T) {
		more := []manifests.Object{testenv.Namespace("claims-later"), testenv.Deployment("claims-later", "web", 1)}
		applied(t, more)
		only(t, "extra", verified(t, append(more, objects...), o).Extra, "", "")
	})

	t.Run("the inventory of another version is not used", func(t *testing.T) {
		older := inventory
		older.Version, older.Objects = "v1.0.0", nil
		if r := verified(t, objects, verify.Options{Inventory: &older}); r.ByInventory || len(r.Extra) > 0 {
			t.Errorf("report %+v", r)
		}
	})

	t.Run("a later commit patches a built-in object", func(t *testing.T) {
		patch := fromYAML(t, "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: kube-system, name: early}, spec: {template: {spec: {containers: [{name: main}]}}}}")
		both := append([]manifests.Object{patch}, objects...)
		only(t, "changed", verified(t, both, o).Changed, "", "")
		patchAs(t, "kubeadm", dns, "spec: {template: {spec: {hostPID: true}}}")
		only(t, "changed", verified(t, both, o).Changed, dns.ID().String(), "hostPID")
		only(t, "extra", verified(t, objects, o).Extra, dns.ID().String(), verify.Altered)
		patchAs(t, "kubeadm", dns, "spec: {template: {spec: {hostPID: null}}}")
	})

	patchAs(t, "kubeadm", binding, forStranger)
	only(t, "extra", verified(t, objects, o).Extra, binding.ID().String(), verify.Altered)
}

func TestAdditionsAreDifferences(t *testing.T) {
	const pod = "spec.template.spec."
	var objects []manifests.Object
	cases := map[string]struct{ kind, patch, path string }{
		"container":  {"Deployment", "spec: {template: {spec: {containers: [{name: added, image: example.com/b:1}]}}}", pod + "containers["},
		"init":       {"Deployment", "spec: {template: {spec: {initContainers: [{name: added, image: example.com/b:1}]}}}", pod + "initContainers[0]"},
		"volume":     {"Deployment", "spec: {template: {spec: {volumes: [{name: added, emptyDir: {}}]}}}", pod + "volumes[0]"},
		"host":       {"Deployment", "spec: {template: {spec: {hostPID: true}}}", pod + "hostPID"},
		"user":       {"Deployment", "spec: {template: {spec: {securityContext: {runAsUser: 0}}}}", pod + "securityContext"},
		"command":    {"Deployment", "spec: {template: {spec: {containers: [{name: main, command: [other]}]}}}", pod + "containers[0].command"},
		"unrecorded": {"Deployment", "{metadata: {managedFields: [{}]}, spec: {template: {spec: {hostIPC: true}}}}", pod + "hostIPC"},
		"rule":       {"Role", "rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]", "rules"},
		"aggregated": {"Role", "metadata: {labels: {rbac.authorization.k8s.io/aggregate-to-view: 'true'}}", "metadata.labels"},
		"subject":    {"RoleBinding", forStranger, "subjects"},
		"placement":  {"Deployment", "spec: {template: {spec: {nodeSelector: {a: b}}}}", ""},
	}
	bodies := map[string]string{
		"Deployment": "apiVersion: apps/v1, " + workload, "Role": "apiVersion: rbac.authorization.k8s.io/v1",
		"RoleBinding": "apiVersion: rbac.authorization.k8s.io/v1, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}",
	}
	for name, c := range cases {
		objects = append(objects, fromYAML(t, "{kind: "+c.kind+", metadata: {namespace: additions, name: "+name+"}, "+bodies[c.kind]+"}"))
	}
	bare := fromYAML(t, "{apiVersion: v1, kind: Pod, metadata: {namespace: additions, name: bare}, spec: {containers: [{name: main, image: example.com/a:1}]}}")
	all := append([]manifests.Object{testenv.Namespace("additions"), bare}, objects...)
	applied(t, all)
	config, dry, _ := counted()
	if r, err := verify.Verify(t.Context(), all, verify.Options{Config: config, Simulated: true}); err != nil || !r.Clean() || dry.Load() > 1 {
		t.Fatalf("before the changes: %d dry runs, report %+v, error %v", dry.Load(), r, err)
	}
	for _, o := range objects {
		patchAs(t, "kube-controller-manager", o, cases[o.GetName()].patch)
	}
	for _, thorough := range []bool{false, true} {
		details := map[string]string{}
		for _, f := range verified(t, all, verify.Options{Thorough: thorough}).Changed {
			details[f.ID.Name] = f.Detail
		}
		for name, c := range cases {
			if !strings.HasPrefix(details[name], c.path) || c.path == "" && details[name] != "" {
				t.Errorf("%s, thorough %t: the difference is %q, want one at %q", name, thorough, details[name], c.path)
			}
		}
	}
}

func TestAdmissionMayAdd(t *testing.T) {
	const head = "apiVersion: admissionregistration.k8s.io/v1\nmetadata: {name: sidecar}\n"
	createAs(t, "tool", head+`kind: MutatingAdmissionPolicy
spec:
  reinvocationPolicy: Never
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: admitted}}
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: '[JSONPatch{op: "add", path: "/spec/template/spec/containers/-", value: {"name": "sidecar", "image": "example.com/" + object.metadata.name}}]'`)
	createAs(t, "tool", head+"kind: MutatingAdmissionPolicyBinding\nspec: {policyName: sidecar}")
	web := fromYAML(t, "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: admitted, name: web}, "+workload+"}")
	objects := []manifests.Object{testenv.Namespace("admitted"), web}
	applied(t, objects[:1])
	// An API server starts to use a policy without an event.
	err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, testenv.Timeout, true, func(ctx context.Context) (bool, error) {
		u, err := resourceOf(t, web).Create(ctx, web.Unstructured, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		if err != nil {
			return false, nil //nolint:nilerr // the policy is not ready
		}
		containers, _, _ := unstructured.NestedSlice(u.Object, "spec", "template", "spec", "containers")
		return len(containers) == 2, nil
	})
	if err != nil {
		t.Fatalf("the policy adds no container: %v", err)
	}
	remake(t, objects, "")
	only(t, "changed", verified(t, objects, verify.Options{}).Changed, "", "")
	patchAs(t, "tool", web, "spec: {template: {spec: {containers: [{name: sidecar, image: example.com/other}]}}}")
	only(t, "changed", verified(t, objects, verify.Options{}).Changed, web.ID().String(), "containers[1].image")
}
