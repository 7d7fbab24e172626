package engine

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/refloat-dev/refloat/manifests"
)

func TestKeptSecretOnTheNewCluster(t *testing.T) {
	secret := func(value string) *corev1.Secret {
		return &corev1.Secret{Namespace: "shop", Name: "state", Type: corev1.SecretTypeOpaque, Data: map[string][]byte{"a": []byte(value)}}
	}
	inGit := func(field string, value any) []manifests.Object {
		return []manifests.Object{{Unstructured: &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"namespace": "shop", "name": "state"}, field: value,
		}}}}
	}
	for name, test := range map[string]struct {
		bootstrap                []BootstrapSecret
		objects                  []manifests.Object
		exists, retry, immutable bool
		want                     string
	}{
		"only kept":               {want: "saved", immutable: true},
		"created by an add-on":    {exists: true, want: "saved", immutable: true},
		"changed before a retry":  {exists: true, retry: true, want: "live"},
		"missing in a retry":      {retry: true, want: "saved", immutable: true},
		"also in Git":             {objects: inGit("type", "Opaque"), want: "saved"},
		"immutable in Git":        {objects: inGit("immutable", true)},
		"another type in Git":     {objects: inGit("type", "example.com/key")},
		"also a bootstrap Secret": {bootstrap: []BootstrapSecret{{Namespace: "shop", Secret: secret("bootstrap")}}},
	} {
		client, saved := fake.NewClientset(), secret("saved")
		if saved.Immutable = new(true); test.exists {
			client = fake.NewClientset(secret("live"))
		}
		for _, s := range KeptToWrite([]corev1.Secret{*saved}, test.bootstrap, test.objects, test.retry) {
			if err := writeBootstrapSecret(t.Context(), client, s); err != nil {
				t.Fatal(err)
			}
		}
		got, err := client.CoreV1().Secrets("shop").Get(t.Context(), "state", metav1.GetOptions{})
		if err != nil {
			got = secret("")
		}
		if string(got.Data["a"]) != test.want || (got.Immutable != nil) != test.immutable {
			t.Errorf("%s: the cluster has %v", name, got)
		}
	}
}
