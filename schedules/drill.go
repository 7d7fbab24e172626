package schedules

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// drillDeadline is how late a drill may start. It is long, because drills are rare and disturb
// nothing.
const drillDeadline = 12 * time.Hour

func (t *Timetable) addDrill(spec *v1beta1.DrillTimes) error {
	if spec == nil {
		return nil
	}
	return t.add(&direction{name: v1beta1.DirectionDrill}, "spec.drill.cron", spec.Cron)
}

// DecideDrill returns what to do about the drills of a plan. Drills run whether the plan's cluster
// is up or not. Until their deadline, they wait for other runs of the plan, and for holds that stop
// all automatic runs.
func (t *Timetable) DecideDrill(o Observed) Decision {
	d := newDecider(t, o)
	if !t.Has(v1beta1.DirectionDrill) {
		return d.Decision
	}
	due, ok := t.LastOf(v1beta1.DirectionDrill, o.Since, o.Now, o.Pace)
	if ok && o.open(due, o.Drill) {
		d.drill(due)
	} else {
		d.recordSkipped(v1beta1.DirectionDrill)
	}
	if d.Action == Rest && len(d.Handled) > 0 {
		d.Action = Record
	}
	if next, ok := t.NextOf(v1beta1.DirectionDrill, o.Now, o.Pace); ok && d.Action != Request {
		d.sooner(next.Start)
	}
	return d.Decision
}

func (d *decider) drill(due Due) {
	o := &d.seen
	switch b := o.Drilling; {
	case b != nil && b.Ours && b.Nominal == due.Nominal.String():
		h := due.result(v1beta1.OutcomeRequested, "")
		h.Run, h.Attempt = b.Run, 1
		d.Handled[due.Operation] = h
	case o.Now.Sub(due.Start) > drillDeadline:
		d.Handled[due.Operation] = due.missed(drillDeadline, "the limit for drills")
	case b != nil || o.Busy != nil || o.HoldAt(due.Operation, o.Now) != nil:
		d.Again = o.Now.Add(busyPause)
		d.sooner(due.Start.Add(drillDeadline + time.Second))
	default:
		d.requestRun(due)
	}
}
