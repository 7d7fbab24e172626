package index

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

func parse(t *testing.T, text string) (fields map[string]any) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &fields); err != nil {
		t.Fatal(err)
	}
	return fields
}

func shop(t *testing.T) *Index {
	t.Helper()
	const pods = `spec: {template: {metadata: {labels: {app: web}}}}`
	x := New()
	for _, text := range []string{
		0: `{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {mesh: "on"}}}`,
		1: `{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}}}`,
		2: `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, ` + pods + `}`,
		3: `{apiVersion: batch/v1, kind: Job, metadata: {name: web, namespace: shop}, ` + pods + `}`,
		4: `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: other}, ` + pods + `}`,
	} {
		x.Add(NewItem(manifests.Object{Unstructured: &unstructured.Unstructured{Object: parse(t, text)}}))
	}
	return x
}

func TestBackendHasOnlyLastingPodsOfItsNamespace(t *testing.T) {
	service, behind := shop(t).Backend(parse(t, `{namespace: shop, name: web}`))
	if service == nil || len(behind) != 1 || behind[0].At != 2 {
		t.Errorf("got %v with %v", service, behind)
	}
}

func TestIntercepted(t *testing.T) {
	const all = `operations: ["*"], apiGroups: ["*"], resources: ["*"]`
	for text, want := range map[string][]int{
		`{rules: [{operations: [CREATE], apiGroups: [""], resources: [pods]}]}`:    {2, 3, 4},
		`{rules: [{operations: [UPDATE], apiGroups: [""], resources: [pods]}]}`:    nil,
		`{rules: [{` + all + `, scope: Cluster}]}`:                                 {0},
		`{rules: [{` + all + `}], namespaceSelector: {matchLabels: {mesh: "on"}}}`: {0, 1, 2, 2, 3, 3},
		`{rules: [{` + all + `}], objectSelector: {matchLabels: {app: web}}}`:      {2, 3, 4},
	} {
		webhook := parse(t, text)
		in, valid := NewInterceptor(nested.Maps(webhook, "rules"), webhook)
		if got := slices.Sorted(slices.Values(shop(t).Intercepted(in))); !valid || !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", text, got, want)
		}
	}
}
