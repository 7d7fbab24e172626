package run

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/report"
)

// storedReports is the output of report --since.
type storedReports struct {
	// Reports are as they were stored, also with fields that this version does not know.
	Reports []json.RawMessage `json:"reports"`
	// Problems name the reports that are missing or damaged.
	Problems []string `json:"problems"`

	rows [][]string
}

// reportSince prints the reports that the store has since a date. It needs no management cluster.
func reportSince(ctx context.Context, env cli.Env, o *reportOptions, plan string) error {
	q, err := o.query(env, plan)
	if err != nil {
		return err
	}
	library, err := o.store.Open(env)
	if err != nil {
		return err
	}
	found := &storedReports{Reports: []json.RawMessage{}, Problems: []string{}}
	problems, err := library.Reports(ctx, q, func(r point.Report) error {
		if o.format != "" { // a table of a whole fleet must not keep them in memory
			found.Reports = append(found.Reports, r.Content)
		}
		return found.addRow(r)
	})
	if err != nil {
		return cli.OrUnknown(err)
	}
	for _, problem := range problems {
		found.Problems = append(found.Problems, problem.Error())
		env.Say("%v", problem)
	}
	if err := found.write(env, o.format); err != nil {
		return cli.OrUnknown(err)
	}
	switch {
	case len(problems) > 0:
		return fmt.Errorf("the evidence is incomplete: %s missing or damaged", text.Count(len(problems), "report"))
	case len(found.rows) == 0:
		return cli.OrUnknown(fmt.Errorf("the store has no reports of %s since %s",
			cmp.Or(plan, "any plan")+inNamespace(q.Plan.Namespace), o.since))
	}
	env.Say("Checked %s: each signature is valid, and no link is broken. "+
		"This cannot show whether a report was removed before its plan's next run, or whether a run could not store its report.",
		text.Count(len(found.rows), "report"))
	return nil
}

func inNamespace(namespace string) string {
	if namespace == "" {
		return ""
	}
	return " in namespace " + namespace
}

func (o *reportOptions) query(env cli.Env, plan string) (q point.ReportQuery, err error) {
	if q.Since, err = time.Parse(time.DateOnly, o.since); err != nil {
		if q.Since, err = time.Parse(time.RFC3339, o.since); err != nil {
			return q, cli.UsageError("--since %q must be a date or a time with a zone, such as 2026-03-01 or 2026-03-01T18:00:00Z", o.since)
		}
	}
	if o.all {
		return q, nil
	}
	q.Plan.Name = plan
	if q.Plan.Namespace, _, err = env.Loader().Namespace(); err != nil {
		return q, cli.UsageError("no kubeconfig names a namespace. Add --namespace or --all-namespaces")
	}
	return q, nil
}

func (s *storedReports) addRow(stored point.Report) error {
	r, err := report.FromJSON(stored.Content)
	if err != nil {
		return err
	}
	took := "-"
	if r.RecoveryTimeSeconds != nil {
		recoveryTime := time.Duration(*r.RecoveryTimeSeconds * float64(time.Second)).Round(time.Second)
		took = recovery.WithLoss(text.Duration(recoveryTime), recovery.LostWrites(r.Data.Status()))
	}
	result := cmp.Or(string(r.Outcome), string(r.Result))
	s.rows = append(s.rows, []string{
		text.Timestamp(stored.FinishedAt), stored.Plan.String(), r.Run, string(r.Operation), result,
		took, fmt.Sprintf("%.12s", cmp.Or(r.Commit, "-")), text.Line(cmp.Or(r.RequestedBy, "-"), 253),
	})
	return nil
}

func (s *storedReports) write(env cli.Env, format cli.Format) error {
	if format != "" {
		return format.Write(env.Out, s)
	}
	if len(s.rows) == 0 {
		return nil
	}
	slices.SortStableFunc(s.rows, func(a, b []string) int { return cmp.Compare(a[0], b[0]) })
	header := []string{"FINISHED", "PLAN", "RUN", "OPERATION", "RESULT", "RECOVERY TIME", "COMMIT", "REQUESTED BY"}
	return cli.WriteTable(env.Out, append([][]string{header}, s.rows...))
}
