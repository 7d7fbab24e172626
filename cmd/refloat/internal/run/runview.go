package run

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/progress"
)

// runView prints a run line by line: one line for each finished phase, and one for the current
// state. A terminal updates the latter in place. A log gets it only during a long wait.
type runView struct {
	env      cli.Env
	smart    bool
	verbose  bool   // a log gets the start of each phase, and each change of a wait
	finished int    // finished phases that were printed
	begun    int    // started phases that were printed, without a terminal
	last     string // the line with the current state
	painted  bool
	ended    bool
	between  bool   // the last phase has finished, and the run waits for nothing
	beaten   string // the last line that was repeated
	beats    int    // heartbeats in the current phase
	lastErr  string // the last error that was printed
	standing string // the last known state of the run, for the last sentence
	// phasesOnly leaves the result to the caller.
	phasesOnly bool
	// omitted is removed from the messages of phases.
	omitted string
}

func newRunView(env cli.Env) *runView {
	return &runView{env: env, smart: env.Smart(), verbose: env.Verbose(), standing: "no status yet"}
}

// show prints the changes since the last call, and reports whether the run has finished.
func (v *runView) show(run *v1beta1.RecoveryRun) bool {
	phases := run.Status.Phases
	for ; v.finished < len(phases) && phases[v.finished].FinishedAt != nil; v.finished++ {
		phase := phases[v.finished]
		phase.Message = strings.ReplaceAll(phase.Message, v.omitted, "")
		v.line(progress.Phase(phase, run))
	}
	v.begun = max(v.begun, v.finished)
	v.last, v.standing = progress.Current(run), progress.Standing(run)
	v.between = len(phases) > 0 && v.finished == len(phases) && run.Status.Waiting == nil
	switch {
	case run.Finished():
		v.ended = true
	case v.between: // a finished phase must not show as the current one
	case v.smart:
		cli.Paint(v.env.Err, v.last)
		v.painted = true
	case v.begun < len(phases):
		v.begun, v.beats = len(phases), 0
		if v.verbose || recovery.PhaseOf(run) == v1beta1.PhaseApproval { // a user has to act
			v.line(v.last)
		}
	}
	return run.Finished()
}

// result prints the result of a finished run. Its last line is the answer.
func (v *runView) result(run *v1beta1.RecoveryRun) {
	if v.phasesOnly {
		return
	}
	for _, owner := range run.Status.GitOpsOwners {
		v.line(fmt.Sprintf("  %s %s", recovery.OwnerRef(owner), owner.Outcome))
	}
	if d := run.Status.Data; d != nil {
		v.remark("data", d.Summary)
	}
	v.remark("warning", recovery.NotAsBefore(run))
	v.remark("note", report.TrafficNote(run))
	for _, line := range progress.Outcome(run) {
		v.line(line)
	}
}

// remark prints a sentence about the result, unless it is empty.
func (v *runView) remark(label, sentence string) {
	if sentence == "" {
		return
	}
	for line := range strings.SplitSeq(text.Wrap("  "+label+": ", string(report.Printable([]byte(sentence))), 4), "\n") {
		v.line(line)
	}
}

// continueWith starts again with the run that repeats the last one.
func (v *runView) continueWith(name string) {
	v.line("falling back to a recovery point: run " + name)
	v.finished, v.begun, v.ended = 0, 0, false
}

// A log gets the state at these heartbeats of a phase. The first one can come at once, so it shows no long wait.
const firstBeat, everyBeats = 2, 30

// beat prints the current state in a log if a phase takes long, and with -v if it has changed.
func (v *runView) beat() {
	if v.smart || v.last == "" || v.ended || v.between {
		return
	}
	v.beats++
	if v.beats%everyBeats == firstBeat || v.verbose && v.last != v.beaten {
		v.beaten = v.last
		v.line(v.last)
	}
}

// seen reports whether anything was printed.
func (v *runView) seen() bool { return v.last != "" }

// trouble prints once that the management cluster does not answer.
func (v *runView) trouble(err error) {
	if err.Error() != v.lastErr {
		v.lastErr = err.Error()
		v.line("… " + v.lastErr + "; trying again. The run continues")
	}
}

func (v *runView) line(s string) {
	v.erase()
	fmt.Fprintln(v.env.Err, v.env.Fit(s))
}

func (v *runView) erase() {
	if v.painted {
		cli.Paint(v.env.Err, "")
		v.painted = false
	}
}
