package run

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/html"
)

// reportedOperations are the values of --operation.
var reportedOperations = []string{"drill", "rebuild", "teardown", "failover", "failback"}

// periodReports collects the output of report --since.
type periodReports struct {
	// Reports are as they were stored, also with fields that this version does not know.
	Reports []json.RawMessage `json:"reports"`
	// Problems name the reports that are missing or damaged.
	Problems []string `json:"problems"`

	options *reportOptions
	query   point.ReportQuery
	period  report.Period
}

// reportSince prints the reports since a date: those of the store if it is known, and otherwise those of the
// management cluster.
func reportSince(ctx context.Context, env cli.Env, o *reportOptions, plan string) error {
	q, err := o.query(env, plan)
	if err != nil {
		return err
	}
	library, err := o.store.Of(env)
	if err != nil {
		return err
	}
	found := &periodReports{Reports: []json.RawMessage{}, Problems: []string{}, options: o, query: q}
	selection := fmt.Sprintf("%ss of %s since %s", cmp.Or(o.operation, "run"), plansOf(q), o.since)
	found.period.Title = "Report on the " + selection
	if library != nil {
		err = found.fromStore(ctx, library)
	} else {
		err = found.fromCluster(ctx, env)
	}
	if err != nil {
		return cli.OrUnknown(err)
	}
	env.SayEach("%s", found.Problems)
	if err := found.write(env); err != nil {
		return cli.OrUnknown(err)
	}
	switch {
	case len(found.Problems) > 0:
		return fmt.Errorf("the evidence is incomplete: %s missing or damaged", text.Count(len(found.Problems), "report"))
	case found.period.Len() == 0:
		return cli.OrUnknown(fmt.Errorf("found no reports of %s", selection))
	}
	env.Prose(found.period.Evidence)
	return nil
}

func plansOf(q point.ReportQuery) string {
	switch {
	case q.Plan.Name != "":
		return "plan " + q.Plan.String()
	case q.Plan.Namespace != "":
		return "all plans in namespace " + q.Plan.Namespace
	}
	return "all plans"
}

func (o *reportOptions) query(env cli.Env, plan string) (q point.ReportQuery, err error) {
	if o.operation = strings.ToLower(o.operation); o.operation != "" && !slices.Contains(reportedOperations, o.operation) {
		return q, cli.UsageError("unknown --operation %q. Use: %s", o.operation, strings.Join(reportedOperations, ", "))
	}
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

// fromStore checks the reports of all operations, because they link to each other.
func (p *periodReports) fromStore(ctx context.Context, library *point.Library) error {
	checked := 0
	problems, err := library.Reports(ctx, p.query, func(stored point.Report) error {
		checked++
		return p.add(stored.Content)
	})
	for _, problem := range problems {
		p.Problems = append(p.Problems, problem.Error())
	}
	p.period.Problems = p.Problems
	p.period.Evidence = fmt.Sprintf("Checked %s: each has a valid signature of the store, and no link is broken. "+
		"This cannot show whether a report was removed before its plan's next run, or whether a run could not store its report.",
		text.Count(checked, "report"))
	return err
}

func (p *periodReports) fromCluster(ctx context.Context, env cli.Env) error {
	p.period.Evidence = "These are only the runs that the management cluster still has, and no signature was checked. " +
		"For all runs, add --store and --store-key."
	c, _, err := env.Connect()
	if err != nil {
		return fmt.Errorf("%w. To read the store instead, add --store and --store-key", err)
	}
	runs := &v1beta1.RecoveryRunList{}
	if err := c.List(ctx, runs, client.InNamespace(p.query.Plan.Namespace)); err != nil {
		return cli.Explain(err, "list runs")
	}
	for _, run := range runs.Items {
		ofPlan := p.query.Plan.Name == "" || p.query.Plan.Name == run.Spec.PlanRef.Name
		inPeriod := run.Status.FinishedAt != nil && !run.Status.FinishedAt.Time.Before(p.query.Since)
		if !ofPlan || !inPeriod || !p.selects(run.Spec.Operation) {
			continue
		}
		r, err := LoadReport(ctx, c, &run)
		if err != nil {
			return err
		}
		content, err := r.JSON()
		if err != nil {
			return err
		}
		if err := p.add(content); err != nil {
			return err
		}
	}
	return nil
}

func (p *periodReports) selects(operation v1beta1.Operation) bool {
	return p.options.operation == "" || strings.EqualFold(p.options.operation, string(operation))
}

func (p *periodReports) add(content json.RawMessage) error {
	r, err := report.FromJSON(content)
	if err != nil || !p.selects(r.Operation) {
		return err
	}
	if format := p.options.format; format == "json" || format == "yaml" { // a table of a whole fleet must not keep them in memory
		p.Reports = append(p.Reports, content)
	}
	p.period.Add(r)
	return nil
}

func (p *periodReports) write(env cli.Env) error {
	switch format := p.options.format; {
	case format == "html":
		return html.WritePeriod(env.Out, &p.period)
	case format.Structured():
		return format.Write(env.Out, p)
	case p.period.Len() == 0:
		return nil
	}
	return p.period.WriteText(env.Out)
}
