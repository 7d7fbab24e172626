package drill_test

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests/drill"
)

func TestCredentialsInSecretsThatOperatorsCreate(t *testing.T) {
	const data = `data: [{secretKey: AWS_SECRET_ACCESS_KEY}]`
	external := func(name, spec string) string {
		return `{apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: ` + name + `, namespace: a}, spec: {` + spec + `}}`
	}
	worker := deployment("worker", `{containers: [{name: c, image: i, envFrom: [{secretRef: {name: cloud}}]}]}`)
	for name, tt := range map[string]struct {
		makers  string
		refused bool
	}{
		"the same name":     {external("cloud", data), true},
		"another name":      {external("cloud-from-vault", `target: {name: cloud}, `+data), true},
		"the second of two": {external("a", `target: {name: cloud}`) + "\n---\n" + external("b", `target: {name: cloud}, `+data), true},
		"another Secret":    {external("cloud", `target: {name: other}, `+data), false},
		"in all namespaces": {`{apiVersion: external-secrets.io/v1, kind: ClusterExternalSecret, metadata: {name: cloud}, spec: {externalSecretSpec: {` + data + `}}}`, true},
		"sealed":            {`{apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {name: cloud, namespace: a}, spec: {encryptedData: {AWS_SECRET_ACCESS_KEY: x}}}`, true},
	} {
		_, err := drill.Apply(parse(t, tt.makers+"\n---\n"+worker), nil, drill.Options{})
		if (err != nil) != tt.refused || err != nil && !strings.Contains(err.Error(), "AWS_SECRET_ACCESS_KEY of Secret a/cloud") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
