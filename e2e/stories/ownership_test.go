//go:build e2e

package stories

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
)

// TestOwnership makes ordinary mistakes around one healthy cluster. Each of them once destroyed it, or
// took away what protects it. refloat check has to report what the run then refuses.
func TestOwnership(t *testing.T) {
	parallel(t)
	const (
		name    = "owned"
		planAPI = "refloat.dev/v1alpha1"
		pool    = "{apiVersion: ipam.metal3.io/v1alpha1, kind: IPPool, metadata: {name: owned-nodes}, spec: {clusterName: owned}}"
	)
	repo := newRepository(t, map[string]string{"state/a.yaml": aNamespace})
	box.must(t, "rebuild", "-f", repo.plan(t, name, "", "state"), "--confirm", name)
	healthy := clusterUID(t, name)
	refused := func(t *testing.T, plan, cluster, says string) {
		t.Helper()
		box.run(t, "check", plan, "--now").says(t, 1, says)
		box.run(t, "teardown", plan, "--confirm", cluster).says(t, 1, says)
	}
	remove := func(t *testing.T, apiVersion, kind, name string) {
		t.Helper()
		if err := managementClient(t).Delete(t.Context(), managed(t, apiVersion, kind, name)); err != nil {
			t.Fatal(err)
		}
	}

	t.Run("a copied plan", func(t *testing.T) {
		applyByHand(t, "kubectl", fmt.Sprintf(`{apiVersion: %s, kind: RecoveryPlan, metadata: {name: owned-copy},
  spec: {source: {url: "file://%s"}, cluster: {name: owned, path: cluster}, state: [{path: state}]}}`, planAPI, repo.dir), "")
		refused(t, "owned-copy", name, "Cluster default/owned belongs to plan owned")
		box.run(t, "loss", "owned-copy").says(t, 0, "A teardown would be refused")
		remove(t, planAPI, "RecoveryPlan", "owned-copy")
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
		remove(t, clusterAPI, "Cluster", other)
		eventually(t, "the garbage collector to remove the second owner", func(context.Context) (bool, error) {
			return len(managed(t, "controlplane.cluster.x-k8s.io/v1alpha1", "LocalControlPlane", name).GetOwnerReferences()) == 1, nil
		})
		remove(t, planAPI, "RecoveryPlan", other)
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
		remove(t, "ipam.metal3.io/v1alpha1", "IPPool", "owned-nodes")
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
		temporary := &v1alpha1.RecoveryPlanList{}
		if err := managementClient(t).List(t.Context(), temporary, client.HasLabels{v1alpha1.LabelTemporary}); err != nil {
			t.Fatal(err)
		}
		for _, plan := range temporary.Items {
			if plan.Spec.Cluster.Name == name {
				t.Errorf("the drill left plan %s", plan.Name)
			}
		}
		patchByHand(t, stored, `{"spec": {"teardown": {"policy": "Allowed"}}}`)
	})

	if clusterUID(t, name) != healthy {
		t.Fatal("the cluster was replaced")
	}
	box.must(t, "verify", name)
	listed := []string{"Cluster owned (created)", "LocalControlPlane owned (created)", "Secret", "(derived)"}
	for _, args := range [][]string{{"check", name, "--now"}, {"loss", name}, {"plan", name}} {
		box.run(t, args...).says(t, 0, listed...)
	}
	box.must(t, "teardown", name, "--confirm", name)
	box.run(t, "report", name).says(t, 0, listed...)
}
