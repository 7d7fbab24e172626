package capi_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// An add-on that selects the Cluster by its name comes back only if Cluster API sets that label.
func TestAddOnSelectedByName(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	inc := w.made(t)
	for _, object := range []string{
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: "{apiVersion: v1, kind: Namespace, metadata: {name: added}}"}}`,
		`{apiVersion: addons.cluster.x-k8s.io/v1beta2, kind: ClusterResourceSet, metadata: {name: a},
			spec: {clusterSelector: {matchLabels: {cluster.x-k8s.io/cluster-name: dev}}, resources: [{kind: ConfigMap, name: a}]}}`,
		`{apiVersion: addons.cluster.x-k8s.io/v1beta2, kind: ClusterResourceSetBinding, metadata: {name: dev}, spec: {bindings: [{clusterResourceSetName: a}]}}`,
	} {
		u := fake.Decode(t, object)[0].Object
		u.SetNamespace(inc.Namespace)
		if err := w.Store.Create(t.Context(), u); err != nil {
			t.Fatal(err)
		}
	}
	m, err := template.Parse(fake.Sources("dev"), "dev", "fleet")
	if err != nil {
		t.Fatal(err)
	}
	for want, labels := range []string{`{}`, `{"cluster.x-k8s.io/cluster-name":"dev"}`} {
		cluster := fake.Sources("dev")[0].Object
		cluster.SetNamespace(inc.Namespace)
		if err := w.Store.Patch(t.Context(), cluster, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":`+labels+`}}`))); err != nil {
			t.Fatal(err)
		}
		if got, err := w.Catalog().AddOns(t.Context(), inc, m); err != nil || len(got) != want {
			t.Errorf("with the labels %s: %d objects, want %d: %v", labels, len(got), want, err)
		}
	}
}
