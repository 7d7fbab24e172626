package consent

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

const (
	// DefaultSlotWait is how long a run waits for a slot of a budget.
	DefaultSlotWait = time.Hour
	// budgetSpan is the period of MaxPerHour.
	budgetSpan = time.Hour
	// MaxSlots limits the slots of a budget.
	MaxSlots = 512
)

// BudgetFacts are the input for counting a budget. Read them after the budget, first the runs and
// then the clusters, so that the clusters show what a finished run did.
type BudgetFacts struct {
	// Runs are the unfinished runs with a slot, by UID. A missing run no longer exists.
	Runs map[types.UID]*v1beta1.RecoveryRun
	// Clusters are those of the plans that the budget selects, by name, and whether each is down.
	Clusters map[string]bool
}

// BudgetSelects reports whether a budget applies to a cluster whose plans have these labels. It
// returns a Fault if the budget is invalid.
func BudgetSelects(b *v1beta1.TeardownBudget, plans ...map[string]string) (bool, *recovery.Fault) {
	selector, err := metav1.LabelSelectorAsSelector(&b.Spec.PlanSelector)
	if err != nil {
		return false, budgetInvalid(b, "spec.planSelector: "+err.Error())
	}
	if !slices.ContainsFunc(plans, func(of map[string]string) bool { return selector.Matches(labels.Set(of)) }) {
		return false, nil
	}
	return true, BudgetFault(b)
}

// BudgetFault returns what is wrong with a budget that the API server did not validate; nil if it
// is valid.
func BudgetFault(b *v1beta1.TeardownBudget) *recovery.Fault {
	if _, err := metav1.LabelSelectorAsSelector(&b.Spec.PlanSelector); err != nil {
		return budgetInvalid(b, "spec.planSelector: "+err.Error())
	}
	if b.Spec.MaxPerHour == nil && b.Spec.MaxDown == nil {
		return budgetInvalid(b, "neither spec.maxPerHour nor spec.maxDown is set")
	}
	if most, err := mostDown(b, 1); err != nil || most < 0 {
		return budgetInvalid(b, fmt.Sprintf("spec.maxDown %q is neither a number nor a percentage", b.Spec.MaxDown))
	}
	return nil
}

func budgetInvalid(b *v1beta1.TeardownBudget, why string) *recovery.Fault {
	return recovery.Faultf(v1beta1.ReasonBudgetInvalid,
		"TeardownBudget %s/%s is invalid: %s; correct or delete it. Until then, clusters that it may select are not deleted",
		b.Namespace, b.Name, why)
}

// mostDown returns how many of the clusters may be down.
func mostDown(b *v1beta1.TeardownBudget, clusters int) (int, error) {
	if b.Spec.MaxDown == nil {
		return 0, nil
	}
	return intstr.GetScaledValueFromIntOrPercent(b.Spec.MaxDown, clusters, false)
}

// CountBudget returns the status of a budget as of now, without the slots that no longer limit
// anything.
func CountBudget(b *v1beta1.TeardownBudget, facts BudgetFacts, now time.Time) v1beta1.TeardownBudgetStatus {
	s := *b.Status.DeepCopy()
	s.ObservedGeneration, s.Slots = b.Generation, nil
	for _, slot := range b.Status.Slots {
		slot = seenSlot(slot, facts.Runs[slot.UID], now)
		if !slot.Finished || slot.DeletedAt != nil && now.Before(slot.DeletedAt.Add(budgetSpan)) {
			s.Slots = append(s.Slots, slot)
		}
	}
	s.Clusters, s.Down = int32(len(facts.Clusters)), int32(len(down(s, facts, "")))
	meta.SetStatusCondition(&s.Conditions, metav1.Condition{
		Type:               v1beta1.ConditionReady,
		Status:             metav1.ConditionTrue,
		Reason:             v1beta1.ReasonAsExpected,
		Message:            text.Count(len(withinHour(s, now)), "deletion") + " within the last hour or under way",
		ObservedGeneration: b.Generation,
		LastTransitionTime: metav1.NewTime(now),
	})
	return s
}

// RecordBudgetFault records what is wrong with a budget.
func RecordBudgetFault(b *v1beta1.TeardownBudget, fault *recovery.Fault, now time.Time) {
	b.Status.ObservedGeneration = b.Generation
	meta.SetStatusCondition(&b.Status.Conditions, metav1.Condition{
		Type:               v1beta1.ConditionReady,
		Status:             metav1.ConditionFalse,
		Reason:             v1beta1.ReasonInvalid,
		Message:            text.Shorten(fault.Message, recovery.MaxMessage),
		ObservedGeneration: b.Generation,
		LastTransitionTime: metav1.NewTime(now),
	})
}

// seenSlot updates a slot from its run. If the run was removed before its end, the slot counts as a deletion
// from now on, because it is unknown whether there was one.
func seenSlot(slot v1beta1.TeardownSlot, run *v1beta1.RecoveryRun, now time.Time) v1beta1.TeardownSlot {
	if slot.Finished {
		return slot
	}
	if run == nil {
		slot.Finished = true
		if slot.DeletedAt == nil {
			slot.DeletedAt = recovery.Micro(now)
		}
		return slot
	}
	slot.DeletedAt = run.Status.Deletion.RequestedAt.DeepCopy() // a recorded deletion may have been withdrawn since
	slot.Finished = run.Finished()
	return slot
}

// withinHour returns the slots that count against MaxPerHour: those of deletions in the last hour,
// and those of deletions that are still to come.
func withinHour(s v1beta1.TeardownBudgetStatus, now time.Time) []v1beta1.TeardownSlot {
	var out []v1beta1.TeardownSlot
	for _, slot := range s.Slots {
		if slot.DeletedAt == nil || now.Before(slot.DeletedAt.Add(budgetSpan)) {
			out = append(out, slot)
		}
	}
	return out
}

// down returns the clusters that are down, or that a run with a slot may delete. Slots that were
// taken after that of the given run do not count, so that the first of two runs continues.
func down(s v1beta1.TeardownBudgetStatus, facts BudgetFacts, run types.UID) map[string]bool {
	out := map[string]bool{}
	for cluster, isDown := range facts.Clusters {
		if isDown {
			out[cluster] = true
		}
	}
	for _, slot := range s.Slots {
		if slot.UID == run {
			break
		}
		if !slot.Finished {
			out[slot.Cluster] = true
		}
	}
	return out
}

// WeighBudget checks whether a budget has a slot for a run. A run with a slot must still respect
// maxDown, because other clusters may have failed since.
func WeighBudget(b *v1beta1.TeardownBudget, run *v1beta1.RecoveryRun, facts BudgetFacts, now time.Time) recovery.Budget {
	counted := b.DeepCopy()
	counted.Status = CountBudget(b, facts, now)
	w := recovery.Budget{Budget: counted, Mine: hasSlot(b, run)}
	if w.Mine {
		w.Full = cmp.Or(frozen(b), overDown(counted, facts, run))
		return w
	}
	if w.Full, w.FreeAt = overHour(counted, now); w.Full == "" {
		w.Full = overDown(counted, facts, run)
	}
	if w.Full == "" && len(counted.Status.Slots) >= MaxSlots {
		w.Full = fmt.Sprintf("it already has %d slots, which is the maximum", MaxSlots)
	}
	return w
}

// hasSlot reports whether a run has a slot of a budget.
func hasSlot(b *v1beta1.TeardownBudget, run *v1beta1.RecoveryRun) bool {
	return slices.ContainsFunc(b.Status.Slots, func(s v1beta1.TeardownSlot) bool { return s.UID == run.UID })
}

// frozen returns why a budget allows no deletion at all, not even by a run that already has a slot;
// empty for other budgets.
func frozen(b *v1beta1.TeardownBudget) string {
	if b.Spec.MaxPerHour == nil || *b.Spec.MaxPerHour > 0 {
		return ""
	}
	return "it allows no deletions (spec.maxPerHour is 0)"
}

// overHour returns why the hourly limit is reached, and when a slot becomes free.
func overHour(b *v1beta1.TeardownBudget, now time.Time) (why string, free time.Time) {
	if b.Spec.MaxPerHour == nil {
		return "", time.Time{}
	}
	most, counted := int(*b.Spec.MaxPerHour), withinHour(b.Status, now)
	if len(counted) < most {
		return "", time.Time{}
	}
	if why := frozen(b); why != "" {
		return why, time.Time{}
	}
	// A slot becomes free when fewer than "most" deletions are left within the hour.
	var ends []time.Time
	for _, slot := range counted {
		if slot.DeletedAt != nil {
			ends = append(ends, slot.DeletedAt.Add(budgetSpan))
		}
	}
	slices.SortFunc(ends, time.Time.Compare)
	if i := len(counted) - most; i < len(ends) {
		free = ends[i]
	}
	return fmt.Sprintf("%d clusters were deleted in the last hour or are about to be (limit %d)", len(counted), most), free
}

// overDown returns why the run must not delete its cluster. The clusters that the run itself deletes
// and creates do not count. A user can always replace a dead cluster, because no more clusters are
// down then.
func overDown(b *v1beta1.TeardownBudget, facts BudgetFacts, run *v1beta1.RecoveryRun) string {
	byUser := !recovery.IntentOf(run).Graceful() && run.Spec.Proposal == nil
	if b.Spec.MaxDown == nil || facts.Clusters[recovery.OutgoingSide(run).Cluster] && byUser {
		return ""
	}
	most, err := mostDown(b, len(facts.Clusters))
	if err != nil {
		return err.Error()
	}
	others := down(b.Status, facts, run.UID)
	delete(others, recovery.OutgoingSide(run).Cluster)
	delete(others, recovery.IncomingSide(run).Cluster)
	if len(others)+1 <= most {
		return ""
	}
	text := fmt.Sprintf("at most %s of %d clusters may be down", b.Spec.MaxDown, len(facts.Clusters))
	if b.Spec.MaxDown.Type == intstr.String {
		text += fmt.Sprintf(" (%d)", most)
	}
	if len(others) == 0 {
		return text
	}
	return fmt.Sprintf("%s; down or about to be: %s", text, recovery.Some(slices.Sorted(maps.Keys(others))))
}

// RecordSlot gives a run a slot of a budget as counted.
func RecordSlot(b *v1beta1.TeardownBudget, run *v1beta1.RecoveryRun) {
	if hasSlot(b, run) {
		return
	}
	s := &b.Status
	s.Slots = append(s.Slots, v1beta1.TeardownSlot{
		Run:     run.Name,
		UID:     run.UID,
		Cluster: recovery.OutgoingSide(run).Cluster,
	})
}

// EndSlot updates the slot of a finished run, and reports whether that was needed.
func EndSlot(b *v1beta1.TeardownBudget, run *v1beta1.RecoveryRun) bool {
	for i, slot := range b.Status.Slots {
		if slot.UID == run.UID && !slot.Finished {
			b.Status.Slots[i] = seenSlot(slot, run, run.Status.FinishedAt.Time)
			return true
		}
	}
	return false
}

// SlotWait returns how long runs wait for a slot of a budget.
func SlotWait(b *v1beta1.TeardownBudget) time.Duration {
	if b.Spec.WaitFor == nil {
		return DefaultSlotWait
	}
	return min(max(b.Spec.WaitFor.Duration, 0), recovery.LongestLimit)
}

// byName orders the budgets. All runs take slots in this order, so no two runs wait for each other.
func byName(a, b recovery.Budget) int { return cmp.Compare(a.Budget.Name, b.Budget.Name) }
