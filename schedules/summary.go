package schedules

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

var (
	outcomeWords = map[v1beta1.HandledOutcome]string{
		v1beta1.OutcomeRequested: "started", v1beta1.OutcomeSkipped: "skipped", v1beta1.OutcomeMissed: "missed",
		v1beta1.OutcomeSuperseded: "replaced", v1beta1.OutcomeUnchanged: "unchanged",
	}
	successWords = map[v1beta1.Direction]string{
		v1beta1.DirectionTeardown: "deleted", v1beta1.DirectionRebuild: "rebuilt", v1beta1.DirectionDrill: "passed",
	}
)

// Summary returns the result of the latest scheduled time for all plans, such as
// "Teardown 2026-11-30T20:00: 2 deleted, 1 snoozed". find returns nil for an unknown run.
func Summary(plans []v1beta1.ScheduledPlan, find func(run string) *v1beta1.RecoveryRun) string {
	operation, nominal := latestTime(plans)
	if operation == "" {
		return ""
	}
	count := map[string]int{}
	for i := range plans {
		word, name := outcomeAt(&plans[i], operation, nominal)
		if word == "started" {
			word = resultOf(find(name), operation)
		}
		count[word]++
	}
	var parts []string
	for _, word := range []string{
		"started", successWords[operation], "too slow", "with old data", "failed", "snoozed", "held", "delayed", "skipped",
		"missed", "replaced", "unchanged",
	} {
		if n := count[word]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, word))
		}
	}
	return fmt.Sprintf("%s %s: %s", operation, nominal, strings.Join(parts, ", "))
}

func resultOf(run *v1beta1.RecoveryRun, operation v1beta1.Direction) string {
	switch {
	case run == nil || run.Status.FinishedAt == nil:
		return "started"
	case run.Status.Failure != nil:
		return "failed"
	case run.Status.Outcome == v1beta1.DrillMissed &&
		slices.ContainsFunc(run.Status.Conditions, func(c metav1.Condition) bool { return c.Reason == v1beta1.ReasonDataTooOld }):
		return "with old data"
	case run.Status.Outcome == v1beta1.DrillMissed:
		return "too slow"
	}
	return successWords[operation]
}

func latestTime(plans []v1beta1.ScheduledPlan) (operation v1beta1.Direction, nominal string) {
	for i := range plans {
		for _, d := range []v1beta1.Direction{v1beta1.DirectionTeardown, v1beta1.DirectionRebuild, v1beta1.DirectionDrill} {
			if h := handledOf(&plans[i], d); h != nil && h.Nominal >= nominal {
				operation, nominal = d, h.Nominal
			}
		}
		if p := plans[i].Postponed; p != nil && p.Nominal > nominal {
			operation, nominal = p.Operation, p.Nominal
		}
	}
	return operation, nominal
}

// outcomeAt returns what happened to a plan at a scheduled time; "" if the time did not apply to it.
func outcomeAt(plan *v1beta1.ScheduledPlan, operation v1beta1.Direction, nominal string) (word, run string) {
	reason := ""
	if p := plan.Postponed; p != nil && p.Operation == operation && p.Nominal == nominal {
		word, reason = "delayed", p.Reason
	} else if h := handledOf(plan, operation); h != nil && h.Nominal == nominal {
		word, reason, run = outcomeWords[h.Outcome], h.Reason, h.Run
	}
	switch reason {
	case v1beta1.ReasonSnoozed:
		word = "snoozed"
	case v1beta1.ReasonHeld:
		word = "held"
	}
	return word, run
}

func handledOf(plan *v1beta1.ScheduledPlan, d v1beta1.Direction) *v1beta1.HandledTime {
	return Observed{Teardown: plan.Teardown, Rebuild: plan.Rebuild, Drill: plan.Drill}.handled(d)
}
