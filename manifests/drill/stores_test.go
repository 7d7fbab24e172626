package drill_test

import (
	"errors"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
)

func TestUnknownWriterIsRefused(t *testing.T) {
	for spec, field := range map[string]string{
		`{target: {s3: {bucket: a}}, auth: {secretRef: {name: b}}}`:            "spec.target.s3.bucket",
		`{stores: [{url: "s3://a/b", credentialsSecret: b}]}`:                  "spec.stores.url",
		`{storage: {endpointUrl: "https://example.com", accessSecretName: b}}`: "spec.storage.endpointUrl",
		`{bucket: a}`: "",
		`{tracing: {endpoint: "collector:4317"}, tls: {secretName: b}}`: "",
		`{endpoints: [{port: web, bearerTokenSecret: {name: b}}]}`:      "",
	} {
		_, err := drill.Apply(parse(t, `{apiVersion: example.com/v1, kind: Copy, metadata: {name: o, namespace: a}, spec: `+spec+`}`), nil, drill.Options{})
		if (err != nil) != (field != "") || err != nil && !strings.Contains(err.Error(), "the store in "+field+" ") {
			t.Errorf("%s: got %v, want a refusal for %q", spec, err, field)
		}
	}
}

func TestRestoreInGitNeverRunsInADrill(t *testing.T) {
	text := deployment("velero", "{containers: [{name: a, image: velero/velero}]}") + `
---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: restores.velero.io}, spec: {group: velero.io, names: {kind: Restore}}}
---
{apiVersion: velero.io/v1, kind: Restore, metadata: {name: morning, namespace: a}, spec: {scheduleName: nightly}}`
	keep := func(name string) drill.Override {
		return drill.Override{Name: name, Action: drill.Keep}
	}
	for _, overrides := range [][]drill.Override{nil, {keep("velero"), keep("morning")}} {
		r := drilled(t, text, drill.Options{Overrides: overrides})
		if find(r, "Restore", "morning") != nil || !strings.Contains(strings.Join(r.Warnings, ""), "does not test the data of Restore.velero.io a/morning") {
			t.Errorf("with the overrides %v, the changes are %v, and the warnings %q", overrides, r.Changes, r.Warnings)
		}
	}
}

func TestOnlyTheToolThatRestoresRuns(t *testing.T) {
	text := deployment("velero", "{containers: [{name: a, image: velero/velero}]}") + "\n---\n" +
		deployment("dns", "{containers: [{name: a, image: external-dns/external-dns}]}")
	for kind, runs := range map[string]bool{"Schedule.velero.io": true, "Cluster.postgresql.cnpg.io": false} {
		r := drilled(t, text, drill.Options{Restores: []schema.GroupKind{schema.ParseGroupKind(kind)}})
		stopped := func(name string) bool {
			return strings.Contains(jsonOf(t, find(r, "Deployment", name).Object), `"replicas":0`)
		}
		if stopped("velero") == runs || changed(r, "Data") != runs || !stopped("dns") {
			t.Errorf("with a restore by %s, the changes are %v", kind, r.Changes)
		}
	}
}

func TestOpenEgressNeedsConsentForUnknownKinds(t *testing.T) {
	objects := parse(t, `{apiVersion: example.com/v1, kind: Mailer, metadata: {name: one, namespace: a}}
---
{apiVersion: example.com/v1, kind: Mailer, metadata: {name: two, namespace: a}}
---
{apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: harmless, namespace: a}}`)
	keep := []drill.Override{{Kind: "Mailer", Action: drill.Keep}}
	for name, test := range map[string]struct {
		drill.Options
		refused int
	}{
		"closed":         {},
		"open":           {drill.Options{OpenEgress: true}, 1},
		"a destination":  {drill.Options{Destinations: []drill.Destination{{CIDR: "10.0.0.0/8"}}}, 1},
		"in refloat try": {Options: drill.Options{OpenEgress: true, Temporary: true}},
		"with consent":   {Options: drill.Options{OpenEgress: true, Overrides: keep}},
	} {
		_, err := drill.Apply(objects, nil, test.Options)
		if refused, _ := errors.AsType[manifests.Problems](err); (refused == nil) != (test.refused == 0) || refused != nil && len(refused) != test.refused {
			t.Errorf("%s: %v", name, err)
		}
	}
}
