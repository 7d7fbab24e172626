package run

import (
	"strings"
	"testing"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
)

// TestWakeOfARunningCluster checks that no run is created.
func TestWakeOfARunningCluster(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	plan.Spec.Cluster.Name = "dev-eu"
	up := &clusterv1.Cluster{Namespace: "fleet", Name: "dev-eu"}
	for name, test := range map[string]struct {
		objects []client.Object
		runs    int
	}{
		"up":   {[]client.Object{up}, 0},
		"down": {nil, 1},
	} {
		c := fakeapi.Management(t, interceptor.Funcs{}, test.objects...)
		var out, output strings.Builder
		err := requestRun(t.Context(), cli.Env{Out: &out, Err: &output}, c, plan, Wake, &runOptions{detach: true})
		runs := &v1beta1.RecoveryRunList{}
		if listed := c.List(t.Context(), runs); err != nil || listed != nil || len(runs.Items) != test.runs {
			t.Errorf("%s: %v, %v, %d runs", name, err, listed, len(runs.Items))
		}
		if strings.Contains(output.String(), "dev-eu is already running") != (test.runs == 0) {
			t.Errorf("%s: said %q", name, output.String())
		}
	}
}

func TestWakeOfAClusterThatNeverCameUp(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	plan.Spec.Cluster.Name = "dev"
	record := &v1beta1.ClusterRecord{ObjectMeta: plan.ObjectMeta}
	record.Spec.FailedCommit = &v1beta1.FailedCommit{ClusterUID: "broken"}
	c := fakeapi.Management(t, interceptor.Funcs{}, record, &clusterv1.Cluster{Namespace: "fleet", Name: "dev", UID: "broken"})
	var output strings.Builder
	err := requestRun(t.Context(), cli.Env{Out: &output, Err: &output}, c, plan, Wake, &runOptions{detach: true})
	if err == nil || !strings.Contains(err.Error(), "refloat rebuild dev --last-verified") {
		t.Errorf("%v: %s", err, &output)
	}
}
