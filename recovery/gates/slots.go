package gates

import (
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// slotAgain is how often to check for a slot if it is unknown when one becomes free.
const slotAgain = time.Minute

// NeedsSlot reports whether the run has yet to delete a cluster that it did not create, so that
// budgets apply.
func NeedsSlot(run *v1alpha1.RecoveryRun) bool {
	p := run.Status.Previous
	return !recovery.CleaningUp(run) && p != nil && p.UID != "" && p.DeleteRequestedAt == nil
}

// WithSlots takes a slot of each budget before the run touches its cluster; nil if it has them.
// None is needed if the cluster is already being deleted, or after a fence began, because its hook
// may have stopped the cluster.
func WithSlots(o recovery.Observation) *recovery.Decision {
	if recovery.FenceBegan(o.Run) || !NeedsSlot(o.Run) || !o.Cluster.DeletingSince.IsZero() {
		return nil
	}
	var lacking []recovery.Budget
	for _, b := range o.Budgets {
		if b.Fault != nil {
			d := recovery.Failed(o, b.Fault)
			return &d
		}
		if !b.Mine || b.Full != "" {
			lacking = append(lacking, b)
		}
	}
	slices.SortFunc(lacking, byName)
	full := slices.DeleteFunc(slices.Clone(lacking), func(b recovery.Budget) bool { return b.Full == "" })
	wait := o.Run.Status.Budget
	switch {
	case len(full) > 0:
		d := awaitTurn(o, full)
		return &d
	case len(lacking) > 0:
		return &recovery.Decision{Action: recovery.TakeSlot, Budget: lacking[0].Budget}
	case wait != nil && wait.Since != nil:
		return &recovery.Decision{Action: recovery.EndWait}
	}
	return nil
}

// awaitTurn waits until the shortest wait limit of the budgets has passed.
func awaitTurn(o recovery.Observation, full []recovery.Budget) recovery.Decision {
	since, waited := o.Now, time.Duration(0)
	if w := o.Run.Status.Budget; w != nil {
		waited = w.Waited.Duration
		if w.Since != nil {
			since = w.Since.Time
		}
	}
	first := full[0]
	for _, b := range full[1:] {
		if SlotWait(b.Budget) < SlotWait(first.Budget) {
			first = b
		}
	}
	until := since.Add(SlotWait(first.Budget) - waited).Truncate(time.Microsecond)
	if !o.Now.Before(until) {
		return recovery.Failed(o, recovery.Faultf(v1alpha1.ReasonBudgetExceeded, "TeardownBudget %s had no free slot within %s: %s; Cluster %s was not deleted. Start the run again later, or change the budget",
			first.Budget.Name, text.Duration(SlotWait(first.Budget)), turnOf(first), o.Run.Status.Previous.Name))
	}
	if w := o.Run.Status.Budget; w == nil || w.Since == nil || w.Until == nil || !w.Until.Time.Equal(until) {
		return recovery.Decision{Action: recovery.AwaitSlot, Until: until}
	}
	if DrainInterrupted(o.Run) {
		return recovery.Decision{Action: recovery.ResumeDrained} // the cluster keeps working until a slot is free
	}
	last, again := lastFree(full), slotAgain
	if !last.FreeAt.IsZero() {
		again = min(again, max(last.FreeAt.Sub(o.Now), time.Second))
	}
	return recovery.Decision{
		Action: recovery.Wait, Reason: v1alpha1.ReasonNoSlot, Waiting: fmt.Sprintf("a slot of TeardownBudget %s: %s", last.Budget.Name, turnOf(last)), Since: since, Until: until, Again: again,
	}
}

// lastFree returns the budget with the longest wait. The message names it, because the run has to
// wait for it anyway.
func lastFree(full []recovery.Budget) recovery.Budget {
	last := full[0]
	for _, b := range full[1:] {
		if b.FreeAt.IsZero() && !last.FreeAt.IsZero() || !last.FreeAt.IsZero() && b.FreeAt.After(last.FreeAt) {
			last = b
		}
	}
	return last
}

func turnOf(b recovery.Budget) string {
	if b.FreeAt.IsZero() {
		return b.Full
	}
	return fmt.Sprintf("%s; the next slot is free at %s", b.Full, b.FreeAt.UTC().Format(time.RFC3339))
}

// RecordAwaitSlot records since when and until when the run waits for a slot.
func RecordAwaitSlot(run *v1alpha1.RecoveryRun, until, now time.Time) {
	if run.Status.Budget == nil {
		run.Status.Budget = &v1alpha1.BudgetWait{}
	}
	w := run.Status.Budget
	if w.Since == nil {
		w.Since = recovery.Micro(now)
	}
	w.Until = recovery.Micro(until)
}
