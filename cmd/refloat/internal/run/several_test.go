package run

import (
	"io"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
)

// TestSelectorStatesTheConsequences checks that a command with -l says what happens to each cluster before it asks.
func TestSelectorStatesTheConsequences(t *testing.T) {
	var objects []client.Object
	for _, name := range []string{"shop", "shared", "asleep"} {
		meta := metav1.ObjectMeta{Namespace: "fleet", Name: name, Labels: map[string]string{"region": "eu"}}
		plan := &v1beta1.RecoveryPlan{ObjectMeta: meta}
		plan.Spec.Cluster.Name = name
		objects = append(objects, plan)
		if name != "asleep" {
			objects = append(objects, &clusterv1.Cluster{ObjectMeta: meta})
		}
	}
	for _, test := range []struct {
		op   Operation
		next string
	}{
		{Rebuild, "A new cluster will replace it."},
		{Teardown, "Nothing will replace it until the next rebuild."},
	} {
		t.Run(test.op.use, func(t *testing.T) {
			c := fakeapi.Management(t, interceptor.Funcs{}, objects...)
			o := &runOptions{selector: "region=eu", detach: true}
			prepare := func(plan *v1beta1.RecoveryPlan) (planRequest, error) {
				return o.requestFor(t.Context(), c, plan, test.op)
			}
			var output strings.Builder

			err := startSeveral(t.Context(), cli.Env{Out: io.Discard, Err: &output}, c, "fleet", test.op, o, prepare)

			if err == nil || !strings.Contains(err.Error(), "Confirm with --confirm shared,shop") {
				t.Errorf("got %v, want a request to confirm both clusters", err)
			}
			for _, name := range []string{"shop", "shared"} {
				want := "Cluster " + name + " will be deleted. This cannot be undone.\n" + test.next
				if !strings.Contains(output.String(), want) {
					t.Errorf("the output lacks %q:\n%s", want, &output)
				}
			}
			if strings.Contains(output.String(), "asleep") {
				t.Errorf("the output names a cluster that does not exist:\n%s", &output)
			}
			if runs := newRuns(t, c); len(runs) > 0 {
				t.Errorf("runs were created without a confirmation: %v", runs)
			}
		})
	}
}
