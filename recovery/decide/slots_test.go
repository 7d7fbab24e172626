package decide

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

func under(budgets ...recovery.Budget) change {
	return func(o *recovery.Observation) { o.Budgets = append(o.Budgets, budgets...) }
}

func named(name string, wait time.Duration, b recovery.Budget) recovery.Budget {
	b.Budget = budgetOf(v1beta1.TeardownBudgetSpec{WaitFor: &v1beta1.Duration{Duration: wait}})
	b.Budget.Name = name
	return b
}

// awaiting makes the run wait for a slot since t0, for at most an hour.
func awaiting(o *recovery.Observation) {
	recovery.RecordWaiting(o.Run, recovery.Decision{Reason: v1beta1.ReasonBudgetExceeded, Waiting: "a slot", Until: t0.Add(time.Hour)}, t0)
}

// TestSlots runs one minute after the phase began.
func TestSlots(t *testing.T) {
	free, full := named("free", time.Hour, recovery.Budget{}), named("full", time.Hour, recovery.Budget{Full: "2 were", FreeAt: t0.Add(30 * time.Minute)})
	mine, broken := named("mine", time.Hour, recovery.Budget{Mine: true}), named("broken", time.Hour, recovery.Budget{Fault: recovery.Faultf("BudgetInvalid", "broken")})
	frozen := named("frozen", time.Hour, recovery.Budget{Mine: true, Full: "it allows no deletions"})
	deleting := cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })
	tearDown := func(changes ...change) recovery.Observation {
		return in(tearingDown, v1beta1.PhaseTeardown, changes...)
	}
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
		says string
	}{
		"no budget":              {tearDown(), recovery.RecordDelete, ""},
		"a slot is free":         {tearDown(under(free)), recovery.TakeSlot, ""},
		"rebuild":                {in(rebuilding, v1beta1.PhaseTeardown, under(free)), recovery.TakeSlot, ""},
		"has one":                {tearDown(under(mine)), recovery.RecordDelete, ""},
		"before the drain":       {tearDown(under(free), pinnedSystem), recovery.TakeSlot, ""},
		"two, one is taken":      {tearDown(under(mine, free)), recovery.TakeSlot, ""},
		"none free":              {tearDown(under(full)), recovery.Wait, "full: 2 were; the next slot is free at 2026-11-23T09:30:00Z"},
		"none of one":            {tearDown(under(free, full)), recovery.Wait, "a slot of TeardownBudget full"},
		"waits beyond its limit": {tearDown(under(full), awaiting, at(59*time.Minute)), recovery.Wait, "(for at most 1h)"},
		"has waited":             {tearDown(under(full), awaiting, at(time.Hour)), recovery.Fail, "full had no free slot within 1h: 2 were"},
		"must not wait":          {tearDown(under(named("n", 0, full))), recovery.Fail, "within 0s"},
		"the shortest wait":      {tearDown(under(full, named("n", 0, full))), recovery.Fail, "TeardownBudget n "},
		"it is its turn":         {tearDown(under(free), awaiting), recovery.TakeSlot, ""},
		"it has its turn":        {tearDown(under(mine), awaiting, at(2*time.Hour)), recovery.EndWait, ""},
		"budgets were deleted":   {tearDown(awaiting), recovery.EndWait, ""},
		"malformed":              {tearDown(under(free, broken)), recovery.Fail, "broken"},
		"held":                   {tearDown(under(free), hold(t0.Add(time.Hour))), recovery.Fail, "a load test runs"},
		"not rendered":           {tearDown(under(free), materials(recovery.Work{})), starts(recovery.JobRender), ""},
		"deletion recorded":      {tearDown(under(full), requested), recovery.Fail, "cannot wait for a slot of TeardownBudget full"},
		"deletion sent":          {tearDown(under(full), requested, deleting), recovery.Wait, "Cluster API to delete"},
		"frozen with its slot":   {tearDown(under(frozen)), recovery.Wait, "it allows no deletions"},
		"frozen after the drain": {tearDown(under(frozen), ended(v1beta1.DrainComplete)), recovery.Fail, "its drain had begun"},
		"deleted by a user":      {tearDown(under(full), deleting), recovery.RecordDelete, ""},
		"cleanup of a drill":     {in(drilling, v1beta1.PhaseCleanup, under(full)), recovery.RecordDelete, ""},
		"free too late":          {tearDown(under(free), awaiting, at(time.Hour)), recovery.Fail, "Teardown did not end"},
		"cannot be read":         {tearDown(awaiting, materials(recovery.Work{}), at(2*time.Hour)), recovery.Fail, "Teardown did not end"},
		"cancelled":              {tearDown(under(full), awaiting, cancelled), recovery.Fail, "wrong cluster"},
	} {
		d := Next(test.o)
		text := d.Waiting
		if d.Failure != nil {
			text = d.Failure.Message
		}
		if step(d) != test.want || !strings.Contains(text, test.says) {
			t.Errorf("%s: decided %+v (%s), want %s that says %q", name, d, text, test.want, test.says)
		}
	}
}

func pinnedSystem(o *recovery.Observation) { o.Run.Status.Previous.KubeSystemUID = "system" }

// TestSlotsAreTakenInOrder checks that slots are taken in the order of names, so that two runs
// never wait for each other.
func TestSlotsAreTakenInOrder(t *testing.T) {
	o := in(tearingDown, v1beta1.PhaseTeardown, under(named("b", time.Hour, recovery.Budget{}), named("a", time.Hour, recovery.Budget{})))
	if d := Next(o); d.Action != recovery.TakeSlot || d.Budget.Name != "a" {
		t.Errorf("%+v", d)
	}
}

// TestWaitingForASlotDoesNotCount checks that the wait does not count against the limit of the phase.
func TestWaitingForASlotDoesNotCount(t *testing.T) {
	o := in(tearingDown, v1beta1.PhaseTeardown)
	before := recovery.Deadline(o.Run)
	awaiting(&o)
	recovery.RecordAdmitted(o.Run, t0.Add(40*time.Minute))
	if got := recovery.Deadline(o.Run).Sub(before); got != 40*time.Minute {
		t.Errorf("the limit moved by %s", got)
	}

	o = in(tearingDown, v1beta1.PhaseTeardown, awaiting)
	recovery.RecordAdmitted(o.Run, t0.Add(62*time.Hour))
	if got := recovery.Deadline(o.Run).Sub(before); got != time.Hour {
		t.Errorf("after a wait of at most an hour, the limit moved by %s", got)
	}
}

// TestLossOfADeletedCluster checks that unknown losses of a cluster that is already being deleted
// end only failovers.
func TestLossOfADeletedCluster(t *testing.T) {
	found := teardown.LossFound{Unreadable: "no answer", Silent: true, Going: true}
	graceful := func(o *recovery.Observation) { o.Run.Spec.Expect.State = v1beta1.ExpectAlive }
	for name, test := range map[string]struct {
		o    recovery.Observation
		want string
	}{
		"teardown":          {in(tearingDown, v1beta1.PhasePreflight), ""},
		"rebuild":           {in(rebuilding, v1beta1.PhasePreflight), ""},
		"graceful failover": {takingOver(v1beta1.PhasePreflight, graceful), "LossUnknown"},
	} {
		fault, _ := teardown.JudgeLoss(test.o.Run, "dev", found)
		got := ""
		if fault != nil {
			got = fault.Reason
		}
		if got != test.want {
			t.Errorf("%s: %v, want %q", name, fault, test.want)
		}
		if waits := teardown.LossCheckTimeout(test.o.Run, found) == recovery.SilenceTimeout; waits != (test.want != "") {
			t.Errorf("%s: timeout %s", name, teardown.LossCheckTimeout(test.o.Run, found))
		}
	}
}

// TestOldPreviews checks that an old preview is repeated once before the cluster is touched.
func TestOldPreviews(t *testing.T) {
	old := func(o *recovery.Observation) {
		o.Now = t0.Add(teardown.PreviewHolds)
	}
	preview := func(w recovery.Work) change { return func(o *recovery.Observation) { o.Jobs[teardown.JobRecheck] = w } }
	looked := func(o *recovery.Observation) {
		teardown.RecordLossAgain(o.Run, teardown.LossFound{}, t0.Add(time.Minute))
	}
	unreadable := func(o *recovery.Observation) {
		teardown.RecordLossAgain(o.Run, teardown.LossFound{Unreadable: "silent"}, t0.Add(time.Minute))
	}
	going := func(o *recovery.Observation) {
		teardown.RecordLoss(o.Run, teardown.LossFound{Unreadable: "silent", Going: true})
	}
	approved := func(o *recovery.Observation) { consent.RecordApproval(o.Run, &o.Approvals[0], t0.Add(time.Second)) }
	draining := func(o *recovery.Observation) {
		o.Run.Status.Deletion.Drain = &v1beta1.DrainRecord{StartedAt: *recovery.Micro(t0), FinishedAt: recovery.Micro(t0), Outcome: v1beta1.DrainNothing}
	}
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
	}{
		"fresh":                {in(tearingDown, v1beta1.PhaseTeardown), recovery.RecordDelete},
		"old":                  {in(tearingDown, v1beta1.PhaseTeardown, old), starts(teardown.JobRecheck)},
		"approved since":       {in(tearingDown, v1beta1.PhaseTeardown, asking, approvedBy("grace"), approved), starts(teardown.JobRecheck)},
		"old, rebuild":         {in(rebuilding, v1beta1.PhaseTeardown, old), starts(teardown.JobRecheck)},
		"before the drain":     {in(tearingDown, v1beta1.PhaseTeardown, old, pinnedSystem), starts(teardown.JobRecheck)},
		"a clock set back":     {in(tearingDown, v1beta1.PhaseTeardown, func(o *recovery.Observation) { o.Now = t0.Add(-time.Hour) }), starts(teardown.JobRecheck)},
		"after the turn":       {in(tearingDown, v1beta1.PhaseTeardown, old, under(named("free", time.Hour, recovery.Budget{}))), recovery.TakeSlot},
		"under way":            {in(tearingDown, v1beta1.PhaseTeardown, old, preview(recovery.Work{State: recovery.WorkRunning})), recovery.Wait},
		"found nothing":        {in(tearingDown, v1beta1.PhaseTeardown, old, preview(recovery.Work{State: recovery.WorkReady})), records(teardown.JobRecheck)},
		"found something":      {in(tearingDown, v1beta1.PhaseTeardown, old, preview(recovery.Work{State: recovery.WorkFailed, Fault: recovery.Faultf("WouldLose", "1 object")})), recovery.Fail},
		"looked again":         {in(tearingDown, v1beta1.PhaseTeardown, old, looked), recovery.RecordDelete},
		"looked again in vain": {in(tearingDown, v1beta1.PhaseTeardown, old, unreadable), recovery.RecordDelete},
		"nothing to drain":     {in(tearingDown, v1beta1.PhaseTeardown, old, draining), starts(teardown.JobRecheck)},
		"drained":              {in(tearingDown, v1beta1.PhaseTeardown, old, ended(v1beta1.DrainComplete)), recovery.RecordDelete},
		"deletion recorded":    {in(tearingDown, v1beta1.PhaseTeardown, old, requested), starts(teardown.JobRecheck)},
		"drill":                {in(drilling, v1beta1.PhaseCleanup, old), recovery.RecordDelete},
		"went, and stands":     {in(tearingDown, v1beta1.PhaseTeardown, going), starts(teardown.JobRecheck)},
		"went, and recorded":   {in(tearingDown, v1beta1.PhaseTeardown, going, requested), starts(teardown.JobRecheck)},
		"still goes":           {in(tearingDown, v1beta1.PhaseTeardown, going, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })), recovery.RecordDelete},
		"deleted by a user":    {in(tearingDown, v1beta1.PhaseTeardown, old, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })), recovery.RecordDelete},
		"preview of the record": {in(tearingDown, v1beta1.PhaseTeardown, func(o *recovery.Observation) {
			at := metav1.NewTime(t0.Add(-teardown.PreviewHolds))
			o.Run.Status.Loss = &v1beta1.LossSummary{At: &at}
		}), starts(teardown.JobRecheck)},
	} {
		if d := Next(test.o); step(d) != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}
