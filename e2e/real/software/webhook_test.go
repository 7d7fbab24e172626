//go:build real

package software

import (
	"crypto/tls"
	"crypto/x509"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// TestCertManager installs the chart, issuers and certificates without a declared order. The CA
// injector starts only after the webhook is available. Until then, the webhook looks ready, but the
// API server does not trust it.
func TestCertManager(t *testing.T) {
	w := start(t, "cert-manager", "greeter")
	w.vendor("cert-manager", "github.com/cert-manager/cert-manager", "deploy/charts/cert-manager")
	rendered := w.render("clusters/certificates")

	var released time.Time
	done := make(chan error, 1)
	go func() {
		err := w.await(deployments, "cert-manager", "cert-manager-webhook", available)
		if released = time.Now(); err == nil {
			err = w.admitInjector()
		}
		done <- err
	}()
	results := w.apply(rendered)
	must(t, <-done)

	for _, id := range []string{
		"ClusterIssuer.cert-manager.io self-signed", "Issuer.cert-manager.io shop/ca", "Certificate.cert-manager.io shop/ca", "Certificate.cert-manager.io shop/web",
	} {
		if at := results[id].AppliedAt; at == nil || at.Before(released) {
			t.Errorf("%s was accepted at %v, before the webhook could check it at %v", id, at, released)
		}
	}
	secret, err := w.kube.CoreV1().Secrets("shop").Get(t.Context(), "web", metav1.GetOptions{})
	must(t, err)
	pair, err := tls.X509KeyPair(secret.Data["tls.crt"], secret.Data["tls.key"])
	must(t, err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(secret.Data["ca.crt"])
	if _, err := pair.Leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: "shop.example.com"}); err != nil {
		t.Error(err)
	}
	w.assertMatch(rendered)
}

// admitInjector gives the nodes the label that the pod of the CA injector waits for.
func (w *world) admitInjector() error {
	ctx, nodes := w.t.Context(), w.kube.CoreV1().Nodes()
	list, err := nodes.List(ctx, metav1.ListOptions{})
	if err != nil {
		return err
	}
	_, err = nodes.Patch(ctx, list.Items[0].Name, types.MergePatchType, []byte(`{"metadata":{"labels":{"example.com/injector":"yes"}}}`), metav1.PatchOptions{})
	return err
}
