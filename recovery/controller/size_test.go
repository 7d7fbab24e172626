package controller

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// TestRunOfManyObjectsStaysSmall has 10,000 objects to apply, and as many external resources with
// long names that the previous cluster does not release.
func TestRunOfManyObjectsStaysSmall(t *testing.T) {
	const many, most = 10_000, 200 << 10
	w := newWorld(t)
	w.plan(nil)
	w.existing(earlier)
	w.engine.objects = many
	for i := range many {
		w.drains.survey.Ledger = append(w.drains.survey.Ledger, drain.Entry{Kind: drain.Volume, ID: fmt.Sprintf("%d-%s", i, strings.Repeat("v", 1000)), Object: strings.Repeat("o", 1000)})
	}
	w.drains.out = drain.Outcome{Waiting: strings.Repeat("w", 10_000), Left: w.drains.survey.Ledger}
	w.requestRun("run", v1beta1.OperationRebuild)
	run := w.succeeds("run")
	if n := run.Status.Verification.Matched; n != many {
		t.Errorf("%d objects match", n)
	}
	if n := run.Status.Deletion.Drain.LeftCount; n != many {
		t.Errorf("%d things are left", n)
	}
	raw, err := json.Marshal(run)
	if err != nil || len(raw) > most {
		t.Errorf("the run takes %d bytes, want at most %d (%v)", len(raw), most, err)
	}
	t.Logf("%d bytes", len(raw))
}
