package notifications

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/detect"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/states"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/schedules/cron"
)

// keepResults is how long the result of a run is an event.
const keepResults = 24 * time.Hour

func ofPolicy(policy *v1beta1.FailoverPolicy, runs []v1beta1.RecoveryRun, now time.Time) []Event {
	var events []Event
	for _, outage := range slices.Backward(policy.Status.Outages) {
		events = append(events, ofResolved(policy, &outage, now)...)
	}
	return slices.Concat(events, ofOutage(policy, runs), ofMissingPlan(policy))
}

// ofMissingPlan says that a policy has stopped watching, for example because its plan was renamed.
func ofMissingPlan(policy *v1beta1.FailoverPolicy) []Event {
	c := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionClusterHealthy)
	if c == nil || c.Reason != v1beta1.ReasonPlanNotFound || policy.Spec.Suspend {
		return nil
	}
	return one(Event{
		ID: idOf(v1beta1.EventUnrecoverable, policy.UID, c.LastTransitionTime.Unix()), Type: v1beta1.EventUnrecoverable, State: Open,
		Namespace: policy.Namespace, Plan: policy.Spec.PlanRef.Name, Policy: policy.Name, Time: c.LastTransitionTime.Time,
		Title:   fmt.Sprintf("Failover policy %s/%s watches no cluster", policy.Namespace, policy.Name),
		Message: c.Message + ". No outage is reported until the policy names a plan that exists.",
		Command: fmt.Sprintf("kubectl edit failoverpolicy %s -n %s", policy.Name, policy.Namespace),
	})
}

func aboutPolicy(policy *v1beta1.FailoverPolicy, outage *v1beta1.Outage) Event {
	return Event{
		ID: idOf(v1beta1.EventOutage, policy.UID, outage.Since.UnixMicro()), Type: v1beta1.EventOutage, State: Open, Time: outage.Since.Time,
		Namespace: policy.Namespace, Plan: detect.PlanOf(policy, outage), Policy: policy.Name, Run: outage.Run,
	}
}

// ofResolved returns the end of an outage. A receiver that was down all that time gets it, too.
func ofResolved(policy *v1beta1.FailoverPolicy, outage *v1beta1.Outage, now time.Time) []Event {
	if outage.ResolvedAt == nil || now.Sub(outage.ResolvedAt.Time) > keepResults {
		return nil
	}
	e := aboutPolicy(policy, outage)
	e.State, e.Title = Closed, fmt.Sprintf("Closed: outage of plan %s/%s", e.Namespace, e.Plan)
	e.Message = fmt.Sprintf("%s The outage began at %s.", outage.Resolution, stamp(e.Time))
	e.Command = fmt.Sprintf("refloat status %s -n %s", e.Plan, e.Namespace)
	return one(e)
}

func ofOutage(policy *v1beta1.FailoverPolicy, runs []v1beta1.RecoveryRun) []Event {
	outage := detect.Unresolved(policy)
	if outage == nil {
		return nil
	}
	e := aboutPolicy(policy, outage)
	e.Title = fmt.Sprintf("%s of plan %s/%s: down since %s", states.Outage, e.Namespace, e.Plan, stamp(e.Time))
	e.Message = fmt.Sprintf("The signals of policy %s fail.", policy.Name)
	if c := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionClusterHealthy); c != nil {
		e.Message = fmt.Sprintf("Policy %s reports: %s.", policy.Name, text.Shorten(c.Message, maxMessage/3))
	}
	if armed := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionArmed); e.Run != "" {
		e.Message += fmt.Sprintf(" The policy created run %s.", e.Run)
	} else if armed != nil && armed.Status == metav1.ConditionFalse && armed.Reason != v1beta1.ReasonNoCluster {
		e.Message += " The policy does not start a run: " + armed.Message + "."
	}
	ready := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionReady)
	if ready != nil && ready.Reason == v1beta1.ReasonProposesOnly {
		e.Message += " Its mode is Automatic, but " + ready.Message + "."
	}
	step := detect.NextStep(policy, outage, runDuring(e, runs))
	e.Message += " " + step.Advice + "."
	e.Command = step.Command
	return one(e)
}

// runDuring returns the unfinished run for the cluster of an outage: that of the policy, or else that of a user, so
// that nobody is told to start a second one. It returns nil if there is none.
func runDuring(outage Event, runs []v1beta1.RecoveryRun) (found *v1beta1.RecoveryRun) {
	for i := range runs {
		switch run := &runs[i]; {
		case run.Finished() || run.IsDrill():
		case run.Name == outage.Run:
			return run
		case failover.Involves(run, outage.Plan):
			found = run
		}
	}
	return found
}

// OfPlan returns the current events of a plan. One that has failed over has none, because it must not be rebuilt.
func OfPlan(plan *v1beta1.RecoveryPlan) []Event {
	c := meta.FindStatusCondition(plan.Status.Conditions, v1beta1.ConditionRecoverable)
	if c == nil || c.Status != metav1.ConditionFalse || verdict.Disproved(plan) || plan.FailedOverTo() != "" {
		return nil
	}
	return one(Event{
		ID: idOf(v1beta1.EventUnrecoverable, plan.UID, c.LastTransitionTime.Unix()), Type: v1beta1.EventUnrecoverable, State: Open,
		Namespace: plan.Namespace, Plan: plan.Name, Time: c.LastTransitionTime.Time,
		Title:   fmt.Sprintf("The cluster of plan %s/%s cannot be rebuilt from Git", plan.Namespace, plan.Name),
		Message: c.Message, Command: fmt.Sprintf("refloat check %s -n %s", plan.Name, plan.Namespace),
	})
}

func ofFallback(run *v1beta1.RecoveryRun) []Event {
	c := run.Condition(v1beta1.ConditionFromPoint)
	if c == nil || c.Reason != v1beta1.ReasonFellBack {
		return nil
	}
	e := about(run, v1beta1.EventFellBack, Once, c.LastTransitionTime.Time, "uses a recovery point")
	e.Message = c.Message
	if note := recovery.SuspensionNote(recovery.ScopeOf(run)); note != "" {
		e.Message += ". " + note
	}
	e.Command = fmt.Sprintf("refloat check %s -n %s", recovery.IncomingSide(run).Plan, run.Namespace)
	return one(e)
}

func ofMissing(run *v1beta1.RecoveryRun) []Event {
	if !meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionRunsAsBefore) {
		return nil
	}
	e := about(run, v1beta1.EventNotAsBefore, Once, run.Status.FinishedAt.Time, "lacks something that ran before")
	e.Message = fmt.Sprintf("The cluster of run %s matches Git, but %s", run.Name, cmp.Or(recovery.NotAsBefore(run), "lacks something"))
	return one(e)
}

// OfRun returns the current events of a run.
func OfRun(run *v1beta1.RecoveryRun, now time.Time) []Event {
	if ended := run.Status.FinishedAt; ended != nil {
		if now.Sub(ended.Time) > keepResults {
			return nil
		}
		return slices.Concat(ofFallback(run), ofResult(run), ofMissing(run))
	}
	events := ofFallback(run)
	if digest := recovery.AwaitedDigest(run); digest != "" {
		e := about(run, v1beta1.EventApprovalWaiting, Open, recovery.AskedAt(run), "waits for approval")
		e.ID = idOf(e.Type, run.UID, digest) // a failover can ask twice
		if recovery.AskedUnfenced(run) {
			e.Message += " The old cluster could not be fenced and may still run."
		} else {
			e.Message += sentences(run.Status.Consequences)
			e.Command = fmt.Sprintf("refloat run approve %s -n %s", run.Name, run.Namespace)
		}
		if run.Spec.Reason != "" {
			e.Message += " Reason for the run: " + run.Spec.Reason
		}
		events = append(events, e.tidy())
	}
	if due := Due(run); !due.IsZero() && !now.Before(due) {
		e := about(run, v1beta1.EventRebuildLate, Open, due, "is late")
		e.Message = fmt.Sprintf("The cluster was due at %s.", stamp(due))
		if waiting := run.Status.Waiting; waiting != nil {
			e.Message = fmt.Sprintf("Run %s waits for %s. %s", run.Name, text.Shorten(waiting.For, maxMessage/2), e.Message)
		}
		events = append(events, e.tidy())
	}
	return events
}

// sentences returns a statement of consequences for the end of a message.
func sentences(statement []string) (all string) {
	for _, line := range statement { // a long list of volumes must not push out the next line
		all += " " + text.Shorten(line, maxMessage/5)
	}
	return all
}

// Due returns when a rebuild in progress must have its cluster ready: by the time of its schedule,
// or else within the objective of its plan. It is zero for all other runs.
func Due(run *v1beta1.RecoveryRun) time.Time {
	s := &run.Status
	switch by := run.Spec.Schedule; {
	case run.Spec.Operation != v1beta1.OperationRebuild || s.FinishedAt != nil || s.RecoveredAt != nil:
		return time.Time{}
	case by != nil && by.ReadyBy != nil:
		return by.ReadyBy.Time
	case s.StartedAt != nil && s.Pinned != nil && s.Pinned.Plan.Objective.RecoveryTime != nil:
		return s.StartedAt.Add(s.Pinned.Plan.Objective.RecoveryTime.Duration)
	}
	return time.Time{}
}

func ofResult(run *v1beta1.RecoveryRun) []Event {
	ended := run.Status.FinishedAt.Time
	if recovery.OutcomeOf(run) == v1beta1.DrillMissed {
		e := about(run, v1beta1.EventDrillMissed, Once, ended, states.Missed.Verb())
		e.Message = fmt.Sprintf("Run %s recovered the cluster in %s", run.Name, text.Duration(recovery.RecoveryTime(run).Round(time.Second)))
		if !recovery.InTime(run) {
			e.Message += ", which is too slow"
		}
		if met, message := recovery.DataObjective(run); !met {
			e.Message += ". Data: " + message
		}
		e.Message += "."
		e.Command = fmt.Sprintf("refloat report %s -n %s", run.Name, run.Namespace)
		return one(e)
	}
	failure := run.Status.Failure
	if run.Status.Failover != nil && failure == nil {
		from, to := recovery.SidesOf(run)
		e := about(run, v1beta1.EventSwitched, Once, ended, "is complete")
		e.Message = fmt.Sprintf("Cluster %s of plan %s is verified, and active instead of Cluster %s.", to.Cluster, to.Plan, from.Cluster)
		e.Command = fmt.Sprintf("refloat report %s -n %s", run.Name, run.Namespace)
		return one(e)
	}
	if failure == nil || expected(run) {
		return nil
	}
	e := about(run, v1beta1.EventRunFailed, Once, ended, recovery.StateOf(run).Verb())
	e.Message = failureOf(run)
	return one(e)
}

// failureOf returns the cause of a failure, and then where it happened.
func failureOf(run *v1beta1.RecoveryRun) string {
	f := run.Status.Failure
	where := fmt.Sprintf("Run %s %s in phase %s (%s).", run.Name, recovery.StateOf(run).Verb(), f.Phase, f.Reason)
	if f.Message == "" {
		return where
	}
	cause := text.Shorten(recovery.CauseFirst(f.Message), maxMessage-len(where)-len(". "))
	return strings.TrimSuffix(cause, ".") + ". " + where
}

// expected reports whether a failure needs no attention: the run was stopped on purpose, was not
// needed, or gave way to a hold and will be repeated by its schedule.
func expected(run *v1beta1.RecoveryRun) bool {
	failure, scheduled := run.Status.Failure, run.Spec.Schedule != nil
	switch failure.Reason {
	case v1beta1.ReasonOvertaken, v1beta1.ReasonJustRebuilt:
		return true
	case v1beta1.ReasonHeld:
		return scheduled
	case v1beta1.ReasonNotStarted:
		return scheduled && !run.IsTeardown() // ofSchedules reports it as missed
	}
	return recovery.StateOf(run) == states.Interrupted
}

// about returns an event of a run. what completes the title.
func about(run *v1beta1.RecoveryRun, kind v1beta1.EventType, state State, at time.Time, what string) Event {
	e := Event{
		ID: idOf(kind, run.UID), Type: kind, State: state, Namespace: run.Namespace, Plan: run.Spec.PlanRef.Name, Run: run.Name, Time: at,
		Title:   fmt.Sprintf("The %s of plan %s/%s %s", strings.ToLower(string(run.Spec.Operation)), run.Namespace, run.Spec.PlanRef.Name, what),
		Message: fmt.Sprintf("Run %s %s.", run.Name, what),
		Command: fmt.Sprintf("refloat why %s -n %s", run.Name, run.Namespace),
	}
	if by := run.Spec.Schedule; by != nil {
		e.Schedule = by.Name
	}
	if by := run.Spec.Proposal; by != nil {
		e.Policy = by.Name
	}
	return e
}

// ofSchedules returns the events of the schedules that the record of a plan's cluster has.
func ofSchedules(o Objects, now time.Time) []Event {
	records := make(map[string]v1beta1.ClusterRecordStatus, len(o.Records))
	for i := range o.Records {
		records[o.Records[i].Name] = o.Records[i].Status
	}
	byName, zones := map[string]*v1beta1.RecoverySchedule{}, map[string]*time.Location{}
	for i := range o.Schedules {
		s := &o.Schedules[i]
		byName[s.Name] = s
		if zone, err := cron.LoadZone(cmp.Or(s.Spec.TimeZone, "UTC")); err == nil && !s.Spec.Suspend {
			zones[s.Name] = zone
		}
	}
	var events []Event
	for i := range o.Plans {
		plan := &o.Plans[i]
		for _, entry := range records[plan.Spec.Cluster.Name].Schedules {
			s := byName[entry.Name]
			if s == nil || entry.PlanUID != plan.UID {
				continue
			}
			for _, t := range entry.Transitions {
				events = append(events, missed(s, plan, t)...)
			}
			if zone, announces := zones[s.Name]; announces {
				events = append(events, near(s, plan, entry.Notified, zone, now)...)
			}
		}
	}
	return events
}

func missed(s *v1beta1.RecoverySchedule, plan *v1beta1.RecoveryPlan, h v1beta1.Transition) []Event {
	if h.Outcome != v1beta1.OutcomeMissed || h.Operation == v1beta1.DirectionTeardown {
		return nil
	}
	kind, operation, command := v1beta1.EventDrillMissed, "drill", "drill"
	if h.Operation == v1beta1.DirectionRebuild {
		kind, operation, command = v1beta1.EventRebuildLate, "rebuild", "wake"
	}
	return one(Event{
		ID:        idOf(kind, s.UID, plan.UID, h.Nominal),
		Type:      kind,
		State:     Once,
		Namespace: s.Namespace,
		Plan:      plan.Name,
		Schedule:  s.Name,
		Time:      h.At.Time,
		Title:     fmt.Sprintf("The %s of plan %s/%s did not start", operation, s.Namespace, plan.Name),
		Message:   fmt.Sprintf("Schedule %s missed %s %s: %s.", s.Name, strings.Replace(h.Nominal, "T", " ", 1), s.Spec.TimeZone, h.Message),
		Command:   fmt.Sprintf("refloat %s %s -n %s", command, plan.Name, s.Namespace),
	})
}

// near returns the teardown that the schedule announced, until it starts.
func near(s *v1beta1.RecoverySchedule, plan *v1beta1.RecoveryPlan, notified string, zone *time.Location, now time.Time) []Event {
	const layout = "2006-01-02T15:04"
	parsed, err := time.ParseInLocation(layout, notified, zone)
	if err != nil {
		return nil // no teardown was announced
	}
	// A local time occurs twice when the clocks go back, and Go may return either instant.
	for _, at := range []time.Time{parsed.Add(-time.Hour), parsed, parsed.Add(time.Hour)} {
		if !at.After(now) || at.Format(layout) != notified {
			continue
		}
		statement := consent.OfPlans(plan, plan, v1beta1.OperationTeardown, true)
		return one(Event{
			ID: idOf(v1beta1.EventTeardownNear, s.UID, plan.UID, notified), Type: v1beta1.EventTeardownNear, State: Once,
			Namespace: s.Namespace, Plan: plan.Name, Schedule: s.Name, Time: at,
			Title: fmt.Sprintf("The cluster of plan %s/%s will be deleted at %s", s.Namespace, plan.Name, at.Format("15:04 MST")),
			Message: refusal(plan) + fmt.Sprintf("Schedule %s deletes it. To keep it longer, snooze the teardown. Otherwise:%s",
				s.Name, sentences(statement.Lines())),
			Command: fmt.Sprintf("refloat snooze %s -n %s --for 2h", plan.Name, s.Namespace),
		})
	}
	return nil
}

// refusal returns a sentence with what the last check of a plan has found against a teardown; empty if it found nothing.
func refusal(plan *v1beta1.RecoveryPlan) string {
	for _, f := range ptr.Deref(plan.Status.Check, v1beta1.CheckStatus{}).Findings {
		if f.Severity == v1beta1.SeverityBlocker || f.Check == teardown.CheckLoss {
			return "The last check found that the teardown may be refused: " + text.Shorten(f.Message, maxMessage/4) + ". "
		}
	}
	return ""
}
