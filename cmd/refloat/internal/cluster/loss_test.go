package cluster

import (
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/engine"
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

func TestLossOfACleanClusterIsShort(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{}
	plan.Spec.Cluster.Name = "dev"
	plan.Status.Check = &v1beta1.CheckStatus{CheckedAt: &metav1.Time{}, Deletes: []string{"Cluster dev"}}
	clean := &check.PlanLoss{Plan: plan, Rendered: &engine.Rendered{Commit: strings.Repeat("a", 40)}, Preview: &loss.Preview{
		Live:    200,
		Groups:  slices.Repeat([]loss.Group{{Count: 10, Reason: "managed by the API server"}}, 15),
		Volumes: slices.Repeat([]loss.Item{{Reason: "it has a backup"}}, 4),
	}}
	for _, verbose := range []bool{false, true} {
		var out strings.Builder
		if err := printLoss(cli.Env{Access: &cli.Access{Details: verbose}, Out: &out}, clean); err != nil {
			t.Fatal(err)
		}
		lines := strings.Split(strings.TrimSpace(out.String()), "\n")
		wide := slices.ContainsFunc(lines, func(line string) bool { return len(line) > 80 })
		if lines[len(lines)-1] != "nothing would be lost with cluster dev" || !verbose && (len(lines) > 3 || wide) {
			t.Errorf("it prints:\n%s", &out)
		}
		for _, detail := range []string{"managed by the API server", "it has a backup", "Cluster dev"} {
			if strings.Contains(out.String(), detail) != verbose {
				t.Errorf("with -v %t, %q in:\n%s", verbose, detail, &out)
			}
		}
	}
}
