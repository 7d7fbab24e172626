//go:build e2e

package stories

import (
	"bytes"
	"encoding/base64"
	"maps"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
)

// TestWhatOutlivesACluster replaces a healthy cluster, a dead one, and one that was down for a night. Its CA keys and a
// Secret that a controller created must reach each next cluster.
func TestWhatOutlivesACluster(t *testing.T) {
	parallel(t)
	s := newStory(t, "heirloom", map[string]string{"state/a.yaml": oneConfigMap}, "")
	ca := authority(t, s.name)
	keeps := func(t *testing.T, rebuilt result) {
		t.Helper()
		rebuilt.says(t, 0, "1 Secret written; no copy was found of later/state")
		got, err := secretsOf(workload(t, s.name)).Get(t.Context(), issued.Name, metav1.GetOptions{})
		if err != nil || string(got.Data["key"]) != issuedValue || !maps.Equal(got.Annotations, issued.Annotations) {
			t.Errorf("the new cluster has the Secret %v, %v", got, err)
		}
		if got := authority(t, s.name); got != ca {
			t.Errorf("the authority is %s, want %s", got, ca)
		}
	}

	s.stepWithoutDeletion(t, "a Secret that the plan does not keep", func(t *testing.T, s *story) {
		_, err := secretsOf(workload(t, s.name)).Create(t.Context(), issued, metav1.CreateOptions{})
		check(t, err)
		s.tryTeardown(t).says(t, 1, "Secret default/tls")
	})
	s.step(t, "a rebuild", func(t *testing.T, s *story) {
		patchSpec(t, s.name, `{"cluster":{"ca":"Keep"},"keptSecrets":[{"namespace":"default","name":"tls"},{"namespace":"later","name":"state"}]}`)
		keeps(t, s.rebuild(t))
	})
	s.step(t, "a dead cluster", func(t *testing.T, s *story) {
		box.run(t, "rebuild", s.name, "--confirm", s.name, "--ungraceful").says(t, 1, "is not dead")
		box.must(t, "sandbox", "break", s.name)
		// A run that waited for the end of its phase would fail with TimedOut.
		box.run(t, "rebuild", s.name, "--confirm", s.name).says(t, 1, "--ungraceful", "LossUnknown in Preflight")
		keeps(t, s.rebuild(t, "--ungraceful"))
		box.must(t, "verify", s.name, "--thorough")
	})
	s.step(t, "a night", func(t *testing.T, s *story) {
		s.teardown(t)
		keeps(t, s.rebuild(t))
	})
	s.stepWithoutDeletion(t, "a drill and the logs do not get the Secret", keptSecretStaysSecret)
	s.step(t, "the logs do not get the keys", caKeysStaySecret)
	s.step(t, "new keys", func(t *testing.T, s *story) {
		patchSpec(t, s.name, `{"cluster":{"ca":"Rotate"}}`)
		s.rebuild(t)
		if authority(t, s.name) == ca {
			t.Error("the authority is still the same")
		}
		s.teardown(t)
	})
}

const issuedValue = "issued-on-the-first-day"

// issued is a Secret that a controller creates.
var issued = &corev1.Secret{
	ObjectMeta: metav1.ObjectMeta{Name: "tls", Annotations: map[string]string{"example.com/issuer": "acme"}},
	Data:       map[string][]byte{"key": []byte(issuedValue)},
}

func keptSecretStaysSecret(t *testing.T, s *story) {
	box.run(t, "drill", s.name).says(t, 0, "0 Secrets written; a drill gets no kept Secrets")
	for where, content := range everythingWritten(t, s.name) {
		for _, form := range []string{issuedValue, base64.StdEncoding.EncodeToString([]byte(issuedValue))} {
			if bytes.Contains(content, []byte(form)) {
				t.Errorf("%s has the value of the Secret", where)
			}
		}
	}
}

// secretsOf returns a client for the Secrets of a cluster in the namespace default.
func secretsOf(config *rest.Config) corev1client.SecretInterface {
	return kubernetes.NewForConfigOrDie(config).CoreV1().Secrets("default")
}
