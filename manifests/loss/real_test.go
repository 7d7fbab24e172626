//go:build e2e

package loss_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/order"
)

const canary = "correct-horse-battery"

func core(resource string) schema.GroupVersionResource {
	return schema.GroupVersionResource{Version: "v1", Resource: resource}
}

var (
	deployments = schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}
	roles       = schema.GroupVersionResource{Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "clusterroles"}
	jobs        = schema.GroupVersionResource{Group: "batch", Version: "v1", Resource: "jobs"}
)

func client(t *testing.T) dynamic.Interface {
	t.Helper()
	c, err := dynamic.NewForConfig(plane.Config)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func object(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &u.Object); err != nil {
		t.Fatal(err)
	}
	return u
}

// create creates an object with the field manager of a tool.
func create(t *testing.T, gvr schema.GroupVersionResource, manager, text string) {
	t.Helper()
	u := object(t, text)
	_, err := client(t).Resource(gvr).Namespace(u.GetNamespace()).Create(t.Context(), u, metav1.CreateOptions{FieldManager: manager})
	if err != nil {
		t.Fatalf("create %s: %v", manifests.IDOf(u), err)
	}
}

func patch(t *testing.T, gvr schema.GroupVersionResource, name, manager, body string) {
	t.Helper()
	_, err := client(t).Resource(gvr).Namespace("real").Patch(t.Context(), name, types.MergePatchType, []byte(body), metav1.PatchOptions{FieldManager: manager})
	if err != nil {
		t.Fatal(err)
	}
}

func inspected(t *testing.T, objects []manifests.Object, simulated bool) *loss.Preview {
	t.Helper()
	started := time.Now()
	p, err := loss.Inspect(t.Context(), objects, loss.Options{Config: plane.Config, Simulated: simulated, Save: true, Rules: loss.Rules{Now: time.Now()}})
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("looked at %d objects in %s", p.Live, time.Since(started))
	return p
}

// lostOf returns the items that count, for example "Object ConfigMap shop/mine".
func lostOf(p *loss.Preview) []string {
	var out []string
	for _, i := range p.Counting() {
		out = append(out, string(i.What)+" "+i.ID.String())
	}
	slices.Sort(out)
	return out
}

// await waits for the value of a field without polling.
func await(t *testing.T, gvr schema.GroupVersionResource, name string, path []string, want string) {
	t.Helper()
	w, err := client(t).Resource(gvr).Namespace("real").Watch(t.Context(), metav1.ListOptions{FieldSelector: "metadata.name=" + name})
	if err != nil {
		t.Fatal(err)
	}
	defer w.Stop()
	late := time.After(testenv.Timeout)
	for {
		select {
		case e := <-w.ResultChan():
			if u, ok := e.Object.(*unstructured.Unstructured); ok {
				if got, _, _ := unstructured.NestedString(u.Object, path...); got == want {
					return
				}
			}
		case <-late:
			t.Fatalf("%s never had %v %s", name, path, want)
		}
	}
}

// changeManually makes typical manual changes and returns the expected losses.
func changeManually(t *testing.T) []string {
	t.Helper()
	create(t, core("configmaps"), "kubectl-client-side-apply", `{apiVersion: v1, kind: ConfigMap, metadata: {namespace: real, name: mine, annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}}, data: {a: b}}`)
	create(t, core("secrets"), "kubectl-create", `{apiVersion: v1, kind: Secret, metadata: {namespace: real, name: key}, stringData: {password: `+canary+`}}`)
	create(t, core("namespaces"), "kubectl-create", `{apiVersion: v1, kind: Namespace, metadata: {name: stranger}}`)
	create(t, core("services"), "kubectl-expose", `{apiVersion: v1, kind: Service, metadata: {namespace: real, name: door}, spec: {selector: {app: hand}, ports: [{port: 80}]}}`)
	create(t, roles, "kubectl-create", `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: "by:hand"}, rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]}`)
	create(t, deployments, "kubectl-create", `{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: real, name: hand}, spec: {replicas: 1, selector: {matchLabels: {app: hand}},
		template: {metadata: {labels: {app: hand}}, spec: {containers: [{name: main, image: registry.example/x:1}]}}}}`)
	create(t, jobs, "kubectl-create", `{apiVersion: batch/v1, kind: Job, metadata: {namespace: real, name: once}, spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: main, image: registry.example/x:1}]}}}}`)
	create(t, core("persistentvolumes"), "kubectl-create", `{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Delete,
		storageClassName: manual, csi: {driver: ebs.csi.aws.com, volumeHandle: vol-1}, claimRef: {namespace: real, name: data}}}`)
	create(t, core("persistentvolumeclaims"), "kubectl-create", `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: real, name: data}, spec: {accessModes: [ReadWriteOnce], storageClassName: manual, volumeName: disk, resources: {requests: {storage: 1Gi}}}}`)
	await(t, core("persistentvolumeclaims"), "data", []string{"status", "phase"}, "Bound")

	patch(t, deployments, "web", "kubectl-scale", `{"spec":{"replicas":3}}`)
	patch(t, core("configmaps"), "drifted", "other-client", `{"data":{"value":"other"}}`)
	patch(t, core("configmaps"), "edited", "kubectl-edit", `{"data":{"value":"other","more":"x"}}`)
	patch(t, core("configmaps"), "tuned", "kubectl-edit", `{"data":{"value":"other"}}`)
	patch(t, core("configmaps"), "noted", "kubectl-client-side-apply", `{"metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{}"}}}`)
	patch(t, deployments, "restarted", "kubectl-rollout", `{"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"2026-12-01T12:00:00Z"}}}}}`)
	patch(t, core("configmaps"), "labeled", "kubectl-label", `{"metadata":{"labels":{"team":"x"}}}`)
	await(t, core("serviceaccounts"), "default", []string{"metadata", "name"}, "default")
	patch(t, core("serviceaccounts"), "default", "kubectl-patch", `{"imagePullSecrets":[{"name":"registry"}]}`)
	patch(t, core("configmaps"), "newer", "refloat", `{"data":{"value":"what an earlier commit had"}}`)
	patch(t, core("secrets"), "argocd-secret", "argocd-server", `{"stringData":{"admin.password":"`+canary+`","accounts.ada.tokens":"`+canary+`"}}`)
	patch(t, core("configmaps"), "authority", "operator", `{"data":{"ca.crt":"created by each cluster"}}`)
	return []string{
		"Data PersistentVolumeClaim real/data",
		"Fields ConfigMap real/drifted", "Fields ConfigMap real/edited", "Fields ConfigMap real/labeled", "Fields ConfigMap real/tuned", "Fields Deployment.apps real/web", "Fields Secret real/argocd-secret", "Fields ServiceAccount real/default",
		"Object ClusterRole.rbac.authorization.k8s.io by:hand", "Object ConfigMap real/mine", "Object Deployment.apps real/hand", "Object Job.batch real/once",
		"Object Namespace stranger", "Object PersistentVolume disk", "Object PersistentVolumeClaim real/data", "Object Secret real/key", "Object Service real/door",
	}
}

// createdOnly returns an object that is not changed if it exists.
func createdOnly(o manifests.Object) manifests.Object {
	o.Rules = &manifests.Rules{Write: manifests.WriteCreate}
	return o
}

// TestRealCluster checks on a real API server that all manual changes are listed, and none
// after the exported files are added to the repository.
func TestRealCluster(t *testing.T) {
	objects := append(testenv.Mixed(40, "loss"), testenv.Namespace("real"), testenv.Deployment("real", "web", 1), testenv.Deployment("real", "restarted", 1),
		testenv.ConfigMap("real", "edited", "one"), testenv.ConfigMap("real", "noted", "one"),
		testenv.ConfigMap("real", "drifted", "one"), testenv.ConfigMap("real", "labeled", "one"), testenv.ConfigMap("real", "newer", "one"),
		testenv.ConfigMap("real", "authority", "one"), createdOnly(testenv.ConfigMap("real", "tuned", "one")), createdOnly(testenv.ConfigMap("real", "as-made", "one")), testenv.Object(object(t, `{apiVersion: v1, kind: Secret, metadata: {namespace: real, name: argocd-secret}, type: Opaque}`).Object))
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := apply.Run(t.Context(), g, apply.Options{Config: plane.Config, Simulated: true, Timeout: time.Minute}); err != nil {
		t.Fatal(err)
	}
	if p := inspected(t, objects, false); !p.Clean() || p.Live < len(objects) || p.ClusterID == "" {
		t.Fatalf("of a cluster that was just applied, this would be lost: %v (%d live)", lostOf(p), p.Live)
	}
	patch(t, core("configmaps"), "edited", "kubectl-edit", `{"data":{"value":"other"}}`)
	for name, test := range map[string]struct {
		manifest manifests.Object
		matches  bool
	}{
		"a change by hand":        {testenv.ConfigMap("real", "edited", "one"), true},
		"a value of a new commit": {testenv.ConfigMap("real", "newer", "two"), false},
		"a new object":            {testenv.ConfigMap("real", "later", "one"), false},
	} {
		if got := inspected(t, []manifests.Object{test.manifest}, true).Matches; got != test.matches {
			t.Errorf("with %s, Matches is %t", name, got)
		}
	}
	want := changeManually(t)
	slices.Sort(want)
	p := inspected(t, objects, false)
	if got := lostOf(p); !slices.Equal(got, want) {
		t.Errorf("lost\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	text, err := json.Marshal(p)
	if err != nil || strings.Contains(string(text), canary) {
		t.Errorf("the preview tells a secret (%v)", err)
	}
	for _, i := range p.Counting() {
		if i.ID.Name == "edited" && len(i.Fields) != 2 { // an added field must not hide a changed one
			t.Errorf("%s: fields %+v", i.ID, i.Fields)
		}
		if i.What == loss.Object && (!i.By.Person || i.By.Time == nil) {
			t.Errorf("%s: written by %+v", i.ID, i.By)
		}
	}
	if p := inspected(t, objects, true); !slices.Contains(lostOf(p), "Data PersistentVolumeClaim real/data") {
		t.Error("a simulated cluster hides that its volume would stop a real teardown")
	}
	adopted := adoptedFrom(t, p)
	after := lostOf(inspected(t, append(slices.Clone(objects), adopted...), false))
	left := slices.DeleteFunc(slices.Clone(want), func(s string) bool { return strings.HasPrefix(s, "Object ") })
	if !slices.Equal(after, left) {
		t.Errorf("after adopting, this would be lost:\n%s\nwant\n%s", strings.Join(after, "\n"), strings.Join(left, "\n"))
	}

	// Only the field managers tell which tool would delete a claim that stays in Git.
	patch(t, core("persistentvolumeclaims"), "data", "helm-controller", `{"metadata":{"annotations":{"meta.helm.sh/release-name":"old"}}}`)
	moved := object(t, `{apiVersion: v1, kind: PersistentVolumeClaim,
		metadata: {namespace: real, name: data, annotations: {meta.helm.sh/release-name: new}}}`)
	prunes := inspected(t, append(objects, testenv.Object(moved.Object)), false).Prunes
	if len(prunes) != 1 || !strings.Contains(prunes[0], "moves it to another definition or release") {
		t.Errorf("a claim moves to another release, and Flux would delete %q", prunes)
	}
}

// adoptedFrom returns the lost objects as the snapshot has them, which a user can commit.
func adoptedFrom(t *testing.T, p *loss.Preview) (out []manifests.Object) {
	t.Helper()
	for _, saved := range p.Objects {
		text := string(saved.Content)
		if kind := saved.ID.Kind; kind == "Event" || kind == "Lease" || kind == "ReplicaSet" || kind == "Pod" {
			t.Errorf("the snapshot has %s", saved.ID)
		}
		if !slices.Contains(lostOf(p), "Object "+saved.ID.String()) {
			continue
		}
		for _, field := range []string{`"uid"`, "controller-uid", "resourceVersion", "managedFields", `"status"`, "clusterIP", "last-applied"} {
			if strings.Contains(text, field) {
				t.Errorf("%s has %s, which belongs to its cluster: %s", saved.ID, field, text)
			}
		}
		if !saved.NotInGit || saved.Public == saved.IsSecret() {
			t.Errorf("%s: not in Git %t, public %t", saved.ID, saved.NotInGit, saved.Public)
		}
		out = append(out, testenv.Object(object(t, text).Object))
	}
	return out
}
