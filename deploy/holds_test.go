//go:build e2e

package deploy_test

import (
	"context"
	"encoding/json"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// holds checks that operators can hold single plans, and only administrators can hold all plans or
// end the hold of another user.
func (u *users) holds() {
	hold := func(name string, plan *v1beta1.PlanReference) *v1beta1.Hold {
		return &v1beta1.Hold{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: name}, Spec: v1beta1.HoldSpec{PlanRef: plan, Reason: "an audit"}}
	}
	const refused = "otto cannot create, change or delete a hold without spec.planRef"
	dev := &v1beta1.PlanReference{Name: "dev"}
	by := func(user string, h *v1beta1.Hold) *v1beta1.Hold {
		h.Annotations = map[string]string{keys.AnnotationChangedBy: user}
		return h
	}
	u.tries("otto", by("otto", hold("one", dev)), "")
	u.tries("otto", by("adam", hold("one", dev)), "must be the user who creates the hold: otto")
	u.tries("otto", hold("one", dev), "must be the user who creates the hold: otto")
	u.tries("otto", hold("all", nil), refused)
	u.tries("adam", hold("all", nil), "")
	all, otto := hold("all", nil), u.as("otto")
	u.must(u.as("adam").Create(u.t.Context(), all))
	u.refused("otto deletes the hold of all plans", refused, func(ctx context.Context) error { return otto.Delete(ctx, all) })
	narrowed := all.DeepCopy()
	narrowed.Spec.PlanRef = dev
	u.refused("otto narrows it", refused, func(ctx context.Context) error { return otto.Update(ctx, narrowed, client.DryRunAll) })
	u.refused("adam deletes it", "", func(ctx context.Context) error { return u.as("adam").Delete(ctx, all) })

	const another = "otto cannot change or delete the hold of another user"
	own, others := by("otto", hold("own", dev)), hold("others", dev)
	u.must(errors.Join(otto.Create(u.t.Context(), own), u.as("adam").Create(u.t.Context(), others)))
	u.refused("otto deletes adam's hold", another, func(ctx context.Context) error { return otto.Delete(ctx, others) })
	u.refused("otto takes it over", another, func(ctx context.Context) error { return otto.Update(ctx, by("otto", others.DeepCopy())) })
	ended := others.DeepCopy()
	ended.Spec.Until = &ended.CreationTimestamp
	u.refused("otto shortens it", another, func(ctx context.Context) error { return otto.Update(ctx, ended) })
	owned := others.DeepCopy()
	owned.OwnerReferences = []metav1.OwnerReference{{APIVersion: "refloat.dev/v1beta1", Kind: "Hold", Name: own.Name, UID: own.UID}}
	u.refused("otto ties it to his own", another, func(ctx context.Context) error { return otto.Update(ctx, owned) })
	u.refused("otto deletes his own", "", func(ctx context.Context) error { return otto.Delete(ctx, own) })
	u.refused("adam deletes his", "", func(ctx context.Context) error { return u.as("adam").Delete(ctx, others) })
}

// hubs checks that the right to edit a plan does not give access to its cluster.
func (u *users) hubs() {
	plan := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "hubbed"}, Spec: v1beta1.RecoveryPlanSpec{
		Source: v1beta1.GitSource{URL: "https://git.example.com/fleet.git"}, Cluster: v1beta1.ClusterTemplate{Name: "hubbed", Path: "capi"},
		State: []v1beta1.StatePath{{Path: "state"}},
	}}
	u.must(json.Unmarshal([]byte(`[{"name":"a","secretRef":{"name":"hub"},"type":"ArgoCD","namespace":"argocd","objectName":"a"}]`), &plan.Spec.Hubs))
	const refused = "adam cannot add or change a hub"
	u.tries("adam", plan, refused)
	u.must(u.as("").Create(u.t.Context(), plan))
	for patch, want := range map[string]string{
		`[{"op":"replace","path":"/spec/hubs/0/secretRef/name","value":"mine"}]`:            refused,
		`[{"op":"replace","path":"/spec/cluster/path","value":"other"}]`:                    "",
		`[{"op":"add","path":"/spec/access","value":[{"group":"a","clusterRole":"view"}]}]`: "adam cannot add or change an entry in spec.access",
		`[{"op":"remove","path":"/spec/hubs"}]`:                                             "",
	} {
		u.refused(patch, want, func(ctx context.Context) error {
			return u.as("adam").Patch(ctx, plan.DeepCopy(), client.RawPatch(types.JSONPatchType, []byte(patch)), client.DryRunAll)
		})
	}
}
