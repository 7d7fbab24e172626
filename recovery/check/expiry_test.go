package check

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/certtest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/engine"
)

func march(year int) time.Time { return time.Date(year, time.March, 1, 0, 0, 0, 0, time.UTC) }

func TestExpiring(t *testing.T) {
	ca := func(year int) string { return certtest.CA(t, "ca", march(year)).PEM }
	cluster := func(name string, year int) string {
		return fmt.Sprintf("{name: %s, cluster: {server: 'https://a', certificate-authority-data: %s}}", name, base64.StdEncoding.EncodeToString([]byte(ca(year))))
	}
	secret := func(name, key, value string) *corev1.Secret {
		return &corev1.Secret{Namespace: "fleet", Name: name, Data: map[string][]byte{key: []byte(value)}}
	}
	const signer = `a valid-before="%s" ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI%s` + "\n"
	rotated := secret("rotated", "ca.crt", ca(2021))
	rotated.Annotations = map[string]string{keys.AnnotationLintIgnore: "certificate-expiry"}
	reader := fake.NewClientBuilder().WithObjects(
		rotated,
		secret("git", "ca.crt", ca(2029)), secret("hook", "ca.crt", ca(2033)),
		secret("far", "value", "apiVersion: v1\nkind: Config\ncurrent-context: a\ncontexts: [{name: a, context: {cluster: used}}]\nclusters: ["+cluster("used", 2032)+", "+cluster("unused", 2020)+"]"),
		secret("signers", "allowed", fmt.Sprintf(signer+signer, "20200301", strings.Repeat("A", 43), "20340301", strings.Repeat("B", 43))),
	).Build()
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet"}
	plan.Spec.Source.SecretRef = &v1beta1.LocalSecretReference{Name: "git"}
	plan.Spec.DependencyMirrors = []v1beta1.Mirror{{SecretRef: &v1beta1.LocalSecretReference{Name: "missing"}}}
	plan.Spec.Source.Verify = &v1beta1.GitVerification{SecretRef: v1beta1.LocalSecretReference{Name: "signers"}}
	plan.Spec.Cluster.ManagementClusterSecretRef = &v1beta1.LocalSecretReference{Name: "far"}
	plan.Spec.Failover = &v1beta1.PlanFailover{Switch: []v1beta1.SwitchHook{{SecretRef: &v1beta1.LocalSecretReference{Name: "hook"}}, {SecretRef: &v1beta1.LocalSecretReference{Name: "rotated"}}}}
	s := &Subject{Checker: &Checker{Access: &access.Access{Reader: reader}}, plan: plan, now: march(2030)}
	s.Manifests = &rendering.Result{Rendered: &engine.Rendered{
		SignedBy: []git.Signature{{Method: git.MethodOpenPGP, Key: "ABCD", Expires: march(2031)}},
		Cluster:  []template.Source{{Object: &unstructured.Unstructured{Object: map[string]any{"kind": "KubeadmConfig", "spec": map[string]any{"ca": ca(2035)}}}}},
	}}
	s.linted = &lint.Report{Expiries: []lint.Expiry{
		{Rule: "credential-expiry", Severity: lint.Warning, Subject: "token in Secret a", At: march(2028)},
		{Rule: "credential-expiry", Severity: lint.Warning, Subject: "later", At: march(2031)},
		{Rule: "certificate-expiry", Severity: lint.Error, Subject: "listed as an error", At: march(2028)},
	}}
	found := nothingExpires(t.Context(), s)
	var got []string
	for _, one := range s.verdict.Expiries[len(s.linted.Expiries):] {
		kind, _, _ := strings.Cut(one.Subject, " ")
		got = append(got, fmt.Sprint(one.At.Year(), " ", kind, " ", one.Blocks))
	}
	for _, f := range found {
		got = append(got, fmt.Sprint(f.Message, " ", f.Severity == Warning))
	}
	slices.Sort(got)
	want := []string{
		"2029 certificate false", "2031 OpenPGP true", "2032 certificate true", "2033 certificate false", "2034 SSH false", "2035 certificate false",
		"the certificate in Secret fleet/git of spec.source (ca.crt) expired on 2029-03-01; replace it true",
		"the token in Secret a expired on 2028-03-01; replace it true",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestSentenceShowsDatesOfSecrets(t *testing.T) {
	for rule, shown := range map[string]bool{"certificate-expiry": true, "invalid-manifest": false} {
		if got := sentence(lint.Finding{Rule: rule, Object: manifests.ID{Kind: "Secret", Name: "a"}, Message: "message"}); strings.Contains(got, "message") != shown {
			t.Errorf("%s: %s", rule, got)
		}
	}
}
