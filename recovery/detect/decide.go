package detect

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/text"
)

// The defaults of a policy, for objects that were created without the API server's defaulting.
const (
	DefaultFor              = 12 * time.Second
	DefaultRecoverFor       = 30 * time.Second
	DefaultCooldown         = time.Hour
	DefaultMaxAttempts      = 2
	DefaultInterval         = 1500 * time.Millisecond
	DefaultUnreachableAfter = 45 * time.Second
	// DefaultSignal is the name of the default signal.
	DefaultSignal = "api-server"
)

// Observation is the input of Decide.
type Observation struct {
	Now    time.Time
	Policy *v1beta1.FailoverPolicy
	// Problem is why the policy cannot watch anything. ProblemReason is one word.
	Problem, ProblemReason string
	// CannotAct is why the policy can create no run, and ProposesOnly why its runs need approval although its mode
	// is Automatic. It watches the cluster either way.
	CannotAct, CannotActReason, ProposesOnly string
	// WouldFail is why a run would fail if it started now. The policy stays active.
	WouldFail string
	// Cluster is the UID of the watched cluster; empty when there is none.
	Cluster types.UID
	// MadeByRun and Verified are true if that Cluster has the stamp of a run, and the condition that a run has verified
	// it. The Cluster says so, because the run may be deleted.
	MadeByRun, Verified bool
	// Watched is that cluster while it is expected to be up. The status keeps it.
	Watched *v1beta1.WatchedCluster
	// Unreadable is why it is unknown whether the cluster exists. Cluster is empty then.
	Unreadable string
	// Vanished is the UID of the watched Cluster if it is gone, and no run has deleted it.
	Vanished types.UID
	// Planned is true while the cluster is not expected to be up, as when a run deletes or creates it. Nothing else
	// keeps an outage from being reported (design rule 23). UpFrom is when that ended; earlier failures do not count.
	Planned bool
	UpFrom  time.Time
	// Barrier is why an outage would start no run now: for example a rollout, a hold or another run.
	// Empty when there is none.
	Barrier Barrier
	// From is when the last barrier ended. Earlier failures start no run.
	From    time.Time
	Samples []Sample
	Breaker Breaker
	// Run is the last run that the outage caused.
	Run *Run
	// Failed is that run if its commit did not come up and a recovery point can replace it. It is also set
	// after the outage, which ends as soon as the dead cluster is gone.
	Failed *v1beta1.RecoveryRun
	// Since are the runs for the watched cluster that had not finished when the last outage began.
	Since []*v1beta1.RecoveryRun
}

// Automatic reports whether the runs of the policy start without approval.
func (o Observation) Automatic() bool {
	return o.Policy.Spec.Mode == v1beta1.FailoverAutomatic && o.ProposesOnly == ""
}

// Barrier blocks a run after an outage.
type Barrier struct {
	Reason, Message string
	// Until is when the barrier ends without a change; zero if it does not.
	Until time.Time
	// AllPlans is true for a Hold that stops all plans, not only this one.
	AllPlans bool
}

// Run is a run that a policy started.
type Run struct {
	Name string
	// Succeeded is true when the run finished without a failure.
	Finished, Succeeded bool
	// Untouched is true when the run has not changed the cluster.
	Untouched, Cancelled bool
	// Unfenced is true when all attempts to stop the cluster failed to reach it.
	Unfenced bool
	// AwaitsApproval is true while the run waits for a user.
	AwaitsApproval bool
}

// Harmless reports whether the run left the cluster unchanged.
func (r *Run) Harmless() bool { return r != nil && (r.Untouched || r.Unfenced) }

// Action is the next step of a policy.
type Action string

// The actions of a policy.
const (
	// Rest waits until Again.
	Rest Action = "Rest"
	// Confirm records an outage.
	Confirm Action = "Confirm"
	// Request creates the run.
	Request Action = "Request"
	// Repeat creates a run that uses a recovery point in the place of the one that failed.
	Repeat Action = "Repeat"
	// Withdraw cancels the run, because the outage is over.
	Withdraw Action = "Withdraw"
	// End records that the dead cluster works again or is gone.
	End Action = "End"
	// Resolve records that users have a cluster again. Without a message, it takes that back.
	Resolve Action = "Resolve"
)

// Decision is one action with its details.
type Decision struct {
	Action  Action
	Message string
	// Healthy and Armed are the conditions to set.
	Healthy, Armed metav1.Condition
	// Since is when enough signals had failed, with Confirm.
	Since time.Time
	// Again is when to decide again even if nothing changes; zero for never.
	Again time.Time
}

// Decide returns the next action. It has no side effects.
func Decide(o Observation) Decision {
	verdict := Judge(o.Samples, int(o.Policy.Spec.Unhealthy.Quorum))
	d := Decision{Action: Rest, Healthy: healthy(o, verdict)}
	for _, s := range o.Samples {
		d.Again = deadline.Earlier(d.Again, s.Changes)
	}
	d.Again = deadline.Earlier(d.Again, o.Breaker.Again(o.Now))
	d.Again = deadline.Earlier(d.Again, o.Barrier.Until)
	if at := cooledDown(o); o.Now.Before(at) {
		d.Again = deadline.Earlier(d.Again, at)
	}
	if outage := Current(o.Policy); outage != nil {
		d = decideDuringOutage(o, outage, verdict, d)
	} else {
		d = decideWithoutOutage(o, verdict, d)
	}
	if (d.Action == Rest || d.Action == Request) && repeats(o) {
		d.Action = Repeat
		d.Message = fmt.Sprintf("run %s could not bring up commit %.12s, so a recovery point is used",
			o.Failed.Name, o.Failed.Status.FallbackDue().Commit)
	}
	if how, changed := resolution(o, verdict); changed && d.Action == Rest {
		d.Action, d.Message = Resolve, how
	}
	return d
}

// repeatWithin limits how late a run is repeated, for example after the policy was suspended. By then users
// may have repaired the cluster by hand.
const repeatWithin = time.Hour

// repeats reports whether the failed run is repeated. The cooldown and the attempts do not apply, because
// v1beta1.MaxTried limits the repetitions. That run itself checks holds, and what other runs have done since.
func repeats(o Observation) bool {
	if o.Failed == nil || o.Problem != "" || o.CannotAct != "" || o.Policy.Spec.Suspend {
		return false
	}
	return o.Now.Before(o.Failed.Status.FinishedAt.Add(repeatWithin))
}

// Current returns the current outage of a policy; nil when there is none.
func Current(policy *v1beta1.FailoverPolicy) *v1beta1.Outage {
	if outage := policy.Status.LastOutage(); outage != nil && outage.OverAt == nil {
		return outage
	}
	return nil
}

// decideWithoutOutage decides when there is no outage. A barrier or the breaker stops runs, but the outage is still
// recorded, because users have to hear of it.
func decideWithoutOutage(o Observation, v Verdict, d Decision) Decision {
	d.Armed = armed(o, nil, v.Dead)
	if o.Vanished != "" {
		d.Action, d.Since, d.Message = Confirm, o.Now, "the Cluster was deleted, and not by a run"
		return d
	}
	if !v.Dead || o.Problem != "" || o.Policy.Spec.Suspend || o.Cluster == "" || o.Planned {
		return d
	}
	if due := deadEnough(o, deadline.Later(v.Since, o.UpFrom)); o.Now.Before(due) {
		d.Again = deadline.Earlier(d.Again, due)
		return d
	}
	d.Action, d.Since = Confirm, v.Since
	d.Message = fmt.Sprintf("the outage is confirmed: %s", Summarize(o.Samples))
	return d
}

// deadEnough returns when the cluster has been dead for long enough.
func deadEnough(o Observation, since time.Time) time.Time {
	return since.Add(OrDefault(o.Policy.Spec.Unhealthy.For, DefaultFor))
}

// lookDuringRun is how often the breaker is checked during a run, which reads the result right before it deletes the cluster.
const lookDuringRun = 2 * time.Second

// decideDuringOutage decides during an outage.
func decideDuringOutage(o Observation, outage *v1beta1.Outage, v Verdict, d Decision) Decision {
	if over := isOver(o, outage, v, &d); over != "" {
		if o.Run != nil && !o.Run.Finished && o.Run.Untouched && !o.Run.Cancelled {
			d.Action, d.Message = Withdraw, over
			return d
		}
		d.Action, d.Message = End, over
		return d
	}
	d.Armed = armed(o, outage, true)
	running := o.Run != nil && !o.Run.Finished
	if running {
		d.Again = deadline.Earlier(d.Again, o.Now.Add(lookDuringRun))
	}
	// The time starts again after a barrier or an open breaker.
	due := deadEnough(o, deadline.Later(v.Since, deadline.Later(o.From, o.Breaker.Thawed)))
	if v.Dead && o.Now.Before(due) {
		d.Again = deadline.Earlier(d.Again, due)
	}
	succeeded := o.Run != nil && o.Run.Succeeded
	if d.Armed.Status != metav1.ConditionTrue || running || succeeded {
		return d
	}
	if !v.Dead || o.Now.Before(due) {
		return d
	}
	d.Action = Request
	d.Message = fmt.Sprintf("down since %s: %s", text.Timestamp(outage.Since), Summarize(o.Samples))
	return d
}

// isOver returns why an outage is over; empty when it is not.
func isOver(o Observation, outage *v1beta1.Outage, v Verdict, d *Decision) string {
	switch {
	case o.Problem != "":
		return "the policy no longer works: " + o.Problem
	case o.Policy.Spec.Suspend:
		return "the policy is suspended"
	case o.Unreadable != "":
		return ""
	case o.Cluster == "":
		return "the cluster no longer exists"
	case o.Cluster != outage.ClusterUID:
		return "the cluster was replaced"
	case !v.Alive:
		return ""
	}
	at := v.Since.Add(OrDefault(o.Policy.Spec.Unhealthy.RecoverFor, DefaultRecoverFor))
	if o.Now.Before(at) {
		d.Again = deadline.Earlier(d.Again, at)
		return ""
	}
	return fmt.Sprintf("the cluster has answered again since %s", text.Timestamp(v.Since))
}

// untouchedCooldown follows a run that changed nothing, because the cluster recovered in time. It
// is short because the next outage may be real, but limits the runs for a cluster that fails
// repeatedly.
const untouchedCooldown = 5 * time.Minute

// cooledDown returns when the next run may start.
func cooledDown(o Observation) time.Time {
	last := o.Policy.Status.LastRequestedAt
	if last == nil {
		return time.Time{}
	}
	cooldown := DefaultCooldown
	if d := o.Policy.Spec.Cooldown; d != nil {
		cooldown = max(d.Duration, 0)
	}
	if before := o.Policy.Status.LastOutage(); before != nil && before.OverAt != nil && before.Untouched {
		cooldown = min(cooldown, untouchedCooldown)
	}
	return last.Add(cooldown)
}

// Summarize summarizes the signals in one sentence.
func Summarize(samples []Sample) string {
	parts := make([]string, 0, len(samples))
	for _, s := range samples {
		line := fmt.Sprintf("%s is %s", s.Name, s.State)
		if !s.Since.IsZero() {
			line += " since " + text.Timestamp(s.Since)
		}
		if s.Message != "" {
			line += ": " + s.Message
		}
		parts = append(parts, line)
	}
	return Clip(strings.Join(parts, "; "))
}

// maxMessage limits messages of conditions and events, in bytes.
const maxMessage = 1000

// Clip shortens a text to the length that conditions, events and reasons allow.
func Clip(s string) string { return text.Shorten(s, maxMessage) }

// OrDefault returns a duration of a policy, or fallback if it is not set or not positive.
func OrDefault(d *v1beta1.Duration, fallback time.Duration) time.Duration {
	if d == nil || d.Duration <= 0 {
		return fallback
	}
	return d.Duration
}
