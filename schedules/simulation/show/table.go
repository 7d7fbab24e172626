// Package show writes the result of a simulation as a table, and chooses what it lists.
package show

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/prometheus/common/model"

	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/schedules/simulation"
)

// Table writes the transitions as a table, followed by a summary.
func Table(w io.Writer, r *simulation.Result, skipped bool) error {
	tw := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(tw, "TIME\tPLAN\tOPERATION\tREASON")
	for _, t := range r.Transitions {
		operation, reason := string(t.Operation), t.Reason
		if t.Skipped != "" {
			if !skipped {
				continue
			}
			operation, reason = "(no "+strings.ToLower(operation)+")", t.Skipped+"; "+t.Reason
		}
		reason += queue(t)
		fmt.Fprintf(tw, "%s\t%s\t%s\t%s\n", t.Time.Format("Mon 2006-01-02 15:04 MST"), t.Plan, operation, reason)
	}
	if err := tw.Flush(); err != nil {
		return err
	}
	_, err := fmt.Fprint(w, "\n", Summary(r))
	return err
}

func queue(t simulation.Transition) string {
	text := ""
	if t.Wait > 0 {
		text = fmt.Sprintf("; waits %s in the queue", seconds(t.Wait))
	}
	if t.Late > 0 {
		text += fmt.Sprintf("; ready %s too late", seconds(t.Late))
	}
	return text
}

// maxReasons limits how many reasons for skipped times are listed, because each day may have its
// own.
const maxReasons = 8

// skip is an operation and the reason why it is skipped.
type skip struct{ why, operation string }

// dates is the format of dates in the summary.
const dates = "2 Jan 2006"

// Summary returns a summary of a few lines.
func Summary(r *simulation.Result) string {
	var b strings.Builder
	made, plans := 0, map[string]bool{}
	skipped := map[skip]int{}
	for _, t := range r.Transitions {
		plans[t.Plan] = true
		if t.Skipped == "" {
			made++
			continue
		}
		skipped[skip{t.Skipped, strings.ToLower(string(t.Operation))}]++
	}
	fmt.Fprint(&b, words.Count(made, "operation"))
	if len(plans) > 1 {
		fmt.Fprintf(&b, " on %d plans", len(plans))
	}
	fmt.Fprintf(&b, ", %s – %s", r.From.Format(dates), r.Until.Format(dates))
	if r.Peak > 0 && len(plans) > 1 {
		fmt.Fprintf(&b, "; at most %d at a time (%s)", r.Peak, r.PeakAt.In(r.From.Location()).Format(dates+" 15:04 MST"))
	}
	if r.Longest > 0 {
		fmt.Fprintf(&b, "; longest wait in the queue: %s", model.Duration(r.Longest.Round(time.Second)))
	}
	fmt.Fprintln(&b)
	reasons := slices.SortedFunc(maps.Keys(skipped), func(a, b skip) int {
		return cmp.Or(cmp.Compare(a.why, b.why), cmp.Compare(a.operation, b.operation))
	})
	for _, s := range reasons[:min(len(reasons), maxReasons)] {
		fmt.Fprintf(&b, "skipped %s (%s)\n", words.Count(skipped[s], s.operation), s.why)
	}
	if more := len(reasons) - maxReasons; more > 0 {
		fmt.Fprintf(&b, "skipped more for %s; see --skipped\n", words.Count(more, "other reason"))
	}
	if len(r.ZoneData) > 0 {
		fmt.Fprintf(&b, "time zone data %s\n", strings.Join(r.ZoneData, ", "))
	}
	for _, text := range Warnings(r) {
		fmt.Fprintf(&b, "warning: %s\n", text)
	}
	return b.String()
}

// Warnings returns warnings about likely mistakes. Only the table shows them.
func Warnings(r *simulation.Result) []string {
	var all []string
	for _, o := range r.Overlaps {
		all = append(all, fmt.Sprintf("plan %s is in two schedules, %s and %s", o.Plan, o.Between[0], o.Between[1]))
	}
	all = slices.Concat(all, r.Clashes, r.Foreseen)
	for _, name := range r.OneWay {
		all = append(all, fmt.Sprintf("schedule %s deletes clusters and never rebuilds them. Is spec.rebuild missing?", name))
	}
	for _, name := range r.Suspended {
		all = append(all, fmt.Sprintf("schedule %s is suspended: it does nothing until spec.suspend is false", name))
	}
	late, most := 0, 0.0
	for _, t := range r.Transitions {
		if t.Late > 0 && t.Wait > 0 {
			late, most = late+1, max(most, t.Late)
		}
	}
	if late > 0 {
		all = append(all, fmt.Sprintf("%s will be up to %s too late because of the queue. Raise spec.concurrency, or set an earlier readyBy", words.Count(late, "rebuild"), seconds(most)))
	}
	return append(all, r.ZoneWarnings...)
}

// Listed returns the transitions that create a run, and with skipped also the others.
func Listed(r *simulation.Result, skipped bool) []simulation.Transition {
	listed := []simulation.Transition{}
	for _, t := range r.Transitions {
		if skipped || t.Skipped == "" {
			listed = append(listed, t)
		}
	}
	return listed
}

func seconds(s float64) model.Duration {
	return model.Duration(time.Duration(s * float64(time.Second)).Round(time.Second))
}
