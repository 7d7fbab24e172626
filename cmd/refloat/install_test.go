package main

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1alpha1/admission"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/testenv"
)

// site is a cluster on which a test installs Refloat. It has a garbage collector and simulated pods.
type site struct {
	*testing.T
	client     client.WithWatch
	kubeconfig string
}

const (
	siteController = "{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: refloat-system, name: refloat-controller}}"
	siteClaim      = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: refloat-system, name: refloat-store}}"
	sitePolicy     = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {namespace: refloat-system, name: refloat-controller}}"
	siteRun        = "{apiVersion: refloat.dev/v1alpha1, kind: RecoveryRun, metadata: {namespace: fleet, name: run, finalizers: [refloat.dev/run]}, spec: {planRef: {name: dev}, operation: Rebuild}}"
	sitePlan       = `{apiVersion: refloat.dev/v1alpha1, kind: RecoveryPlan, metadata: {namespace: fleet, name: dev},
spec: {source: {url: "https://example.com/r.git", ref: {branch: main}}, cluster: {name: dev, path: c}, state: [{path: s}]}}`
	siteClusters = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: clusters.cluster.x-k8s.io,
annotations: {api-approved.kubernetes.io: unapproved}}, spec: {group: cluster.x-k8s.io, scope: Namespaced, names: {kind: Cluster, plural: clusters},
versions: [{name: v1beta2, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`
)

// TestInstallUpgradeUninstall follows docs/start/installing.md. Each step builds on the one before.
func TestInstallUpgradeUninstall(t *testing.T) {
	plane, err := testenv.Start(t.Context(), testenv.Options{Nodes: 1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	c, kubeconfig := served(t, plane.Config), adminKubeconfig(t, plane.Config)
	for _, step := range []struct {
		name string
		run  func(site)
	}{
		{"install", site.install}, {"upgrade", site.upgrade}, {"serve the page", site.servePage}, {"limit to a namespace", site.limit},
		{"uninstall with runs", site.uninstall}, {"take over from kubectl", site.takeOver}, {"another namespace on OpenShift", site.elsewhere},
		{"purge", site.purge},
	} {
		if !t.Run(step.name, func(t *testing.T) { step.run(site{t, c, kubeconfig}) }) {
			return
		}
	}
}

func (s site) install() {
	s.refloat(exitFailed, "namespace fleet does not exist", "install --image r:1 --watch-namespace fleet")
	s.refloat(exitFailed, "no default StorageClass", "install --image r:1")
	s.refloat(exitUsage, "Set REFLOAT_STORE", "install --image r:1 --arg=--store=s3://points")
	s.create(`{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}, provisioner: example.com/disk}`)
	s.create(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {storageClassName: disk, accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}, hostPath: {path: /disk}}}`)
	s.refloat(0, "Deployment refloat-system/refloat-controller would be created", "install --image r:1 --dry-run")
	s.gone("{apiVersion: v1, kind: Namespace, metadata: {name: refloat-system}}")

	s.refloat(0, "warning: Cluster API is not installed", "install --image r:1 --gitops --arg=--require-approval")
	s.has(siteController, "availableReplicas: 1")

	s.create("{apiVersion: v1, kind: Namespace, metadata: {name: fleet}}")
	s.create(siteClusters)
	s.create(siteCluster("fleet"))
	s.create(siteCluster(deploy.Namespace))
	s.create(sitePlan)
	s.create(siteRun)
}

func (s site) upgrade() {
	s.patch(siteController, `{spec: {replicas: 2, template: {spec: {nodeSelector: {type: kwok},
containers: [{name: controller, env: [{name: REFLOAT_STORE, value: 's3://points'}], resources: {limits: {memory: 8Gi}}}], volumes: [{name: cache, emptyDir: {sizeLimit: 99Gi}}]}}}}`)
	// An earlier version installed the first role. The second is a user's copy, with the label.
	const labeled = ", labels: {app.kubernetes.io/managed-by: refloat}"
	s.create(siteRole("refloat-former"+labeled), client.FieldOwner("refloat-install"))
	s.create(siteRole("refloat-copy" + labeled))

	// The API server refuses the last object, so the first ones must not be applied.
	s.create(`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: limited}, rules: [{apiGroups: [apps], resources: ["*"], verbs: [get]},
{apiGroups: ["", apiextensions.k8s.io, admissionregistration.k8s.io, rbac.authorization.k8s.io, networking.k8s.io, policy], resources: ["*"], verbs: ["*"]}]}`)
	s.create(`{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: limited},
roleRef: {kind: ClusterRole, name: limited}, subjects: [{kind: User, name: limited}]}`)
	s.eventually(func() error {
		var out bytes.Buffer
		execute(s.Context(), strings.Fields("management install --changed-by --image r:2 --as limited --kubeconfig "+s.kubeconfig), terminal{Out: &out, Err: &out})
		if !strings.Contains(out.String(), "apply Deployment") || !strings.Contains(out.String(), "nothing was changed") {
			return errors.New(out.String())
		}
		return nil
	})
	s.gone("{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicy, metadata: {name: refloat-changed-by}}")

	s.refloat(0, "ClusterRole refloat-former would be deleted", "install --image r:2 --dry-run")
	s.has(siteController, "image: r:1")
	s.has(siteRole("refloat-former"))

	s.refloat(0, "Deployment refloat-system/refloat-controller configured", "install --image r:2")
	s.has(siteController, "image: r:2", "--require-approval", "updatedReplicas: 2", "s3://points", "type: kwok", "memory: 8Gi", "sizeLimit: 99Gi")
	s.has(siteRole("refloat-destroyer-gitops"))
	s.has(siteRole("refloat-copy"))
	s.gone(siteRole("refloat-former"))
	s.has(siteRun, "refloat.dev/run")

	// No node matches, so one old controller keeps running, and keeps its rights.
	s.patch(siteController, "{spec: {template: {spec: {nodeSelector: {type: none}}}}}")
	s.refloat(exitFailed, "timed out after 1s waiting for the controller", "install --gitops=false --timeout 1s")
	s.has(siteRole("refloat-destroyer-gitops"))
	s.patch(siteController, "{spec: {template: {spec: {nodeSelector: {type: kwok}}}}}")
}

// servePage follows docs/guides/status-and-ui.md. The pods are simulated, so it compares ports and labels.
func (s site) servePage() {
	guide := guides(s.T)["../../docs/guides/status-and-ui.md"]
	found := regexp.MustCompile("(?s)refloat management (install --arg=(--ui-addr=:(\\d+))).*port-forward deployment/refloat-controller (\\d+).*```yaml\n(.*?)---\n(.*?)```").FindStringSubmatch(guide)
	if found == nil || found[3] != found[4] {
		s.Fatalf("the guide does not turn the page on and forward its port: %q", found)
	}
	command, arg, port, service, policy := found[1], found[2], found[3], found[5], found[6]
	s.create(service, client.FieldValidation("Strict"))
	s.create(policy, client.FieldValidation("Strict"))
	s.refloat(0, "refloat-controller configured", command+" --arg=--require-approval")

	pods, _, _ := unstructured.NestedStringMap(s.has(siteController, arg).Object, "spec", "selector", "matchLabels")
	served, _, _ := unstructured.NestedStringMap(s.has(service, "targetPort: "+port).Object, "spec", "selector")
	allowed, _, _ := unstructured.NestedStringMap(s.has(policy, "port: "+port).Object, "spec", "podSelector", "matchLabels")
	if !maps.Equal(served, pods) || !maps.Equal(allowed, pods) {
		s.Errorf("the Service selects %v and the NetworkPolicy %v, want %v", served, allowed, pods)
	}
}

func (s site) limit() {
	s.refloat(exitFailed, "would abandon runs outside of namespace default: fleet/run", "install --watch-namespace default")
	s.has(sitePolicy)
	s.refloat(0, "removing the controller flag --require-approval", "install --watch-namespace fleet --any-provider=false --gitops=false --network-policy=false --arg=")
	s.gone(sitePolicy)
	s.has(siteController, "--namespace=fleet")
	s.has("{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {namespace: fleet, name: refloat-destroyer}}")
	s.gone("{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: refloat-destroyer}}")
	s.gone(siteRole("refloat-destroyer-any-provider"))
	s.gone(siteRole("refloat-destroyer-gitops"))
	s.refloat(0, "dry run: 0 objects would change", "install --dry-run")
}

func (s site) uninstall() {
	const refusal = "runs are not finished: fleet/run"
	s.refloat(exitFailed, "leave out --namespace", "uninstall -n fleet")
	s.refloat(exitFailed, refusal, "uninstall")
	s.check(s.client.Status().Patch(s.Context(), s.object(siteRun), client.RawPatch(types.MergePatchType, []byte(`{"status":{"finishedAt":"2026-01-01T00:00:00.000000Z"}}`))))
	s.refloat(exitFailed, refusal, "uninstall --purge --confirm refloat.dev") // it has not released its lock
	s.patch(siteRun, "{metadata: {finalizers: null}}")
	s.refloat(0, "Deployment refloat-system/refloat-controller would be deleted", "uninstall --dry-run")

	// A schedule starts a run just before the controller stops.
	late := strings.Replace(siteRun, "name: run", "name: late", 1)
	out := &onText{text: "stopping the controller", do: func() { s.create(late) }}
	code := execute(s.Context(), []string{"management", "uninstall", "--kubeconfig", s.kubeconfig}, terminal{Out: out, Err: out})
	if code != exitFailed || !strings.Contains(out.seen.String(), "runs are not finished: fleet/late") {
		s.Fatalf("exit code %d\n%s", code, &out.seen)
	}
	if replicas, _, _ := unstructured.NestedInt64(s.has(siteController).Object, "spec", "replicas"); replicas != 2 {
		s.Fatalf("the controller was not restarted: %d replicas", replicas)
	}

	s.refloat(0, "warning: abandoning run fleet/late", "uninstall --abandon-runs")
	s.gone(siteController)
	s.gone(siteRole("refloat-destroyer"))
	s.gone("{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {namespace: fleet, name: refloat-destroyer}}")
	s.has(sitePlan)
	s.has(late, "refloat.dev/run") // the next installation continues it
	s.policiesAreIntact()
	s.patch(late, "{metadata: {finalizers: null}}")
	s.check(s.client.DeleteAllOf(s.Context(), s.object(late), client.InNamespace("fleet")))
}

// takeOver starts with the objects of kubectl apply -k, in a version with another policy.
func (s site) takeOver() {
	objects, err := testenv.Kustomize("../../deploy")
	s.check(err)
	for _, u := range objects {
		if u.GetKind() == "ValidatingAdmissionPolicy" && u.GetName() == "refloat-approver" {
			s.check(s.client.Delete(s.Context(), u.DeepCopy()))
			s.check(unstructured.SetNestedSlice(u.Object, []any{map[string]any{"name": "former", "expression": "true"}}, "spec", "matchConditions"))
		}
		if u.GetKind() == "CustomResourceDefinition" {
			continue // they exist, and are slow to validate
		}
		s.check(client.IgnoreAlreadyExists(s.client.Create(s.Context(), u, client.FieldOwner("kubectl-client-side-apply"))))
	}
	s.patch(siteController, "{metadata: {annotations: {meta.helm.sh/release-name: refloat}}}")
	s.refloat(exitFailed, "Helm manages this installation", "install --image r:3")
	s.refloat(exitFailed, "Helm manages this installation", "uninstall")
	s.patch(siteController, "{metadata: {annotations: {meta.helm.sh/release-name: null}}}")

	s.refloat(0, "ClusterRoleBinding refloat-destroyer deleted", "install --image r:3 --watch-namespace fleet")
	s.policiesAreIntact()
	s.refloat(0, "Refloat is removed", "uninstall")
	s.gone(siteController)
}

func (s site) purge() {
	s.create(siteRun) // no controller is left to remove its finalizer
	const purge = "uninstall --purge --confirm refloat.dev --abandon-runs"
	s.refloat(exitUsage, "Confirm with --confirm refloat.dev", "uninstall --purge --abandon-runs")
	for _, owner := range []*unstructured.Unstructured{s.has(sitePlan), s.has(siteDefinition)} {
		cluster := s.has(siteCluster("fleet"))
		cluster.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())})
		s.check(s.client.Update(s.Context(), cluster))
		s.refloat(exitFailed, "Cluster fleet/dev would be deleted with its owner, "+owner.GetKind(), purge)
	}
	s.patch(siteCluster("fleet"), "{metadata: {ownerReferences: null}}")

	s.refloat(0, "Refloat is removed", purge)
	s.nothingIsLeft()
	s.refloat(0, "nothing to remove", purge)
}

func (s site) policiesAreIntact() {
	s.Helper()
	if why, err := admission.Unproven(s.Context(), s.client, time.Time{}); why != "" || err != nil {
		s.Errorf("approvals do not count: %s, %v", why, err)
	}
}

// nothingIsLeft checks that only the namespaces, their Clusters and the recovery points remain.
func (s site) nothingIsLeft() {
	s.Helper()
	objects, err := deploy.Objects(deploy.Options{AnyProvider: true, GitOps: true, NetworkPolicy: true, WatchNamespace: "fleet"})
	s.check(err)
	for _, u := range slices.DeleteFunc(objects, func(u *unstructured.Unstructured) bool {
		return u.GetKind() == "Namespace" || u.GetKind() == "PersistentVolumeClaim"
	}) {
		text, err := yaml.Marshal(u.Object)
		s.check(err)
		s.gone(string(text))
	}
	if s.has(siteClaim).GetDeletionTimestamp() != nil {
		s.Error("the claim of the store is being deleted")
	}
	for _, namespace := range []string{"fleet", deploy.Namespace} {
		s.has("{apiVersion: v1, kind: Namespace, metadata: {name: "+namespace+"}}", "phase: Active")
		s.has(siteCluster(namespace))
	}
}

const siteDefinition = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: recoveryplans.refloat.dev}}"

func siteRole(name string) string {
	return "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: " + name + "}}"
}

func siteCluster(namespace string) string {
	return "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: dev, namespace: " + namespace + "}}"
}

// onText is an output that calls a function when a text is written.
type onText struct {
	seen bytes.Buffer
	text string
	do   func()
}

func (o *onText) Write(p []byte) (int, error) {
	if bytes.Contains(p, []byte(o.text)) {
		o.do()
	}
	return o.seen.Write(p)
}

// refloat runs a subcommand of management, and checks its exit code and that it prints a text.
func (s site) refloat(code int, text, args string) {
	s.Helper()
	var out bytes.Buffer
	got := execute(s.Context(), append(strings.Fields("management "+args), "--kubeconfig", s.kubeconfig), terminal{Out: &out, Err: &out})
	if got != code || !strings.Contains(out.String(), text) {
		s.Fatalf("refloat %s: exit code %d, want %d and %q\n%s", args, got, code, text, &out)
	}
}

func (s site) check(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s site) object(text string) *unstructured.Unstructured {
	s.Helper()
	u := &unstructured.Unstructured{}
	s.check(yaml.Unmarshal([]byte(text), u))
	return u
}

func (s site) create(text string, options ...client.CreateOption) {
	s.Helper()
	s.eventually(func() error { return s.client.Create(s.Context(), s.object(text), options...) })
}

// eventually repeats a request, because new kinds and rights take effect with a delay.
func (s site) eventually(request func() error) {
	s.Helper()
	var last error
	_ = wait.PollUntilContextTimeout(s.Context(), 200*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		last = request()
		return last == nil, nil
	})
	s.check(last)
}

func (s site) patch(text, patch string) {
	s.Helper()
	data, err := yaml.YAMLToJSON([]byte(patch))
	s.check(err)
	kind := types.MergePatchType
	if text == siteController {
		kind = types.StrategicMergePatchType
	}
	s.check(s.client.Patch(s.Context(), s.object(text), client.RawPatch(kind, data)))
}

// has returns a live object, which must contain the texts.
func (s site) has(text string, texts ...string) *unstructured.Unstructured {
	s.Helper()
	u := s.object(text)
	s.check(s.client.Get(s.Context(), client.ObjectKeyFromObject(u), u))
	live, err := yaml.Marshal(u.Object)
	s.check(err)
	for _, want := range texts {
		if !bytes.Contains(live, []byte(want)) {
			s.Errorf("%q is missing in\n%s", want, live)
		}
	}
	return u
}

func (s site) gone(text string) {
	s.Helper()
	u := s.object(text)
	if err := s.client.Get(s.Context(), client.ObjectKeyFromObject(u), u); !apierrors.IsNotFound(err) {
		s.Errorf("%s %s exists (%v)", u.GetKind(), u.GetName(), err)
	}
}

func adminKubeconfig(t *testing.T, config *rest.Config) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "kubeconfig")
	if err := clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"it": {Server: config.Host, CertificateAuthorityData: config.CAData}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"it": {ClientCertificateData: config.CertData, ClientKeyData: config.KeyData}},
		Contexts:       map[string]*clientcmdapi.Context{"it": {Cluster: "it", AuthInfo: "it"}},
		CurrentContext: "it",
	}, path); err != nil {
		t.Fatal(err)
	}
	return path
}
