package cluster

import (
	"strings"
	"testing"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/deploy"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
)

// TestHold checks the hold that each option creates, and what the user is told.
func TestHold(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	plan.Spec.Cluster.Name = "dev-eu"
	for name, test := range map[string]struct {
		options    holdOptions
		namespace  string
		says, plan string
	}{
		"a plan":         {holdOptions{length: time.Hour}, "fleet", "cluster dev-eu is protected until " + time.Now().Add(time.Hour).Format("Jan"), "dev"},
		"without an end": {holdOptions{}, "fleet", "cluster dev-eu is protected until the hold is deleted", "dev"},
		"a namespace":    {holdOptions{all: true}, "fleet", "every cluster in namespace fleet is protected", ""},
		"everywhere": {holdOptions{all: true, automatic: true}, deploy.Namespace,
			"schedules and failover policies start no runs for every cluster (if the controller serves all namespaces) until", ""},
	} {
		var out, errs strings.Builder
		c := fakeapi.Management(t, interceptor.Funcs{}, plan)
		test.options.reason = "audit"
		if err := test.options.hold(t.Context(), cli.Env{Out: &out, Err: &errs}, c, test.namespace, []string{"dev"}); err != nil || !strings.Contains(errs.String(), test.says) {
			t.Errorf("%s: %v, it says %q", name, err, errs.String())
		}
		holds := &v1beta1.HoldList{}
		if err := c.List(t.Context(), holds, client.InNamespace(test.namespace)); err != nil || len(holds.Items) != 1 {
			t.Fatalf("%s: %d holds, %v", name, len(holds.Items), err)
		}
		spec := holds.Items[0].Spec
		if held := ptr.Deref(spec.PlanRef, v1beta1.PlanReference{}).Name; held != test.plan || spec.Reason != "audit" {
			t.Errorf("%s: plan %q, %+v", name, held, spec)
		}
		if (spec.Runs == "Automatic") != test.options.automatic || (spec.Until != nil) != (test.options.length > 0) {
			t.Errorf("%s: %+v", name, spec)
		}
	}
}
