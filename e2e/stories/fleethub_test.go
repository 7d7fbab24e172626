//go:build real

package stories

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const ocmAPI = "cluster.open-cluster-management.io/v1"

const hubObjects = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: policies.policy.open-cluster-management.io}
spec: {group: policy.open-cluster-management.io, scope: Namespaced, names: {kind: Policy, plural: policies},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
---
{apiVersion: v1, kind: Namespace, metadata: {name: spoke}}
---
{apiVersion: v1, kind: Secret, metadata: {name: argo, namespace: spoke, labels: {argocd.argoproj.io/secret-type: cluster, tier: dev}}, stringData: {project: shop}}
---
{apiVersion: v1, kind: Secret, metadata: {name: flux, namespace: spoke, annotations: {refloat.dev/registered-by: default/spoke}}}
---
{apiVersion: policy.open-cluster-management.io/v1, kind: Policy, metadata: {name: audit, namespace: spoke}, status: {compliant: Compliant}}
---
{apiVersion: policy.open-cluster-management.io/v1, kind: Policy, metadata: {name: quota, namespace: spoke}, status: {compliant: NonCompliant}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: managed-cluster-lease, namespace: spoke}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: hub, namespace: spoke}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: hub, namespace: spoke}
rules:
  - {apiGroups: [""], resources: [secrets], resourceNames: [argo, flux], verbs: [get, update]}
  - {apiGroups: [argoproj.io], resources: [applications], verbs: [list]}
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - {apiGroups: [""], resources: [secrets], resourceNames: [auto-import-secret], verbs: [update]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}
  - {apiGroups: [policy.open-cluster-management.io], resources: [policies], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: spoke-hub}
rules:
  - {apiGroups: [cluster.open-cluster-management.io], resources: [managedclusters], resourceNames: [spoke], verbs: [get, update]}
  - {apiGroups: [cluster.open-cluster-management.io], resources: [managedclusters], verbs: [create]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: hub, namespace: spoke},
  roleRef: {kind: Role, name: hub}, subjects: [{kind: ServiceAccount, name: hub, namespace: spoke}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: spoke-hub},
  roleRef: {kind: ClusterRole, name: spoke-hub}, subjects: [{kind: ServiceAccount, name: hub, namespace: spoke}]}
`

// fleetHub is the management cluster in its role as a hub.
type fleetHub struct {
	t      *testing.T
	client client.Client
	// hook is the URL of the last hub in the plan. calls has the state of the others at each call.
	hook  string
	mu    sync.Mutex
	calls []string
	// imports counts the clusters that were imported.
	imports int
}

func newFleetHub(t *testing.T) *fleetHub {
	h := &fleetHub{t: t, client: managementClient(t)}
	hook := httptest.NewServer(h)
	t.Cleanup(hook.Close)
	h.hook = hook.URL

	definitions, err := os.ReadFile("../../recovery/hub/testdata/managedclusters.yaml")
	check(t, err)
	applyByHand(t, "hub", string(definitions), spoke)
	applyByHand(t, "hub", hubObjects, spoke)
	token, err := kubernetes.NewForConfigOrDie(box.management(t)).CoreV1().ServiceAccounts(spoke).CreateToken(t.Context(), "hub",
		&authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(86400))}}, metav1.CreateOptions{})
	check(t, err)
	applyByHand(t, "hub", fmt.Sprintf(`{apiVersion: v1, kind: Secret, metadata: {name: spoke-hub}, stringData: {value: %q}}`, kubeconfig(t, box.management(t), token.Status.Token)), spoke)
	return h
}

func (h *fleetHub) get(ctx context.Context, apiVersion, kind, namespace, name string) (*unstructured.Unstructured, error) {
	u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": apiVersion, "kind": kind}}
	return u, h.client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, u)
}

func (h *fleetHub) read(apiVersion, kind, name string) *unstructured.Unstructured {
	h.t.Helper()
	u, err := h.get(h.t.Context(), apiVersion, kind, spoke, name)
	check(h.t, err)
	return u
}

// ServeHTTP is the hook. It records how many hubs are paused, and whether the cluster still runs.
func (h *fleetHub) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var body struct{ Kind string }
	json.NewDecoder(r.Body).Decode(&body)
	paused, state := 0, "deleted"
	for mark, ref := range map[string][]string{
		"argocd.argoproj.io/skip-reconcile": {"v1", "Secret", spoke, "argo"}, "detached.value": {"v1", "Secret", spoke, "flux"},
		"disable-auto-import": {ocmAPI, "ManagedCluster", "", spoke}, "": {clusterAPI, "Cluster", "default", spoke},
	} {
		u, err := h.get(r.Context(), ref[0], ref[1], ref[2], ref[3])
		switch {
		case client.IgnoreNotFound(err) != nil:
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		case mark == "" && err == nil && u.GetDeletionTimestamp() == nil:
			state = "running"
		case mark != "" && strings.Contains(fieldOf(u, "metadata.annotations")+fieldOf(u, "data"), mark):
			paused++
		}
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.calls = append(h.calls, fmt.Sprintf("%s: %d paused, %s", body.Kind, paused, state))
}

// rebuild runs a rebuild, imports its cluster, and returns the report.
func (h *fleetHub) rebuild(plan string, flags ...string) result {
	t := h.t
	t.Helper()
	run := start(t, append([]string{"rebuild", "-f", plan, "--confirm", spoke}, flags...)...)
	await(t, run, "the import to begin", func(r *v1beta1.RecoveryRun) bool {
		return finished(r) || slices.ContainsFunc(r.Status.Calls, func(s v1beta1.CallRecord) bool { return s.Name == "acm" && s.Step == v1beta1.CallRegister })
	})
	h.importAsACM()
	if r := await(t, run, "the end", finished); !succeeded(r) {
		t.Fatalf("run %s: %+v", run, r.Status.Failure)
	}
	return box.run(t, "report", run, "-n", "default", "-o", "json")
}

// importAsACM installs a part of the agent with the kubeconfig from Refloat, and lets it join.
func (h *fleetHub) importAsACM() {
	t := h.t
	const trigger = "import.open-cluster-management.io/immediate-import"
	eventually(t, "the request to import", func(ctx context.Context) (bool, error) {
		u, err := h.get(ctx, ocmAPI, "ManagedCluster", "", spoke)
		state, requested := u.GetAnnotations()[trigger]
		return requested && state == "", client.IgnoreNotFound(err)
	})
	config := h.kubeconfigIn("auto-import-secret", "kubeconfig")
	h.identify(config)
	kube, agent := kubernetes.NewForConfigOrDie(config).CoreV1(), "open-cluster-management-agent"
	_, err := kube.Namespaces().Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: agent}}, metav1.CreateOptions{})
	check(t, err)
	_, err = kube.Secrets(agent).Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "hub-kubeconfig-secret"}}, metav1.CreateOptions{})
	check(t, err)

	var conditions []string
	for _, c := range []string{"HubAcceptedManagedCluster", "ManagedClusterJoined", "ManagedClusterConditionAvailable"} {
		conditions = append(conditions, `{"type":"`+c+`","status":"True","reason":"Test","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}`)
	}
	h.setStatus(h.read(ocmAPI, "ManagedCluster", spoke), `{"conditions":[`+strings.Join(conditions, ",")+`]}`)
	h.imports++
	patchByHand(t, h.read("coordination.k8s.io/v1", "Lease", "managed-cluster-lease"), fmt.Sprintf(`{"spec":{"renewTime":"2026-01-01T00:%02d:00.000000Z"}}`, h.imports))
	// Before the heartbeat, Refloat would repeat the request, and the next import would start too early.
	patchByHand(t, h.read(ocmAPI, "ManagedCluster", spoke), `{"metadata":{"annotations":{"`+trigger+`":"Completed"}}}`)
}

func (h *fleetHub) setStatus(u *unstructured.Unstructured, status string) {
	h.t.Helper()
	check(h.t, h.client.Status().Patch(h.t.Context(), u, client.RawPatch(types.MergePatchType, []byte(`{"status":`+status+`}`))))
}

func (h *fleetHub) value(secret, key string) []byte {
	h.t.Helper()
	value, err := base64.StdEncoding.DecodeString(fieldOf(h.read("v1", "Secret", secret), "data."+key))
	if err != nil {
		h.t.Fatalf("Secret %s has no key %s", secret, key)
	}
	return value
}

func (h *fleetHub) kubeconfigIn(secret, key string) *rest.Config {
	h.t.Helper()
	config, err := clientcmd.RESTConfigFromKubeConfig(h.value(secret, key))
	check(h.t, err)
	return config
}

// identify checks that credentials reach the current cluster, and returns the UID of its kube-system.
func (h *fleetHub) identify(config *rest.Config) types.UID {
	h.t.Helper()
	var found []types.UID
	for _, config := range []*rest.Config{config, workload(h.t, spoke)} {
		eventually(h.t, "the credentials for "+config.Host+" to work", func(ctx context.Context) (bool, error) {
			system, err := kubernetes.NewForConfigOrDie(config).CoreV1().Namespaces().Get(ctx, "kube-system", metav1.GetOptions{})
			if err == nil {
				found = append(found, system.UID)
			}
			return err == nil, nil
		})
	}
	if found[0] != found[1] {
		h.t.Fatalf("the hub reaches cluster %s, not %s", found[0], found[1])
	}
	return found[0]
}

// assertReachesSpoke logs in as Argo CD and as Flux.
func (h *fleetHub) assertReachesSpoke() types.UID {
	h.t.Helper()
	var argo struct {
		BearerToken     string
		TLSClientConfig rest.TLSClientConfig
	}
	check(h.t, json.Unmarshal(h.value("argo", "config"), &argo))
	h.identify(&rest.Config{Host: string(h.value("argo", "server")), BearerToken: argo.BearerToken, TLSClientConfig: argo.TLSClientConfig})
	return h.identify(h.kubeconfigIn("flux", "value"))
}
