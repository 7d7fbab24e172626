package decide

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// TestRecall checks that a recorded deletion is not sent if something happens before. Once it was
// sent, it cannot be withdrawn.
func TestRecall(t *testing.T) {
	full := func(o *recovery.Observation) {
		o.Budgets = []recovery.Budget{{Budget: &v1beta1.TeardownBudget{}, Full: "it allows no deletions", Mine: true}}
	}
	broken := func(o *recovery.Observation) {
		o.Budgets = []recovery.Budget{{Fault: recovery.Faultf("BudgetInvalid", "malformed")}}
	}
	late := func(o *recovery.Observation) { o.Now = t0.Add(100 * time.Hour) }
	for name, test := range map[string]struct {
		between []change
		want    recovery.Action
		reason  string
		says    string
	}{
		"nothing":                  {nil, recovery.Delete, "", ""},
		"another process":          {[]change{func(o *recovery.Observation) { o.Claimed = 0 }}, recovery.Claim, "", ""},
		"it has to render":         {[]change{materials(recovery.Work{})}, starts(recovery.JobRender), "", ""},
		"it renders again":         {[]change{materials(recovery.Work{State: recovery.WorkFailed, Fault: recovery.Faultf("RenderChanged", "another digest")})}, recovery.Fail, "RenderChanged", ""},
		"a hold":                   {[]change{hold(t0.Add(time.Hour))}, recovery.Fail, "Held", "its drain had begun"},
		"a hold, overridden":       {[]change{hold(t0.Add(time.Hour)), func(o *recovery.Observation) { o.Run.Spec.Overrides = []v1beta1.Override{v1beta1.OverrideHolds} }}, recovery.Delete, "", ""},
		"a hold of all plans":      {[]change{byTimetable, allHeld(v1beta1.HoldAutomatic)}, recovery.Fail, "Held", "its drain had begun"},
		"it is active for another": {[]change{func(o *recovery.Observation) { o.ActiveForAnother = true }}, recovery.Fail, "ActiveConflict", ""},
		"cancelled":                {[]change{cancelled}, recovery.Fail, "Cancelled", "was cancelled: wrong cluster"},
		"the run was deleted":      {[]change{deleted}, recovery.Fail, "Cancelled", ""},
		"a budget":                 {[]change{full}, recovery.Fail, "BudgetExceeded", "its drain had begun"},
		"a malformed budget":       {[]change{broken}, recovery.Fail, "BudgetInvalid", ""},
		"too much time":            {[]change{late}, recovery.Fail, "TimedOut", ""},
		"another cluster":          {[]change{cluster(func(c *recovery.Cluster) { c.UID = "newer" })}, recovery.Fail, "IdentityChanged", ""},
	} {
		t.Run(name, func(t *testing.T) {
			o := in(tearingDown, v1beta1.PhaseTeardown, append([]change{ended(v1beta1.DrainComplete), requested}, test.between...)...)
			d := Next(o)
			if step(d) != test.want || test.reason != "" && (d.Failure.Reason != test.reason || !strings.Contains(d.Failure.Message, test.says) || strings.Contains(d.Failure.Message, "has begun and continues")) {
				t.Errorf("decided %+v, %+v, want %s %s", d, d.Failure, test.want, test.reason)
			}
			if o.Run.Status.Deletion.RequestedAt == nil {
				t.Error("a decision changed the run")
			}
			o.Cluster.DeletingSince = t0
			if d := Next(o); d.Reason == v1beta1.ReasonBudgetExceeded || d.Failure != nil && strings.Contains(d.Failure.Message, "was not deleted") {
				t.Errorf("once it was sent: %+v, %+v", d, d.Failure)
			}
		})
	}
}

// TestRecallInAFence checks that, once a failover has begun, holds and budgets do not stop the
// fence, but a user can.
func TestRecallInAFence(t *testing.T) {
	recorded := func(o *recovery.Observation) { o.Run.Status.Deletion.RequestedAt = recovery.Micro(t0) }
	for name, test := range map[string]struct {
		change change
		want   recovery.Action
	}{
		"nothing":   {func(*recovery.Observation) {}, recovery.Delete},
		"a hold":    {hold(t0.Add(time.Hour)), recovery.Delete},
		"cancelled": {cancelled, recovery.Fail},
	} {
		if d := Next(takingOver(v1beta1.PhaseFence, epoch, answered("fence"), recorded, test.change)); step(d) != test.want || d.Failure != nil && strings.Contains(d.Failure.Message, "has begun and continues") {
			t.Errorf("%s: decided %+v, %+v, want %s", name, d, d.Failure, test.want)
		}
	}
}
