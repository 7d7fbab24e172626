package schedules

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// monthly returns a schedule with office hours and a monthly drill.
func monthly() *v1beta1.RecoveryScheduleSpec {
	spec := office()
	spec.Drill = &v1beta1.DrillTimes{Cron: "0 3 1 * *"}
	return spec
}

func TestDecideDrill(t *testing.T) {
	first := "2026-12-01 03:00"
	for name, test := range map[string]struct {
		now     string
		spec    func(*v1beta1.RecoveryScheduleSpec)
		seen    func(*Observed)
		want    Action
		outcome v1beta1.TransitionOutcome
		again   string
	}{
		"before its time":                   {now: "2026-12-01 02:59", want: Rest, again: first},
		"at its time":                       {now: first, want: Request},
		"once":                              {now: "2026-12-01 03:01", want: Rest, seen: func(o *Observed) { o.Drill = done(t, first, "Requested") }, again: "2027-01-01 03:00"},
		"late, within":                      {now: "2026-12-01 14:59", want: Request},
		"late, beyond":                      {now: "2026-12-01 15:01", want: Record, outcome: v1beta1.OutcomeMissed, again: "2027-01-01 03:00"},
		"with a deadline for deletions":     {now: "2026-12-01 04:01", spec: startingDeadline(time.Minute), want: Request},
		"before the plan":                   {now: "2026-12-01 03:30", seen: func(o *Observed) { o.Since = at(t, "2026-12-01 03:10") }, want: Rest},
		"with a hold":                       {now: first, seen: func(o *Observed) { o.Holds = []Hold{{Name: "h", Until: at(t, "2026-12-02 00:00")}} }, want: Request},
		"with a hold of all automatic runs": {now: first, seen: func(o *Observed) { o.Holds = []Hold{{Name: "h", Until: Forever, Automatic: true}} }, want: Rest, again: "2026-12-01 03:30"},
		"with a cluster down":               {now: first, seen: func(o *Observed) { o.State = Down }, want: Request},
		"after a rebuild":                   {now: first, seen: func(o *Observed) { o.Busy = &Busy{Run: "r"} }, want: Rest, again: "2026-12-01 03:30"},
		"after another drill":               {now: first, seen: func(o *Observed) { o.Drilling = &Busy{Run: "r"} }, want: Rest, again: "2026-12-01 03:30"},
		"not recorded yet": {now: first, seen: func(o *Observed) {
			o.Drilling = &Busy{Run: "r", Ours: true, Operation: "Drill", Nominal: "2026-12-01T03:00"}
		}, want: Record, outcome: v1beta1.OutcomeRequested},
		"none": {now: first, spec: func(s *v1beta1.RecoveryScheduleSpec) { s.Drill = nil }, want: Rest},
	} {
		t.Run(name, func(t *testing.T) {
			spec := monthly()
			if test.spec != nil {
				test.spec(spec)
			}
			o := Observed{Now: at(t, test.now), Since: at(t, "2026-11-30 12:00"), State: Up}
			if test.seen != nil {
				test.seen(&o)
			}
			d := compiled(t, spec, nil).DecideDrill(o)
			if d.Action != test.want || d.Handled[v1beta1.DirectionDrill].Outcome != test.outcome {
				t.Errorf("%s, dealt %+v; want %s, %q", d.Action, d.Handled, test.want, test.outcome)
			}
			if test.again != "" && !d.Again.Equal(at(t, test.again)) {
				t.Errorf("again at %s, want %s", d.Again, test.again)
			}
			if d.Action == Request && (d.Due.Operation != v1beta1.DirectionDrill || d.Due.Nominal.String() != "2026-12-01T03:00") {
				t.Errorf("due %+v", d.Due)
			}
		})
	}
}

// TestDrillsLeaveTheTimetableAlone checks that teardowns and rebuilds are the same with and without
// drills.
func TestDrillsLeaveTheTimetableAlone(t *testing.T) {
	with, without := compiled(t, monthly(), nil), compiled(t, office(), nil)
	for now := at(t, "2026-11-30 12:00"); now.Before(at(t, "2026-12-03 00:00")); now = now.Add(30 * time.Minute) {
		o := Observed{Now: now, Since: at(t, "2026-11-30 09:00"), State: Up}
		a, b := with.Decide(o), without.Decide(o)
		if a.Action != b.Action || a.Due.Nominal != b.Due.Nominal || a.Due.Operation != b.Due.Operation || !a.Again.Equal(b.Again) {
			t.Errorf("at %s: %s %v with drills, %s %v without", now, a.Action, a.Due, b.Action, b.Due)
		}
	}
	if Digest(monthly()) == Digest(office()) {
		t.Error("drills do not change the digest")
	}
}

func TestOnlyDrillsOverlapWithNothing(t *testing.T) {
	drills := v1beta1.RecoverySchedule{Name: "drills", Spec: *monthly()}
	drills.Spec.Teardown, drills.Spec.Rebuild = nil, nil
	hours := v1beta1.RecoverySchedule{Name: "hours", Spec: *office()}
	plans := []*v1beta1.RecoveryPlan{{Name: "dev"}}
	for _, s := range []*v1beta1.RecoverySchedule{&drills, &hours} {
		if plan, other := Overlap(s, []v1beta1.RecoverySchedule{drills, hours}, plans); plan != "" {
			t.Errorf("%s overlaps with %s", s.Name, other)
		}
	}
}
