//go:build real && linux

package image

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/e2e/support/gittest"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/e2e/support/testenv/realnodes"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

// waitTimeout limits each wait of a command. It is long enough for a machine under load.
const waitTimeout = "5m"

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// run runs a program, and returns its standard output.
func run(t *testing.T, program string, args ...string) string {
	t.Helper()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stderr = &stderr
	started := time.Now()
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, out, &stderr)
	}
	t.Logf("%s: %.0f s", cmd, time.Since(started).Seconds())
	return string(out)
}

func expect(t *testing.T, got string, texts ...string) {
	t.Helper()
	for _, want := range texts {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not in: %s", want, got)
		}
	}
}

// site is a sandbox with the cluster home, which has a node with real containers. The controller that Helm
// installs there creates the cluster shop on the management cluster of the sandbox.
type site struct {
	*user.User
	chart, repository string
}

// TestImage installs the controller twice: with the default values, and in another namespace as on OpenShift.
func TestImage(t *testing.T) {
	must(t, realnodes.Unavailable())
	s := site{User: user.New(t)}
	var mirror string
	mirror, s.chart = release(t, s.Dir)
	s.StartSandbox("--nodes", "containers", "--image-mirror", "example.com="+mirror)
	s.prepare(t)

	ok := t.Run("default values", func(t *testing.T) {
		pod := s.install(t, "refloat-system")
		s.rebuild(t, "-f", s.plan(t, "shop", "cluster", "management", "managementClusterSecretRef: {name: sandbox}"))
		expect(t, inPod(t, "refloat-system", "version"), version)
		t.Log(s.Must(inHome("check", "shop", "--now")...).Stdout)
		user.Eventually(t, "the metrics of the plan", func(context.Context) error {
			if !strings.Contains(scrape(t, pod, "refloat-system"), `refloat_plan_recoverable{namespace="default",plan="shop"} 1`) {
				return errors.New("it is not recoverable")
			}
			return nil
		})
		s.upgrade(t, "refloat-system")
	})
	if !ok {
		return
	}
	run(t, "helm", "uninstall", "refloat", "--namespace", "refloat-system", "--wait", "--timeout", waitTimeout)
	// The CRDs stay with the plan, and the second release takes them over.
	t.Run("as on OpenShift", func(t *testing.T) {
		// OpenShift assigns these from the range of the namespace.
		const assigned = `podSecurityContext={"runAsUser":1000680000,"fsGroup":1000680000}`
		s.install(t, "recovery", "--take-ownership", "--set", "openshift=true", "--set-json", assigned)
		s.rebuild(t, "shop", "--again")
		s.Says(0, "if the controller serves all namespaces", "cluster", "hold", "--all", "--reason", "moving", "-n", "recovery", "--kubeconfig", os.Getenv("KUBECONFIG"))
		expect(t, s.Must(inHome("status", "-o", "json")...).Stdout, "moving")
	})
}

// prepare creates the repository and the cluster home, and makes that the current one of kubectl and Helm.
func (s *site) prepare(t *testing.T) {
	t.Helper()
	cluster := read(t, "../../../examples/cluster/cluster.yaml")
	repo := gittest.NewRepo(t)
	repo.Commit(map[string]string{
		"cluster/cluster.yaml":    cluster,
		"containers/cluster.yaml": strings.Replace(cluster, "{count: 3}", "{runtime: Containers, count: 1}", 1),
		"home/monitors.yaml":      read(t, "testdata/monitors.yaml"),
		// The cluster shop could replace the management cluster.
		"management/refloat.yaml": s.Must("management", "manifests", "--image", "example.com/refloat:"+version).Stdout,
	})
	server := gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": repo})
	s.repository = server.URL("fleet.git")
	secret := func(name, key string, value []byte) {
		run(t, "kubectl", "create", "secret", "generic", name, "--from-file", key+"="+s.write(t, name, string(value)))
	}
	t.Setenv("KUBECONFIG", strings.TrimPrefix(s.Environment()[1], "KUBECONFIG="))
	t.Setenv("KUBECACHEDIR", filepath.Join(s.Dir, "kubectl"))
	secret("git", "ca.crt", server.CA())
	s.Must("rebuild", "-f", s.plan(t, "home", "containers", "home", ""), "--confirm", "home")

	home, err := s.KubeconfigOf(t.Context(), "home")
	must(t, err)
	t.Setenv("KUBECONFIG", s.write(t, "home.kubeconfig", string(home)))
	must(t, testenv.InstallClusterAPI(t.Context(), configOf(t, home)))
	sandbox, err := testenv.Kubeconfig(s.Config())
	must(t, err)
	secret("sandbox", "value", sandbox)
	secret("git", "ca.crt", server.CA())
}

func configOf(t *testing.T, kubeconfig []byte) *rest.Config {
	t.Helper()
	config, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	must(t, err)
	return config
}

func (s *site) write(t *testing.T, name, text string) string {
	t.Helper()
	file := filepath.Join(s.Dir, name)
	must(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func (s *site) plan(t *testing.T, name, cluster, state, more string) string {
	t.Helper()
	return s.write(t, name+".yaml", fmt.Sprintf(`apiVersion: refloat.dev/v1beta1
kind: RecoveryPlan
metadata: {name: %[1]s, namespace: default}
spec:
  source: {url: %[2]q, ref: {branch: main}, secretRef: {name: git}}
  cluster: {name: %[1]s, path: %[3]s, %[5]s}
  state: [{path: %[4]s}]
  teardown: {disposable: ObjectsAndVolumes}
`, name, s.repository, cluster, state, more))
}

// install installs the chart in a namespace that allows only restricted pods, and connects the pod to the sandbox.
func (s *site) install(t *testing.T, namespace string, flags ...string) network {
	t.Helper()
	run(t, "kubectl", "create", "namespace", namespace)
	run(t, "kubectl", "label", "namespace", namespace, "pod-security.kubernetes.io/enforce=restricted")
	t.Cleanup(func() { logPods(t, namespace) })
	mark := filepath.Join(s.Dir, namespace)
	env := fmt.Sprintf(`env=[{"name":"REFLOAT_ALLOW_ADDRESSES","value":"127.0.0.0/8"},{"name":"REFLOAT_OFFLINE","value":"1"},{"name":"POD_OF_TEST","value":%q}]`, mark)
	expect(t, run(t, "helm", append([]string{
		"install", "refloat", s.chart, "--namespace", namespace, "--wait", "--timeout", waitTimeout, "--set-json", env, "--set", "serviceMonitor.enabled=true",
	}, flags...)...), "kubectl exec -n "+namespace)
	pod := networkOf(t, "POD_OF_TEST="+mark)
	pod.connect(t, s.Config(), s.repository)
	return pod
}

// logPods shows the pods and their logs if the test has failed.
func logPods(t *testing.T, namespace string) {
	if !t.Failed() {
		return
	}
	for _, command := range []string{"describe pods,pvc", "logs deployment/refloat-controller --tail=60"} {
		args := append(strings.Fields(command), "--namespace", namespace, "--request-timeout", waitTimeout)
		out, _ := exec.CommandContext(context.WithoutCancel(t.Context()), "kubectl", args...).CombinedOutput() // it has the error
		t.Logf("%s", out)
	}
}

// rebuild lets the controller in the cluster home rebuild the cluster shop, and checks the report.
func (s *site) rebuild(t *testing.T, args ...string) {
	t.Helper()
	result := s.Run(append(inHome("rebuild", "--confirm", "shop", "--timeout", waitTimeout, "-o", "json"), args...)...)
	t.Log(result.Stderr)
	var report struct {
		Result       string
		Verification struct{ Rendered, Matched, Extra int }
	}
	must(t, json.Unmarshal([]byte(result.Stdout), &report))
	if v := report.Verification; result.Code != 0 || report.Result != "Succeeded" || v.Matched == 0 || v.Matched != v.Rendered || v.Extra > 0 {
		t.Fatalf("exit code %d: %+v", result.Code, report)
	}
	expect(t, run(t, "kubectl", "get", "recoveryruns", "-o", `jsonpath={.items[*].status.conditions[?(@.type=="Verified")].status}`), "True")
}

// inHome adds the flags for the plans in the cluster home to a command of refloat.
func inHome(args ...string) []string {
	return append(args, "--kubeconfig", os.Getenv("KUBECONFIG"), "--namespace", "default")
}

// upgrade replaces the pod by two, which must keep the key of the store, and which a drain must not evict at once.
func (s *site) upgrade(t *testing.T, namespace string) {
	t.Helper()
	key := inPod(t, namespace, "management", "store-key")
	run(t, "helm", "upgrade", "refloat", s.chart, "--namespace", namespace, "--wait", "--timeout", waitTimeout, "--reuse-values",
		"--set", "replicas=2,store.claim=refloat-store,podLabels.upgraded=yes")
	for _, state := range []string{"{.status.expectedPods}=2", "{.status.currentHealthy}=2", "{.status.disruptionsAllowed}=1"} {
		run(t, "kubectl", "wait", "--namespace", namespace, "poddisruptionbudget/refloat-controller", "--for=jsonpath="+state, "--timeout", waitTimeout)
	}
	if !strings.Contains(key, "AGE-SECRET-KEY-") || inPod(t, namespace, "management", "store-key") != key {
		t.Error("the key of the store is missing or has changed")
	}
}

// inPod runs refloat in the container of the controller.
func inPod(t *testing.T, namespace string, args ...string) string {
	t.Helper()
	return run(t, "kubectl", append([]string{"exec", "--namespace", namespace, "deployment/refloat-controller", "--", "refloat"}, args...)...)
}

// scrape reads the metrics as the ServiceMonitor describes it.
func scrape(t *testing.T, pod network, namespace string) string {
	t.Helper()
	get := func(object, path string) string {
		return run(t, "kubectl", "get", "--namespace", namespace, object, "-o", "jsonpath="+path)
	}
	endpoint := strings.Fields(get("servicemonitor/refloat", "{range .spec.endpoints[0]}{.scheme} {.port} {.authorization.credentials.name} {.authorization.credentials.key}{end}"))
	token, err := base64.StdEncoding.DecodeString(get("secret/"+endpoint[2], "{.data."+endpoint[3]+"}"))
	must(t, err)
	address := get("endpointslices", `{.items[0].endpoints[0].addresses[0]}:{.items[0].ports[?(@.name=="`+endpoint[1]+`")].port}`)
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, endpoint[0]+"://"+address+"/metrics", nil)
	must(t, err)
	request.Header.Set("Authorization", "Bearer "+string(token))
	transport := &http.Transport{DialContext: pod.dial, DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}} //nolint:gosec // it is self-signed
	response, err := (&http.Client{Transport: transport, Timeout: time.Minute}).Do(request)
	must(t, err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	must(t, err)
	return string(body)
}
