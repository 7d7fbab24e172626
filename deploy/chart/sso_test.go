//go:build real

package chart_test

import (
	"context"
	"crypto/tls"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/providers/local/process"
)

const scripts = "../../fleet/ui/browser/"

// secrets are the entries of the Secret of the proxy.
var secrets = map[string]string{"client-secret": "of-the-client", "cookie-secret": "0123456789abcdef0123456789abcdef"}

// TestSingleSignOn runs the controller and oauth2-proxy as the chart describes them, with an OpenID provider that the API
// server trusts. Only addresses and paths differ from those in a pod. The checks in a browser are in sso.test.mjs.
func TestSingleSignOn(t *testing.T) {
	if os.Getenv("OAUTH2_PROXY") == "" {
		t.Fatal("needs oauth2-proxy, Chromium and Node.js: make test-real SUITE=browser")
	}
	m := newMachine(t)
	proxyAddress, pageAddress, health := testenv.Address(t), testenv.Address(t), testenv.Address(t)
	ingress := httptest.NewTLSServer(httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: proxyAddress}))
	defer ingress.Close()
	// For a browser, these are two sites.
	page, issuer := strings.Replace(ingress.URL, "127.0.0.1", "localhost", 1), "https://"+testenv.Address(t)
	env := []string{"PAGE_URL=" + page, "ISSUER=" + issuer, "CLIENT_SECRET=" + secrets["client-secret"]}

	provider, err := filepath.Abs(scripts + "provider.mjs")
	must(t, err)
	m.start("provider", "node", []string{provider}, env)
	m.await(issuer + "/.well-known/openid-configuration")

	values := fmt.Sprintf("ui: {enabled: true, url: '%s', certSecret: c, sso: {issuer: '%s', clientID: kubernetes, secret: s}}", page, issuer)
	all := mustRender(t, deploy.Namespace, values)
	config := managementCluster(t, issuer, filepath.Join(m.dir, "tls.crt"), all)
	local := strings.NewReplacer(
		"=:4180", "="+proxyAddress, "=:8444", "="+pageAddress, "=:8081", "="+health, "=:8443", "="+testenv.Address(t),
		"refloat-ui.refloat-system.svc", pageAddress,
		"/etc/refloat/ui", m.dir, "/etc/refloat/ca", m.dir, "/var/lib/refloat", m.dir, "/var/cache/refloat", m.dir+"/cache", "/tmp", m.dir,
	)
	controller := find[appsv1.Deployment](t, all, "Deployment", deploy.Controller).Spec.Template.Spec.Containers[0]
	controller.Env = append(controller.Env, corev1.EnvVar{Name: "KUBECONFIG", Value: "/tmp/kubeconfig"})
	writeKubeconfig(t, config, filepath.Join(m.dir, "kubeconfig"))
	m.startContainer(os.Getenv("REFLOAT"), controller, local)
	proxy := find[appsv1.Deployment](t, all, "Deployment", "refloat-sso").Spec.Template.Spec.Containers[0]
	m.startContainer(os.Getenv("OAUTH2_PROXY"), proxy, local)
	m.await("http://" + health + controller.ReadinessProbe.HTTPGet.Path)
	m.await("http://" + health + controller.LivenessProbe.HTTPGet.Path)
	m.await("http://" + proxyAddress + proxy.ReadinessProbe.HTTPGet.Path)
	m.await("https://" + pageAddress + "/static/page.js")

	script := exec.CommandContext(t.Context(), "node", "--test-reporter=spec", scripts+"sso.test.mjs")
	script.Stdout, script.Stderr, script.Env = t.Output(), t.Output(), append(os.Environ(), env...)
	must(t, script.Run())

	if diff := cmp.Diff([]string{"dana@example.com", "dana@example.com"}, authorsOfHolds(t, config)); diff != "" {
		t.Errorf("the authors of the holds (+):\n%s", diff)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// machine runs programs in a directory with a certificate for loopback. They end with the test, even if it is killed.
type machine struct {
	t   *testing.T
	dir string
	// started has the programs so far.
	started []process.Record
}

func newMachine(t *testing.T) *machine {
	m := &machine{t: t, dir: t.TempDir()}
	done, err := testenv.EndsWithUs(m.dir)
	must(t, err)
	t.Cleanup(func() {
		for _, r := range m.started {
			if t.Failed() {
				t.Logf("%s:\n%s", r.Name, process.Tail(r.LogPath()))
			}
		}
		must(t, done())
	})
	certificate, key, err := cert.GenerateSelfSignedCertKey("127.0.0.1", nil, nil)
	must(t, err)
	must(t, os.WriteFile(filepath.Join(m.dir, "tls.crt"), certificate, 0o600))
	must(t, os.WriteFile(filepath.Join(m.dir, "tls.key"), key, 0o600))
	return m
}

func (m *machine) start(name, program string, args, env []string) {
	path, err := exec.LookPath(program)
	must(m.t, err)
	spec := process.Spec{Name: name, Path: path, Args: append([]string{program}, args...), Env: env}
	record, _, err := process.Start(m.t.Context(), m.dir, spec, time.Now())
	must(m.t, err)
	m.started = append(m.started, record)
}

// startContainer starts a program with the arguments and the environment of a container.
func (m *machine) startContainer(program string, c corev1.Container, local *strings.Replacer) {
	var args, env []string
	for _, arg := range c.Args {
		args = append(args, local.Replace(arg))
	}
	for _, v := range c.Env {
		switch {
		case v.ValueFrom == nil:
			env = append(env, v.Name+"="+local.Replace(v.Value))
		case v.ValueFrom.SecretKeyRef != nil:
			env = append(env, v.Name+"="+secrets[v.ValueFrom.SecretKeyRef.Key])
		default:
			env = append(env, fmt.Sprint(v.Name, "=", c.Resources.Limits.Memory().Value()))
		}
	}
	m.start(c.Name, program, args, env)
}

// await waits until an address answers with 200. It fails early if a program has ended.
func (m *machine) await(address string) {
	roots, err := cert.NewPool(filepath.Join(m.dir, "tls.crt"))
	must(m.t, err)
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true}
	request, err := http.NewRequestWithContext(m.t.Context(), http.MethodGet, address, nil)
	must(m.t, err)
	testenv.Eventually(m.t, address, func() error {
		for _, r := range m.started {
			if !r.Alive() {
				m.t.Fatalf("%s has ended", r.Name)
			}
		}
		response, err := transport.RoundTrip(request)
		if err != nil {
			return err
		}
		defer response.Body.Close()
		if response.StatusCode != http.StatusOK {
			return fmt.Errorf("status %s", response.Status)
		}
		return nil
	})
}

// managementCluster starts a control plane that trusts the provider, with the objects of the chart and of testdata/sso.yaml.
func managementCluster(t *testing.T, issuer, ca string, chart objects) *rest.Config {
	ctx := t.Context()
	plane, err := testenv.Start(ctx, testenv.Options{APIServerFlags: []string{
		"--oidc-issuer-url=" + issuer, "--oidc-client-id=kubernetes", "--oidc-username-claim=email", "--oidc-ca-file=" + ca,
	}})
	must(t, err)
	t.Cleanup(func() { must(t, plane.Stop(context.Background())) })
	config := rest.CopyConfig(plane.Config)
	config.QPS = -1
	c, err := client.New(config, client.Options{})
	must(t, err)
	must(t, c.Create(ctx, &corev1.Namespace{Name: deploy.Namespace}))
	must(t, testenv.InstallClusterAPI(ctx, config))
	deploy.Sort(chart)
	must(t, testenv.Apply(ctx, config, chart))
	must(t, testenv.AwaitKinds(ctx, config))

	data, err := os.ReadFile("testdata/sso.yaml")
	must(t, err)
	hour := time.Now().UTC().Hour() // the night is hours away, whenever the test runs
	times := strings.NewReplacer("EVENING", fmt.Sprint((hour+6)%24), "MORNING", fmt.Sprint((hour+18)%24))
	var fleet unstructured.UnstructuredList
	must(t, yaml.Unmarshal([]byte(times.Replace(string(data))), &fleet))
	for _, o := range fleet.Items {
		testenv.Eventually(t, o.GetKind()+" "+o.GetName(), func() error { return c.Create(ctx, &o) })
		if o.GetKind() == "Cluster" {
			must(t, c.Status().Patch(ctx, &o, client.RawPatch(types.MergePatchType, []byte(available))))
		}
	}
	return config
}

const available = `{"status": {"conditions": [
	{"type": "Available", "status": "True", "reason": "Test", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}`

// writeKubeconfig writes a kubeconfig for the account of the controller.
func writeKubeconfig(t *testing.T, config *rest.Config, path string) {
	accounts := kubernetes.NewForConfigOrDie(config).CoreV1().ServiceAccounts(deploy.Namespace)
	answer, err := accounts.CreateToken(t.Context(), deploy.Controller, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	must(t, err)
	must(t, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"it": {Server: config.Host, CertificateAuthorityData: config.CAData}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"it": {Token: answer.Status.Token}},
		Contexts:       map[string]*clientcmdapi.Context{"it": {Cluster: "it", AuthInfo: "it"}},
		CurrentContext: "it",
	}, path))
}

// authorsOfHolds returns the names that the admission policies have compared with those of the requests.
func authorsOfHolds(t *testing.T, config *rest.Config) (authors []string) {
	c, err := client.New(config, client.Options{})
	must(t, err)
	holds := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "refloat.dev/v1beta1", "kind": "HoldList"}}
	must(t, c.List(t.Context(), holds))
	for _, hold := range holds.Items {
		authors = append(authors, hold.GetAnnotations()[keys.AnnotationChangedBy])
	}
	return authors
}
