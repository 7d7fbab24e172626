// Package junit renders a report as JUnit XML for CI systems. The test suites are the phases, each
// wave, the verification, the run's objective and cleanup, and what was not tested.
package junit

import (
	"fmt"
	"io"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/junit"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/report"
)

const (
	// maxText limits a message, and maxFindings the findings of one kind.
	maxText     = 1000
	maxFindings = 500
)

// Write writes a report as JUnit XML.
func Write(w io.Writer, r *report.Report) error {
	suites := []junit.Suite{phases(r)}
	for i := range r.Waves {
		suites = append(suites, wave(&r.Waves[i]))
	}
	if r.Verification != nil {
		suites = append(suites, verification(r))
	}
	suites = append(suites, promises(r), untested(r))
	var took junit.Seconds
	if r.StartedAt != nil && r.FinishedAt != nil {
		took = junit.Seconds(r.FinishedAt.Sub(*r.StartedAt).Seconds())
	}
	name := fmt.Sprintf("refloat %s %s/%s", r.Operation, r.Namespace, r.Plan)
	return junit.Write(w, qualified(r, name), took, suites...)
}

// qualified marks a name in a simulation, because CI systems show nothing but the name of a test that has passed.
func qualified(r *report.Report, name string) string {
	if r.Simulated {
		return name + " (simulated)"
	}
	return name
}

// untested returns a skipped test for each thing that the run did not test.
func untested(r *report.Report) junit.Suite {
	s := junit.Suite{Name: "not tested"}
	for _, row := range report.Untested(r) {
		s.Cases = append(s.Cases, junit.Case{Class: "refloat.not-tested", Name: row.Name, Skipped: &junit.Outcome{Message: row.Text()}})
	}
	return s
}

// phases returns one test for each phase. The test of the phase in which the run failed fails.
func phases(r *report.Report) junit.Suite {
	s := junit.Suite{Name: "phases", Properties: properties(r)}
	if r.StartedAt != nil {
		s.Timestamp = r.StartedAt.UTC().Format("2006-01-02T15:04:05")
	}
	blamed := false
	for _, p := range r.Phases {
		c := junit.Case{Class: "refloat.phases", Name: string(p.Name), Time: junit.Seconds(p.Seconds)}
		s.Time += c.Time
		switch {
		case r.Failure != nil && r.Failure.Phase == p.Name:
			c.Failure, blamed = failed(r.Failure.Reason, r.Failure.Message), true
		case p.FinishedAt == nil:
			c.Skipped = &junit.Outcome{Message: "not finished"}
		}
		s.Cases = append(s.Cases, c)
	}
	for _, check := range r.Checks {
		c := junit.Case{Class: "refloat.checks", Name: check.Name, Time: junit.Seconds(check.Took.Seconds())}
		switch check.Outcome {
		case report.CheckFailed:
			c.Failure = failed(v1beta1.ReasonCheckFailed, check.Message)
		case report.CheckNotProvable:
			c.Skipped = &junit.Outcome{Message: check.Message}
		}
		s.Cases = append(s.Cases, c)
	}
	if r.Failure != nil && !blamed {
		s.Cases = append(s.Cases, junit.Case{
			Class:   "refloat.phases",
			Name:    string(r.Failure.Phase),
			Failure: failed(r.Failure.Reason, r.Failure.Message),
		})
	}
	return s
}

func properties(r *report.Report) []junit.Property {
	var out []junit.Property
	for _, p := range []struct{ Name, Value string }{
		{"run", r.Run},
		{"cluster", r.Cluster},
		{"commit", r.Commit},
		{"requestedBy", r.RequestedBy},
		{"reason", r.Reason},
		{"result", string(r.Result)},
		{"scope", report.SummaryOf(r).Scope},
		{"lostWrites", r.LostWritesRow().Value},
	} {
		if p.Value != "" {
			out = append(out, junit.Property{Name: p.Name, Value: clip(p.Value)})
		}
	}
	for _, row := range r.DataRows() {
		out = append(out, junit.Property{Name: row.Name, Value: clip(row.Text())})
	}
	return out
}

func wave(w *report.Wave) junit.Suite {
	class := fmt.Sprintf("refloat.wave-%d", w.Number)
	s := junit.Suite{Name: fmt.Sprintf("wave %d", w.Number)}
	for i := range w.Objects {
		o := &w.Objects[i]
		c := junit.Case{Class: class, Name: clip(o.ID), Time: junit.Seconds(o.Seconds)}
		s.Time = max(s.Time, c.Time)
		switch {
		case o.Status == report.StatusNotProvable:
			c.Skipped = &junit.Outcome{Message: clip("could not be proven healthy: " + o.Message)}
		case o.Status == report.StatusNotReported:
			c.Skipped = &junit.Outcome{Message: clip("health unknown: " + o.Message)}
		case o.Settled():
		case o.Optional:
			c.Skipped = &junit.Outcome{Message: clip("optional object failed: " + o.Message)}
		default:
			c.Failure = failed(o.Status, o.Message+at(o.Origin))
		}
		s.Cases = append(s.Cases, c)
	}
	return s
}

func at(origin string) string {
	if origin == "" {
		return ""
	}
	return " (" + origin + ")"
}

func verification(r *report.Report) junit.Suite {
	const class = "refloat.verification"
	v := r.Verification
	s := junit.Suite{Name: "verification"}
	all := junit.Case{Class: class, Name: qualified(r, "the cluster of this run matches the repository")}
	if !v.Matches() {
		all.Failure = failed(v1beta1.ReasonNotMatching, v.Summary())
	}
	s.Cases = append(s.Cases, all)
	for _, list := range v.Details.Named() {
		for _, f := range list.Findings[:min(maxFindings, len(list.Findings))] {
			c := junit.Case{Class: class, Name: clip(list.Name + ": " + f.ID)}
			if list.Mismatch {
				c.Failure = failed(list.Name, f.Explained()+at(f.Origin))
			} else {
				c.Skipped = &junit.Outcome{Message: clip(f.Explained())}
			}
			s.Cases = append(s.Cases, c)
		}
		if left := len(list.Findings) - maxFindings; left > 0 {
			omitted := &junit.Outcome{Message: fmt.Sprintf("%d more are in the JSON report", left)}
			s.Cases = append(s.Cases, junit.Case{Class: class, Name: list.Name + ": others", Skipped: omitted})
		}
	}
	return s
}

func promises(r *report.Report) junit.Suite {
	const class = "refloat.promises"
	s := junit.Suite{Name: "promises"}
	if o := r.Objective; o != nil && r.Operation != v1beta1.OperationTeardown && r.FinishedAt != nil {
		c := junit.Case{Class: class, Name: qualified(r, "recovery time objective")}
		switch {
		case r.RecoveryTimeSeconds == nil:
			c.Failure = failed(v1beta1.ReasonFailed, "the cluster was not recovered; the objective is "+report.Seconds(o.RecoveryTimeSeconds))
		case !o.Met:
			c.Failure = failed(v1beta1.ReasonTooLate, fmt.Sprintf("recovery took %s; the objective is %s",
				report.Seconds(*r.RecoveryTimeSeconds), report.Seconds(o.RecoveryTimeSeconds)))
		}
		if r.RecoveryTimeSeconds != nil {
			c.Time = junit.Seconds(*r.RecoveryTimeSeconds)
		}
		s.Cases = append(s.Cases, c)
	}
	if o := r.DataObjective; o != nil {
		c := junit.Case{Class: class, Name: qualified(r, "recovery point objective")}
		if !o.Met {
			c.Failure = failed(v1beta1.ReasonDataTooOld, o.Message)
		}
		s.Cases = append(s.Cases, c)
	}
	if r.CleanedUp != nil {
		c := junit.Case{Class: class, Name: "cleanup"}
		if !*r.CleanedUp {
			c.Failure = failed(v1beta1.ReasonCleanupFailed, "cleanup is incomplete: some resources may still exist")
		}
		s.Cases = append(s.Cases, c)
	}
	return s
}

func failed(kind, message string) *junit.Outcome {
	first, _, _ := strings.Cut(message, "\n")
	return &junit.Outcome{Type: kind, Message: clip(first), Text: clip(message)}
}

func clip(s string) string { return text.Shorten(s, maxText) }
