package run

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/controller"
)

// TestMeant checks that a failover without a mode asks about a cluster that is available.
func TestMeant(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "eu", Spec: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "prod-eu"}}}
	cluster := func(available metav1.ConditionStatus) client.Object {
		c := &clusterv1.Cluster{Namespace: "fleet", Name: "prod-eu"}
		meta.SetStatusCondition(&c.Status.Conditions, metav1.Condition{Type: clusterv1.ClusterAvailableCondition, Status: available, Reason: "X"})
		return c
	}
	for name, test := range map[string]struct {
		world      []client.Object
		ungraceful bool
		says       string
	}{
		"dead":      {world: []client.Object{cluster("False")}},
		"gone":      {},
		"available": {world: []client.Object{cluster("True")}, says: "prod-eu is available"},
		"said so":   {world: []client.Object{cluster("True")}, ungraceful: true},
	} {
		t.Run(name, func(t *testing.T) {
			scheme := runtime.NewScheme()
			if err := controller.AddToScheme(scheme); err != nil {
				t.Fatal(err)
			}
			c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(test.world...).Build()
			o := &failoverOptions{ungraceful: test.ungraceful}
			err := o.requireExplicitState(t.Context(), c, plan)
			if (err == nil) != (test.says == "") || err != nil && !strings.Contains(err.Error(), test.says) {
				t.Errorf("%v, want %q", err, test.says)
			}
		})
	}
}
