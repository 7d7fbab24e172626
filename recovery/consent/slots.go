package consent

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// slotAgain is how often to check for a slot if it is unknown when one becomes free.
const slotAgain = time.Minute

// NeedsSlot reports whether the run has yet to delete a cluster that it did not create, so that
// budgets apply.
func NeedsSlot(run *v1beta1.RecoveryRun) bool {
	p := run.Status.Previous
	return !recovery.CleaningUp(run) && p.HasCluster() && !recovery.DeletionRequested(run)
}

// WithSlots takes a slot of each budget before the run touches its cluster; nil if it has them.
// None is needed if the cluster is already being deleted, or after a fence began, because its hook
// may have stopped the cluster.
func WithSlots(o recovery.Observation) *recovery.Decision {
	if recovery.FenceBegan(o.Run) || !NeedsSlot(o.Run) || !o.Cluster.DeletingSince.IsZero() {
		return nil
	}
	var full []recovery.Budget
	for _, b := range o.Budgets {
		if b.Fault != nil {
			return new(recovery.Failed(o, b.Fault))
		}
		if b.Full != "" {
			full = append(full, b)
		}
	}
	if len(full) > 0 {
		return new(awaitSlot(o, slices.MinFunc(full, bySlotWait)))
	}
	for _, b := range slices.SortedFunc(slices.Values(o.Budgets), byName) {
		if !b.Mine {
			return &recovery.Decision{Action: recovery.TakeSlot, Budget: b.Budget}
		}
	}
	if recovery.WaitsForSlot(o.Run) {
		return &recovery.Decision{Action: recovery.EndWait}
	}
	return nil
}

func bySlotWait(a, b recovery.Budget) int { return cmp.Compare(SlotWait(a.Budget), SlotWait(b.Budget)) }

// awaitSlot waits for a full budget, counted from the start of the phase. A run that has begun its drain fails instead:
// its workloads must not stay stopped, and after a restart its last backup would be outdated.
func awaitSlot(o recovery.Observation, b recovery.Budget) recovery.Decision {
	limit, why, again := SlotWait(b.Budget), b.Full, slotAgain
	if !b.FreeAt.IsZero() {
		why += "; the next slot is free at " + text.Timestamp(b.FreeAt)
		again = min(again, max(b.FreeAt.Sub(o.Now), time.Second))
	}
	slot := fmt.Sprintf("a slot of TeardownBudget %s: %s", b.Budget.Name, why)
	until := recovery.Current(o.Run).StartedAt.Add(limit)
	switch {
	case o.Run.Status.Deletion.Drain != nil:
		return TooLateToWait(o, slot)
	case !o.Now.Before(until):
		return overBudget(o, fmt.Sprintf("TeardownBudget %s had no free slot within %s: %s", b.Budget.Name, text.Duration(limit), why))
	}
	return recovery.Decision{
		Action: recovery.Wait, Reason: v1beta1.ReasonBudgetExceeded, Waiting: fmt.Sprintf("%s (for at most %s)", slot, text.Duration(limit)),
		Until: until, Again: min(again, until.Sub(o.Now)),
	}
}

// TooLateToWait fails a run that would have to wait for a slot after it began its drain or recorded its deletion.
func TooLateToWait(o recovery.Observation, slot string) recovery.Decision {
	return overBudget(o, "the run was about to delete its cluster, so it cannot wait for "+slot)
}

func overBudget(o recovery.Observation, why string) recovery.Decision {
	const remedy = "Start the run again later, or change the budget"
	return recovery.Failedf(o, v1beta1.ReasonBudgetExceeded, "%s; %s. %s", why, notDeleted(o.Run), remedy)
}
