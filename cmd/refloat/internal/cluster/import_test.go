package cluster

import (
	"strings"
	"testing"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
	"github.com/refloat-dev/refloat/fleet/onboard"
)

func TestAStoredPlanIsNotWrittenAgain(t *testing.T) {
	for _, stored := range []bool{false, true} {
		var out, said strings.Builder
		draft := &onboard.Draft{Plan: &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}, Stored: stored}
		if err := printDraft(cli.Env{Out: &out, Err: &said}, draft); err != nil {
			t.Fatal(err)
		}
		written, advised := out.Len() > 0, strings.Contains(said.String(), "apply the plan")
		if written == stored || advised == stored || !strings.Contains(said.String(), "refloat check dev --now -n fleet") {
			t.Errorf("stored is %v, and it prints:\n%s%s", stored, &out, &said)
		}
	}
}

func TestARefusedAdoptionFails(t *testing.T) {
	c := fakeapi.Management(t, interceptor.Funcs{}, &clusterv1.Cluster{Namespace: "fleet", Name: "dev"})
	for adopt, want := range map[bool]int{false: 0, true: 1} {
		var out strings.Builder
		o := &importOptions{adopt: adopt}
		err := o.importEach(t.Context(), cli.Env{Out: &out, Err: &out}, onboard.New(c, "fleet", o.Options), []string{"dev"})
		if cli.ExitCode(err) != want || !strings.Contains(out.String(), "to do before a rebuild") {
			t.Errorf("adopt is %v: %v\n%s", adopt, err, &out)
		}
	}
}
