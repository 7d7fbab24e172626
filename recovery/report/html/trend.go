package html

import (
	"slices"
	"time"

	"github.com/refloat-dev/refloat/recovery/report"
)

type trendView struct {
	Chart *Chart
	// Runs has the newest first.
	Runs []report.Past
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
	v.Runs = slices.Clone(t.Runs[max(0, len(t.Runs)-maxTrendRows):])
	slices.Reverse(v.Runs)
	return v
}
