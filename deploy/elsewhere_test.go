package deploy_test

import (
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// workElsewhere does everything that runs do with a cluster on another management cluster. It uses
// the account of deploy/elsewhere and a kubeconfig as users write it.
func workElsewhere(t *testing.T, access *rest.Config) {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx := t.Context()
	must(testenv.InstallClusterAPI(ctx, access))
	token, err := kubernetes.NewForConfigOrDie(access).CoreV1().ServiceAccounts("fleet").CreateToken(ctx, "refloat-elsewhere", &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	must(err)
	admin := rest.CopyConfig(access)
	must(rest.LoadTLSFiles(admin))
	config := clientcmdapi.NewConfig()
	config.Clusters["far"] = &clientcmdapi.Cluster{Server: admin.Host, CertificateAuthorityData: admin.CAData}
	config.AuthInfos["refloat"] = &clientcmdapi.AuthInfo{Token: token.Status.Token}
	config.Contexts["far"], config.CurrentContext = &clientcmdapi.Context{Cluster: "far", AuthInfo: "refloat"}, "far"
	kubeconfig, err := clientcmd.Write(*config)
	must(err)

	scheme := runtime.NewScheme()
	must(clientgoscheme.AddToScheme(scheme))
	must(clusterv1.AddToScheme(scheme))
	here, err := client.New(admin, client.Options{Scheme: scheme})
	must(err)
	home := &capi.Clusters{Client: here, Reader: here, Clock: clock.RealClock{}}
	refusesLoopback(t, home, kubeconfig)
	far, err := home.Elsewhere(kubeconfig)
	must(err)
	if uid, err := far.Management(ctx); err != nil || uid == "" {
		t.Fatalf("which management cluster: %q, %v", uid, err)
	}

	object := func(apiVersion, kind, name string, more map[string]any) template.Source {
		more["apiVersion"], more["kind"], more["metadata"] = apiVersion, kind, map[string]any{"name": name}
		return template.Source{Object: &unstructured.Unstructured{Object: more}, From: "cluster.yaml"}
	}
	m, err := template.Parse([]template.Source{
		object(clusterv1.GroupVersion.String(), "Cluster", "isle", map[string]any{"spec": map[string]any{
			"controlPlaneEndpoint": map[string]any{"host": "192.0.2.1", "port": int64(6443)},
		}}),
		object("v1", "Secret", "isle-cloud", map[string]any{"stringData": map[string]any{"token": "a"}}),
		object("v1", "ConfigMap", "isle-settings", map[string]any{"data": map[string]any{"a": "b"}}),
	}, "isle", "fleet")
	must(err)
	run := capi.Stamp{Run: "run", Epoch: 1}
	must(far.Checks().Entitled(ctx, "fleet", m))
	must(far.Checks().Preflight(ctx, m))
	must(far.Checks().Obstacles(ctx, m))
	inc, err := far.Create(ctx, m, run)
	must(err)
	must(far.Workloads().RefuseHome(ctx, inc))
	must(far.MarkActive(ctx, inc, 1, true))
	must(far.MarkApplied(ctx, inc, metav1.Condition{Type: v1beta1.ConditionGitStateApplied, Status: metav1.ConditionTrue, Reason: "Verified"}))
	must(far.Fence(ctx, inc, capi.Stamp{Run: "run", Epoch: 2}))
	if err := far.Delete(ctx, inc, run, nil); err == nil {
		t.Error("a process that was deposed deleted the Cluster")
	}
	items, err := far.Catalog().Contents(ctx, inc)
	if err != nil || len(items) != 2 {
		t.Errorf("the cluster consists of %v, %v; want a Secret and a ConfigMap", items, err)
	}
	must(far.Delete(ctx, inc, capi.Stamp{Run: "run", Epoch: 2}, nil))
	if obs, err := far.Observe(ctx, "fleet", "isle"); err != nil || obs.Exists && obs.DeletingSince.IsZero() {
		t.Errorf("after the deletion: %+v, %v", obs, err)
	}
	if err := far.Client.Create(ctx, &corev1.Secret{Namespace: "other", Name: "a"}); err == nil {
		t.Error("the account writes to another namespace")
	}
}

// refusesLoopback checks that the address rules apply, and then allows the address of the test.
func refusesLoopback(t *testing.T, home *capi.Clusters, kubeconfig []byte) {
	t.Setenv(httpclient.AllowEnv, "")
	far, err := home.Elsewhere(kubeconfig)
	if err == nil {
		_, err = far.Management(t.Context())
	}
	if err == nil || !strings.Contains(err.Error(), httpclient.AllowEnv) {
		t.Errorf("a management cluster on this machine: %v", err)
	}
	t.Setenv(httpclient.AllowEnv, "127.0.0.0/8")
}
