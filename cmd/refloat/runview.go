package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// runView prints a run line by line: one line for each finished phase, and one for the current
// state. A terminal updates the latter in place. In a log it is only repeated from time to time.
type runView struct {
	w        io.Writer
	smart    bool
	finished int    // finished phases that were printed
	begun    int    // started phases that were printed, without a terminal
	last     string // the line with the current state
	painted  bool
	ended    bool
	beaten   string // the last line that was repeated
	quiet    int    // heartbeats since
	told     string // the last error that was printed
	standing string // the last known state of the run, for the last sentence
	// phasesOnly leaves the result to the caller.
	phasesOnly bool
	// omitted is removed from the messages of phases.
	omitted string
}

func newRunView(w io.Writer, smart bool) *runView {
	return &runView{w: w, smart: smart, standing: "no status yet"}
}

// show prints the changes since the last call.
func (v *runView) show(run *v1alpha1.RecoveryRun) {
	phases := run.Status.Phases
	for ; v.finished < len(phases) && phases[v.finished].FinishedAt != nil; v.finished++ {
		phase := phases[v.finished]
		phase.Message = strings.ReplaceAll(phase.Message, v.omitted, "")
		v.line(phaseLine(phase, run))
	}
	v.begun = max(v.begun, v.finished)
	v.last, v.standing = currentLine(run), standingOf(run)
	switch {
	case run.Status.FinishedAt != nil:
		if !v.ended && !v.phasesOnly {
			v.ended = true
			for _, owner := range run.Status.GitOpsOwners {
				v.line(fmt.Sprintf("  %s %s", recovery.OwnerRef(owner), owner.Outcome))
			}
			v.line(outcomeLine(run))
		}
	case v.smart:
		paint(v.w, v.last)
		v.painted = true
	case v.begun < len(phases):
		v.begun = len(phases)
		v.line(v.last)
	}
}

// quietBeats is after how many heartbeats an unchanged line is repeated.
const quietBeats = 6

// beat repeats the current state in a log: immediately when it has changed, and rarely when not.
func (v *runView) beat() {
	if v.smart || v.last == "" || v.ended {
		return
	}
	if v.last == v.beaten && v.quiet < quietBeats {
		v.quiet++
		return
	}
	v.beaten, v.quiet = v.last, 0
	v.line(v.last)
}

// seen reports whether anything was printed.
func (v *runView) seen() bool { return v.last != "" }

// trouble prints once that the management cluster does not answer.
func (v *runView) trouble(err error) {
	if text := err.Error(); text != v.told {
		v.told = text
		v.line("… " + text + "; trying again. The run continues")
	}
}

func (v *runView) close() { v.erase() }

func (v *runView) line(s string) {
	v.erase()
	fmt.Fprintln(v.w, s)
}

func (v *runView) erase() {
	if v.painted {
		paint(v.w, "")
		v.painted = false
	}
}

func phaseLine(p v1alpha1.PhaseRecord, run *v1alpha1.RecoveryRun) string {
	mark := "✔"
	if f := run.Status.Failure; f != nil && f.Phase == p.Name {
		mark = "✗"
	}
	return strings.TrimRight(fmt.Sprintf("%s %-10s %7s  %s", mark, p.Name, text.Seconds(p.FinishedAt.Sub(p.StartedAt.Time)), p.Message), " ")
}

// standingOf returns the current state of an unfinished run.
func standingOf(run *v1alpha1.RecoveryRun) string {
	where, waits := "queued", ", waiting for the controller"
	if n := len(run.Status.Phases); n > 0 {
		where, waits = "in "+string(run.Status.Phases[n-1].Name), ""
	}
	if w := run.Status.Waiting; w != nil {
		waits = ", waiting for " + w.For
	}
	return where + waits
}

func currentLine(run *v1alpha1.RecoveryRun) string {
	s := run.Status
	if len(s.Phases) == 0 {
		if s.Waiting != nil {
			return "◎ Queued     " + s.Waiting.For
		}
		return "◎ Queued     waiting for the controller"
	}
	p := s.Phases[len(s.Phases)-1]
	parts := []string{}
	if s.Progress != nil && p.Name == v1alpha1.PhaseWaves {
		parts = append(parts, fmt.Sprintf("wave %d, %d of %d applied, %d healthy", s.Progress.Wave, s.Progress.Applied, s.Progress.Total, s.Progress.Healthy))
	}
	if s.Waiting != nil {
		parts = append(parts, "waiting for "+s.Waiting.For)
	}
	return strings.TrimRight(fmt.Sprintf("◎ %-10s %7s  %s", p.Name, "", strings.Join(parts, "; ")), " ")
}

func outcomeLine(run *v1alpha1.RecoveryRun) string {
	succeeded := meta.FindStatusCondition(run.Status.Conditions, v1alpha1.ConditionSucceeded)
	if succeeded == nil || succeeded.Status != "True" {
		message := "no reason was recorded"
		if succeeded != nil {
			message = succeeded.Message
		}
		how := "failed"
		if run.Status.Outcome == v1alpha1.DrillInterrupted {
			how = "interrupted"
		}
		if f := run.Status.Failure; f != nil && told(run, f) {
			message = fmt.Sprintf("%s in %s. Details: refloat why %s -n %s", f.Reason, f.Phase, run.Name, run.Namespace)
		}
		return fmt.Sprintf("✗ %s %s: %s", strings.ToLower(string(run.Spec.Operation)), how, message)
	}
	line := fmt.Sprintf("✔ %s succeeded", strings.ToLower(string(run.Spec.Operation)))
	if took, s := recovery.RecoveryTime(run), run.Status; took > 0 {
		line += fmt.Sprintf(": recovery time %s", text.Seconds(took))
		if met := meta.FindStatusCondition(s.Conditions, v1alpha1.ConditionObjectiveMet); met != nil && s.Pinned != nil && s.Pinned.Plan.Objective.RecoveryTime != nil {
			verdict := "met"
			if met.Status != "True" {
				verdict = "missed"
			}
			line += fmt.Sprintf(" (objective %s %s)", text.Duration(s.Pinned.Plan.Objective.RecoveryTime.Duration), verdict)
		}
	}
	return line
}

// told reports whether the line of the failed phase already has the message.
func told(run *v1alpha1.RecoveryRun, f *v1alpha1.Failure) bool {
	return slices.ContainsFunc(run.Status.Phases, func(p v1alpha1.PhaseRecord) bool {
		return p.Name == f.Phase && p.FinishedAt != nil && p.Message == f.Message
	})
}

func conditionTrue(run *v1alpha1.RecoveryRun, kind string) bool {
	return meta.IsStatusConditionTrue(run.Status.Conditions, kind)
}

func conditionFalse(run *v1alpha1.RecoveryRun, kind string) bool {
	return meta.IsStatusConditionFalse(run.Status.Conditions, kind)
}
