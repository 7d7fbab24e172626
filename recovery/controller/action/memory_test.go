package action

import (
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/work"
)

func TestLargeBuildsOfARun(t *testing.T) {
	var progress work.Progress
	var bytes int
	b := &largeBuilds{tell: func(p work.Progress) { progress = p }, resize: func(n int) { bytes = n }}
	expect := func(when, reason, waiting string, want int) {
		t.Helper()
		if progress.Reason != reason || !strings.HasPrefix(progress.Waiting, waiting) || bytes != want {
			t.Errorf("%s, the run has %+v and %d bytes", when, progress, bytes)
		}
	}
	b.queue(1)
	expect("while a small build waits", v1beta1.ReasonLargeBuild, "its turn", toRender)
	b.queue(-1)
	end := b.begin("the first")
	b.queue(1)
	expect("while a large build waits", v1beta1.ReasonLargeBuild, "its turn", toQueue)
	b.queue(-1)
	b.begin("the second")
	b.queue(1)
	expect("while it waits for its own build", "", "the first", toRender)
	end()
	b.queue(-1)
	expect("after that", "", "the second", toRender)
	b.begin("the second")()
	expect("after another build of the same kustomization", "", "the second", toRender)
}

func TestOnlyAnOutageRendersUrgently(t *testing.T) {
	for name, spec := range map[string]v1beta1.RecoveryRunSpec{
		"rebuild":                   {Operation: v1beta1.OperationRebuild},
		"rebuild of a dead cluster": {Operation: v1beta1.OperationRebuild, Expect: v1beta1.Expectation{State: v1beta1.ExpectUnreachable}},
		"failover":                  {Operation: v1beta1.OperationFailover},
	} {
		o := recovery.Observation{Run: &v1beta1.RecoveryRun{Spec: spec}}
		urgent := render.IsUrgent((&Env{}).ForRendering(t.Context(), Attempt{Observation: o}))
		if urgent == (name == "rebuild") {
			t.Errorf("for a %s, urgent is %t", name, urgent)
		}
	}
}
