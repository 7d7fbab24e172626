package report

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// Row is one fact about a run. Text, Markdown and HTML show the same rows.
type Row struct {
	// Name is a fixed text. Value and Note can come from a repository or a cluster, so a format must
	// escape them.
	Name, Value, Note string
	Rating            Rating
}

// Rating says whether a row is good or bad news; it is empty for a neutral row.
type Rating string

// The ratings are also classes in the style sheet of the HTML report.
const (
	Good    Rating = "good"
	Warning Rating = "warn"
	Bad     Rating = "bad"
)

// Text returns the value, followed by the note in parentheses.
func (r Row) Text() string {
	if r.Note == "" {
		return r.Value
	}
	return r.Value + " (" + r.Note + ")"
}

// filled removes the rows without a value.
func filled(rows []Row) []Row {
	return slices.DeleteFunc(rows, func(r Row) bool { return r.Value == "" })
}

// Rows returns the run and its cluster, followed by RequestRows, SourceRows, ResultRows and DataRows.
func (r *Report) Rows() []Row {
	cluster := Row{Name: "cluster", Value: r.Cluster}
	if r.Simulated {
		cluster.Note = "simulated: no container ran"
	}
	first := []Row{{Name: "run", Value: r.Run}, cluster}
	return slices.Concat(filled(first), r.RequestRows(), r.SourceRows(), r.ResultRows(), r.DataRows())
}

var asBefore = map[metav1.ConditionStatus]string{
	metav1.ConditionTrue: "yes", metav1.ConditionFalse: "no", metav1.ConditionUnknown: "unknown",
}

// RequestRows say who requested and approved the run, why and when.
func (r *Report) RequestRows() []Row {
	var rows []Row
	add := func(name, value string) { rows = append(rows, Row{Name: name, Value: value}) }
	add("requested by", r.RequestedBy)
	add("reason", r.Reason)
	if r.Rehearsed != "" {
		add("rehearsal", fmt.Sprintf("of the failover from plan %s to plan %s", r.Rehearsed, r.Plan))
	}
	if s := r.Schedule; s != nil {
		add("by schedule", fmt.Sprintf("%s, for %s, due %s", s.Name, s.Nominal, timestamp(&s.Due.Time)))
		add("ready by", apiTimestamp(s.ReadyBy))
	}
	if p := r.Proposal; p != nil {
		add("by policy", fmt.Sprintf("%s, for an outage since %s", p.Name, timestamp(&p.OutageSince.Time)))
		for _, e := range p.Evidence {
			add("evidence", e)
		}
	}
	if a := r.Approval; a != nil && a.At != nil {
		add("approved by", fmt.Sprintf("%s at %s", a.By, timestamp(a.At)))
		add("approval reason", a.Reason)
	} else if a != nil {
		add("approval", "requested at "+timestamp(&a.RequestedAt)+", not given")
	}
	if r.Approval != nil {
		for _, line := range r.Approval.Consequences {
			add("consequence", line)
		}
	}
	for _, h := range r.HoldsOverridden {
		add("hold overridden", holdLine(h))
	}
	if r.Retried != nil {
		add("retry of", r.Retried.Name+"; the recovery time includes it")
	}
	add("requested", timestamp(r.RequestedAt))
	add("started", timestamp(r.StartedAt))
	add("finished", timestamp(r.FinishedAt))
	return filled(rows)
}

// SourceRows say which commit the run used, and where it came from.
func (r *Report) SourceRows() []Row {
	committed := Row{Name: "commit time", Value: timestamp(r.CommitTime)}
	if r.CommitAgeSeconds != nil {
		committed.Note = Seconds(*r.CommitAgeSeconds) + " before the run"
	}
	rows := []Row{
		{Name: "commit", Value: r.Commit},
		committed,
		{Name: "from", Value: r.Origin.From},
		{Name: "ref", Value: r.Origin.Ref},
		{Name: "fetched", Value: timestamp(r.Origin.FetchedAt)},
	}
	for _, signature := range r.Origin.SignedBy {
		rows = append(rows, Row{Name: "signature", Value: signature})
	}
	rows = append(rows, Row{Name: "render digest", Value: r.RenderDigest})
	return filled(append(rows, r.Exposure.Rows()...))
}

// ResultRows have the recovery time, the downtime, the lost writes, the comparison with the cluster before, the change
// since the last comparable run, the checks and hooks, and the cleanup.
func (r *Report) ResultRows() []Row {
	rows := []Row{r.recoveryTimeRow(), r.downtimeRow(), r.LostWritesRow()}
	if c := r.AsBefore; c != nil {
		rows = append(rows, Row{Name: "runs as before", Value: asBefore[c.Status], Note: c.Message})
	}
	if c := r.Changed(); c != nil {
		row := Row{
			Name:  "time difference",
			Value: fmt.Sprintf("%+.1fs", c.Seconds),
			Note:  fmt.Sprintf("%+.0f%% compared with run %s", c.Percent, c.Against),
		}
		if c.Phase != "" {
			row.Note += fmt.Sprintf(", most of it in %s: %+.1fs", c.Phase, c.PhaseSeconds)
		}
		rows = append(rows, row)
	}
	ratings := map[CheckOutcome]Rating{CheckPassed: Good, CheckFailed: Bad, CheckNotProvable: Warning}
	for _, c := range r.Checks {
		rows = append(rows, Row{
			Name:   "check",
			Value:  fmt.Sprintf("%s: %s after %s", c.Name, c.Outcome, Seconds(c.Took.Seconds())),
			Note:   c.Message,
			Rating: ratings[c.Outcome],
		})
	}
	for _, call := range r.Calls {
		switch {
		case call.Step.OnHub(): // the phase Register and the deviations show these
		case call.Outcome == v1beta1.CallDone:
			rows = append(rows, Row{Name: "hook", Value: call.Name + ": " + call.Message})
		default:
			rows = append(rows, Row{Name: "hook", Value: call.Name + ": did not succeed", Note: call.Message})
		}
	}
	if r.CleanedUp != nil {
		row := Row{Name: "cleaned up", Value: "yes", Rating: Good}
		if !*r.CleanedUp {
			row.Value, row.Note, row.Rating = "NO", "some resources may still exist", Bad
		}
		rows = append(rows, row)
	}
	return filled(rows)
}

// downtimeRow has no value without an outage.
func (r *Report) downtimeRow() Row {
	row := Row{Name: "downtime", Note: "from the first failed probe at " + timestamp(r.DownSince)}
	if r.DowntimeSeconds != nil {
		row.Value = Seconds(*r.DowntimeSeconds)
	} else if r.DownSince != nil {
		row.Value = "not ended by this run"
	}
	return row
}

// recoveryTimeRow has no value if there is neither a recovery time nor a missed objective.
func (r *Report) recoveryTimeRow() Row {
	row := Row{Name: "recovery time"}
	if r.RecoveryTimeSeconds != nil {
		row.Value = Seconds(*r.RecoveryTimeSeconds)
	}
	if r.Objective == nil {
		return row
	}
	objective := "objective " + Seconds(r.Objective.RecoveryTimeSeconds)
	switch {
	case r.RecoveryTimeSeconds != nil && r.Objective.Met:
		row.Note, row.Rating = met(r, objective)
	case r.RecoveryTimeSeconds != nil:
		row.Note, row.Rating = objective+": missed", Bad
	case r.FinishedAt != nil && r.Operation != v1beta1.OperationTeardown:
		row.Value, row.Note, row.Rating = "not recovered", objective, Bad
	}
	return row
}

// met returns the note and the rating for an objective that a run has met. A simulation is no evidence for a real cluster.
func met(r *Report, objective string) (string, Rating) {
	if r.Simulated {
		return objective + ": met in a simulation", Warning
	}
	return objective + ": met", Good
}

// timestamp returns a time in RFC 3339 and UTC; empty for nil.
func timestamp(t *time.Time) string {
	if t == nil {
		return ""
	}
	return text.Timestamp(t)
}

func apiTimestamp(t *metav1.Time) string {
	if t == nil {
		return ""
	}
	return timestamp(&t.Time)
}

func holdLine(h Hold) string {
	if h.Until == nil {
		return h.Name + ": " + h.Reason
	}
	return fmt.Sprintf("%s (until %s): %s", h.Name, apiTimestamp(h.Until), h.Reason)
}
