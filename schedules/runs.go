package schedules

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// News is what RecordRuns found for the first time.
type News struct {
	// Missed are the times whose run could not start in time.
	Missed []v1beta1.Transition
	// Downtime is what was added to the saved time of the entry.
	Downtime time.Duration
}

// RecordRuns adds what the finished runs of a plan show to an entry of its ClusterRecord. Each run counts once.
// After that, it makes no difference whether the run is deleted. With countsWakes, the entry also gets the downtime
// that a user ends. Only one entry of a plan may have it.
func RecordRuns(entry *v1beta1.ScheduleRecord, plan string, runs []v1beta1.RecoveryRun, now time.Time, countsWakes bool) News {
	var finished []*v1beta1.RecoveryRun
	for i := range runs {
		if runs[i].Finished() {
			finished = append(finished, &runs[i])
		}
	}
	slices.SortFunc(finished, func(a, b *v1beta1.RecoveryRun) int { return a.Status.FinishedAt.Compare(b.Status.FinishedAt.Time) })

	// A time from a clock that was far ahead would hide all later runs.
	for _, at := range []*metav1.MicroTime{&entry.ChangedAt, &entry.MeasuredAt} {
		if Mistaken(at.Time, now) {
			*at = Micro(now)
		}
	}
	var news News
	for _, run := range finished {
		for i := range entry.Transitions {
			transition := &entry.Transitions[i]
			if transition.Run != run.Name || transition.Result != "" {
				continue
			}
			recordResult(transition, run)
			if transition.Outcome == v1beta1.OutcomeMissed {
				news.Missed = append(news.Missed, *transition)
			}
		}
		ended := *run.Status.FinishedAt
		if Mistaken(ended.Time, now) {
			continue
		}
		if took, ok := recoveryTime(run); ok && ended.After(entry.MeasuredAt.Time) {
			earlier := entry.RecoveryTimes[:min(len(entry.RecoveryTimes), measured-1)]
			entry.RecoveryTimes = append([]metav1.Duration{{Duration: took}}, earlier...)
			entry.MeasuredAt = ended
		}
		if Changes(run) && ended.After(entry.ChangedAt.Time) {
			news.Downtime += downtime(entry, run, countsWakes)
			entry.State, entry.ChangedAt = cmp.Or(stateAfter(run, plan), entry.State), ended
		}
	}
	entry.Saved.Duration += news.Downtime
	return news
}

// Lacks reports whether RecordRuns has yet to add a finished run to an entry.
func Lacks(entry *v1beta1.ScheduleRecord, run *v1beta1.RecoveryRun, now time.Time) bool {
	after := entry.DeepCopy()
	RecordRuns(after, run.Spec.PlanRef.Name, []v1beta1.RecoveryRun{*run}, now, false)
	return !equality.Semantic.DeepEqual(entry, after)
}

// recordResult stores how the run of a scheduled time ended.
func recordResult(transition *v1beta1.Transition, run *v1beta1.RecoveryRun) {
	s := &run.Status
	transition.Result = resultOf(run)
	transition.StartedAt, transition.FinishedAt = ptr.Deref(s.StartedAt, metav1.MicroTime{}), *s.FinishedAt
	if s.Pinned != nil {
		transition.Commit = s.Pinned.Commit
	}
	if skipped := cmp.Or(s.FallbackDue(), run.Spec.Skipped); skipped != nil {
		transition.Commit, transition.FallbackCause = skipped.Commit, skipped.Message
	}
	if s.Failure != nil && s.Failure.Reason == v1beta1.ReasonWouldLose {
		transition.Reason = v1beta1.ReasonWouldLose
	}
	if s.Failure != nil && s.Failure.Reason == v1beta1.ReasonNotStarted {
		transition.Outcome, transition.Message = v1beta1.OutcomeMissed, "the run could not start in time"
	}
}

func resultOf(run *v1beta1.RecoveryRun) v1beta1.TransitionResult {
	s := &run.Status
	oldData := func(c metav1.Condition) bool { return c.Reason == v1beta1.ReasonDataTooOld }
	missed := run.IsDrill() && meta.IsStatusConditionFalse(s.Conditions, v1beta1.ConditionObjectiveMet)
	switch {
	case s.Failure == nil && !missed:
		return v1beta1.TransitionSucceeded
	case s.Failure == nil && slices.ContainsFunc(s.Conditions, oldData):
		return v1beta1.TransitionDataTooOld
	case s.Failure == nil:
		return v1beta1.TransitionTooSlow
	case s.Failure.Reason == v1beta1.ReasonHeld, s.FallbackCause != "":
		return v1beta1.TransitionYielded
	case s.StartedAt == nil, run.Spec.Cancel != nil, s.Failure.Reason == v1beta1.ReasonCancelled:
		return v1beta1.TransitionAborted
	}
	return v1beta1.TransitionFailed
}

// Changes reports whether a run created the cluster of its plan or began to delete it. A run that was refused
// before that left the cluster as it was.
func Changes(run *v1beta1.RecoveryRun) bool {
	if run.IsDrill() {
		return false
	}
	previous, target := run.Status.Previous, run.Status.Target
	succeeded := run.Finished() && run.Status.Failure == nil
	created := target.HasCluster()
	deleted := previous != nil && run.Status.Deletion.RequestedAt != nil
	return succeeded || created || deleted
}

// stateAfter returns how a finished run left the cluster of a plan; empty if the run does not tell.
func stateAfter(run *v1beta1.RecoveryRun, plan string) State {
	operation, failed := run.Spec.Operation, run.Status.Failure != nil
	tookOver := run.Spec.Failover != nil && run.Spec.Failover.To.Name == plan && !failed
	switch {
	case operation == v1beta1.OperationRebuild && failed:
		return Broken
	case operation == v1beta1.OperationTeardown && !failed:
		return Down
	case operation == v1beta1.OperationRebuild, operation == v1beta1.OperationTeardown, tookOver:
		return Up
	}
	return ""
}

// downtime returns how long the cluster had been down when a run started. It counts for the schedule that created the run.
func downtime(entry *v1beta1.ScheduleRecord, run *v1beta1.RecoveryRun, countsWakes bool) time.Duration {
	own := countsWakes
	if by := run.Spec.Schedule; by != nil {
		own = by.Name == entry.Name
	}
	started := run.Status.StartedAt
	if entry.State != Down || started == nil || !own {
		return 0
	}
	return max(started.Sub(entry.ChangedAt.Time), 0)
}

// Price returns what the cluster of a plan costs in an hour. The currency is empty if the plan has no price.
func Price(plan *v1beta1.RecoveryPlan) (amount float64, currency string) {
	number, currency, _ := strings.Cut(plan.Spec.HourlyPrice, " ")
	amount, _ = strconv.ParseFloat(number, 64) // the API server has checked the format
	return amount, currency
}

// recoveryTime returns how long a successful rebuild or drill took. A failover has other steps.
func recoveryTime(run *v1beta1.RecoveryRun) (time.Duration, bool) {
	s := &run.Status
	likeRebuild := run.Spec.Operation == v1beta1.OperationRebuild || run.IsDrill()
	recovered := s.Failure == nil && s.StartedAt != nil && s.RecoveredAt != nil
	if !likeRebuild || !recovered || run.Spec.Rebuild.RetryOf != "" {
		return 0, false
	}
	return max(s.RecoveredAt.Sub(s.StartedAt.Time)-waitingTime(run), 0), true
}

// waitingTime returns how long a run waited for an approval, a budget or the controller before the cluster was
// recovered. This time does not predict the next rebuild.
func waitingTime(run *v1beta1.RecoveryRun) (sum time.Duration) {
	for _, p := range run.Status.Phases {
		switch {
		case p.StartedAt.After(run.Status.RecoveredAt.Time):
		case p.Name == v1beta1.PhaseApproval && p.FinishedAt != nil:
			sum += p.FinishedAt.Sub(p.StartedAt.Time)
		case p.Paused != nil:
			sum += p.Paused.Duration
		}
	}
	return sum
}
