// Package progress describes a run in single lines, for users who watch it.
package progress

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/states"
)

// Phase returns the line for a finished phase.
func Phase(p v1beta1.PhaseRecord, run *v1beta1.RecoveryRun) string {
	mark := "✔"
	if f := run.Status.Failure; f != nil && f.Phase == p.Name {
		mark = "✗"
	}
	return strings.TrimRight(fmt.Sprintf("%s %-10s %7s  %s", mark, p.Name, text.Seconds(p.FinishedAt.Sub(p.StartedAt.Time)), p.Message), " ")
}

// Standing returns the current state of an unfinished run.
func Standing(run *v1beta1.RecoveryRun) string {
	where, waits := "queued", ", waiting for the controller"
	if n := len(run.Status.Phases); n > 0 {
		where, waits = "in "+string(run.Status.Phases[n-1].Name), ""
	}
	if w := run.Status.Waiting; w != nil {
		waits = ", waiting for " + w.For
	}
	return where + waits
}

// Current returns the line for the phase that a run is in.
func Current(run *v1beta1.RecoveryRun) string {
	s := run.Status
	if len(s.Phases) == 0 {
		if s.Waiting != nil {
			return "◎ Queued     " + s.Waiting.For
		}
		return "◎ Queued     waiting for the controller"
	}
	p := s.Phases[len(s.Phases)-1]
	parts := []string{}
	if s.Progress != nil && p.Name == v1beta1.PhaseWaves {
		counts := fmt.Sprintf("%d of %d applied, %d healthy", s.Progress.Applied, s.Progress.Total, s.Progress.Healthy)
		if s.Progress.Wave > 0 { // no wave is left while the run waits for Flux or Argo CD
			counts = fmt.Sprintf("wave %d, %s", s.Progress.Wave, counts)
		}
		parts = append(parts, counts)
	}
	if s.Waiting != nil {
		parts = append(parts, "waiting for "+s.Waiting.For)
	}
	return strings.TrimRight(fmt.Sprintf("◎ %-10s %7s  %s", p.Name, "", strings.Join(parts, "; ")), " ")
}

// Outcome returns the lines for the result of a finished run. The last one is the answer, and fits in 80 columns.
func Outcome(run *v1beta1.RecoveryRun) []string {
	operation := strings.ToLower(string(run.Spec.Operation))
	succeeded := run.Condition(v1beta1.ConditionSucceeded)
	if succeeded != nil && succeeded.Status == "True" {
		return success(run, "✔ "+operation+" succeeded")
	}
	state := states.Failed
	if run.Status.Failure != nil {
		state = recovery.StateOf(run)
	}
	answer := "✗ " + operation + " " + state.Verb()
	if f := run.Status.Failure; f != nil && shownInPhase(run, f) {
		why := fmt.Sprintf("  Details: refloat why %s -n %s", run.Name, run.Namespace)
		return []string{why, fmt.Sprintf("%s: %s in %s", answer, f.Reason, f.Phase)}
	}
	if succeeded == nil {
		return []string{answer + ": no reason was recorded"}
	}
	return fitted(answer, succeeded.Message, "")
}

func success(run *v1beta1.RecoveryRun, answer string) []string {
	if recovery.FellBack(run) {
		answer += " from a recovery point"
	}
	took, s := recovery.RecoveryTime(run), run.Status
	if took <= 0 {
		return []string{answer}
	}
	times := "recovery time " + text.Seconds(took)
	judged := meta.FindStatusCondition(s.Conditions, v1beta1.ConditionObjectiveMet) != nil
	if judged && s.Pinned != nil && s.Pinned.Plan.Objective.RecoveryTime != nil {
		times += objective(s.Pinned.Plan.Objective.RecoveryTime.Duration, recovery.InTime(run))
	}
	if s.DownSince != nil {
		times += ", downtime " + text.Seconds(recovery.RecoveredAt(run).Sub(s.DownSince.Time))
	}
	if met, message := recovery.DataObjective(run); message != "" {
		lost := cmp.Or(recovery.LostWrites(s.Data), "unknown")
		times = recovery.WithLoss(times, lost) + objective(s.Pinned.Plan.Objective.LostWrites.Duration, met)
	} else {
		times = recovery.WithLoss(times, recovery.LostWrites(s.Data))
	}
	if meta.IsStatusConditionFalse(s.Conditions, v1beta1.ConditionObjectiveMet) {
		return fitted(answer, times, ", but missed its objective")
	}
	return fitted(answer, times, "")
}

// fitted returns an answer with its details in one line if that fits. Otherwise the details come first, and the
// answer gets their summary.
func fitted(answer, details, summary string) []string {
	if line := answer + ": " + details; text.Fits(line) {
		return []string{line}
	}
	return []string{"  " + details, answer + summary}
}

func objective(limit time.Duration, met bool) string {
	result := "missed"
	if met {
		result = "met"
	}
	return fmt.Sprintf(" (objective %s %s)", text.Duration(limit), result)
}

// shownInPhase reports whether the line of the failed phase already has the message.
func shownInPhase(run *v1beta1.RecoveryRun, f *v1beta1.Failure) bool {
	return slices.ContainsFunc(run.Status.Phases, func(p v1beta1.PhaseRecord) bool {
		return p.Name == f.Phase && p.FinishedAt != nil && p.Message == f.Message
	})
}
