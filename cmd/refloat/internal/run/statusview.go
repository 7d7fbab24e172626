package run

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/states"
)

const (
	// maxOutages limits the outages above the table, and maxSharing the plans that a note names. -v shows all.
	maxOutages = 3
	maxSharing = 3
)

// statusView is the text of refloat status: the outages, a table, the notes and the savings.
type statusView struct {
	clusters            []*status.Cluster
	namespaces, verbose bool
	now                 time.Time
}

func (v statusView) name(c *status.Cluster) string {
	if v.namespaces {
		return c.Namespace + "/" + c.Plan
	}
	return c.Plan
}

func (v statusView) limit(short int) int {
	if v.verbose {
		return len(v.clusters)
	}
	return short
}

// outages describes the outages of clusters. A command has a line of its own, so that it can be copied.
func (v statusView) outages(down []*status.Cluster) string {
	var out strings.Builder
	for i, c := range down {
		if i == v.limit(maxOutages) {
			out.WriteString(text.Count(len(down)-i, "more outage") + "; to see all, add -v\n\n")
			break
		}
		o := c.Outage
		fmt.Fprintf(&out, "%s: %s is down since %s (%s)\n", states.Outage, v.name(c), localTime(o.Since, v.now), status.Ago(o.Since, v.now))
		fmt.Fprintf(&out, "  %s:\n  %s\n\n", o.WithRole(), o.Command)
	}
	return out.String()
}

func (v statusView) table() string {
	rows := [][]string{{"PLAN", "STATE", "UNTIL", "RECOVERABLE", "RECOVERY"}}
	answers := map[metav1.ConditionStatus]string{metav1.ConditionTrue: "yes", metav1.ConditionFalse: "no"}
	for _, c := range v.clusters {
		until, took, recoverable := "-", "-", cmp.Or(answers[c.Recoverable], "unknown")
		if c.Next != nil {
			until = localTime(c.Next.At, v.now)
		}
		if c.LastDrill != nil {
			took = status.Took(c.RecoveryTime())
		}
		if e := c.RecoverableUntil; e != nil {
			recoverable = "until " + verdict.Day(e.At.Time)
		}
		rows = append(rows, []string{v.name(c), string(c.State), until, recoverable, took})
	}
	return text.Table(3, rows)
}

func (v statusView) notes() string {
	var all []note
	for _, c := range v.clusters {
		for _, sentence := range v.notesOf(c) {
			all = append(all, note{v.name(c), localTimes(sentence, v.now)})
		}
	}
	return notesText(all, v.limit(maxSharing))
}

// note is a sentence below a table, about the row with a name.
type note struct{ name, sentence string }

// notesText returns each sentence once, after the first names that have it. It cuts none, because they end with the fix.
func notesText(all []note, maxNames int) string {
	var out strings.Builder
	for _, same := range text.Group(all, func(n note) string { return n.sentence }) {
		var names []string
		for _, n := range same {
			names = append(names, n.name)
		}
		out.WriteString(text.Wrap("", text.List(names, maxNames, ", ")+": "+same[0].sentence, 2) + "\n")
	}
	return out.String()
}

func (v statusView) notesOf(c *status.Cluster) []string {
	notes := []string{c.Note(), c.Unarmed}
	if v.verbose {
		notes = append(notes, v.details(c)...)
	}
	return text.Without(notes, "")
}

func (v statusView) details(c *status.Cluster) (details []string) {
	if c.Commit != "" {
		details = append(details, fmt.Sprintf("built from commit %.12s", c.Commit))
	}
	if last := c.LastDrill; last != nil {
		took := recovery.WithLoss(status.Took(c.RecoveryTime()), recovery.LostWrites(last.Data()))
		details = append(details, fmt.Sprintf("run %s (%s) recovered it in %s", last.Name, status.Ago(last.FinishedAt.Time, v.now), took))
	}
	if c.WhyUnknown != "" {
		details = append(details, "unknown whether it can be rebuilt: "+c.WhyUnknown)
	}
	for _, f := range c.Blockers {
		details = append(details, strings.ToLower(string(f.Severity))+": "+recovery.CauseFirst(f.Message))
	}
	if saved := status.SavingsOf(c); saved != nil {
		details = append(details, "saved "+saved.String())
	}
	return details
}

func (v statusView) savings() string {
	total := status.SavingsOf(v.clusters...)
	if total == nil {
		return ""
	}
	return text.Fill(fmt.Sprintf("Saved since %s: %s", total.Since.In(v.now.Location()).Format(time.DateOnly), total))
}

// localTime returns a time in the zone of now, which it names: "today 20:00 CET".
func localTime(t, now time.Time) string {
	return status.When(t, now) + t.In(now.Location()).Format(" MST")
}

// timestamp matches a time with the flag before it, if any. Then the match is not a time, and a command stays valid.
var timestamp = regexp.MustCompile(`(--[a-z-]+[ =])?\d{4}-\d\d-\d\dT[\d:.]+Z`)

// localTimes converts the times in a text from the API server, which are in UTC, so that all output has one zone.
func localTimes(s string, now time.Time) string {
	return timestamp.ReplaceAllStringFunc(s, func(found string) string {
		t, err := time.Parse(time.RFC3339, found)
		if err != nil {
			return found
		}
		return localTime(t, now)
	})
}
