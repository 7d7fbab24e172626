package html

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/report"
)

type trendView struct {
	Chart *Chart
	Rows  []trendRow
}

type trendRow struct {
	Run, Operation, Finished, Result, Class, Time, Objective, ObjectiveClass string
}

const maxTrendRows = 200

func trendOf(t *report.Trend) *trendView {
	objective := 0.0 // that of the last run with a recovery time
	for _, p := range t.Runs {
		if p.RecoveryTimeSeconds != nil {
			objective = p.ObjectiveSeconds
		}
	}
	v := &trendView{Chart: ChartOf(t, objective, time.UTC)}
	runs := t.Runs[max(0, len(t.Runs)-maxTrendRows):]
	for i := len(runs) - 1; i >= 0; i-- {
		p := runs[i]
		row := trendRow{Run: p.Run, Operation: string(p.Operation), Finished: stamp(p.FinishedAt), Result: p.How(), Class: "good", Time: p.Took()}
		switch {
		case p.Ending != "":
			row.Class = ""
		case p.Result == v1beta1.ResultFailed:
			row.Class = "bad"
		}
		if p.ObjectiveSeconds > 0 && p.Operation != v1beta1.OperationTeardown {
			row.Objective, row.ObjectiveClass = report.Seconds(p.ObjectiveSeconds)+" missed", "bad"
			if p.ObjectiveMet {
				row.Objective, row.ObjectiveClass = report.Seconds(p.ObjectiveSeconds)+" met", "good"
			}
		}
		v.Rows = append(v.Rows, row)
	}
	return v
}
