package decide

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/gates"
)

func under(budgets ...recovery.Budget) change {
	return func(o *recovery.Observation) { o.Budgets = append(o.Budgets, budgets...) }
}

func named(name string, wait time.Duration, b recovery.Budget) recovery.Budget {
	b.Budget = budgetOf(v1alpha1.TeardownBudgetSpec{WaitFor: &metav1.Duration{Duration: wait}})
	b.Budget.Name = name
	return b
}

// awaiting makes the run wait for a slot since t0.
func awaiting(wait time.Duration) change {
	return func(o *recovery.Observation) { gates.RecordAwaitSlot(o.Run, t0.Add(wait), t0) }
}

// TestSlots runs one minute after the phase began.
func TestSlots(t *testing.T) {
	free, full := named("free", time.Hour, recovery.Budget{}), named("full", time.Hour, recovery.Budget{Full: "2 were", FreeAt: t0.Add(30 * time.Minute)})
	mine, broken := named("mine", time.Hour, recovery.Budget{Mine: true}), named("broken", time.Hour, recovery.Budget{Fault: recovery.Faultf("BudgetInvalid", "broken")})
	frozen := named("frozen", time.Hour, recovery.Budget{Mine: true, Full: "it allows no deletions"})
	at := func(d time.Duration) change { return func(o *recovery.Observation) { o.Now = t0.Add(d) } }
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
		says string
	}{
		"no budget":              {in(teardown, v1alpha1.PhaseTeardown), recovery.RecordDelete, ""},
		"a slot is free":         {in(teardown, v1alpha1.PhaseTeardown, under(free)), recovery.TakeSlot, ""},
		"rebuild":                {in(rebuild, v1alpha1.PhaseTeardown, under(free)), recovery.TakeSlot, ""},
		"has one":                {in(teardown, v1alpha1.PhaseTeardown, under(mine)), recovery.RecordDelete, ""},
		"before the drain":       {in(teardown, v1alpha1.PhaseTeardown, under(free), pinnedSystem), recovery.TakeSlot, ""},
		"two, one is taken":      {in(teardown, v1alpha1.PhaseTeardown, under(mine, free)), recovery.TakeSlot, ""},
		"none free":              {in(teardown, v1alpha1.PhaseTeardown, under(full)), recovery.AwaitSlot, ""},
		"none of one":            {in(teardown, v1alpha1.PhaseTeardown, under(free, full)), recovery.AwaitSlot, ""},
		"waits":                  {in(teardown, v1alpha1.PhaseTeardown, under(full), awaiting(time.Hour)), recovery.Wait, "a slot of TeardownBudget full: 2 were; the next slot is free at 2026-11-23T09:30:00Z"},
		"waits beyond its limit": {in(teardown, v1alpha1.PhaseTeardown, under(full), awaiting(time.Hour), at(59*time.Minute)), recovery.Wait, "a slot of"},
		"has waited":             {in(teardown, v1alpha1.PhaseTeardown, under(full), awaiting(time.Hour), at(time.Hour)), recovery.Fail, "TeardownBudget full had no free slot within 1h: 2 were; the next slot is free at 2026-11-23T09:30:00Z; Cluster dev was not deleted"},
		"patience was changed":   {in(teardown, v1alpha1.PhaseTeardown, under(full), awaiting(2*time.Hour)), recovery.AwaitSlot, ""},
		"no patience":            {in(teardown, v1alpha1.PhaseTeardown, under(named("n", 0, full))), recovery.Fail, "within 0s"},
		"the least patient":      {in(teardown, v1alpha1.PhaseTeardown, under(full, named("n", 0, full))), recovery.Fail, "TeardownBudget n "},
		"it is its turn":         {in(teardown, v1alpha1.PhaseTeardown, under(free), awaiting(time.Hour)), recovery.TakeSlot, ""},
		"it has its turn":        {in(teardown, v1alpha1.PhaseTeardown, under(mine), awaiting(time.Hour)), recovery.EndWait, ""},
		"just in time":           {in(teardown, v1alpha1.PhaseTeardown, under(mine), awaiting(time.Hour), at(2*time.Hour)), recovery.EndWait, ""},
		"budgets were deleted":   {in(teardown, v1alpha1.PhaseTeardown, awaiting(time.Hour)), recovery.EndWait, ""},
		"malformed":              {in(teardown, v1alpha1.PhaseTeardown, under(free, broken)), recovery.Fail, "broken"},
		"held":                   {in(teardown, v1alpha1.PhaseTeardown, under(free), hold(t0.Add(time.Hour))), recovery.Fail, "a load test runs"},
		"not rendered":           {in(teardown, v1alpha1.PhaseTeardown, under(free), materials(recovery.Work{})), recovery.Prepare, ""},
		"deletion recorded":      {in(teardown, v1alpha1.PhaseTeardown, under(full), requested), recovery.AwaitSlot, ""},
		"deletion sent":          {in(teardown, v1alpha1.PhaseTeardown, under(full), requested, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })), recovery.Wait, "Cluster API to delete"},
		"frozen with its slot":   {in(teardown, v1alpha1.PhaseTeardown, under(frozen), awaiting(time.Hour)), recovery.Wait, "it allows no deletions"},
		"waits, but was drained": {in(teardown, v1alpha1.PhaseTeardown, under(full), awaiting(time.Hour), ended(v1alpha1.DrainComplete)), recovery.ResumeDrained, ""},
		"deleted by a user":      {in(teardown, v1alpha1.PhaseTeardown, under(full), cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })), recovery.RecordDelete, ""},
		"cleanup of a drill":     {in(drilling, v1alpha1.PhaseCleanup, under(full)), recovery.RecordDelete, ""},
		"cancelled":              {in(teardown, v1alpha1.PhaseTeardown, under(full), awaiting(time.Hour), cancelled), recovery.Fail, "wrong cluster"},
		"cannot be read":         {in(teardown, v1alpha1.PhaseTeardown, awaiting(time.Hour), materials(recovery.Work{}), at(2*time.Hour)), recovery.Fail, "Teardown did not end"},
	} {
		d := Next(test.o)
		text := d.Waiting
		if d.Failure != nil {
			text = d.Failure.Message
		}
		if d.Action != test.want || !strings.Contains(text, test.says) {
			t.Errorf("%s: decided %+v (%s), want %s that says %q", name, d, text, test.want, test.says)
		}
	}
}

func pinnedSystem(o *recovery.Observation) { o.Run.Status.Previous.KubeSystemUID = "system" }

// TestSlotsAreTakenInOrder checks that slots are taken in the order of names, so that two runs
// never wait for each other.
func TestSlotsAreTakenInOrder(t *testing.T) {
	o := in(teardown, v1alpha1.PhaseTeardown, under(named("b", time.Hour, recovery.Budget{}), named("a", time.Hour, recovery.Budget{})))
	if d := Next(o); d.Action != recovery.TakeSlot || d.Budget.Name != "a" {
		t.Errorf("%+v", d)
	}
}

// TestWaitingForASlotDoesNotCount checks that the wait does not count against the limit of the
// phase, however it ends.
func TestWaitingForASlotDoesNotCount(t *testing.T) {
	for name, end := range map[string]func(*v1alpha1.RecoveryRun, time.Time){
		"its turn": recovery.RecordTurn,
	} {
		o := in(teardown, v1alpha1.PhaseTeardown)
		before := recovery.Deadline(o.Run)
		gates.RecordAwaitSlot(o.Run, t0.Add(time.Hour), t0)
		if got := recovery.Deadline(o.Run); !got.Equal(t0.Add(time.Hour)) {
			t.Errorf("%s: the limit of the wait is %s", name, got)
		}
		gates.RecordAwaitSlot(o.Run, t0.Add(2*time.Hour), t0.Add(time.Minute)) // a user changed the budget
		end(o.Run, t0.Add(40*time.Minute))
		if got := recovery.Deadline(o.Run).Sub(before); got != 40*time.Minute {
			t.Errorf("%s: the limit moved by %s", name, got)
		}
		if w := o.Run.Status.Budget; w.Since != nil || w.Until != nil || w.Waited.Duration != 40*time.Minute {
			t.Errorf("%s: %+v", name, w)
		}
		recovery.RecordTurn(o.Run, t0.Add(50*time.Minute)) // a second call changes nothing
		// Earlier waits count in the next one.
		o.Now = t0.Add(50 * time.Minute)
		o.Budgets = []recovery.Budget{named("full", time.Hour, recovery.Budget{Full: "2 were"})}
		if d := Next(o); d.Action != recovery.AwaitSlot || !d.Until.Equal(t0.Add(70*time.Minute)) {
			t.Errorf("%s: the next wait: %+v", name, d)
		}
	}
	o := in(teardown, v1alpha1.PhaseTeardown, awaiting(time.Hour), failedIn(v1alpha1.PhaseTeardown))
	if w := o.Run.Status.Budget; w.Since != nil {
		t.Errorf("a run that failed still waits: %+v", w)
	}
}

// TestLossOfADeletedCluster checks that unknown losses of a cluster that is already being deleted
// end only failovers.
func TestLossOfADeletedCluster(t *testing.T) {
	found := gates.LossFound{Unreadable: "no answer", Silent: true, Going: true}
	graceful := func(o *recovery.Observation) { o.Run.Spec.Failover.Mode = v1alpha1.FailoverGraceful }
	for name, test := range map[string]struct {
		o    recovery.Observation
		want string
	}{
		"teardown":          {in(teardown, v1alpha1.PhasePreflight), ""},
		"rebuild":           {in(rebuild, v1alpha1.PhasePreflight), ""},
		"graceful failover": {takingOver(v1alpha1.PhasePreflight, graceful), "LossUnknown"},
	} {
		fault, _ := gates.JudgeLoss(test.o.Run, "dev", found)
		got := ""
		if fault != nil {
			got = fault.Reason
		}
		if got != test.want {
			t.Errorf("%s: %v, want %q", name, fault, test.want)
		}
		if patient := gates.Patience(test.o.Run, found) == recovery.SilentPatience; patient != (test.want != "") {
			t.Errorf("%s: patience %s", name, gates.Patience(test.o.Run, found))
		}
	}
}

// TestOldPreviews checks that an old preview is repeated once before the cluster is touched.
func TestOldPreviews(t *testing.T) {
	old := func(o *recovery.Observation) {
		o.Now = t0.Add(gates.PreviewHolds)
	}
	preview := func(w recovery.Work) change { return func(o *recovery.Observation) { o.Preview = w } }
	looked := func(o *recovery.Observation) { gates.RecordLossAgain(o.Run, gates.LossFound{}, t0.Add(time.Minute)) }
	unreadable := func(o *recovery.Observation) {
		gates.RecordLossAgain(o.Run, gates.LossFound{Unreadable: "silent"}, t0.Add(time.Minute))
	}
	going := func(o *recovery.Observation) {
		gates.RecordLoss(o.Run, gates.LossFound{Unreadable: "silent", Going: true})
	}
	approved := func(o *recovery.Observation) { gates.RecordApproval(o.Run, &o.Approvals[0], t0.Add(time.Second)) }
	draining := func(o *recovery.Observation) {
		o.Run.Status.Previous.Drain = &v1alpha1.DrainRecord{StartedAt: *recovery.Micro(t0), FinishedAt: recovery.Micro(t0), Outcome: v1alpha1.DrainNothing}
	}
	for name, test := range map[string]struct {
		o    recovery.Observation
		want recovery.Action
	}{
		"fresh":                {in(teardown, v1alpha1.PhaseTeardown), recovery.RecordDelete},
		"old":                  {in(teardown, v1alpha1.PhaseTeardown, old), recovery.PreviewLoss},
		"approved since":       {in(teardown, v1alpha1.PhaseTeardown, asking, approvedBy("grace"), approved), recovery.PreviewLoss},
		"old, rebuild":         {in(rebuild, v1alpha1.PhaseTeardown, old), recovery.PreviewLoss},
		"before the drain":     {in(teardown, v1alpha1.PhaseTeardown, old, pinnedSystem), recovery.PreviewLoss},
		"a clock set back":     {in(teardown, v1alpha1.PhaseTeardown, func(o *recovery.Observation) { o.Now = t0.Add(-time.Hour) }), recovery.PreviewLoss},
		"after the turn":       {in(teardown, v1alpha1.PhaseTeardown, old, under(named("free", time.Hour, recovery.Budget{}))), recovery.TakeSlot},
		"under way":            {in(teardown, v1alpha1.PhaseTeardown, old, preview(recovery.Work{State: recovery.WorkRunning})), recovery.Wait},
		"found nothing":        {in(teardown, v1alpha1.PhaseTeardown, old, preview(recovery.Work{State: recovery.WorkReady})), recovery.RecordPreview},
		"found something":      {in(teardown, v1alpha1.PhaseTeardown, old, preview(recovery.Work{State: recovery.WorkFailed, Fault: recovery.Faultf("WouldLose", "1 object")})), recovery.Fail},
		"looked again":         {in(teardown, v1alpha1.PhaseTeardown, old, looked), recovery.RecordDelete},
		"looked again in vain": {in(teardown, v1alpha1.PhaseTeardown, old, unreadable), recovery.RecordDelete},
		"nothing to drain":     {in(teardown, v1alpha1.PhaseTeardown, old, draining), recovery.PreviewLoss},
		"drained":              {in(teardown, v1alpha1.PhaseTeardown, old, ended(v1alpha1.DrainComplete)), recovery.RecordDelete},
		"deletion recorded":    {in(teardown, v1alpha1.PhaseTeardown, old, requested), recovery.PreviewLoss},
		"drill":                {in(drilling, v1alpha1.PhaseCleanup, old), recovery.RecordDelete},
		"went, and stands":     {in(teardown, v1alpha1.PhaseTeardown, going), recovery.PreviewLoss},
		"went, and recorded":   {in(teardown, v1alpha1.PhaseTeardown, going, requested), recovery.PreviewLoss},
		"still goes":           {in(teardown, v1alpha1.PhaseTeardown, going, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })), recovery.RecordDelete},
		"deleted by a user":    {in(teardown, v1alpha1.PhaseTeardown, old, cluster(func(c *recovery.Cluster) { c.DeletingSince = t0 })), recovery.RecordDelete},
		"preview of the record": {in(teardown, v1alpha1.PhaseTeardown, func(o *recovery.Observation) {
			at := metav1.NewTime(t0.Add(-gates.PreviewHolds))
			o.Run.Status.Loss = &v1alpha1.LossSummary{At: &at}
		}), recovery.PreviewLoss},
	} {
		if d := Next(test.o); d.Action != test.want {
			t.Errorf("%s: decided %+v, want %s", name, d, test.want)
		}
	}
}
