package controller

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/report"
)

// certifying creates a plan that requests all options of the verification, and returns the public
// key.
func certifying(t *testing.T, w *world) *attestation.VerifyingKey {
	t.Helper()
	key := ed25519.NewKeyFromSeed([]byte(strings.Repeat("canary!!", 4)))
	private, err := x509.MarshalPKCS8PrivateKey(key)
	w.must(err)
	public, err := x509.MarshalPKIXPublicKey(key.Public())
	w.must(err)
	w.must(w.store.Store.Create(t.Context(), &corev1.Secret{
		Namespace: namespace, Name: "signing",
		Data: map[string][]byte{access.SigningKeyField: pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private})},
	}))
	w.plan(func(p *v1beta1.RecoveryPlan) {
		p.Spec.Verify = v1beta1.VerifyPolicy{
			Thorough: true, StableFor: &v1beta1.Duration{Duration: 30 * time.Second},
			AttestationSecretRef: &v1beta1.LocalSecretReference{Name: "signing"},
		}
	})
	verifying, err := attestation.ParseVerifyingKey(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: public}))
	w.must(err)
	return verifying
}

// signedReport returns the report in the attestation of a stored one.
func signedReport(t *testing.T, stored *report.Report, key *attestation.VerifyingKey) *report.Report {
	t.Helper()
	payload, err := attestation.Open(t.Context(), stored.Attestation, key)
	if err != nil {
		t.Fatal(err)
	}
	signed, err := report.FromJSON(payload)
	if err != nil {
		t.Fatal(err)
	}
	return signed
}

func TestVerifiedRunIsCertified(t *testing.T) {
	w := newWorld(t)
	key := certifying(t, w)
	w.requestRun("run", v1beta1.OperationRebuild)
	run := w.finish("run")
	if s := w.engine.settings; !s.Thorough || s.StableFor != 30*time.Second {
		t.Errorf("settings %+v", s)
	}
	r := w.report(run)
	signed := signedReport(t, r, key)
	if signed.Run != "run" || signed.Plan != "plan" || signed.Commit != run.Status.Pinned.Commit {
		t.Errorf("the signed report is about something else: %+v", signed)
	}
	if signed.Result != v1beta1.ResultSucceeded || !signed.Verification.Matches() {
		t.Errorf("result %s, verification %+v", signed.Result, signed.Verification)
	}
	text, err := r.JSON()
	w.must(err)
	if strings.Contains(fmt.Sprintf("%+v %s", run, text), "canary") {
		t.Error("the signing key is in the status or the report")
	}
}

func TestAttestationOfADifferenceSaysSo(t *testing.T) {
	w := newWorld(t)
	key := certifying(t, w)
	w.engine.verdict = &report.Verification{Rendered: 3, Matched: 2, Changed: 1}
	w.requestRun("run", v1beta1.OperationRebuild)
	signed := signedReport(t, w.report(w.finish("run")), key)
	if signed.Result != v1beta1.ResultFailed || signed.Verification.Changed != 1 {
		t.Errorf("result %s, verification %+v", signed.Result, signed.Verification)
	}
}

func TestSigningKeyIsCheckedBeforeAnythingIsDestroyed(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*corev1.Secret)
		want   string
	}{
		"another field": {func(s *corev1.Secret) { s.Data = map[string][]byte{"tls.key": nil} }, "has no key key.pem"},
		"no key":        {func(s *corev1.Secret) { s.Data[access.SigningKeyField] = []byte("canary") }, "not in PEM form"},
		"no Secret":     {nil, "Secret fleet/signing (spec.verify.attestationSecretRef) does not exist"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			certifying(t, w)
			w.existing(earlier)
			held := &corev1.Secret{}
			w.must(w.store.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "signing"}, held))
			if test.change == nil {
				w.must(w.store.Store.Delete(t.Context(), held))
			} else {
				test.change(held)
				w.must(w.store.Store.Update(t.Context(), held))
			}
			w.requestRun("run", v1beta1.OperationRebuild)
			f := w.finish("run").Status.Failure
			if f == nil || f.Phase != v1beta1.PhasePreflight || !strings.Contains(f.Message, test.want) || strings.Contains(f.Message, "canary") {
				t.Errorf("failure %+v, want one in Preflight with %q", f, test.want)
			}
			if len(w.deletes) > 0 {
				t.Errorf("deleted %v", w.deletes)
			}
		})
	}
}

func TestLostSigningKeyCostsOnlyTheAttestation(t *testing.T) {
	w := newWorld(t)
	certifying(t, w)
	w.existing(earlier)
	w.requestRun("run", v1beta1.OperationRebuild)
	w.until("run", "the cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil && run.Status.Target.UID != "" })
	w.must(w.store.Store.Delete(t.Context(), &corev1.Secret{Namespace: namespace, Name: "signing"}))
	run := w.finish("run")
	r := w.report(run)
	noted := strings.Contains(strings.Join(r.Notes, "\n"), "the report is not signed: Secret fleet/signing")
	if run.Status.Failure != nil || len(r.Attestation) > 0 || !noted {
		t.Errorf("failure %+v, notes %q, attestation %s", run.Status.Failure, r.Notes, r.Attestation)
	}
}
