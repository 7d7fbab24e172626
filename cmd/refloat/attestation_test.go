package main

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
)

// keyPair creates a key pair and writes it to two files.
func keyPair(t *testing.T, dir, name string) (private, public string) {
	t.Helper()
	pub, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	open, err := x509.MarshalPKIXPublicKey(pub)
	if err != nil {
		t.Fatal(err)
	}
	private, public = filepath.Join(dir, name+".pem"), filepath.Join(dir, name+".pub")
	for file, block := range map[string]*pem.Block{private: {Type: "PRIVATE KEY", Bytes: secret}, public: {Type: "PUBLIC KEY", Bytes: open}} {
		if err := os.WriteFile(file, pem.EncodeToMemory(block), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return private, public
}

func attestationFile(t *testing.T, file, key string, r *verify.Report) {
	t.Helper()
	text, err := os.ReadFile(key)
	if err != nil {
		t.Fatal(err)
	}
	signing, err := attestation.ParseSigningKey(text)
	if err != nil {
		t.Fatal(err)
	}
	envelope, err := attestation.Sign(t.Context(), attestation.New(r, attestation.Facts{
		Cluster: attestation.Cluster{Namespace: "fleet", Name: "dev"}, Repository: attestation.Repository{Commit: "abc"}}), signing)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, envelope, 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestAttestationCheck(t *testing.T) {
	dir := t.TempDir()
	private, public := keyPair(t, dir, "key")
	_, other := keyPair(t, dir, "other")
	match, differs, garbage := filepath.Join(dir, "match.json"), filepath.Join(dir, "differs.json"), filepath.Join(dir, "garbage.json")
	attestationFile(t, match, private, &verify.Report{Rendered: 2, Matched: 1, Skipped: 1,
		Exempt: []verify.Finding{{ID: manifests.ID{Kind: "Job", Name: "x"}, Rule: "a hook", Detail: "it is gone"}}})
	attestationFile(t, differs, private, &verify.Report{Rendered: 2, Matched: 1})
	if err := os.WriteFile(garbage, []byte("hello"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		args     []string
		code     int
		out, err string
	}{
		"match":         {[]string{match, "--public-key", public}, 0, "the cluster MATCHES the commit", ""},
		"exemptions":    {[]string{match, "--public-key", public}, 0, "exempt  Job x: it is gone (by rule: a hook)", ""},
		"as JSON":       {[]string{match, "--public-key", public, "-o", "json"}, 0, `"verdict": "Matches"`, ""},
		"differs":       {[]string{differs, "--public-key", public}, 1, "the cluster DIFFERS from the commit", ""},
		"other key":     {[]string{match, "--public-key", other}, 1, "", "the signature is not valid"},
		"garbage":       {[]string{garbage, "--public-key", public}, 2, "", "not a DSSE envelope"},
		"no such file":  {[]string{filepath.Join(dir, "none"), "--public-key", public}, 2, "", "no such file"},
		"no key":        {[]string{match}, 2, "", "--public-key is required"},
		"a private key": {[]string{match, "--public-key", private}, 2, "", "it is a private key"},
	} {
		t.Run(name, func(t *testing.T) {
			var out, errs bytes.Buffer
			code := execute(t.Context(), append([]string{"run", "check-attestation"}, tc.args...), terminal{In: strings.NewReader(""), Out: &out, Err: &errs})
			if code != tc.code || !strings.Contains(out.String(), tc.out) || !strings.Contains(errs.String(), tc.err) {
				t.Errorf("exit %d, want %d\nout: %s\nerr: %s", code, tc.code, &out, &errs)
			}
		})
	}
}

func TestVerifyRefusesBadInput(t *testing.T) {
	dir := t.TempDir()
	_, public := keyPair(t, dir, "key")
	for name, tc := range map[string]struct {
		args []string
		want string
	}{
		"nothing":         {nil, "give one of these"},
		"both":            {[]string{"plan", "--git", "x"}, "give one of these"},
		"no repository":   {[]string{"--git", "x"}, "--git requires --path"},
		"no such cluster": {[]string{"--kubeconfig", filepath.Join(dir, "none"), "--git", dir, "--path", "."}, "--kubeconfig"},
		"no such key":     {[]string{"plan", "--signing-key", filepath.Join(dir, "none")}, "no such file"},
		"a public key":    {[]string{"plan", "--signing-key", public}, "it is a public key"},
	} {
		t.Run(name, func(t *testing.T) {
			var out, errs bytes.Buffer
			code := execute(t.Context(), append([]string{"verify"}, tc.args...), terminal{In: strings.NewReader(""), Out: &out, Err: &errs})
			if code != exitUsage || !strings.Contains(errs.String(), tc.want) || out.Len() > 0 {
				t.Errorf("exit %d\nout: %s\nerr: %s", code, &out, &errs)
			}
		})
	}
}
