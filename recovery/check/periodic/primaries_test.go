package periodic

import (
	"context"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// allPlans answers each list with the same plans.
type allPlans struct {
	client.Reader
	items []v1beta1.RecoveryPlan
}

func (a allPlans) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	list.(*v1beta1.RecoveryPlanList).Items = a.items
	return nil
}

func TestStandbyWakesOnlyItsPrimary(t *testing.T) {
	plan := func(name string, active *v1beta1.ActiveStatus) v1beta1.RecoveryPlan {
		return v1beta1.RecoveryPlan{Name: name, Status: v1beta1.RecoveryPlanStatus{Active: active}}
	}
	standby := plan("renamed", nil)
	standby.Spec.Cluster.Name = "spare"
	r := &Reconciler{}
	r.news.plans = allPlans{items: []v1beta1.RecoveryPlan{
		standby, plan("primary", &v1beta1.ActiveStatus{Cluster: "spare"}), plan("other", &v1beta1.ActiveStatus{Cluster: "far"}),
	}}
	if woken := r.affectedBy(t.Context(), &standby); len(woken) != 1 || woken[0].Name != "primary" {
		t.Errorf("it wakes %v", woken)
	}
}

func TestDeletedPrimaryWakesThePlanWithItsNewName(t *testing.T) {
	plan := func(name, cluster string) v1beta1.RecoveryPlan {
		return v1beta1.RecoveryPlan{
			Name: name,
			Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: cluster}},
		}
	}
	deleted := plan("old", "prod")
	deleted.Status.Active = &v1beta1.ActiveStatus{Cluster: "spare"}
	r := &Reconciler{}
	r.news.plans = allPlans{items: []v1beta1.RecoveryPlan{plan("renamed", "prod"), plan("standby", "spare")}}
	if woken := r.affectedBy(t.Context(), &deleted); len(woken) != 1 || woken[0].Name != "renamed" {
		t.Errorf("it wakes %v", woken)
	}
}
