package cluster

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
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
