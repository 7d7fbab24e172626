package chart_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/deploy"
)

const withSSO = "enabled: true, url: 'https://r.example.com', sso: {issuer: 'https://id.example.com', clientID: c, secret: s}"

func mustRender(t *testing.T, namespace, values string) objects {
	t.Helper()
	rendered, err := render(t, namespace, values)
	if err != nil {
		t.Fatal(err)
	}
	return rendered
}

// find decodes an object strictly, so that a misplaced field fails the test.
func find[T any](t *testing.T, all objects, kind, name string) (object T) {
	t.Helper()
	i := slices.IndexFunc(all, func(u *unstructured.Unstructured) bool { return u.GetKind() == kind && u.GetName() == name })
	if i < 0 {
		t.Fatalf("%s %s is missing", kind, name)
	}
	if err := yaml.UnmarshalStrict([]byte(text(t, all[i:i+1])), &object); err != nil {
		t.Fatal(err)
	}
	return object
}

// TestGuideOfThePage follows a request through the objects that the values of the guide give.
func TestGuideOfThePage(t *testing.T) {
	guide, err := os.ReadFile("../../docs/guides/status-and-ui.md")
	if err != nil {
		t.Fatal(err)
	}
	values := regexp.MustCompile("(?s)```yaml\n(ui:\n.*?)```").FindSubmatch(guide)
	if values == nil {
		t.Fatal("the guide has no values for the page")
	}
	all := mustRender(t, "ops", string(values[1]))
	behind := func(service, deployment string) corev1.Container {
		s := find[corev1.Service](t, all, "Service", service)
		pod := find[appsv1.Deployment](t, all, "Deployment", deployment).Spec.Template
		target := func(p corev1.ContainerPort) bool { return p.Name == s.Spec.Ports[0].TargetPort.StrVal }
		if !cmp.Equal(s.Spec.Selector, pod.Labels) || !slices.ContainsFunc(pod.Spec.Containers[0].Ports, target) {
			t.Errorf("Service %s does not lead to Deployment %s", service, deployment)
		}
		return pod.Spec.Containers[0]
	}
	rule := find[networkingv1.Ingress](t, all, "Ingress", "refloat-ui").Spec.Rules[0]
	proxy, page := behind(rule.HTTP.Paths[0].Backend.Service.Name, "refloat-sso"), behind("refloat-ui", "refloat-controller")
	for _, arg := range []string{
		"--redirect-url=https://" + rule.Host + "/oauth2/callback", "--upstream=https://refloat-ui.ops.svc", "--pass-authorization-header",
	} {
		if !slices.Contains(proxy.Args, arg) {
			t.Errorf("the proxy lacks %s: %q", arg, proxy.Args)
		}
	}
	if !slices.Contains(page.Args, "--ui-addr=:8444") {
		t.Errorf("the controller has the arguments %q", page.Args)
	}
}

func TestOnlyTheProxyReachesThePage(t *testing.T) {
	const from = "from: [{namespaceSelector: {matchLabels: {role: ingress}}}]"
	ingress := []networkingv1.NetworkPolicyPeer{{NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"role": "ingress"}}}}
	expect := func(all objects, policy, deployment, port string, peers []networkingv1.NetworkPolicyPeer) {
		t.Helper()
		got := find[networkingv1.NetworkPolicy](t, all, "NetworkPolicy", policy).Spec
		pod := find[appsv1.Deployment](t, all, "Deployment", deployment).Spec.Template
		ports := []networkingv1.NetworkPolicyPort{{Protocol: new(corev1.ProtocolTCP), Port: new(intstr.FromString(port))}}
		want := []networkingv1.NetworkPolicyIngressRule{{Ports: ports, From: peers}}
		if diff := cmp.Diff(want, got.Ingress) + cmp.Diff(pod.Labels, got.PodSelector.MatchLabels); diff != "" {
			t.Errorf("NetworkPolicy %s (+):\n%s", policy, diff)
		}
	}
	all := mustRender(t, deploy.Namespace, "ui: {"+withSSO+", "+from+"}")
	proxy := find[appsv1.Deployment](t, all, "Deployment", "refloat-sso").Spec
	expect(all, "refloat-ui", "refloat-controller", "ui", []networkingv1.NetworkPolicyPeer{{PodSelector: proxy.Selector}})
	expect(all, "refloat-sso", "refloat-sso", "http", ingress)
	if pod := proxy.Template.Spec; pod.ServiceAccountName != "" || !cmp.Equal(pod.AutomountServiceAccountToken, new(false)) {
		t.Error("the proxy has credentials for the management cluster")
	}

	expect(mustRender(t, deploy.Namespace, "ui: {enabled: true, "+from+"}"), "refloat-ui", "refloat-controller", "ui", ingress)
	if strings.Count(text(t, mustRender(t, deploy.Namespace, "ui: {enabled: true}")), "kind: NetworkPolicy") != 1 {
		t.Error("the page is open to the network without any peer")
	}
}

func TestCertificateOfThePage(t *testing.T) {
	all := mustRender(t, deploy.Namespace, "{shards: 1, store: {url: 's3://a', keySecret: k}, ui: {certSecret: cert, "+withSSO+"}}")
	proxy := find[appsv1.Deployment](t, all, "Deployment", "refloat-sso").Spec.Template.Spec
	if slices.Contains(proxy.Containers[0].Args, "--ssl-upstream-insecure-skip-verify") {
		t.Error("the proxy does not verify the certificate")
	}
	if diff := cmp.Diff([]corev1.KeyToPath{{Key: "ca.crt", Path: "ca.crt"}}, proxy.Volumes[0].Secret.Items); diff != "" {
		t.Errorf("the proxy must get only the CA:\n%s", diff)
	}
	for name, want := range map[string]bool{"refloat-controller": true, "refloat-shard-0": false} {
		args := find[appsv1.Deployment](t, all, "Deployment", name).Spec.Template.Spec.Containers[0].Args
		if slices.Contains(args, "--ui-cert-dir=/etc/refloat/ui") != want {
			t.Errorf("%s has the arguments %q", name, args)
		}
	}
}

func TestWrongValuesOfThePage(t *testing.T) {
	changed := func(from, to string) string { return "ui: {" + strings.Replace(withSSO, from, to, 1) + "}" }
	for values, want := range map[string]string{
		"ui: {enabled: true, ingress: {enabled: true}}": "Set ui.sso.issuer",
		"{ui: {enabled: true}, args: ['--ui-addr=:1']}": "Remove it from args",
		changed("true", "false"):                        "Set ui.enabled",
		changed(", secret: s", ""):                      "Set ui.sso.clientID and ui.sso.secret",
		changed("https://r.example.com", ""):            "Set ui.url",
		changed("https://r.", "http://r."):              "Set ui.url",
		changed("r.example.com", "example.com/r"):       "without a path",
	} {
		if _, err := render(t, deploy.Namespace, values); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want one with %q", values, err, want)
		}
	}
}

func TestNotificationsGetTheURL(t *testing.T) {
	all := mustRender(t, "ops", "ui: {url: 'https://r.example.com'}")
	args := find[appsv1.Deployment](t, all, "Deployment", deploy.Controller).Spec.Template.Spec.Containers[0].Args
	if !slices.Contains(args, "--ui-url=https://r.example.com") {
		t.Errorf("the flags are %q", args)
	}
}
