package capi_test

import (
	"cmp"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
)

// held is an object between a Cluster and its machines, usually with a finalizer.
type held struct {
	kind     schema.GroupVersionKind
	name     string
	owner    string // name of another owner; the Cluster's when empty
	deleting string // message of its Deleting condition; "no" if it is not being deleted
	reason   string // of that condition; one without meaning when empty
	free     bool   // has no finalizers
}

// TestBlocker stops a deletion at several places, with the conditions that Cluster API writes
// there. The infrastructure of the cluster always has a finalizer, too, and is deleted last.
func TestBlocker(t *testing.T) {
	core := clusterv1.GroupVersion
	const hook = "pre-terminate.delete.hook.machine.cluster.x-k8s.io/backup"
	pool := held{kind: core.WithKind("MachineDeployment"), name: "pool", deleting: "Deleting 1 Machine"}
	machine := func(deleting string) held {
		return held{kind: core.WithKind("Machine"), name: "m-1", owner: "pool", deleting: deleting}
	}
	hooked := func(reason string) held {
		m := machine("Waiting for hooks to succeed (hooks: " + hook + ")")
		m.reason = reason
		return m
	}
	infra := func(deleting string) held {
		return held{kind: fake.MachineTemplateKind, name: "vm-1", owner: "m-1", deleting: deleting}
	}
	for name, test := range map[string]struct {
		held    []held
		cluster []metav1.Condition
		foreign bool // Cluster API is done with the Cluster, but another finalizer is left
		want    string
		reason  string
	}{
		"a pre-terminate hook of a Machine": {held: []held{pool, hooked(clusterv1.MachineDeletingWaitingForPreTerminateHookReason), infra("no")},
			reason: "DeletionHook", want: "Machine m-1 (finalizer example.com/held): Waiting for hooks to succeed (hooks: " + hook + ")"},
		"a pre-drain hook of a Machine": {held: []held{pool, hooked(clusterv1.MachineDeletingWaitingForPreDrainHookReason), infra("no")},
			reason: "DeletionHook", want: "Machine m-1 (finalizer example.com/held): Waiting for hooks to succeed (hooks: " + hook + ")"},
		"volumes of a Machine": {held: []held{pool, machine("Waiting for Node volumes to be detached\n* pv-1"), infra("no")},
			want: "Machine m-1 (finalizer example.com/held): Waiting for Node volumes to be detached * pv-1"},
		"the cloud": {held: []held{pool, machine("Waiting for FakeMachine to be deleted"), infra("the quota is used up")},
			want: "FakeMachineTemplate vm-1 (finalizer example.com/held): the quota is used up"},
		"an object without finalizer in between": {held: []held{pool, {kind: core.WithKind("MachineSet"), name: "set", owner: "pool", deleting: "no", free: true}, {kind: core.WithKind("Machine"), name: "m-1", owner: "set"}},
			want: "Machine m-1 (finalizer example.com/held)"},
		"a finalizer of another controller": {held: []held{machine("Deletion completed")}, want: "Machine m-1 (finalizer example.com/held)"},
		"a hook of the Cluster": {cluster: []metav1.Condition{
			{Type: "Deleting", Status: "True", Reason: clusterv1.ClusterDeletingWaitingForBeforeDeleteHookReason, Message: "Waiting for BeforeClusterDelete hook"},
		}, reason: "DeletionHook", want: "Cluster dev (finalizer cluster.cluster.x-k8s.io): Waiting for BeforeClusterDelete hook"},
		"a hook of the Cluster with a reason": {cluster: []metav1.Condition{
			{Type: "Deleting", Status: "True", Reason: clusterv1.ClusterDeletingWaitingForBeforeDeleteHookReason, Message: "Waiting for BeforeClusterDelete hook"},
			{Type: "TopologyReconciled", Status: "False", Reason: "Deleting", Message: "Cluster is deleting. Following hooks are blocking delete: BeforeClusterDelete: a backup runs"},
		}, reason: "DeletionHook", want: "Cluster dev (finalizer cluster.cluster.x-k8s.io): Waiting for BeforeClusterDelete hook: Cluster is deleting. Following hooks are blocking delete: BeforeClusterDelete: a backup runs"},
		"a finalizer of another controller on the Cluster": {foreign: true, cluster: []metav1.Condition{
			{Type: "Deleting", Status: "True", Reason: clusterv1.DeletionCompletedReason, Message: "Deletion completed"},
		}, want: "Cluster dev (finalizer example.com/held)"},
		"no known reason": {cluster: []metav1.Condition{{Type: "Available", Status: "False", Reason: "NotAvailable", Message: "no answer"}}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, interceptor.Funcs{})
			inc := w.made(t)
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			must(w.Delete(t.Context(), inc, stamp, nil))
			for _, plural := range []string{"machinedeployments", "machinesets", "machines"} {
				must(w.Store.Create(t.Context(), &apiextensionsv1.CustomResourceDefinition{Name: plural + "." + core.Group}))
			}
			for _, one := range test.held {
				o := one.object(inc.UID)
				must(w.Store.Create(t.Context(), o))
				if one.deleting != "no" {
					must(w.Store.Delete(t.Context(), o))
				}
			}
			cluster := &clusterv1.Cluster{}
			must(w.Store.Get(t.Context(), types.NamespacedName{Namespace: "fleet", Name: "dev"}, cluster))
			if test.foreign {
				cluster.Finalizers = []string{"example.com/held"}
				must(w.Store.Update(t.Context(), cluster))
			}
			cluster.Status.Conditions = test.cluster
			must(w.Store.Status().Update(t.Context(), cluster))

			blocker, err := w.Catalog().Blocker(t.Context(), inc)
			must(err)
			got := ""
			if blocker != nil {
				got = blocker.String()
			}
			if got != test.want {
				t.Errorf("blocker %q, want %q", got, test.want)
			}
			if blocker != nil && blocker.Reason != test.reason {
				t.Errorf("reason %q, want %q", blocker.Reason, test.reason)
			}
		})
	}
}

func (h held) object(cluster types.UID) client.Object {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(h.kind)
	u.SetNamespace("fleet")
	u.SetName(h.name)
	u.SetUID(types.UID(h.name))
	u.SetLabels(map[string]string{clusterv1.ClusterNameLabel: "dev"})
	owner := metav1.OwnerReference{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: "dev", UID: cluster}
	if h.owner != "" {
		owner = metav1.OwnerReference{APIVersion: clusterv1.GroupVersion.String(), Kind: "Machine", Name: h.owner, UID: types.UID(h.owner)}
	}
	u.SetOwnerReferences([]metav1.OwnerReference{owner})
	if !h.free {
		u.SetFinalizers([]string{"example.com/held"})
	}
	if h.deleting != "" && h.deleting != "no" {
		reason := cmp.Or(h.reason, "SomeReason")
		if h.deleting == "Deletion completed" {
			reason = clusterv1.DeletionCompletedReason
		}
		u.Object["status"] = map[string]any{"conditions": []any{map[string]any{"type": "Deleting", "status": "True", "reason": reason, "message": h.deleting}}}
	}
	return u
}
