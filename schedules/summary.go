package schedules

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

var (
	outcomeWords = map[v1beta1.TransitionOutcome]string{
		v1beta1.OutcomeRequested: "started", v1beta1.OutcomePostponed: "delayed", v1beta1.OutcomeSkipped: "skipped",
		v1beta1.OutcomeMissed: "missed", v1beta1.OutcomeSuperseded: "replaced", v1beta1.OutcomeUnchanged: "unchanged",
	}
	successWords = map[v1beta1.Direction]string{
		v1beta1.DirectionTeardown: "deleted", v1beta1.DirectionRebuild: "rebuilt", v1beta1.DirectionDrill: "passed",
	}
	objectiveWords = map[v1beta1.TransitionResult]string{v1beta1.TransitionTooSlow: "too slow", v1beta1.TransitionDataTooOld: "with old data"}
)

// Summary returns the result of the latest scheduled time for all plans, such as
// "Teardown 2026-11-30T20:00: 2 deleted, 1 snoozed". It is empty before the first time.
func Summary(entries []*v1beta1.ScheduleRecord) string {
	var latest *v1beta1.Transition
	for _, entry := range entries {
		for i := range entry.Transitions {
			if t := &entry.Transitions[i]; latest == nil || t.Nominal >= latest.Nominal {
				latest = t
			}
		}
	}
	if latest == nil {
		return ""
	}
	count := map[string]int{}
	for _, entry := range entries {
		word := ""
		for i := range entry.Transitions { // a postponement comes last, and replaces the run before it
			if t := &entry.Transitions[i]; t.Operation == latest.Operation && t.Nominal == latest.Nominal {
				word = wordFor(t)
			}
		}
		count[word]++
	}
	var parts []string
	for _, word := range []string{
		"started", successWords[latest.Operation], "too slow", "with old data", "failed", "snoozed", "held", "delayed", "skipped",
		"missed", "replaced", "unchanged",
	} {
		if n := count[word]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, word))
		}
	}
	return fmt.Sprintf("%s %s: %s", latest.Operation, latest.Nominal, strings.Join(parts, ", "))
}

func wordFor(t *v1beta1.Transition) string {
	switch {
	case t.Reason == v1beta1.ReasonSnoozed:
		return "snoozed"
	case t.Reason == v1beta1.ReasonHeld:
		return "held"
	case t.Outcome != v1beta1.OutcomeRequested || t.Result == "":
		return outcomeWords[t.Outcome]
	case t.Result == v1beta1.TransitionSucceeded:
		return successWords[t.Operation]
	}
	return cmp.Or(objectiveWords[t.Result], "failed")
}
