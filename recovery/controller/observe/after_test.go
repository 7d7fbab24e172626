package observe

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestAwaited(t *testing.T) {
	var all []v1beta1.RecoveryPlan
	if err := yaml.UnmarshalStrict([]byte(`
- {metadata: {name: eu-shop}, spec: {after: [{name: eu-shared}]}}
- {metadata: {name: us-shop}, spec: {after: [{name: us-shared}]}}
- {metadata: {name: plain}}
- {metadata: {name: us-shared}}
- {metadata: {name: eu-shared}, status: {active: {plan: us-shared}}}
`), &all); err != nil {
		t.Fatal(err)
	}
	for what, test := range map[string]struct {
		name string
		own  []*v1beta1.RecoveryPlan
		down bool
		want []string
	}{
		"a standby with its own list":     {"eu-shop", []*v1beta1.RecoveryPlan{&all[1], &all[0]}, false, []string{"us-shared"}},
		"a standby without one":           {"eu-shop", []*v1beta1.RecoveryPlan{&all[2], &all[0]}, false, []string{"eu-shared"}},
		"a teardown of an active standby": {"us-shared", []*v1beta1.RecoveryPlan{&all[3]}, true, []string{"eu-shop", "us-shop"}},
	} {
		if got := awaited(test.name, test.own, all, test.down); !slices.Equal(got, test.want) {
			t.Errorf("%s waits for %v, want %v", what, got, test.want)
		}
	}
}

func TestAwaitedFailoverDoesNotHideAFailback(t *testing.T) {
	plan, run := &v1beta1.RecoveryPlan{}, v1beta1.RecoveryRun{}
	run.Finalizers, run.Spec.Operation = []string{"awaited"}, v1beta1.OperationFailover
	run.Spec.Failover = &v1beta1.FailoverRequest{To: v1beta1.PlanReference{Name: "standby"}}
	run.Status.Pinned, run.Status.Failover = &v1beta1.PinnedInputs{}, &v1beta1.FailoverRecord{ActiveEpoch: 3}
	run.Status.RecoveredAt = &metav1.MicroTime{}
	for epoch, want := range map[int64]string{2: "standby", 4: "primary"} {
		plan.Status.Active = &v1beta1.ActiveStatus{Plan: "primary", Epoch: epoch}
		if got := serving(plan, []v1beta1.RecoveryRun{run}); got != want {
			t.Errorf("epoch %d: plan %s serves, want %s", epoch, got, want)
		}
	}
}
