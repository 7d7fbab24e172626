//go:build e2e

package stories

import (
	"strings"
	"testing"
)

// TestExtendedNewObjectsAreRehearsed uses objects that Kubernetes accepts as updates but refuses as new
// objects. The cluster works, but no run may delete it, because it could not be rebuilt.
func TestExtendedNewObjectsAreRehearsed(t *testing.T) {
	parallel(t)
	const name = "upgraded"
	repo := newRepository(t, map[string]string{"state/shop.yaml": `apiVersion: v1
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
`})
	plan := repo.plan(t, name, "", "state")
	assertVerified(t, parseReport(t, box.must(t, "rebuild", "-f", plan, "--confirm", name, "-o", "json").stdout))
	uid := clusterUID(t, name)

	repo.commit(t, map[string]string{"state/office.yaml": `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: office, namespace: shop}
spec: {podSelector: {}, ingress: [{from: [{ipBlock: {cidr: 192.168.7.5/24}}]}]}
---
apiVersion: example.com/v1
kind: Cache
metadata: {name: big, namespace: shop}
spec: {bytes: 4294967296}
`})
	answer := box.run(t, "check", name, "-n", "default", "--now")
	t.Log(answer.stdout)
	if answer.code != 1 {
		t.Errorf("check: exit code %d\n%s", answer.code, answer.stderr)
	}
	for _, want := range []string{
		"NetworkPolicy.networking.k8s.io shop/office (state/office.yaml:1) cannot be created, because Kubernetes v1.36",
		"Cache.example.com shop/big (state/office.yaml:6) cannot be created, because Kubernetes v1.36",
	} {
		if !strings.Contains(answer.stdout, want) {
			t.Errorf("check does not say %q", want)
		}
	}
	for _, request := range []string{"rebuild", "teardown"} {
		answer := box.run(t, request, name, "-n", "default", "--confirm", name)
		t.Log(answer.stdout + answer.stderr)
		if answer.code != 1 || !strings.Contains(answer.stdout+answer.stderr, "(state/office.yaml:") {
			t.Errorf("%s: exit code %d", request, answer.code)
		}
	}
	if now := clusterUID(t, name); now != uid {
		t.Errorf("the cluster was deleted: it has UID %s, not %s", now, uid)
	}
	repo.commit(t, map[string]string{"state/office.yaml": "# fixed\n"})
	box.must(t, "teardown", name, "-n", "default", "--confirm", name)
}
