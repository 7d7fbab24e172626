//go:build real

package stories

import (
	"context"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// managedCluster has the shape of EKS, AKS, GKE and ROSA: no Machines, and a MachinePool.
const managedCluster = `
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: "${CLUSTER_NAME}"}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: CloudCluster, name: "${CLUSTER_NAME}"}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: CloudControlPlane, name: "${CLUSTER_NAME}"}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: CloudCluster, metadata: {name: "${CLUSTER_NAME}"}, spec: {controlPlaneEndpoint: {host: localhost, port: 443}}}
---
{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: CloudControlPlane, metadata: {name: "${CLUSTER_NAME}"}, spec: {version: "1.36"}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: CloudMachinePool, metadata: {name: "${CLUSTER_NAME}"}, spec: {providerIDList: []}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: CloudIdentity, metadata: {name: team}, spec: {clientSecret: {name: team}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: team}, stringData: {password: example}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: default}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: "${CLUSTER_NAME}", annotations: {cluster.x-k8s.io/replicas-managed-by: external-autoscaler}}
spec:
  clusterName: "${CLUSTER_NAME}"
  replicas: 0
  template:
    spec:
      clusterName: "${CLUSTER_NAME}"
      bootstrap: {dataSecretName: ""}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: CloudMachinePool, name: "${CLUSTER_NAME}"}
`

// TestManagedControlPlane rebuilds a cluster whose kubeconfig has a token that expires within each phase.
func TestManagedControlPlane(t *testing.T) {
	onUpstream(t)
	const name, behind = "cloudy", "behind-the-cloud"
	const ready = "{ready: true, replicas: 0, externalManagedControlPlane: true, initialization: {provisioned: true, controlPlaneInitialized: true}}"
	for kind, group := range map[string]string{"CloudCluster": "infrastructure", "CloudMachinePool": "infrastructure", "CloudIdentity": "infrastructure", "CloudControlPlane": "controlplane"} {
		applyByHand(t, "test", openKind(group+".cluster.x-k8s.io", "v1beta2", kind, ready), "")
		eventually(t, kind+" to be served", func(context.Context) (bool, error) {
			_, err := managementClient(t).RESTMapper().RESTMapping(schema.GroupKind{Group: group + ".cluster.x-k8s.io", Kind: kind})
			return err == nil, nil
		})
	}
	repo := newRepository(t, map[string]string{"cluster/cluster.yaml": managedCluster, "state/a.yaml": oneConfigMap})
	id := start(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	await(t, id, "its Cluster", func(r *v1beta1.RecoveryRun) bool {
		return finished(r) || r.Status.Target != nil && r.Status.Target.UID != ""
	})
	applyByHand(t, "test", cluster, behind)
	awaitAvailable(t, behind)
	expired, stop := serveWithTokens(t, name, workload(t, behind))
	if watched := box.must(t, "run", "watch", id); expired.Load() == 0 || strings.Contains(watched.stderr, "credentials") {
		t.Errorf("%d tokens expired; the run must not notice:\n%s", expired.Load(), watched.stderr)
	}
	id = start(t, "teardown", name, "--confirm", name)
	await(t, id, "the deletion", func(r *v1beta1.RecoveryRun) bool {
		return finished(r) || r.Status.Deletion.RequestedAt != nil
	})
	stop() // as a cloud would; the teardown waits while the API server answers
	box.must(t, "run", "watch", id)
	if managed(t, clusterAPI, "MachinePool", name).GetUID() != "" || managed(t, "v1", "Secret", "team").GetUID() == "" {
		t.Error("the MachinePool must be deleted, and the Secret of the shared identity must stay")
	}
	if err := managementClient(t).Delete(t.Context(), managed(t, clusterAPI, "Cluster", behind)); err != nil {
		t.Fatal(err)
	}
}

// serveWithTokens writes the kubeconfig Secret of a cluster. Its token expires whenever Refloat has
// used it to get the token of a service account.
func serveWithTokens(t *testing.T, name string, admin *rest.Config) (expired *atomic.Int64, stop func()) {
	target, _ := url.Parse(admin.Host)
	proxy := func(config *rest.Config) http.Handler {
		transport, err := rest.TransportFor(config)
		if err != nil {
			t.Fatal(err)
		}
		return &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }, Transport: transport, FlushInterval: -1, ErrorLog: log.New(io.Discard, "", 0)}
	}
	asAdmin, asClient, server := proxy(admin), proxy(rest.AnonymousClientConfig(admin)), httptest.NewUnstartedServer(nil)
	expired = &atomic.Int64{}
	publish := func(n int64) {
		ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
		value := kubeconfig(t, &rest.Config{Host: server.URL, TLSClientConfig: rest.TLSClientConfig{CAData: ca}}, fmt.Sprint("cloud-", n))
		applyByHand(t, "test", fmt.Sprintf(`{apiVersion: v1, kind: Secret, metadata: {name: %s-kubeconfig, labels: {cluster.x-k8s.io/cluster-name: %[1]s}}, stringData: {value: %q}}`, name, value), "")
	}
	var mu sync.Mutex
	server.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		valid := r.Header.Get("Authorization") == fmt.Sprint("Bearer cloud-", expired.Load()) || strings.Contains(r.UserAgent(), "cluster-api")
		if valid && strings.HasSuffix(r.URL.Path, "/token") {
			publish(expired.Add(1))
		}
		mu.Unlock()
		map[bool]http.Handler{true: asAdmin, false: asClient}[valid].ServeHTTP(w, r)
	})
	server.StartTLS()
	stop = func() { _ = server.Config.Close() } // server.Close would wait for the watches of Cluster API
	t.Cleanup(stop)
	publish(0)
	return expired, stop
}
