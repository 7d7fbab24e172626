package report

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/refloat-dev/refloat/internal/text"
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
	count := map[string]int{}
	for _, c := range r.Drilled {
		count[c.Rule]++
	}
	rules := slices.SortedFunc(maps.Keys(count), func(a, b string) int { return cmp.Or(cmp.Compare(count[b], count[a]), cmp.Compare(a, b)) })
	parts := make([]string, 0, len(rules))
	for _, rule := range rules {
		parts = append(parts, fmt.Sprintf("%d %s", count[rule], rule))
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
	b.WriteString("\nDetails\n\n")
	table := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	row := func(name, value string) {
		if value != "" {
			fmt.Fprintf(table, "%s\t%s\n", name, value)
		}
	}
	for _, fact := range r.Rows() {
		row(fact.Name, fact.Text())
	}
	r.charts(row)
	if r.Failure != nil {
		row("failed in", string(r.Failure.Phase)+" ("+r.Failure.Reason+")")
		row("message", r.Failure.Message)
	}
	_ = table.Flush() // a bytes.Buffer never fails
}

func (r *Report) charts(row func(name, value string)) {
	for _, s := range r.Sources {
		if s.Version != "" {
			row("chart", fmt.Sprintf("%s %s (%s)", strings.TrimSpace(s.URL+" "+s.Chart), s.Version, s.Digest))
		} else {
			row("source", fmt.Sprintf("%s %s (%s)", s.URL, s.Requested, s.Revision))
		}
	}
}

func (r *Report) phases(b *bytes.Buffer) {
	if len(r.Phases) == 0 {
		return
	}
	b.WriteString("\nphases\n")
	table := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	for _, p := range r.Phases {
		fmt.Fprintf(table, "  %s\t%s\t%s\n", p.Name, Seconds(p.Seconds), p.Message)
	}
	_ = table.Flush()
}

func (r *Report) path(b *bytes.Buffer) {
	p := r.Path()
	if p == nil {
		return
	}
	fmt.Fprintf(b, "\ncritical path: %s\n", Seconds(p.Seconds))
	table := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	for _, s := range p.Parts {
		fmt.Fprintf(table, "  %s\t%s\t%.1f%%\n", s.Part, Seconds(s.Seconds), s.Percent)
	}
	_ = table.Flush()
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
	adopted := 0
	for _, wave := range r.Waves {
		all = append(all, wave.Objects...)
	}
	for _, o := range all {
		if o.Adopted {
			adopted++
		}
	}
	fmt.Fprintf(b, "\nwaves: %s in %s", text.Count(len(all), "object"), text.Count(len(r.Waves), "wave"))
	if adopted > 0 {
		fmt.Fprintf(b, ", %d already applied %s", adopted, r.foundApplied("before a restart"))
	}
	b.WriteString("; the slowest:\n")
	slices.SortStableFunc(all, func(x, y Object) int { return cmp.Compare(y.Seconds, x.Seconds) })
	table := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	for _, o := range all[:min(slowest, len(all))] {
		fmt.Fprintf(table, "  %s\t%s\t%s\t%s\n", Seconds(o.Seconds), o.ID, o.Status, o.Origin)
	}
	_ = table.Flush()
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
	b.WriteString("\nverification: " + v.Summary() + "\n")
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

// Summary returns the counts in one line.
func (v *Verification) Summary() string {
	s := fmt.Sprintf("%d of %d objects match; %d missing, %d changed, %d extra; health: %d healthy, %d unhealthy, %d not provable",
		v.Matched, v.Rendered, v.Missing, v.Changed, v.Extra, v.Healthy, v.Unhealthy, v.NotProvable)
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
		s += ", stable for " + text.Duration(time.Duration(v.StableSeconds*float64(time.Second)))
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
func Seconds(s float64) string {
	d := time.Duration(s * float64(time.Second))
	if d >= time.Minute {
		return text.Duration(d.Round(time.Second))
	}
	return fmt.Sprintf("%.1fs", s)
}

func writeFindings(b *bytes.Buffer, name string, findings []Finding) {
	var details []string
	sharing := map[string][]Finding{}
	for _, f := range findings {
		detail := f.Explained()
		if _, seen := sharing[detail]; !seen {
			details = append(details, detail)
		}
		sharing[detail] = append(sharing[detail], f)
	}
	for _, detail := range details {
		line := "  " + name
		if detail != "" {
			line += ": " + detail
		}
		b.WriteString(line + "\n")
		for _, f := range sharing[detail] {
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
func (r *Report) foundApplied(restart string) string {
	if r.Retried != nil {
		return "by the failed run"
	}
	return restart
}
