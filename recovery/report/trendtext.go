package report

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"text/tabwriter"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// WriteText writes the runs as a table, the newest first, and how the recovery time changed.
func (t *Trend) WriteText(w io.Writer) error {
	var b bytes.Buffer
	t.writeText(&b)
	_, err := w.Write(Printable(b.Bytes()))
	return err
}

func (t *Trend) writeText(w *bytes.Buffer) {
	if len(t.Runs) == 0 {
		fmt.Fprintf(w, "no run of plan %s has finished yet\n", t.Plan)
		return
	}
	table := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	fmt.Fprintln(table, "RUN\tOPERATION\tFINISHED\tRESULT\tRECOVERY TIME\tOBJECTIVE")
	for _, p := range slices.Backward(t.Runs) {
		took, objective := cmp.Or(p.Took(), "<none>"), "<none>"
		if p.ObjectiveSeconds > 0 && p.Operation != v1beta1.OperationTeardown {
			result := " missed"
			if p.ObjectiveMet {
				result = " met"
			}
			objective = Seconds(p.ObjectiveSeconds) + result
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\t%s\n", p.Run, p.Operation, text.Timestamp(p.FinishedAt), p.How(), took, objective)
	}
	_ = table.Flush() // a bytes.Buffer never fails
	if t.Measured == 0 {
		return
	}
	fmt.Fprintf(w, "\n%d measured: p50 %s, p90 %s\n", t.Measured, Seconds(*t.P50Seconds), Seconds(*t.P90Seconds))
	if c := t.Change; c != nil {
		line := fmt.Sprintf("%s took %+.1fs (%+.0f%%) against %s", c.Run, c.Seconds, c.Percent, c.Against)
		if c.Phase != "" {
			line += fmt.Sprintf(", most of it in %s: %+.1fs", c.Phase, c.PhaseSeconds)
		}
		fmt.Fprintln(w, line)
	}
}
