package schedules

import (
	"fmt"
	"time"

	"github.com/prometheus/common/model"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// maxMessage limits messages in a ClusterRecord, in bytes.
const maxMessage = 256

// Handled is the result of a scheduled time.
type Handled struct {
	Due     Due
	Outcome v1beta1.TransitionOutcome
	// Reason and Message are those of v1beta1.Transition.
	Reason, Message string
	// Run is the run that was created, and Attempt its number.
	Run     string
	Attempt int32
	// At is when the run was created.
	At time.Time
}

func (due Due) result(outcome v1beta1.TransitionOutcome, message string) Handled {
	return Handled{Due: due, Outcome: outcome, Message: text.Shorten(message, maxMessage)}
}

func (due Due) missed(deadline time.Duration, source string) Handled {
	return due.result(v1beta1.OutcomeMissed, fmt.Sprintf("more than %s late (%s)", model.Duration(deadline), source))
}

// Requested returns the result of a Request whose run was created.
func (d Decision) Requested(run string, now time.Time) Handled {
	return Handled{Due: d.Due, Outcome: v1beta1.OutcomeRequested, Run: run, Attempt: d.Attempt, At: now}
}

// Record returns the result in the format of the ClusterRecord.
func (d Handled) Record() *v1beta1.Transition {
	return &v1beta1.Transition{
		Operation: d.Due.Operation,
		Nominal:   d.Due.Nominal.String(),
		At:        Micro(d.Due.Tick),
		Outcome:   d.Outcome,
		Reason:    d.Reason,
		Message:   d.Message,
		Run:       d.Run,
		Attempts:  d.Attempt,
	}
}

// Recall returns what the entry of a ClusterRecord says about a plan at one moment. Without an entry, no earlier time counts.
func (t *Timetable) Recall(
	schedule *v1beta1.RecoverySchedule, plan *v1beta1.RecoveryPlan, entry *v1beta1.ScheduleRecord, now time.Time,
) Observed {
	if entry == nil {
		entry = &v1beta1.ScheduleRecord{Since: Micro(now)}
	}
	o := Observed{Now: now, Since: entry.Since.Time, Notified: entry.Notified, GaveWay: map[string]time.Time{}}
	if since := schedule.Status.Since; since != nil && since.After(o.Since) {
		o.Since = since.Time
	}
	o.Pace.Expected = t.Expected(entry.RecoveryTimes, orDefault(plan.Spec.Objective.RecoveryTime, 0))
	o.Pace.Jitter = Jitter(schedule.UID, plan.Name, orDefault(schedule.Spec.Jitter, 0))
	for _, transition := range entry.Transitions {
		o.Record(&transition)
		if transition.Result == v1beta1.TransitionYielded {
			o.GaveWay[transition.Run] = transition.FinishedAt.Time
		}
	}
	if last := o.Rebuild; last != nil && last.Result == v1beta1.TransitionFailed && !entry.ChangedAt.After(last.FinishedAt.Time) {
		o.Failed, o.Fixed = last.FinishedAt.Time, becameRecoverable(plan, last)
	}
	if last := o.Teardown; last != nil && last.Reason == v1beta1.ReasonWouldLose && last.Attempts == 1 {
		if entry.ChangedAt.Before(&last.StartedAt) { // otherwise a user has taken over, or the run got further
			o.GaveWay[last.Run] = last.FinishedAt.Add(cleanUpTime)
		}
	}
	return o
}

// cleanUpTime is how long users have to remove what refused a teardown, before it is repeated once.
const cleanUpTime = time.Hour

// becameRecoverable reports whether a check after a failed run says yes, and something has changed since
// that run started: the verdict or the commit.
func becameRecoverable(plan *v1beta1.RecoveryPlan, failed *v1beta1.Transition) bool {
	c := meta.FindStatusCondition(plan.Status.Conditions, v1beta1.ConditionRecoverable)
	if c == nil || c.Status != metav1.ConditionTrue {
		return false
	}
	found := plan.Status.Check
	if found == nil || found.CheckedAt == nil || found.CheckedAt.Unix() < failed.FinishedAt.Unix() {
		return false
	}
	return c.LastTransitionTime.After(failed.StartedAt.Time) || failed.Commit != "" && failed.Commit != found.Commit
}

// Save writes the scheduled times and the notice back to the entry that they were recalled from.
func (o Observed) Save(entry *v1beta1.ScheduleRecord) {
	entry.Notified, entry.Transitions = o.Notified, nil
	for _, transition := range []*v1beta1.Transition{o.Teardown, o.Rebuild, o.Drill, o.Postponed} {
		if transition != nil {
			entry.Transitions = append(entry.Transitions, *transition)
		}
	}
}

// Unnoticed reports whether a time has passed that was neither handled nor postponed.
func (t *Timetable) Unnoticed(o Observed) bool {
	for name := range t.directions {
		due, ok := t.LastOf(name, o.Since, o.Now, o.Pace)
		if !ok || !o.newer(due, o.handled(name)) {
			continue
		}
		if p := o.Postponed; p == nil || p.Operation != name || p.Nominal != due.Nominal.String() {
			return true
		}
	}
	return false
}

// Micro returns a time as the API server stores it.
func Micro(t time.Time) metav1.MicroTime {
	return metav1.NewMicroTime(t.UTC().Truncate(time.Microsecond))
}

func orDefault(d *v1beta1.Duration, otherwise time.Duration) time.Duration {
	if d == nil {
		return otherwise
	}
	return d.Duration
}
