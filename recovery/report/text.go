package report

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/drill"
)

const (
	// slowest is how many of the slowest objects are listed.
	slowest = 10
)

// WriteText writes the summary and then all details, as text for the terminal.
func (r *Report) WriteText(w io.Writer) error {
	if err := SummaryOf(r).WriteText(w); err != nil {
		return fmt.Errorf("write the report: %w", err)
	}
	var b bytes.Buffer
	r.head(&b)
	r.phases(&b)
	r.path(&b)
	r.waves(&b)
	r.verification(&b)
	r.loss(&b)
	r.drilled(&b)
	for _, note := range FurtherNotes(r) {
		fmt.Fprintf(&b, "\nnote: %s\n", note)
	}
	r.deviations(&b)
	if _, err := w.Write(Printable(b.Bytes())); err != nil {
		return fmt.Errorf("write the report: %w", err)
	}
	return nil
}

// drilled lists what the drill profile changed, because the drill does not test these parts.
func (r *Report) drilled(b *bytes.Buffer) {
	if len(r.Drilled) == 0 {
		return
	}
	fmt.Fprintf(b, "\nThe drill profile changed:\n")
	for _, c := range r.Drilled {
		fmt.Fprintf(b, "  %s\n", c)
	}
}

// DrilledByRule counts the changes of the drill profile by rule, the most frequent first; empty
// when there are none.
func (r *Report) DrilledByRule() string {
	rules := text.Group(r.Drilled, func(c drill.Change) string { return c.Rule })
	slices.SortFunc(rules, func(a, b []drill.Change) int { return cmp.Or(len(b)-len(a), cmp.Compare(a[0].Rule, b[0].Rule)) })
	var parts []string
	for _, changes := range rules {
		parts = append(parts, fmt.Sprintf("%d %s", len(changes), changes[0].Rule))
	}
	return strings.Join(parts, ", ")
}

// Printable replaces control characters. Names and messages come from repositories and clusters and
// could send commands to the terminal.
func Printable(text []byte) []byte {
	return bytes.Map(func(r rune) rune {
		if r != '\n' && r != '\t' && unicode.IsControl(r) {
			return utf8.RuneError
		}
		return r
	}, text)
}

func (r *Report) head(b *bytes.Buffer) {
	var rows [][]string
	for _, fact := range r.Rows() {
		rows = append(rows, []string{fact.Name, fact.Text()})
	}
	for _, s := range r.Sources {
		if s.Version != "" {
			rows = append(rows, []string{"chart", fmt.Sprintf("%s %s (%s)", strings.TrimSpace(s.URL+" "+s.Chart), s.Version, s.Digest)})
		} else {
			rows = append(rows, []string{"source", fmt.Sprintf("%s %s (%s)", s.URL, s.Requested, s.Revision)})
		}
	}
	if f := r.Failure; f != nil {
		rows = append(rows, []string{"failed in", string(f.Phase) + " (" + f.Reason + ")"}, []string{"message", f.Message})
	}
	b.WriteString("\nDetails\n\n" + text.Table(2, rows))
}

func (r *Report) phases(b *bytes.Buffer) {
	if len(r.Phases) == 0 {
		return
	}
	var rows [][]string
	for _, p := range r.Phases {
		rows = append(rows, []string{"", string(p.Name), Seconds(p.Seconds), p.Message})
	}
	b.WriteString("\nphases\n" + text.Table(2, rows))
}

func (r *Report) path(b *bytes.Buffer) {
	p := r.Path()
	if p == nil {
		return
	}
	var rows [][]string
	for _, s := range p.Parts {
		rows = append(rows, []string{"", string(s.Part), Seconds(s.Seconds), fmt.Sprintf("%.1f%%", s.Percent)})
	}
	fmt.Fprintf(b, "\ncritical path: %s\n%s", Seconds(p.Seconds), text.Table(2, rows))
}

// shownElsewhere are the deviations that other parts of the text already show.
var shownElsewhere = map[string]bool{
	"Simulated": true, "Retry": true, "OptionalFailed": true, "Missing": true, "Changed": true, "Unhealthy": true,
	"Exempt": true, "Extra": true, "NotProvable": true, "NotReported": true, "Weak": true, "LossUnknown": true,
	"Lost": true, "Adopted": true, "ObjectiveMissed": true, "DataTooOld": true, "NotAsBefore": true, "NotRestored": true,
}

func (r *Report) deviations(b *bytes.Buffer) {
	for _, d := range r.Notable() {
		if shownElsewhere[d.Kind] {
			continue
		}
		fmt.Fprintf(b, "\n%s\n", d)
		for _, e := range d.First(maxExamples) {
			b.WriteString("  " + e + "\n")
		}
	}
}

func (r *Report) waves(b *bytes.Buffer) {
	if len(r.Waves) == 0 {
		return
	}
	var all []Object
	for _, wave := range r.Waves {
		all = append(all, wave.Objects...)
	}
	adopted := 0
	for _, o := range all {
		if o.Adopted {
			adopted++
		}
	}
	fmt.Fprintf(b, "\nwaves: %s in %s", text.Count(len(all), "object"), text.Count(len(r.Waves), "wave"))
	if adopted > 0 {
		fmt.Fprintf(b, ", %d already applied %s", adopted, foundApplied(r, "before a restart"))
	}
	b.WriteString("; the slowest:\n")
	slices.SortStableFunc(all, func(x, y Object) int { return cmp.Compare(y.Seconds, x.Seconds) })
	var rows [][]string
	for _, o := range all[:min(slowest, len(all))] {
		rows = append(rows, []string{"", Seconds(o.Seconds), o.ID, r.StatusOf(&o), o.Origin})
	}
	b.WriteString(text.Table(2, rows))
	for _, o := range all {
		if o.Optional && !o.Settled() {
			fmt.Fprintf(b, "  optional object failed: %s (%s): %s\n", o.ID, o.Origin, o.Message)
		}
	}
}

func (r *Report) verification(b *bytes.Buffer) {
	v := r.Verification
	if v == nil {
		return
	}
	b.WriteString("\nverification: " + r.VerificationSummary() + "\n")
	for _, list := range v.Details.Named() {
		writeFindings(b, list.Name, list.Findings)
	}
	others := 0
	for _, g := range v.Others {
		others += g.Count
	}
	if others > 0 {
		fmt.Fprintf(b, "  not in the repository, but expected: %s\n", text.Count(others, "object"))
	}
}

func (r *Report) loss(b *bytes.Buffer) {
	if len(r.Deleted) > 0 {
		b.WriteString("\ndeleted on the management cluster:\n  " + strings.Join(r.Deleted, "\n  ") + "\n")
	}
	if r.LossUnknown != "" {
		b.WriteString("\ndata loss unknown: " + r.LossUnknown + "\nno snapshot has the objects of that cluster\n")
	}
	if r.Loss != nil {
		lost := "lost"
		if len(r.Deleted) == 0 {
			lost = "would be lost"
		}
		fmt.Fprintf(b, "\n%s with the previous cluster: %d objects, fields or volumes\n", lost, r.Loss.Count())
		if r.Loss.Snapshot != "" {
			fmt.Fprintf(b, "its objects are in a snapshot: refloat loss %s -n %s --snapshot %s\n", r.Plan, r.Namespace, r.Loss.Snapshot)
		}
		if r.NoRestore() {
			b.WriteString("the run restored no data\n")
		}
		r.Loss.WriteText(b)
		r.Loss.WriteVolumes(b)
	}
}

// HealthWord returns the word for objects that report no problem. On simulated nodes, a workload does so although nothing runs.
func HealthWord(simulated bool) string {
	if simulated {
		return "simulated"
	}
	return "healthy"
}

// StatusOf returns the status of an object for readers.
func (r *Report) StatusOf(o *Object) string {
	if r.Simulated && o.Status == StatusHealthy {
		return "Simulated"
	}
	return o.Status
}

// VerificationSummary is the Summary of the report's verification, which must exist, for its kind of nodes.
func (r *Report) VerificationSummary() string { return r.Verification.summary(r.Simulated) }

// Summary returns the counts in one line.
func (v *Verification) Summary() string { return v.summary(false) }

func (v *Verification) summary(simulated bool) string {
	s := fmt.Sprintf("%d of %d objects match; %d missing, %d changed, %d extra; health: %d %s, %d unhealthy, %d not provable",
		v.Matched, v.Rendered, v.Missing, v.Changed, v.Extra, v.Healthy, HealthWord(simulated), v.Unhealthy, v.NotProvable)
	s += v.caveats() + counted(v.Exempt, "exemptions used")
	if v.Thorough {
		s += "; every object was compared with a dry run"
	}
	if v.StableSeconds > 0 {
		s += "; stable for " + Seconds(v.StableSeconds)
	}
	return s
}

// Verdict is a shorter Summary for a cluster that matches.
func (v *Verification) Verdict() string {
	s := fmt.Sprintf("%d of %d objects match", v.Matched, v.Rendered)
	s += counted(v.Extra, "extra") + v.caveats()
	if v.StableSeconds > 0 {
		s += ", stable for " + text.Duration(Duration(v.StableSeconds))
	}
	if v.NotProvable > 0 {
		s += fmt.Sprintf("; the health of %d is not provable", v.NotProvable)
	}
	if v.UnprovenHandover != "" {
		s += "; the hand-over is not proven: " + v.UnprovenHandover
	}
	return s
}

func (v *Verification) caveats() string {
	return counted(v.NotReported, "without a status from a controller") +
		counted(v.Skipped, "allowed to be missing") +
		counted(v.Weak, "compared by rendered fields only")
}

// counted returns the next item of a list; empty for a count of 0.
func counted(count int, what string) string {
	if count == 0 {
		return ""
	}
	return fmt.Sprintf(", %d %s", count, what)
}

// Seconds formats a duration, with tenths below a minute.
func Seconds(s float64) string { return text.Seconds(Duration(s)) }

// Duration converts the seconds of a report.
func Duration(seconds float64) time.Duration { return time.Duration(seconds * float64(time.Second)) }

func writeFindings(b *bytes.Buffer, name string, findings []Finding) {
	for _, sharing := range text.Group(findings, Finding.Explained) {
		b.WriteString("  " + strings.TrimSuffix(name+": "+sharing[0].Explained(), ": ") + "\n")
		for _, f := range sharing {
			b.WriteString("    " + strings.TrimRight(f.ID+"  "+f.Origin, " ") + "\n")
		}
	}
}

// Explained returns the detail together with the rule, if there is one.
func (f Finding) Explained() string {
	if f.Rule == "" {
		return f.Detail
	}
	return f.Detail + " (by rule: " + f.Rule + ")"
}

// foundApplied returns why objects were already applied: by the failed run, or the given restart.
func foundApplied(r *Report, restart string) string {
	if r.Retried != nil {
		return "by the failed run"
	}
	return restart
}
