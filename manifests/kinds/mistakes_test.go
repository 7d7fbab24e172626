package kinds

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
)

func TestKeptSecretsFixMistakes(t *testing.T) {
	const issuer = `{apiVersion: cert-manager.io/v1, kind: Issuer, spec: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory"}}}`
	const terraform = "{apiVersion: infra.contrib.fluxcd.io/v1alpha2, kind: Terraform"
	object := func(manifest string) manifests.Object {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(manifest), u); err != nil {
			t.Fatal(err)
		}
		u.SetNamespace("shop")
		u.SetName("web")
		return manifests.Object{Unstructured: u}
	}
	for _, test := range []struct {
		manifest, kept string
		fixed          bool
	}{
		{"{apiVersion: cert-manager.io/v1, kind: Certificate, spec: {secretName: tls, issuerRef: {name: web}}}", "tls", true},
		{"{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {annotations: {cert-manager.io/issuer: web}}, spec: {tls: [{secretName: a}, {secretName: b}]}}", "a", false},
		{terraform + ", spec: {writeOutputsToSecret: {name: outputs}}}", "tfstate-default-web", true},
		{terraform + ", spec: {workspace: blue, backendConfig: {secretSuffix: db}}}", "tfstate-blue-db", true},
		{terraform + ", spec: {workspace: blue}}", "tfstate-default-web", false},
		{"{apiVersion: v1, kind: Secret, metadata: {annotations: {secret-generator.v1.mittwald.de/autogenerate: password}}}", "web", true},
		// External Secrets generates another value, and writes it over the kept one.
		{"{apiVersion: external-secrets.io/v1, kind: ExternalSecret, spec: {dataFrom: [{sourceRef: {generatorRef: {kind: Password}}}]}}", "web", false},
	} {
		objects := []manifests.Object{object(issuer), object(test.manifest)}
		before, after := MistakesIn(objects), MistakesIn(objects, manifests.ID{Kind: "Secret", Namespace: "shop", Name: test.kept})
		if len(before) != 1 || (len(after) == 0) != test.fixed {
			t.Errorf("%s has %d mistakes, and %d with Secret %s", test.manifest, len(before), len(after), test.kept)
		}
	}
}
