package cluster

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
)

// TestLossOfNoCluster checks that a cluster that does not exist loses nothing.
func TestLossOfNoCluster(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	plan.Spec.Cluster.Name = "dev"
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for output, says := range map[cli.Format]string{"": "Cluster fleet/dev", "json": `"clean": true`} {
		var out strings.Builder
		err := showLoss(t.Context(), cli.Env{Out: &out, Err: &out}, fakeapi.Management(t, interceptor.Funcs{}, plan), "fleet", "dev", output)
		if err != nil || !strings.Contains(out.String(), says) {
			t.Errorf("%q: %v: %s", output, err, out.String())
		}
	}
}
