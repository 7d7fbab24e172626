package controller

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/certtest"
)

// TestExpiredSecretsOfPlan checks that an expired credential of the plan is a warning, and that an expired
// CA that the plan keeps stops a deletion.
func TestExpiredSecretsOfPlan(t *testing.T) {
	w, _ := newKeeping(t)
	w.ready(func(p *v1beta1.RecoveryPlan) {
		keep(p)
		p.Spec.Source.SecretRef = &v1beta1.LocalSecretReference{Name: "git"}
	})
	w.must(w.store.Store.Create(t.Context(), &corev1.Secret{
		Namespace: namespace, Name: "git", Annotations: map[string]string{keys.AnnotationExpires: "2020-03-01"},
		Data: map[string][]byte{"password": []byte("canary")},
	}))
	inc := w.existing(earlier)
	w.identity(inc, "ca", "sa")
	ca := w.secret("dev-ca")
	ca.Data["tls.crt"] = []byte(certtest.CA(t, "canary", w.clock.Now()).PEM)
	w.must(w.store.Store.Update(t.Context(), ca))

	w.evaluate()
	var found string
	for _, b := range w.planned().Status.Check.Findings {
		found += fmt.Sprintf("%s %s: %s\n", b.Severity, b.Check, b.Message)
	}
	for _, want := range []string{
		"Blocker Expiry: the kept certificate dev-ca expired on ",
		"Warning Expiry: the credential in Secret fleet/git of spec.source expired on 2020-03-01",
	} {
		if !strings.Contains(found, want) || strings.Contains(found, "canary") {
			t.Errorf("want %q in:\n%s", want, found)
		}
	}

	w.requestRun("run", v1beta1.OperationTeardown)
	if f := w.finish("run").Status.Failure; f == nil || f.Reason != v1beta1.ReasonUnrecoverable || !strings.Contains(f.Message, "dev-ca expired") || w.uid("dev") != inc.UID {
		t.Errorf("failure %+v", f)
	}
}
