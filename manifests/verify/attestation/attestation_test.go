package attestation

import (
	"bytes"
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"strings"
	"testing"
)

func privatePEM(t testing.TB, key any) []byte {
	t.Helper()
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: privateBlock, Bytes: der})
}

func publicPEM(t testing.TB, key crypto.PublicKey) []byte {
	t.Helper()
	der, err := x509.MarshalPKIXPublicKey(key)
	if err != nil {
		t.Fatal(err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: publicBlock, Bytes: der})
}

func ecKey(t testing.TB, curve elliptic.Curve) *ecdsa.PrivateKey {
	t.Helper()
	key, err := ecdsa.GenerateKey(curve, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

func edKey(t testing.TB) ed25519.PrivateKey {
	t.Helper()
	_, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return key
}

const report = `{"run":"dev-rebuild-1","result":"Failed"}`

// signed returns the attestation of report.
func signed(t testing.TB, key *SigningKey) []byte {
	t.Helper()
	signature, err := Sign(t.Context(), []byte(report), key)
	if err != nil {
		t.Fatal(err)
	}
	envelope, err := Envelope([]byte(report), signature)
	if err != nil {
		t.Fatal(err)
	}
	return envelope
}

func TestSignAndOpen(t *testing.T) {
	ed, ec := edKey(t), ecKey(t, elliptic.P256())
	sec1, err := x509.MarshalECPrivateKey(ec)
	if err != nil {
		t.Fatal(err)
	}
	for name, k := range map[string]struct {
		private []byte
		public  crypto.PublicKey
	}{
		"Ed25519":                       {privatePEM(t, ed), ed.Public()},
		"P-256":                         {privatePEM(t, ec), ec.Public()},
		"P-256 as older tools write it": {pem.EncodeToMemory(&pem.Block{Type: ecBlock, Bytes: sec1}), ec.Public()},
	} {
		t.Run(name, func(t *testing.T) {
			signing, err := ParseSigningKey(k.private)
			if err != nil {
				t.Fatal(err)
			}
			verifying, err := ParseVerifyingKey(publicPEM(t, k.public))
			if err != nil {
				t.Fatal(err)
			}
			spki, _ := x509.MarshalPKIXPublicKey(k.public)
			sum := sha256.Sum256(spki)
			if want := hex.EncodeToString(sum[:]); signing.ID() != want || verifying.ID() != want {
				t.Errorf("key IDs %s and %s, want %s", signing.ID(), verifying.ID(), want)
			}
			if opened, err := Open(t.Context(), signed(t, signing), verifying); err != nil || string(opened) != report {
				t.Errorf("opened %s, error %v", opened, err)
			}
		})
	}
}

// TestSignedTextMatchesTheSpecification computes the signed bytes independently, as the DSSE
// specification defines them.
func TestSignedTextMatchesTheSpecification(t *testing.T) {
	key := edKey(t)
	signing, err := ParseSigningKey(privatePEM(t, key))
	if err != nil {
		t.Fatal(err)
	}
	raw := signed(t, signing)
	var e struct {
		Payload, PayloadType string
		Signatures           []struct{ Keyid, Sig string }
	}
	if err := json.Unmarshal(raw, &e); err != nil {
		t.Fatal(err)
	}
	payload, _ := base64.StdEncoding.DecodeString(e.Payload)
	signature, _ := base64.StdEncoding.DecodeString(e.Signatures[0].Sig)
	text := fmt.Sprintf("DSSEv1 %d %s %d %s", len(e.PayloadType), e.PayloadType, len(payload), payload)
	if !ed25519.Verify(key.Public().(ed25519.PublicKey), []byte(text), signature) {
		t.Error("the signature is not over the pre-authentication encoding")
	}
	if string(payload) != report || e.Signatures[0].Keyid != signing.ID() {
		t.Errorf("envelope %s", raw)
	}
}

func TestOpenRefuses(t *testing.T) {
	key := edKey(t)
	signing, err := ParseSigningKey(privatePEM(t, key))
	if err != nil {
		t.Fatal(err)
	}
	verifying, err := ParseVerifyingKey(publicPEM(t, key.Public()))
	if err != nil {
		t.Fatal(err)
	}
	other, err := ParseVerifyingKey(publicPEM(t, edKey(t).Public()))
	if err != nil {
		t.Fatal(err)
	}
	envelope := signed(t, signing)
	edit := func(change func(e map[string]any)) []byte {
		e := map[string]any{}
		if err := json.Unmarshal(envelope, &e); err != nil {
			t.Fatal(err)
		}
		change(e)
		out, _ := json.Marshal(e)
		return out
	}
	cases := map[string]struct {
		envelope []byte
		key      *VerifyingKey
		forged   bool
		want     string
	}{
		"other key": {envelope, other, true, "names another key"},
		"changed payload": {edit(func(e map[string]any) {
			text, _ := base64.StdEncoding.DecodeString(e["payload"].(string))
			e["payload"] = base64.StdEncoding.EncodeToString(bytes.Replace(text, []byte("Failed"), []byte("Succeeded"), 1))
		}), verifying, true, "its content was changed"},
		"no signature":       {edit(func(e map[string]any) { e["signatures"] = []any{} }), verifying, false, "not a DSSE envelope"},
		"other payload type": {edit(func(e map[string]any) { e["payloadType"] = "text/plain" }), verifying, false, "payload type"},
		"many signatures": {edit(func(e map[string]any) {
			e["signatures"] = bytes.Split(bytes.Repeat([]byte("x "), 20), []byte(" "))
		}), verifying, false, ""},
		"no JSON": {[]byte("hello"), verifying, false, "not a DSSE envelope"},
		"empty":   {nil, verifying, false, "not a DSSE envelope"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			s, err := Open(context.Background(), tc.envelope, tc.key)
			if err == nil || s != nil || errors.Is(err, ErrSignature) != tc.forged || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("report %s, error %v; want one with %q", s, err, tc.want)
			}
		})
	}
}

func TestUnusableKeys(t *testing.T) {
	ed := edKey(t)
	rsaKey, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	const canary = "Y2FuYXJ5Y2FuYXJ5Y2FuYXJ5"
	broken := []byte("-----BEGIN PRIVATE KEY-----\n" + canary + "\n-----END PRIVATE KEY-----\n")
	for name, tc := range map[string]struct {
		text []byte
		want string
	}{
		"public":     {publicPEM(t, ed.Public()), "it is a public key"},
		"encrypted":  {pem.EncodeToMemory(&pem.Block{Type: "ENCRYPTED PRIVATE KEY", Bytes: []byte(canary)}), "it is encrypted"},
		"RSA":        {privatePEM(t, rsaKey), "use Ed25519, or ECDSA over P-256"},
		"P-384":      {privatePEM(t, ecKey(t, elliptic.P384())), "over P-384"},
		"no PEM":     {[]byte(canary), "not in PEM format"},
		"broken":     {broken, "contains no valid private key"},
		"two":        {append(privatePEM(t, ed), privatePEM(t, ed)...), "more than one"},
		"other kind": {pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: []byte("x")}), `the PEM block is "CERTIFICATE"`},
		"too large":  {bytes.Repeat([]byte("x"), maxKey+1), "more than"},
		"empty":      {nil, "not in PEM format"},
	} {
		t.Run(name, func(t *testing.T) {
			k, err := ParseSigningKey(tc.text)
			if err == nil || k != nil || !strings.Contains(err.Error(), tc.want) {
				t.Fatalf("key %v, error %v; want one with %q", k, err, tc.want)
			}
			if strings.Contains(err.Error(), canary) || strings.Contains(err.Error(), "canary") {
				t.Errorf("the error shows the key: %v", err)
			}
		})
	}
	if _, err := ParseVerifyingKey(privatePEM(t, ed)); err == nil || !strings.Contains(err.Error(), "it is a private key") {
		t.Errorf("a private key to verify with: %v", err)
	}
}

func TestKeysAreNotPrinted(t *testing.T) {
	key := ecKey(t, elliptic.P256())
	signing, err := ParseSigningKey(privatePEM(t, key))
	if err != nil {
		t.Fatal(err)
	}
	for _, format := range []string{"%v", "%+v", "%#v", "%s"} {
		if got := fmt.Sprintf(format, signing); got != "key "+signing.ID() {
			t.Errorf("%s prints %s", format, got)
		}
	}
}

func FuzzOpen(f *testing.F) {
	key := edKey(f)
	signing, err := ParseSigningKey(privatePEM(f, key))
	if err != nil {
		f.Fatal(err)
	}
	verifying, err := ParseVerifyingKey(publicPEM(f, key.Public()))
	if err != nil {
		f.Fatal(err)
	}
	envelope := signed(f, signing)
	f.Add(envelope)
	f.Add([]byte(`{"payload":"e30=","payloadType":"` + payloadType + `","signatures":[{"sig":""}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		s, err := Open(t.Context(), text, verifying)
		if (s == nil) == (err == nil) {
			t.Errorf("report %s, error %v", s, err)
		}
	})
}
