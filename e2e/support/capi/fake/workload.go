package fake

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/refloat-dev/refloat/api/keys"
)

// Workload is the API server of a workload cluster. It answers only what a probe asks.
type Workload struct {
	server *httptest.Server
	// kubeconfig returns a kubeconfig for the server.
	kubeconfig func() ([]byte, error)

	mu        sync.Mutex
	system    types.UID
	created   time.Time
	nodes     int
	simulated bool
	denies    bool
	down      bool
	unready   bool
}

func newWorkload(system types.UID, created time.Time) *Workload {
	w := &Workload{system: system, created: created, nodes: 1, simulated: true}
	w.server = httptest.NewUnstartedServer(http.HandlerFunc(w.serve))
	w.server.TLS = &tls.Config{Certificates: []tls.Certificate{certificate()}, CurvePreferences: []tls.CurveID{tls.X25519}}
	w.server.StartTLS()
	w.kubeconfig = sync.OnceValues(w.writeKubeconfig)
	return w
}

// certificate returns the self-signed certificate of all workload clusters. That of httptest has an
// RSA key, which makes each handshake several times as expensive.
var certificate = sync.OnceValue(func() tls.Certificate {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{
		NotBefore:             time.Unix(0, 0),
		NotAfter:              time.Date(2084, 1, 1, 0, 0, 0, 0, time.UTC),
		IPAddresses:           []net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback},
		IsCA:                  true,
		BasicConstraintsValid: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	utilruntime.Must(err)
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}
})

// SetIdentity changes the identity, as if another cluster answered.
func (w *Workload) SetIdentity(system types.UID) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.system = system
}

// Stop stops the API server, as if the cluster was lost.
func (w *Workload) Stop() { w.server.Close() }

// Deny refuses every request, as if the credentials of the kubeconfig had expired.
func (w *Workload) Deny() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.denies = true
}

// SetDown makes the API server answer every request with an error, until it is called with false.
func (w *Workload) SetDown(down bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.down = down
}

// SetUnready makes the API server work but report itself unready.
func (w *Workload) SetUnready() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.unready = true
}

// SetCreated sets the creation time of the cluster.
func (w *Workload) SetCreated(at time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.created = at
}

// SetNodes sets how many nodes are Ready.
func (w *Workload) SetNodes(n int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.nodes = n
}

func (w *Workload) serve(rw http.ResponseWriter, r *http.Request) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.denies {
		http.Error(rw, "Unauthorized", http.StatusUnauthorized)
		return
	}
	if w.down {
		http.Error(rw, "etcd has no leader", http.StatusServiceUnavailable)
		return
	}
	if w.unready && r.URL.Path == "/readyz" {
		http.Error(rw, "[+]ping ok\n[-]kms-provider-0 failed: reason withheld\nreadyz check failed", http.StatusInternalServerError)
		return
	}
	var body any
	switch r.URL.Path {
	case "/readyz":
		fmt.Fprint(rw, "ok")
		return
	case "/api/v1/namespaces/kube-system":
		ns := &corev1.Namespace{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Namespace"}}
		ns.Name, ns.UID = metav1.NamespaceSystem, w.system
		ns.CreationTimestamp = metav1.NewTime(w.created)
		if w.simulated {
			ns.Labels = map[string]string{keys.LabelSimulated: "true"}
		}
		body = ns
	case "/api/v1/nodes":
		list := &corev1.NodeList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "NodeList"}}
		for range w.nodes {
			labels := map[string]string{corev1.LabelOSStable: "linux", corev1.LabelArchStable: "amd64"}
			list.Items = append(list.Items, corev1.Node{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Status: corev1.NodeStatus{
				Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}}})
		}
		body = list
	default:
		http.NotFound(rw, r)
		return
	}
	rw.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(rw).Encode(body) // the client may have disconnected
}

func (w *Workload) writeKubeconfig() ([]byte, error) {
	config := clientcmdapi.NewConfig()
	config.Clusters["w"] = &clientcmdapi.Cluster{
		Server:                   w.server.URL,
		CertificateAuthorityData: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: w.server.Certificate().Raw}),
	}
	config.AuthInfos["w"] = &clientcmdapi.AuthInfo{Token: "fake"}
	config.Contexts["w"] = &clientcmdapi.Context{Cluster: "w", AuthInfo: "w"}
	config.CurrentContext = "w"
	return clientcmd.Write(*config)
}
