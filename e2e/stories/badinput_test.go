//go:build e2e

package stories

import (
	"strings"
	"testing"
)

// badInput starts runs with different invalid inputs. Each must fail with one
// clear sentence.
func badInput(t *testing.T, s *story) {
	tests := map[string]struct {
		files map[string]string
		extra string
		paths []string
		want  []string
	}{
		"path that does not exist": {
			files: map[string]string{"state/a.yaml": aNamespace},
			paths: []string{"sate"}, want: []string{"sate"},
		},
		"syntax error": {
			files: map[string]string{"state/a.yaml": "apiVersion: v1\nkind: [\n"},
			paths: []string{"state"}, want: []string{"state/a.yaml"},
		},
		"custom resource without definition": {
			files: map[string]string{"state/a.yaml": "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a, namespace: default}\n"},
			paths: []string{"state"}, want: []string{"Widget", "state/a.yaml:1"},
		},
		"no cluster in the manifests": {
			files: map[string]string{"state/a.yaml": aNamespace, "cluster/cluster.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"},
			paths: []string{"state"}, want: []string{"Cluster"},
		},
		"two clusters in the manifests": {
			files: map[string]string{"state/a.yaml": aNamespace, "cluster/second.yaml": strings.ReplaceAll(cluster, "${CLUSTER_NAME}", "other")},
			paths: []string{"state"}, want: []string{"other"},
		},
		"cluster of another name": {
			files: map[string]string{"state/a.yaml": aNamespace, "cluster/cluster.yaml": strings.ReplaceAll(cluster, "${CLUSTER_NAME}", "other")},
			paths: []string{"state"}, want: []string{"other"},
		},
		"missing bootstrap Secret": {
			files: map[string]string{"state/a.yaml": aNamespace},
			extra: "  bootstrapSecrets: [{secretRef: {name: sops-age}, namespace: fine}]\n",
			paths: []string{"state"}, want: []string{"sops-age"},
		},
		"nothing in the path": {
			files: map[string]string{"state/README.md": "nothing here\n"},
			paths: []string{"state"}, want: []string{"state"},
		},
	}
	for title, test := range tests {
		t.Run(title, func(t *testing.T) {
			repo := newRepository(t, test.files)
			r := box.run(t, "rebuild", "-f", repo.plan(t, s.name, test.extra, test.paths...), "--confirm", s.name)
			if r.code != 1 && r.code != 2 {
				t.Errorf("exit code %d, want 1 or 2\n%s", r.code, r.stderr)
			}
			for _, want := range test.want {
				if !strings.Contains(r.stderr, want) {
					t.Errorf("the message does not name %q:\n%s", want, r.stderr)
				}
			}
		})
	}
	assertNoClusters(t, "other")
}

// shopWithCaches defines a kind with a field of 32 bits.
const shopWithCaches = `apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: caches.example.com}
spec:
  group: example.com
  names: {kind: Cache, plural: caches}
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {bytes: {type: integer, format: int32}}}}}}
`

// newObjectsAreRehearsed uses objects that Kubernetes accepts as updates but refuses as new
// objects. The cluster works, but no run may delete it, because it could not be rebuilt.
func newObjectsAreRehearsed(t *testing.T, s *story) {
	s.repo.commit(t, map[string]string{"state/office.yaml": `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: office, namespace: shop}
spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 192.168.7.5/24}}]}]}
---
apiVersion: example.com/v1
kind: Cache
metadata: {name: big, namespace: shop}
spec: {bytes: 4294967296}
`})
	box.run(t, "check", s.name, "--now").says(t, 1,
		"NetworkPolicy.networking.k8s.io shop/office (state/office.yaml:1) cannot be created, because Kubernetes v1.36",
		"Cache.example.com shop/big (state/office.yaml:6) cannot be created, because Kubernetes v1.36")
	for _, command := range []string{"rebuild", "teardown"} {
		box.run(t, command, s.name, "--confirm", s.name).says(t, 1, "(state/office.yaml:")
	}
	s.repo.commit(t, map[string]string{"state/office.yaml": "# fixed\n"})
}
