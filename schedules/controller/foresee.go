package controller

import (
	"fmt"
	"time"

	"github.com/prometheus/common/model"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// foresee warns once when a cluster is not expected to be ready in time. It returns when that will
// be the case unless the run starts before.
func (p *planPass) foresee() time.Time {
	seen := &p.seen
	run, requested := seen.Busy, seen.Rebuild
	if run == nil || !run.Ours || run.Started || run.Cancelled || run.Operation != v1beta1.DirectionRebuild ||
		!p.table.ReadyBy() || requested == nil || requested.Run != run.Run || requested.Message != "" {
		return time.Time{}
	}
	by := requested.At.Time
	start := by.Add(-seen.Pace.Expected)
	if !seen.Now.After(start) {
		return start.Add(time.Second)
	}
	over := model.Duration(max(seen.Now.Sub(start).Round(time.Minute), time.Minute))
	requested.Message = fmt.Sprintf("expected to be %s late", over)
	p.warn(v1beta1.ReasonReadyByAtRisk, "run %s has not started and takes about %s. The cluster will be ready about %s after %s",
		run.Run, model.Duration(seen.Pace.Expected.Round(time.Second)), over, by.In(p.table.Zone()).Format("2006-01-02 15:04 MST"))
	return time.Time{}
}
