package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery/states"
)

// The limits that keep a summary on one printed page. Texts are in bytes.
const (
	maxUser, maxLine, maxParagraph = 80, 160, 300
	maxShort                       = 60
	maxNamed, maxNotes             = 5, 2
)

// Summary is the first page of a report, for readers who do not operate the cluster. Text, Markdown and HTML
// start with it. Its size is limited, whatever the run, and each list that is cut says so.
type Summary struct {
	// Title names the operation and the plan.
	Title  string
	Result Row
	// Scope says in words what the run was to do.
	Scope string
	// Objectives are RTO and RPO. A teardown has neither.
	Objectives []Row
	// Sections have at least one row.
	Sections []Section
	Notes    []string
}

// Section is a group of rows. Its title is a fixed text.
type Section struct {
	Title string
	Rows  []Row
	// Rating is Warning for a section that readers must not overlook.
	Rating Rating
}

// SummaryOf returns the first page of a report.
func SummaryOf(r *Report) *Summary {
	s := &Summary{
		Title:  fmt.Sprintf("%s of plan %s/%s", r.Operation, r.Namespace, r.Plan),
		Result: resultOf(r),
		Scope:  scopeOf(r),
	}
	if r.Operation != v1beta1.OperationTeardown {
		s.Objectives = []Row{rtoOf(r), rpoOf(r)}
	}
	for _, section := range []Section{
		{Title: "Result", Rows: findingsOf(r)},
		{Title: "What was not tested", Rows: Untested(r), Rating: Warning},
		{Title: "Request, approval and signature", Rows: []Row{requesterOf(r), approverOf(r), signatureOf(r)}},
	} {
		if section.Rows = filled(section.Rows); len(section.Rows) > 0 {
			s.Sections = append(s.Sections, section)
		}
	}
	for _, note := range r.Notes[:min(len(r.Notes), maxNotes)] {
		s.Notes = append(s.Notes, shortNote(note))
	}
	if more := len(r.Notes) - maxNotes; more > 0 {
		s.Notes = append(s.Notes, "The details have "+text.Count(more, "more note")+".")
	}
	return s
}

// shortNote leaves out the middle of a long note, because its end says what follows, such as the use of a recovery point.
func shortNote(note string) string {
	const start, end = maxParagraph * 2 / 5, maxParagraph * 3 / 5
	runes := []rune(note)
	if len(runes) <= maxParagraph {
		return text.Line(note, len(note))
	}
	last := string(runes[len(runes)-end:])
	return text.Line(note, start) + " " + text.Line(last, len(last))
}

// FurtherNotes returns the notes that the summary does not show completely.
func FurtherNotes(r *Report) []string {
	shown := SummaryOf(r).Notes
	return slices.DeleteFunc(slices.Clone(r.Notes), func(note string) bool { return slices.Contains(shown, note) })
}

// resultOf never calls a run that missed an objective, or was simulated, a plain success.
func resultOf(r *Report) Row {
	past := r.Past()
	row := Row{Name: "result", Value: cmp.Or(past.How(), "not finished"), Rating: Warning}
	switch missed := missedObjectives(r); {
	case r.Outcome == v1beta1.DrillMissed:
		row.Value = strings.TrimSpace(string(states.Missed) + " " + strings.Join(missed, " and "))
	case len(missed) > 0:
		row.Value += ", missed " + strings.Join(missed, " and ")
	case r.Result == v1beta1.ResultSucceeded && r.Simulated:
		row.Note = "simulated"
	case r.Result == v1beta1.ResultSucceeded:
		row.Rating = Good
	case r.Result == v1beta1.ResultFailed && past.Ending == "":
		row.Rating = Bad
	}
	return row
}

// missedObjectives names the objectives that a successful run missed.
func missedObjectives(r *Report) (names []string) {
	if r.Result != v1beta1.ResultSucceeded {
		return nil
	}
	if r.recoveryTimeRow().Rating == Bad {
		names = append(names, "RTO")
	}
	if r.DataTooOld() {
		names = append(names, "RPO")
	}
	return names
}

var purposes = map[v1beta1.Operation]string{
	v1beta1.OperationDrill:    "A drill builds a temporary copy of a cluster from Git, verifies it, and deletes it.",
	v1beta1.OperationRebuild:  "A rebuild creates a cluster from Git, in place of the previous one, and verifies it.",
	v1beta1.OperationTeardown: "A teardown deletes a cluster. It recovers nothing.",
	v1beta1.OperationFailover: "A failover verifies a standby cluster, and makes it the active one.",
	v1beta1.OperationFailback: "A failback verifies the original cluster, and makes it the active one again.",
}

// caveatOf says what a successful drill is no evidence for, because readers who skim see only the result.
func caveatOf(r *Report) string {
	switch {
	case r.Operation != v1beta1.OperationDrill || r.Result != v1beta1.ResultSucceeded:
		return ""
	case r.Simulated:
		return "This was a simulation: it shows neither a real recovery time nor that data can be recovered. "
	case r.NoRestore():
		return "This drill does not show that data can be recovered. "
	}
	return ""
}

func scopeOf(r *Report) string {
	scope := caveatOf(r) + purposes[r.Operation]
	if r.Rehearsed != "" {
		scope += " This one rehearses the failover from plan " + r.Rehearsed + "."
	}
	scope += " This report covers run " + r.Run
	if r.Cluster != "" {
		scope += " on cluster " + r.Cluster
	}
	if r.Commit != "" {
		scope += fmt.Sprintf(", with commit %.12s", r.Commit)
	}
	if r.Origin.From != "" {
		scope += " of " + text.Line(r.Origin.From, maxUser)
	}
	if r.StartedAt != nil && r.FinishedAt != nil {
		scope += ", from " + timestamp(r.StartedAt) + " to " + timestamp(r.FinishedAt)
	}
	return scope + "."
}

const noObjective, notMeasured = "no objective", "not measured"

func rtoOf(r *Report) Row {
	row := r.recoveryTimeRow()
	if r.Objective != nil && row.Note == "" {
		row.Note = "objective " + Seconds(r.Objective.RecoveryTimeSeconds)
	}
	if r.RecoveryTimeSeconds == nil && r.Past().Ending != "" { // the run did not get to try
		row.Value, row.Rating = "", ""
	}
	return Row{Name: "RTO (recovery time)", Value: cmp.Or(row.Value, notMeasured), Note: cmp.Or(row.Note, noObjective), Rating: row.Rating}
}

func rpoOf(r *Report) Row {
	row := r.LostWritesRow()
	if row.Value == "" {
		row.Value, row.Rating = notMeasured, Warning
	}
	if limit := r.LostWritesLimitSeconds; limit != nil && row.Note == "" {
		row.Note = "objective " + Seconds(*limit) + ": not tested"
	}
	row.Name, row.Note = "RPO (lost data)", cmp.Or(row.Note, noObjective)
	return row
}

// exceptions are the deviations that belong on the first page, and that none of its other rows shows.
var exceptions = []string{
	"NotAsBefore", "NotCleanedUp", "Retry", "HubFailed", "HoldsOverridden", "BlockersOverridden", "LossOverridden",
	"OptionalFailed", "Exempt", "LossUnknown", "Lost",
}

// findingsOf returns what the run has shown.
func findingsOf(r *Report) (rows []Row) {
	if f := r.Failure; f != nil {
		failure := fmt.Sprintf("%s (%s): %s", f.Phase, f.Reason, f.Message)
		rows = append(rows, Row{Name: "ended in", Value: text.Line(failure, maxParagraph), Rating: resultOf(r).Rating})
	}
	if a := r.Approval; a != nil && a.At == nil && r.FinishedAt == nil {
		rows = append(rows, Row{Name: "if approved", Value: text.Line(strings.Join(a.Consequences, " "), 2*maxParagraph), Rating: Warning})
	}
	if v := r.Verification; v != nil {
		objects := fmt.Sprintf("%d of %d in the cluster match their manifests%s.", v.Matched, v.Rendered, counted(v.Unhealthy, "unhealthy"))
		if added := guardsOf(r); added > 0 {
			objects += fmt.Sprintf(" The drill added %d of the %d, which are not from Git.", added, v.Rendered)
		}
		rows = append(rows, Row{Name: "objects", Value: objects})
	}
	if r.Traffic != "" {
		rows = append(rows, Row{Name: "traffic", Value: "Refloat did not move it: " + r.Traffic + ".", Rating: Warning})
	}
	if e := r.Exposure; e != nil {
		attack := fmt.Sprintf("Compromised since %s. The details list %s to rotate.", timestamp(&e.Since), text.Count(len(e.Secrets), "Secret"))
		rows = append(rows, Row{Name: "attack", Value: attack, Rating: Warning})
	}
	if d := r.Data; d != nil {
		rows = append(rows, Row{Name: "backups", Value: text.Line(d.Summary, maxLine)})
	}
	if len(r.Checks) > 0 {
		rows = append(rows, Row{Name: "checks", Value: fmt.Sprintf("%d of %d passed.", len(checksWith(r, CheckPassed)), len(r.Checks))})
	}
	var unusual []string
	for _, d := range r.Notable() {
		if slices.Contains(exceptions, d.Kind) {
			unusual = append(unusual, d.String())
		}
	}
	return append(rows, r.downtimeRow(), Row{Name: "exceptions", Value: named(unusual, "; "), Rating: Warning})
}

func checksWith(r *Report, outcome CheckOutcome) (names []string) {
	for _, c := range r.Checks {
		if c.Outcome == outcome {
			names = append(names, c.Name)
		}
	}
	return names
}

// named joins the first items, as many as fit into a line, and counts the others.
func named(items []string, separator string) string {
	var first []string
	for _, item := range items[:min(len(items), maxNamed)] {
		longer := append(first, text.Line(item, maxLine))
		if len(first) > 0 && len(strings.Join(longer, separator)) > maxLine {
			break
		}
		first = longer
	}
	if left := items[len(first):]; len(left) == 1 && len(left[0]) <= maxShort { // counting it would save next to nothing
		first = append(first, text.Line(left[0], maxShort))
	}
	return strings.Join(text.First(append(first, items[len(first):]...), len(first)), separator)
}

func requesterOf(r *Report) Row {
	by := cmp.Or(r.RequestedBy, "not recorded")
	switch {
	case r.Schedule != nil:
		by = "schedule " + r.Schedule.Name
	case r.Proposal != nil:
		by = "failover policy " + r.Proposal.Name
	}
	return Row{Name: "requested by", Value: text.Line(by, maxUser), Note: text.Line(r.Reason, maxLine)}
}

func approverOf(r *Report) Row {
	row := Row{Name: "approved by", Value: "No approval was requested."}
	if a := r.Approval; a != nil && a.At != nil {
		row.Value, row.Note = text.Line(a.By, maxUser)+" at "+timestamp(a.At), text.Line(a.Reason, maxLine)
	} else if a != nil {
		row.Value, row.Rating = "An approval was requested, but not given.", Warning
	}
	return row
}

func signatureOf(r *Report) Row {
	row := Row{Name: "signature", Value: "This report is not signed.", Rating: Warning}
	// Anyone can edit a page, also one that says "verified".
	advice := " A copy cannot be verified, so trust only one that you generate: " +
		"refloat run check-attestation " + r.Run + ".attestation.json --public-key FILE"
	switch {
	case r.VerifiedKey != "":
		row.Value, row.Rating = "Signed with key "+r.VerifiedKey+". The signature was verified."+advice, Good
	case len(r.Attestation) > 0:
		row.Value = fmt.Sprintf("Signed with key %.64s. The signature was not verified.", attestation.ClaimedKey(r.Attestation)) + advice
	}
	return row
}
