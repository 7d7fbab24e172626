package gitops

import (
	"bytes"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests/render"
)

// opener decrypts one value.
type opener struct{}

func (opener) Object(u *unstructured.Unstructured) (bool, error) {
	if !render.Sealed(u.Object) {
		return false, nil
	}
	delete(u.Object, "sops")
	return true, unstructured.SetNestedField(u.Object, "pass-of-object", "data", "password")
}

func (opener) File(_ string, content []byte) ([]byte, bool, error) {
	plain := bytes.ReplaceAll(content, []byte("ENC[x]"), []byte("pass-of-file"))
	return plain, !bytes.Equal(plain, content), nil
}

// TestConfidentialValues checks that secrets are known even if they are copied into other objects.
func TestConfidentialValues(t *testing.T) {
	repo := files{
		"s/k.yaml":                installFlux() + kustomization("apps", "apps", "postBuild: {substituteFrom: [{kind: Secret, name: values}]}"),
		"apps/a.yaml":             "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: app, namespace: default}\ndata: {url: \"db://${PASSWORD}@db\", open: text}\n",
		"p/sealed.yaml":           "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: sealed, namespace: default}\ndata: {password: 'ENC[y]', open: text}\nsops: {mac: x}\n",
		"g/kustomization.yaml":    "configMapGenerator: [{name: made, envs: [sealed.env]}]\ngeneratorOptions: {disableNameSuffixHash: true}\n",
		"g/sealed.env":            "password=ENC[x]\nopen=text\n",
		"p/plain.yaml":            "apiVersion: v1\nkind: Secret\nmetadata: {name: plain, namespace: default}\nstringData: {a: pass-in-git}\n",
		"apps/kustomization.yaml": "resources: [a.yaml]\n",
	}
	secret := BootstrapSecret{Kind: "Secret", Namespace: "flux-system", Name: "values", Data: map[string][]byte{"PASSWORD": []byte("pass-of-bootstrap")}}
	r := expanded(t, repo, Options{Decrypt: opener{}, BootstrapSecrets: []BootstrapSecret{secret}}, "s", "p", "g")
	for _, text := range []string{"pass-of-bootstrap", "pass-of-object", "pass-of-file", "pass-in-git"} {
		if !r.Confidential.Quoted("the message says " + text) {
			t.Errorf("%s is not redacted", text)
		}
	}
	if url := object(t, r, "ConfigMap default/app").Object["data"]; !r.Confidential.Within(url) {
		t.Errorf("%v is not redacted", url)
	}
	if r.Confidential.Quoted("this text is open") {
		t.Error("a text that is not encrypted is confidential")
	}
}
