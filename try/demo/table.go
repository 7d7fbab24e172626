package demo

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// WriteTable prints one row for each result.
func WriteTable(w io.Writer, results []Result) error {
	table := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	fmt.Fprintln(table, "STEP\tTIME\tRESULT")
	for _, r := range results {
		fmt.Fprintf(table, "%s\t%s\t%s\n", r.Step, text.Seconds(r.Took), r.summary())
	}
	return table.Flush()
}

func (r Result) summary() string {
	s := r.Run.Status
	if s.Failure != nil {
		return fmt.Sprintf("failed in %s: %s", s.Failure.Phase, s.Failure.Reason)
	}
	var parts []string
	if verified := meta.FindStatusCondition(s.Conditions, v1beta1.ConditionVerified); verified != nil {
		parts = append(parts, verified.Message)
	}
	if r.Remark != "" {
		parts = append(parts, r.Remark)
	}
	return strings.Join(parts, "; ")
}

// morningRemark says whether a rebuild was verified in time, and from which commit.
func morningRemark(run *v1beta1.RecoveryRun, readyBy time.Time) string {
	if run.Status.RecoveredAt == nil {
		return ""
	}
	remark := "ready "
	if p := run.Status.Pinned; p != nil && p.Point != "" {
		remark = "from the last recovery point; ready "
	}
	early := readyBy.Sub(run.Status.RecoveredAt.Time)
	if early < 0 {
		return remark + text.Seconds(-early) + " late"
	}
	return remark + text.Seconds(early) + " early"
}

func objectiveRemark(run *v1beta1.RecoveryRun) string {
	if meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionObjectiveMet) {
		return "objective of " + text.Duration(objective) + " met"
	}
	return "objective of " + text.Duration(objective) + " missed"
}
