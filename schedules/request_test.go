package schedules

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestStartBy checks that a run may wait in the queue until the opposite operation is due. Without one,
// a run that deletes a cluster waits only until the deadline.
func TestStartBy(t *testing.T) {
	oneWay := func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild = nil }
	up := func(o *Observed) { o.State = Up }
	gaveWay := func(o *Observed) {
		o.Teardown = done(t, "2026-11-30 20:00", "Requested")
		o.Teardown.Run, o.GaveWay = "first", map[string]time.Time{"first": at(t, "2026-11-30 20:30")}
		o.Postponed = &v1beta1.Transition{Operation: "Teardown", Nominal: "2026-11-30T20:00", Until: Micro(at(t, "2026-11-30 23:00"))}
	}
	for name, test := range map[string]struct {
		now  string
		spec func(*v1beta1.RecoveryScheduleSpec)
		seen func(*Observed)
		want string // empty: no limit
	}{
		"a teardown, until the next rebuild": {now: "2026-11-30 20:00", want: "2026-12-01 08:00"},
		"over a weekend":                     {now: "2026-12-04 20:00", want: "2026-12-07 08:00"},
		"a rebuild, until the next teardown": {now: "2026-11-30 08:00", want: "2026-11-30 20:00"},
		"without a rebuild":                  {now: "2026-11-30 20:50", spec: oneWay, want: "2026-11-30 21:00"},
		"without a rebuild, after a hold":    {now: "2026-11-30 23:00", spec: oneWay, seen: gaveWay, want: "2026-12-01 00:00"},
		"after a hold that ended early":      {now: "2026-11-30 22:00", spec: oneWay, seen: gaveWay, want: "2026-11-30 23:00"},
		"recreating a cluster":               {now: "2026-11-30 08:00", spec: recreates, seen: up, want: "2026-11-30 09:00"},
		"creating one":                       {now: "2026-11-30 08:00", spec: recreates, seen: func(o *Observed) { o.State = Down }},
	} {
		spec := office()
		if test.spec != nil {
			test.spec(spec)
		}
		seen := Observed{Now: at(t, test.now), Since: at(t, test.now).Add(-4 * time.Hour)}
		if test.seen != nil {
			test.seen(&seen)
		}
		d := compiled(t, spec, nil).Decide(seen)
		if d.Action != Request || test.want == "" && !d.StartBy.IsZero() || test.want != "" && !d.StartBy.Equal(at(t, test.want)) {
			t.Errorf("%s: %s by %s, want %s", name, d.Action, d.StartBy, test.want)
		}
	}
}

// TestGaveWay checks that a teardown whose run ended because of a hold is made up for once.
func TestGaveWay(t *testing.T) {
	hold := func(o *Observed) { o.Holds = []Hold{{Name: "demo", Until: at(t, "2026-11-30 23:00")}} }
	for name, test := range map[string]struct {
		now     string
		seen    func(*Observed)
		want    Action
		results []string
	}{
		"while it is held":             {now: "2026-11-30 21:40", seen: hold, want: Postpone},
		"a moment after":               {now: "2026-11-30 21:30", want: Postpone},
		"when it is not held any more": {now: "2026-11-30 21:40", want: Request},
		"more than an hour later":      {now: "2026-11-30 22:40", want: Record, results: []string{"Teardown Missed"}},
		"held into the next day":       {now: "2026-11-30 21:40", want: Record, results: []string{"Teardown Skipped"}, seen: func(o *Observed) { o.Holds = []Hold{{Until: at(t, "2026-12-01 09:00")}} }},
		"torn down by a user":          {now: "2026-11-30 21:40", want: Record, results: []string{"Teardown Unchanged"}, seen: func(o *Observed) { o.State = Down }},
		"its second run":               {now: "2026-11-30 21:40", want: Rest, seen: func(o *Observed) { o.Teardown.Run = "second" }},
		"its second run, not recorded": {now: "2026-11-30 21:40", want: Record, results: []string{"Teardown Requested"}, seen: func(o *Observed) {
			o.Busy = &Busy{Run: "second", Ours: true, Operation: "Teardown", Nominal: "2026-11-30T20:00"}
		}},
		"the next rebuild was dealt with": {now: "2026-12-01 08:10", want: Record, results: []string{"Teardown Superseded"}, seen: func(o *Observed) { o.Rebuild = done(t, "2026-12-01 08:00", "Requested") }},
	} {
		t.Run(name, func(t *testing.T) {
			o := Observed{Now: at(t, test.now), Since: at(t, "2026-11-30 12:00"), State: Up, Teardown: done(t, "2026-11-30 20:00", "Requested")}
			o.Teardown.Run, o.GaveWay = "first", map[string]time.Time{"first": at(t, "2026-11-30 21:30")}
			if test.seen != nil {
				test.seen(&o)
			}
			d := compiled(t, office(), nil).Decide(o)
			if d.Action != test.want || d.Action == Request && (d.Attempt != 2 || d.Due.Nominal.String() != "2026-11-30T20:00") {
				t.Errorf("%s %+v, want %s", d.Action, d, test.want)
			}
			sameResults(t, d.Handled, test.results)
		})
	}
}

// TestNoticeAndHolds checks that there is no notice for a teardown that a hold prevents, but one
// before the hold ends.
func TestNoticeAndHolds(t *testing.T) {
	for name, test := range map[string]struct {
		now, notified string
		want          Action
		again         string
	}{
		"before it is due":         {now: "2026-11-30 19:50", want: Rest, again: "2026-11-30 20:00"},
		"while it is held":         {now: "2026-11-30 20:00", want: Postpone, again: "2026-11-30 22:45"},
		"before the hold ends":     {now: "2026-11-30 22:45", want: Notify, again: "2026-11-30 23:00"},
		"before it ends, once":     {now: "2026-11-30 22:50", notified: "2026-11-30T23:00", want: Postpone, again: "2026-11-30 23:00"},
		"notified before the hold": {now: "2026-11-30 22:50", notified: "2026-11-30T20:00", want: Notify, again: "2026-11-30 23:00"},
		"after the hold":           {now: "2026-11-30 23:00", notified: "2026-11-30T23:00", want: Request},
	} {
		spec := office()
		noticed(spec)
		o := Observed{Now: at(t, test.now), Since: at(t, "2026-11-30 12:00"), State: Up, Notified: test.notified}
		o.Holds = []Hold{{Name: "demo", Until: at(t, "2026-11-30 23:00")}}
		d := compiled(t, spec, nil).Decide(o)
		if d.Action != test.want || test.again != "" && !d.Again.Equal(at(t, test.again)) {
			t.Errorf("%s: %s, again at %s; want %s at %s", name, d.Action, d.Again, test.want, test.again)
		}
		if d.Action == Notify && (!strings.Contains(d.Message, "at 23:00 CET") || d.Postponed == nil) {
			t.Errorf("%s: %+v", name, d)
		}
	}
}

// TestUnwanted checks runs whose schedule changed while no controller was running.
func TestUnwanted(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{Name: "dev"}
	schedule := func(change func(*v1beta1.RecoverySchedule)) *v1beta1.RecoverySchedule {
		s := &v1beta1.RecoverySchedule{Name: "night", UID: "night", Spec: *office()}
		change(s)
		return s
	}
	by := &v1beta1.ScheduledTime{Name: "night", UID: "night", Timetable: Digest(office())}
	now := metav1.NewTime(at(t, "2026-11-30 20:00"))
	for name, test := range map[string]struct {
		schedule *v1beta1.RecoverySchedule
		says     string
	}{
		"as it was":        {schedule(func(*v1beta1.RecoverySchedule) {}), ""},
		"fewer at a time":  {schedule(func(s *v1beta1.RecoverySchedule) { s.Spec.Concurrency = new(int32) }), ""},
		"deleted":          {nil, "was deleted"},
		"being deleted":    {schedule(func(s *v1beta1.RecoverySchedule) { s.DeletionTimestamp = &now }), "was deleted"},
		"recreated":        {schedule(func(s *v1beta1.RecoverySchedule) { s.UID = "another" }), "was deleted"},
		"suspended":        {schedule(func(s *v1beta1.RecoverySchedule) { s.Spec.Suspend = true }), "is suspended"},
		"edited":           {schedule(func(s *v1beta1.RecoverySchedule) { s.Spec.Teardown.Cron = "0 22 * * *" }), "another timetable"},
		"for another plan": {schedule(func(s *v1beta1.RecoverySchedule) { s.Spec.PlanRef.Name = "test" }), "no longer selects plan dev"},
		"for other plans": {schedule(func(s *v1beta1.RecoverySchedule) {
			s.Spec.PlanRef, s.Spec.PlanSelector = nil, &metav1.LabelSelector{MatchLabels: map[string]string{"a": "b"}}
		}), "no longer selects plan dev"},
		"for all the plans": {schedule(func(s *v1beta1.RecoverySchedule) { s.Spec.PlanRef, s.Spec.PlanSelector = nil, &metav1.LabelSelector{} }), ""},
	} {
		if got := Unwanted(by, test.schedule, plan); (got == "") != (test.says == "") || !strings.Contains(got, test.says) {
			t.Errorf("%s: %q, want %q", name, got, test.says)
		}
	}
}

// TestExcused checks that there is no alert for a cluster that a hold keeps or whose teardown
// waits.
func TestExcused(t *testing.T) {
	now := at(t, "2026-11-30 21:00")
	over, on := []Hold{{Until: now}}, []Hold{{Until: now.Add(time.Hour)}}
	ours := func(d v1beta1.Direction) *Busy { return &Busy{Ours: true, Operation: d} }
	for i, test := range []struct {
		o    Observed
		want bool
	}{
		{Observed{State: Up}, false},
		{Observed{State: Up, Holds: over}, false},
		{Observed{State: Up, Holds: on}, true},
		{Observed{State: Down, Holds: on}, false},
		{Observed{State: Down, Holds: []Hold{{Until: Forever, Automatic: true}}}, true},
		{Observed{State: Broken, Holds: on}, false},
		{Observed{State: Up, Busy: ours("Teardown")}, true},
		{Observed{State: Down, Busy: ours("Rebuild")}, false},
		{Observed{State: Up, Postponed: &v1beta1.Transition{}}, true},
	} {
		if test.o.Now = now; test.o.Excused() != test.want {
			t.Errorf("%d: %+v", i, test.o)
		}
	}
}
