package controller

import (
	"fmt"
	"time"

	"github.com/prometheus/common/model"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/serverclock"
	"github.com/refloat-dev/refloat/schedules"
)

// agreed reports whether a run is due by the clocks of both this machine and the API server. If
// they differ, it is unknown which one is wrong, and a teardown for the evening might run at noon.
func (p *pass) agreed(seen schedules.Observed, request schedules.Decision, decide func(schedules.Observed) schedules.Decision) bool {
	apart := serverclock.Difference(p.Clock)
	if apart == 0 {
		return true
	}
	seen.Now = seen.Now.Add(apart)
	later := decide(seen)
	if later.Action == schedules.Request && later.Due.Operation == request.Due.Operation && later.Due.Nominal == request.Due.Nominal {
		return true
	}
	p.condition(v1beta1.ConditionReady, false, v1beta1.ReasonClocksDiffer,
		fmt.Sprintf("the clocks of the controller and of the API server differ by %s, "+
			"and the %s of %s is due by only one of them. Correct the wrong clock",
			model.Duration(apart.Round(time.Second)), request.Due.Operation, request.Due.Nominal))
	return false
}
