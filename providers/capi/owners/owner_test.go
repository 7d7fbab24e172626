package owners

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func parse(t *testing.T, text string) Owner {
	t.Helper()
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), u); err != nil {
		t.Fatal(err)
	}
	return Owner{u}
}

func TestOnlyOwnSuspensionsAreResumed(t *testing.T) {
	for manager, stays := range map[string]bool{"refloat": false, "flux": true} {
		owner := parse(t, `{kind: Kustomization, spec: {suspend: true}, metadata: {annotations: {refloat.dev/suspended-for: fleet/dev},
  managedFields: [{manager: `+manager+`, fieldsV1: {"f:spec": {"f:suspend": {}}}}]}}`)
		if got := owner.SuspendFor("fleet/dev").ResumeFor("fleet/dev").Suspended(); got != stays {
			t.Errorf("suspended by %s: stays suspended is %t", manager, got)
		}
	}
}

func TestApplies(t *testing.T) {
	cluster := &metav1.PartialObjectMetadata{
		APIVersion: "cluster.x-k8s.io/v1beta2", Kind: "Cluster", Namespace: "fleet", Name: "dev",
	}
	for owner, want := range map[string]bool{
		"{kind: Kustomization, status: {inventory: {entries: [{id: fleet_dev_cluster.x-k8s.io_Cluster}]}}}":                 true,
		"{kind: Kustomization, status: {inventory: {entries: [{id: other_dev_cluster.x-k8s.io_Cluster}]}}}":                 false,
		"{kind: Kustomization, metadata: {namespace: fleet}}":                                                               false,
		"{kind: HelmRelease, metadata: {namespace: fleet}}":                                                                 true,
		"{kind: HelmRelease, metadata: {namespace: platform}, spec: {targetNamespace: fleet}}":                              false,
		"{kind: Application, status: {resources: [{group: cluster.x-k8s.io, kind: Cluster, namespace: fleet, name: dev}]}}": true,
	} {
		if got := parse(t, owner).Applies(cluster); got != want {
			t.Errorf("%s: %t", owner, got)
		}
	}
}
