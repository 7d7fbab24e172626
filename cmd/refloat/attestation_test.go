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

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	runcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/run"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/report"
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

// attestationFile stores a report as the controller does, exports it as --report-dir does, and returns the file with its attestation.
func attestationFile(t *testing.T, keyFile string, r *report.Report) string {
	t.Helper()
	key, err := cli.ParseFile("--signing-key", keyFile, cli.MaxSmallFile, attestation.ParseSigningKey)
	must(t, err)
	data, err := r.BinaryData(t.Context(), key)
	must(t, err)
	stored, err := report.FromConfigMap(&corev1.ConfigMap{BinaryData: data})
	must(t, err)
	dir := t.TempDir()
	_, err = runcmd.WriteForms(stored, dir)
	must(t, err)
	return filepath.Join(dir, r.Run+".attestation.json")
}

func TestAttestationCheck(t *testing.T) {
	dir := t.TempDir()
	private, public := keyPair(t, dir, "key")
	_, other := keyPair(t, dir, "other")
	exempt := report.Details{Exempt: []report.Finding{{ID: "Job x", Rule: "a hook", Detail: "it is gone"}}}
	verification := &report.Verification{Rendered: 2, Matched: 1, Skipped: 1, Details: exempt}
	match := attestationFile(t, private, &report.Report{Run: "morning", Result: v1beta1.ResultSucceeded, Verification: verification})
	failed := attestationFile(t, private, &report.Report{Run: "morning", Result: v1beta1.ResultFailed})
	garbage := filepath.Join(dir, "garbage.json")
	if err := os.WriteFile(garbage, []byte("hello"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		args     []string
		code     int
		out, err string
	}{
		"match":         {[]string{match, "--public-key", public}, 0, "Succeeded", "the signature is valid"},
		"exemptions":    {[]string{match, "--public-key", public}, 0, "it is gone", ""},
		"as a page":     {[]string{match, "--public-key", public, "-o", "html"}, 0, "The signature was verified.", ""},
		"as JSON":       {[]string{match, "--public-key", public, "-o", "json"}, 0, `"result": "Succeeded"`, ""},
		"failed run":    {[]string{failed, "--public-key", public}, 1, "Failed", "the signature is valid"},
		"other key":     {[]string{match, "--public-key", other}, 1, "", "the signature is not valid"},
		"garbage":       {[]string{garbage, "--public-key", public}, 2, "", "not a DSSE envelope"},
		"plain report":  {[]string{strings.Replace(match, ".attestation", "", 1), "--public-key", public}, 2, "", "RUN.attestation.json"},
		"no such file":  {[]string{filepath.Join(dir, "none"), "--public-key", public}, 2, "", "no such file"},
		"no key":        {[]string{match}, 2, "", "--public-key is required"},
		"a private key": {[]string{match, "--public-key", private}, 2, "", "it is a private key"},
	} {
		t.Run(name, func(t *testing.T) {
			var out, errs bytes.Buffer
			code := execute(t.Context(), append([]string{"run", "check-attestation"}, tc.args...), cli.Env{In: strings.NewReader(""), Out: &out, Err: &errs})
			if code != tc.code || !strings.Contains(out.String(), tc.out) || !strings.Contains(errs.String(), tc.err) {
				t.Errorf("exit %d, want %d\nout: %s\nerr: %s", code, tc.code, &out, &errs)
			}
		})
	}
}

func TestVerifyRefusesBadInput(t *testing.T) {
	dir := t.TempDir()
	for name, tc := range map[string]struct {
		args []string
		want string
	}{
		"nothing":         {nil, "give one of these"},
		"both":            {[]string{"plan", "--git", "x"}, "give one of these"},
		"no repository":   {[]string{"--git", "x"}, "--git requires --path"},
		"no such cluster": {[]string{"--kubeconfig", filepath.Join(dir, "none"), "--git", dir, "--path", "."}, "--kubeconfig"},
	} {
		t.Run(name, func(t *testing.T) {
			var out, errs bytes.Buffer
			code := execute(t.Context(), append([]string{"verify"}, tc.args...), cli.Env{In: strings.NewReader(""), Out: &out, Err: &errs})
			if code != cli.ExitUsage || !strings.Contains(errs.String(), tc.want) || out.Len() > 0 {
				t.Errorf("exit %d\nout: %s\nerr: %s", code, &out, &errs)
			}
		})
	}
}
