package sops_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	upstream "github.com/getsops/sops/v3"

	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// TestPlainPathsAreDecryptedWithBootstrapSecrets checks that a state path without a Flux definition
// is decrypted with the keys of all bootstrap Secrets, even if these contain other data too. If no
// key matches, the error is the same as for Flux.
func TestPlainPathsAreDecryptedWithBootstrapSecrets(t *testing.T) {
	a, b, other := agePerson(t), pgpPerson(t), agePerson(t)
	regex := func(p person) how { return how{regex: "^(data|stringData)$", people: []person{p}} }
	bootstrap := func(name string, data map[string][]byte) gitops.BootstrapSecret {
		return gitops.BootstrapSecret{Kind: "Secret", Namespace: "flux-system", Name: name, Data: data}
	}
	expanded := func(content string, secrets ...gitops.BootstrapSecret) (*gitops.Result, error) {
		snap := &git.Snapshot{FS: fstest.MapFS{"state/s.yaml": {Data: []byte(content), Mode: 0o644}}, URL: "test", Commit: strings.Repeat("c", 40)}
		return gitops.Expand(t.Context(), snap, []string{"state"}, gitops.Options{BootstrapSecrets: secrets})
	}
	broken := bootstrap("broken", map[string][]byte{"x.agekey": []byte("no key")})
	for _, p := range []person{a, b} {
		res, err := expanded(encrypt(t, "yaml", secret, regex(p)), broken, bootstrap("registry", map[string][]byte{"token": []byte("x")}),
			bootstrap("one", map[string][]byte{a.file: a.private}), bootstrap("two", map[string][]byte{b.file: b.private}))
		if err != nil {
			t.Fatal(err)
		}
		text, err := res.Objects[0].MarshalJSON()
		if err != nil || strings.Contains(string(text), "ENC[") || !strings.Contains(string(text), canary) {
			t.Errorf("rendered %s, %v", text, err)
		}
	}
	sealed := encrypt(t, "yaml", secret, regex(a))
	cloud := regex(a)
	cloud.people, cloud.groups = nil, []upstream.KeyGroup{cloudKey()}
	for name, test := range map[string]struct {
		content string
		key     person
		want    string
	}{
		"another key":     {sealed, other, "the key is missing (one of: " + a.name},
		"a changed value": {strings.Replace(sealed, "password: ENC[AES256_GCM,data:", "password: ENC[AES256_GCM,data:AAAA", 1), a, "a value in it cannot be decrypted: stringData:"},
		"only a cloud's":  {encrypt(t, "yaml", secret, cloud), a, "it is encrypted only for AWS KMS key arn:aws:kms:eu-west-1:1:key/x, which is not supported"},
	} {
		_, err := expanded(test.content, broken, bootstrap("other", map[string][]byte{test.key.file: test.key.private}))
		if err == nil || !strings.HasPrefix(err.Error(), "state/s.yaml:1: is encrypted with SOPS") || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: %v, want %q", name, err, test.want)
		}
		quiet(t, err, a)
	}
}

func TestClusterPathIsDecrypted(t *testing.T) {
	key := agePerson(t)
	sealed := func(kind string) string {
		return encrypt(t, "yaml", "apiVersion: v1\nkind: "+kind+"\nmetadata:\n  name: ${CLUSTER_NAME}-cloud\nstringData:\n  password: "+canary+"\n", how{regex: "^stringData$", people: []person{key}})
	}
	keys := []gitops.BootstrapSecret{{Kind: "Secret", Data: map[string][]byte{key.file: key.private}}}
	for name, test := range map[string]struct {
		files map[string]string
		keys  []gitops.BootstrapSecret
		want  string
	}{
		"plain":         {map[string]string{"s.yaml": sealed("Secret")}, keys, "dev-cloud map[password:" + canary},
		"kustomization": {map[string]string{"s.yaml": sealed("Secret"), "kustomization.yaml": "resources: [s.yaml]"}, keys, "dev-cloud map[password:" + canary},
		"no key":        {map[string]string{"s.yaml": sealed("Secret")}, nil, "capi/s.yaml:1: is encrypted with SOPS"},
		"another kind":  {map[string]string{"s.yaml": sealed("ConfigMap")}, keys, "only for the data of Secrets"},
	} {
		files := fstest.MapFS{}
		for file, content := range test.files {
			files["capi/"+file] = &fstest.MapFile{Data: []byte(content)}
		}
		o := gitops.Options{BootstrapSecrets: test.keys,
			Variables: map[string]string{"CLUSTER_NAME": "dev"}}
		result, err := gitops.RenderDirectory(t.Context(), &git.Snapshot{FS: files}, "capi", "dev", o)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(result.Objects[0].GetName(), " ", result.Objects[0].Object["stringData"])
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
}
