package exposure

import (
	"errors"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
)

func TestSecrets(t *testing.T) {
	facts := Facts{
		Namespace: "fleet", Continues: true,
		Plan:  v1beta1.RecoveryPlanSpec{BootstrapSecrets: []v1beta1.BootstrapSecret{{SecretRef: v1beta1.LocalSecretReference{Name: "age"}, Namespace: "flux-system"}}},
		Later: []manifests.ID{{Kind: "Secret", Namespace: "shop", Name: "plain"}, {Kind: "Secret", Namespace: "shop", Name: "new"}},
	}
	for _, text := range []string{
		"{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}}",
		"{apiVersion: v1, kind: Secret, metadata: {name: plain, namespace: shop}}",
		"{apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {name: sealed, namespace: shop}}",
		"{apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: from-vault, namespace: shop}, spec: {target: {name: database}}}",
	} {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), u); err != nil {
			t.Fatal(err)
		}
		facts.State = append(facts.State, manifests.Object{Unstructured: u})
	}
	want := [][2]string{
		{"Secret flux-system/age", "Secret fleet/age of the management cluster"},
		{"Secret shop/plain", "commit a new value"},
		{"Secret shop/sealed", "commit a new value"},
		{"Secret shop/database", "ExternalSecret.external-secrets.io shop/from-vault"},
		{"Secret shop/new", "only in later commits"},
	}
	got := Of(facts).Secrets
	if len(got) != len(want) {
		t.Fatalf("got %+v", got)
	}
	for i, s := range got {
		if s.ID != want[i][0] || !strings.Contains(s.Rotate, want[i][1]) {
			t.Errorf("got %+v, want %q", s, want[i])
		}
	}
}

func TestGapsAreNamed(t *testing.T) {
	for says, facts := range map[string]Facts{
		"was rewritten":          {},
		"later commits: refused": {CommitsErr: errors.New("refused")},
		"points: damaged":        {Continues: true, LaterErr: errors.New("damaged")},
	} {
		if got := Of(facts).Incomplete; len(got) != 2 || !strings.Contains(got[1], says) {
			t.Errorf("got %q, want %q", got, says)
		}
	}
}
