package why_test

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/report/why"
)

func TestAdviceAfterAFailedAnnouncement(t *testing.T) {
	run := in(rebuild, v1beta1.PhaseBootstrap)
	run.Status.FinishedAt = micro(t0)
	run.Status.Failure = &v1beta1.Failure{Phase: v1beta1.PhaseBootstrap, Reason: v1beta1.ReasonHookFailed}
	do := strings.Join(why.Explain(run, t0, "fleet").Do, "\n")
	if !strings.Contains(do, "spec.hubs of plan dev") || !strings.Contains(do, "refloat run retry dev-1") || strings.Contains(do, "failover") {
		t.Errorf("to do: %q", do)
	}
}
