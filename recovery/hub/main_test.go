//go:build e2e

package hub

import (
	"context"
	"os"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	_ "github.com/refloat-dev/refloat/internal/allowlocal"
	"github.com/refloat-dev/refloat/recovery"
)

// plane is both the hub and the new cluster.
var plane *testenv.Plane

func TestMain(m *testing.M) { os.Exit(testenv.Main(m, &plane, testenv.Options{})) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func eventually(t *testing.T, try func() error) {
	t.Helper()
	testenv.Eventually(t, "the API server", try)
}

// apply applies objects as soon as their kinds are served.
func apply(t *testing.T, documents ...string) {
	t.Helper()
	for _, document := range documents {
		o := &unstructured.Unstructured{}
		must(t, yaml.Unmarshal([]byte(document), o))
		eventually(t, func() error { return testenv.Apply(t.Context(), plane.Config, []*unstructured.Unstructured{o}) })
	}
}

// anyFields returns a CRD without a schema.
func anyFields(group, version, kind, plural string) string {
	return `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: ` + plural + `.` + group + `},
spec: {group: ` + group + `, scope: Namespaced, names: {kind: ` + kind + `, plural: ` + plural + `},
  versions: [{name: ` + version + `, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`
}

func request(t *testing.T, hub v1beta1.Hub) Request {
	kubeconfig, err := testenv.Kubeconfig(plane.Config)
	must(t, err)
	hub.SecretRef = &v1beta1.LocalSecretReference{Name: "hub"}
	return Request{
		Hub: hub, Kubeconfig: kubeconfig, Plan: "fleet/dev", Cluster: "dev", UID: "first",
		Guard:    func(context.Context) error { return nil },
		Workload: func(context.Context) (*rest.Config, error) { return plane.Config, nil },
	}
}

// succeeds repeats a step until it succeeds, and then once more.
func succeeds(t *testing.T, r Request, step v1beta1.CallStep) (result recovery.Answer) {
	t.Helper()
	r.Step = step
	eventually(t, func() (err error) { result, err = Do(t.Context(), r); return err })
	r.Guard = func(context.Context) error { t.Errorf("the repeated step %s writes to the hub", step); return nil }
	if again, err := Do(t.Context(), r); err != nil || again != result {
		t.Errorf("the repeated step %s: %+v, %v; want %+v", step, again, err, result)
	}
	return result
}

func fails(t *testing.T, r Request, step v1beta1.CallStep, want string) error {
	t.Helper()
	r.Step = step
	_, err := Do(t.Context(), r)
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Fatalf("%s: %v, want %q", step, err, want)
	}
	return err
}

func readSecret(t *testing.T, namespace, name string) *corev1.Secret {
	t.Helper()
	s, err := kubernetes.NewForConfigOrDie(plane.Config).CoreV1().Secrets(namespace).Get(t.Context(), name, metav1.GetOptions{})
	must(t, err)
	return s
}

// logsIn checks that credentials work, and belong to the account of the hub.
func logsIn(t *testing.T, config *rest.Config) {
	t.Helper()
	if len(config.CertData) > 0 || config.BearerToken == "" || config.BearerToken == plane.Config.BearerToken {
		t.Fatal("the hub has the credentials of the administrator")
	}
	eventually(t, func() error {
		_, err := kubernetes.NewForConfigOrDie(config).CoreV1().Namespaces().List(t.Context(), metav1.ListOptions{})
		return err
	})
}

func logsInWith(t *testing.T, kubeconfig []byte) {
	t.Helper()
	config, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	must(t, err)
	logsIn(t, config)
}
