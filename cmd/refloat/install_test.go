package main

import (
	"bytes"
	"path/filepath"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/recovery/controller"
)

func installForFleet(t *testing.T, config *rest.Config) {
	t.Helper()
	definitions, err := testenv.CoreDefinitions()
	if err != nil {
		t.Fatal(err)
	}
	if err := testenv.InstallCRDs(t.Context(), config, definitions); err != nil {
		t.Fatal(err)
	}
	objects, err := testenv.Kustomize("../../deploy/one-namespace")
	if err != nil {
		t.Fatal(err)
	}
	if err := served(t, config).Create(t.Context(), &corev1.Namespace{Name: "fleet"}); err != nil {
		t.Fatal(err)
	}
	if err := testenv.Apply(t.Context(), config, objects); err != nil {
		t.Fatal(err)
	}
	if err := testenv.AwaitKinds(t.Context(), config); err != nil {
		t.Fatal(err)
	}
}

// served returns a client that knows the kinds of Refloat.
func served(t *testing.T, config *rest.Config) client.WithWatch {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := controller.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	c, err := client.NewWithWatch(config, client.Options{Scheme: scheme})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// tokenOf returns a kubeconfig with the token of an account.
func tokenOf(t *testing.T, config *rest.Config, account string) string {
	t.Helper()
	answer, err := kubernetes.NewForConfigOrDie(config).CoreV1().ServiceAccounts(deploy.Namespace).
		CreateToken(t.Context(), account, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	k := clientcmdapi.NewConfig()
	k.Clusters["plane"] = &clientcmdapi.Cluster{Server: config.Host, CertificateAuthorityData: config.CAData}
	k.AuthInfos["account"] = &clientcmdapi.AuthInfo{Token: answer.Status.Token}
	k.Contexts["it"] = &clientcmdapi.Context{Cluster: "plane", AuthInfo: "account"}
	k.CurrentContext = "it"
	path := filepath.Join(t.TempDir(), "kubeconfig")
	if err := clientcmd.WriteToFile(*k, path); err != nil {
		t.Fatal(err)
	}
	return path
}

func finishedRun(t *testing.T, c client.WithWatch, run *v1beta1.RecoveryRun, ended chan int, log *bytes.Buffer) *v1beta1.RecoveryRun {
	t.Helper()
	w, err := c.Watch(t.Context(), &v1beta1.RecoveryRunList{}, client.InNamespace(run.Namespace))
	if err != nil {
		t.Fatal(err)
	}
	defer w.Stop()
	limit := time.NewTimer(time.Minute)
	defer limit.Stop()
	for {
		select {
		case e := <-w.ResultChan():
			now, ok := e.Object.(*v1beta1.RecoveryRun)
			if ok && now.Status.FinishedAt != nil {
				return now
			}
		case code := <-ended:
			t.Fatalf("the controller ended with exit code %d: %s", code, log)
		case <-limit.C:
			t.Fatal("the controller did not finish the run within a minute")
		}
	}
}
