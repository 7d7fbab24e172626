package report

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/deadline"
	"github.com/refloat-dev/refloat/internal/text"
)

// Combined is the report of runs for several plans.
type Combined struct {
	// Result is Succeeded if all runs succeeded.
	Result v1beta1.Result `json:"result"`
	// RecoveryTimeSeconds is from the start of the first run until the last cluster was recovered; absent unless all were.
	RecoveryTimeSeconds *float64  `json:"recoveryTimeSeconds,omitempty"`
	Reports             []*Report `json:"reports"`
}

// Combine combines the reports of finished runs.
func Combine(reports []*Report) *Combined {
	g, recovered := &Combined{Result: v1beta1.ResultSucceeded, Reports: reports}, 0
	var first, last time.Time
	for _, r := range reports {
		if r.Result != v1beta1.ResultSucceeded {
			g.Result = v1beta1.ResultFailed
		}
		if r.StartedAt == nil || r.RecoveryTimeSeconds == nil {
			continue
		}
		recovered++
		first = deadline.Earlier(first, r.Began())
		if r.Recovered().After(last) {
			last = r.Recovered()
		}
	}
	if recovered > 0 && recovered == len(reports) {
		g.RecoveryTimeSeconds = new(last.Sub(first).Seconds())
	}
	return g
}

// WriteText writes a line for each run, the failures, and the result of all.
func (g *Combined) WriteText(w io.Writer) error {
	var b bytes.Buffer
	var failures []string
	rows := [][]string{{"PLAN", "RUN", "RESULT", "RECOVERY TIME", "COMMIT"}}
	for _, r := range g.Reports {
		plan := cmp.Or(r.Rehearsed, r.Plan)
		commit := fmt.Sprintf("%.12s", cmp.Or(r.Commit, "-"))
		rows = append(rows, []string{plan, r.Run, resultOf(r).Value, cmp.Or(r.recoveryTimeRow().Text(), "-"), commit})
		if r.Failure != nil {
			failures = append(failures, fmt.Sprintf("%s: %s\n", plan, text.Line(r.Failure.Message, 1000)))
		}
	}
	b.WriteString(text.Table(3, rows))
	fmt.Fprintf(&b, "\n%s%d of %s succeeded", strings.Join(failures, ""), len(g.Reports)-len(failures), text.Count(len(g.Reports), "run"))
	if g.RecoveryTimeSeconds != nil {
		fmt.Fprintf(&b, "; the recovery time of all clusters together was %s", Seconds(*g.RecoveryTimeSeconds))
	}
	_, err := w.Write(append(Printable(b.Bytes()), '\n'))
	return err
}
