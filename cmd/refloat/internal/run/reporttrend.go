package run

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/html"
)

// maxTrend limits how many runs a trend shows.
const maxTrend = 100

// reportTrend prints the trend of the recovery times of a plan.
func reportTrend(ctx context.Context, env cli.Env, o *reportOptions, plan string) error {
	trend, err := o.trendOf(ctx, env, plan)
	if err != nil {
		return err
	}
	if o.format == "html" {
		return html.WriteTrend(env.Out, trend)
	}
	return o.format.Print(env.Out, trend)
}

func (o *reportOptions) trendOf(ctx context.Context, env cli.Env, plan string) (*report.Trend, error) {
	if len(o.files) > 0 {
		return trendOfFiles(o.files)
	}
	c, found, err := env.Plan(ctx, plan)
	if err != nil {
		return nil, err
	}
	runs := &v1beta1.RecoveryRunList{}
	if err := c.List(ctx, runs, client.InNamespace(found.Namespace)); err != nil {
		return nil, cli.Explain(err, "list runs")
	}
	trend := report.TrendOf(found.Namespace, plan, report.HistoryOf(runs.Items, plan, time.Now(), maxTrend))
	trend.Health = new(verdict.HealthOf(found, time.Now()))
	return trend, nil
}

// trendOfFiles returns the trend from reports of one plan, in any order.
func trendOfFiles(files []string) (*report.Trend, error) {
	var past []report.Past
	var namespace, plan string
	for i, file := range files {
		r, err := readReport(file)
		if err != nil {
			return nil, err
		}
		if i > 0 && (r.Namespace != namespace || r.Plan != plan) {
			return nil, cli.UsageError("--filename %s is for plan %s/%s, and %s for plan %s/%s. A trend needs reports of one plan",
				file, r.Namespace, r.Plan, files[0], namespace, plan)
		}
		if r.FinishedAt == nil {
			return nil, cli.UsageError("--filename %s: the run %s is not finished", file, r.Run)
		}
		namespace, plan = r.Namespace, r.Plan
		past = append(past, r.Past())
	}
	slices.SortStableFunc(past, func(a, b report.Past) int { return a.FinishedAt.Compare(b.FinishedAt) })
	return report.TrendOf(namespace, plan, past), nil
}
