//go:build e2e

package stories

import (
	"context"
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// ownership makes ordinary mistakes around a healthy cluster. Each of them once destroyed it, or
// took away what protects it. refloat check has to report what the run then refuses.
func ownership(t *testing.T, s *story) {
	const pool = "{apiVersion: ipam.metal3.io/v1alpha1, kind: IPPool, metadata: {name: owned-nodes}, spec: {clusterName: owned}}"
	name, repo, healthy := s.name, s.repo, clusterUID(t, s.name)
	refused := func(t *testing.T, plan, cluster, says string) {
		t.Helper()
		box.run(t, "check", plan, "--now").says(t, 1, says)
		box.run(t, "teardown", plan, "--confirm", cluster).says(t, 1, says)
	}

	t.Run("a copied plan", func(t *testing.T) {
		applyByHand(t, "kubectl", fmt.Sprintf(`{apiVersion: %s, kind: RecoveryPlan, metadata: {name: owned-copy},
  spec: {source: {url: "file://%s"}, cluster: {name: owned, path: cluster}, state: [{path: state}]}}`, planAPI, repo.dir), "")
		refused(t, "owned-copy", name, "Cluster default/owned belongs to plan owned")
		box.run(t, "loss", "owned-copy").says(t, 0, "A teardown would be refused")
		deleteByHand(t, planAPI, "RecoveryPlan", "owned-copy")
	})

	t.Run("a typo in a reference", func(t *testing.T) {
		repo.commit(t, map[string]string{"cluster/cluster.yaml": strings.Replace(cluster, `LocalControlPlane, name: "${CLUSTER_NAME}"`, "LocalControlPlane, name: typo", 1)})
		refused(t, name, name, "LocalControlPlane typo, which is not in the cluster path")
		repo.commit(t, map[string]string{"cluster/cluster.yaml": cluster})
	})

	t.Run("another Cluster refers to its control plane", func(t *testing.T) {
		const other = "owned-neighbor"
		applyPlan(t, repo.plan(t, other, "", "state"))
		applyByHand(t, "kubectl", `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: owned-neighbor},
  spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: LocalControlPlane, name: owned}}}`, "")
		live := managed(t, clusterAPI, "Cluster", other)
		patchByHand(t, live, fmt.Sprintf(`{"metadata": {"annotations": {"refloat.dev/adopt": %q}}}`, live.GetUID()))
		refused(t, other, other, "LocalControlPlane default/owned would be deleted with Cluster owned-neighbor, but it belongs to Cluster owned")
		refused(t, name, name, "two clusters cannot share it")
		patchByHand(t, live, `{"spec": {"controlPlaneRef": {"name": "owned-neighbor"}}}`)
		deleteByHand(t, clusterAPI, "Cluster", other)
		eventually(t, "the garbage collector to remove the second owner", func(context.Context) (bool, error) {
			return len(managed(t, "controlplane.cluster.x-k8s.io/v1alpha1", "LocalControlPlane", name).GetOwnerReferences()) == 1, nil
		})
		deleteByHand(t, planAPI, "RecoveryPlan", other)
	})

	t.Run("an address pool goes with the cluster", func(t *testing.T) {
		applyByHand(t, "kubectl", `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: ippools.ipam.metal3.io},
  spec: {group: ipam.metal3.io, scope: Namespaced, names: {kind: IPPool, plural: ippools}, versions: [{name: v1alpha1, served: true, storage: true,
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`, "")
		applyByHand(t, "kubectl", pool, "")
		repo.commit(t, map[string]string{"cluster/pool.yaml": pool})
		// Metal3's controller does this. Source: ip-address-manager, commit 1f5fa68, controllers/ippool_controller.go.
		patchByHand(t, managed(t, "ipam.metal3.io/v1alpha1", "IPPool", "owned-nodes"),
			fmt.Sprintf(`{"metadata": {"ownerReferences": [{"apiVersion": %q, "kind": "Cluster", "name": "owned", "uid": %q}]}}`, clusterAPI, healthy))
		refused(t, name, name, "IPPool default/owned-nodes would be deleted with Cluster owned")
		deleteByHand(t, "ipam.metal3.io/v1alpha1", "IPPool", "owned-nodes")
		refused(t, name, name, "IPPool owned-nodes: does not exist on the management cluster")
		repo.git(t, "revert", "--no-edit", "HEAD")
	})

	t.Run("a file with less protection", func(t *testing.T) {
		stored := managed(t, planAPI, "RecoveryPlan", name)
		patchByHand(t, stored, `{"spec": {"teardown": {"policy": "Forbidden"}}}`)
		weaker := repo.plan(t, name, "", "missing")
		box.run(t, "drill", "-f", weaker).says(t, 1, "is not stored")
		box.run(t, "rebuild", "-f", weaker, "--confirm", name).says(t, 2, `spec.teardown.policy: "Forbidden" -> "Allowed"`, "nothing was changed")
		if now := managed(t, planAPI, "RecoveryPlan", name); now.GetGeneration() != stored.GetGeneration() {
			t.Errorf("the stored plan changed: %s", fieldOf(now, "spec"))
		}
		temporary := &v1beta1.RecoveryPlanList{}
		if err := managementClient(t).List(t.Context(), temporary, client.HasLabels{keys.LabelTemporary}); err != nil {
			t.Fatal(err)
		}
		for _, plan := range temporary.Items {
			if plan.Spec.Cluster.Name == name {
				t.Errorf("the drill left plan %s", plan.Name)
			}
		}
		patchByHand(t, stored, `{"spec": {"teardown": {"policy": "Allowed"}}}`)
	})

	box.must(t, "verify", name)
	for _, args := range [][]string{{"check", name, "--now"}, {"loss", name, "-v"}, {"plan", name, "-v"}} {
		box.run(t, args...).says(t, 0, ownedObjects...)
	}
}

// ownedObjects are parts of the list of objects that go with the cluster of TestGuards.
var ownedObjects = []string{"Cluster owned (created)", "LocalControlPlane owned (created)", "Secret", "(derived)"}

// copiedCluster copies a Cluster with its annotations, as 'kubectl get -o yaml | sed | kubectl
// apply' does.
func copiedCluster(t *testing.T, s *story) {
	const copied = "owned-twin"
	c := managementClient(t)
	cluster := &clusterv1.Cluster{}
	if err := c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: s.name}, cluster); err != nil {
		t.Fatal(err)
	}
	again := &clusterv1.Cluster{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: copied, Annotations: cluster.Annotations, Labels: cluster.Labels}, Spec: cluster.Spec}
	again.Spec.Paused = new(true) // otherwise, it would use the infrastructure of the original
	if err := c.Create(t.Context(), again); err != nil {
		t.Fatal(err)
	}
	r := box.run(t, "rebuild", "-f", s.repo.plan(t, copied, "", "state"), "--confirm", copied)
	if r.code != 1 || !strings.Contains(r.stderr, fmt.Sprintf("kubectl annotate cluster %s -n default --field-manager=refloat --overwrite %s=%s", copied, keys.AnnotationAdopt, again.UID)) {
		t.Errorf("a rebuild of the copy: exit code %d\n%s", r.code, r.stderr)
	}
	if clusterUID(t, copied) != string(again.UID) {
		t.Error("the copy was deleted")
	}
	// Cluster API does not remove its finalizer from a paused Cluster.
	check(t, c.Delete(t.Context(), again))
	check(t, client.IgnoreNotFound(c.Patch(t.Context(), again, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`)))))
	deleteByHand(t, planAPI, "RecoveryPlan", copied)
}
