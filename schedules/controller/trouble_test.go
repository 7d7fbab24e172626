package controller_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/cron"
)

func TestOverlap(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.condition(s, "Consistent", metav1.ConditionTrue, "AsExpected", "")
	other := w.schedule("weekends", func(s *v1beta1.RecoveryScheduleSpec) { s.PlanRef, s.PlanSelector = nil, &metav1.LabelSelector{} })
	w.at("12:30", s, other)
	w.condition(s, "Consistent", metav1.ConditionFalse, "Inconsistent", "plan dev is also in schedule weekends")
	w.condition(other, "Consistent", metav1.ConditionFalse, "Inconsistent", "plan dev is also in schedule dev")
	w.edit(other, func() { other.Spec.Suspend = true })
	w.at("12:40", s, other)
	w.condition(s, "Consistent", metav1.ConditionTrue, "AsExpected", "")
	if c := meta.FindStatusCondition(other.Status.Conditions, "Consistent"); c != nil {
		t.Errorf("a suspended schedule says %+v", c)
	}
}

func TestSameMinute(t *testing.T) {
	w := newWorld(t)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild.Cron = "0 8,20 * * 5" })
	friday := w.base.AddDate(0, 0, (12-int(w.base.Weekday()))%7)
	w.condition(s, "Consistent", metav1.ConditionFalse, "Inconsistent", "both due at "+friday.Format(time.DateOnly)+"T20:00")
}

func TestNoRebuild(t *testing.T) {
	w := newWorld(t)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild = nil })
	w.condition(s, "Consistent", metav1.ConditionFalse, "Inconsistent", "never rebuilds them")
}

func TestNoPlan(t *testing.T) {
	w := newWorld(t)
	s := w.schedule("dev", nil)
	w.at("20:00", s)
	w.condition(s, v1beta1.ConditionReady, metav1.ConditionFalse, "PlanNotFound", "no plan")
	w.plan("dev", nil)
	w.at("20:10", s)
	w.condition(s, v1beta1.ConditionReady, metav1.ConditionTrue, "AsExpected", "")
	w.runs(0)
}

// TestInvalid checks that invalid schedules that the API server accepted are reported, and
// reconciled again when they are fixed.
func TestInvalid(t *testing.T) {
	w := newWorld(t)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) {
		s.PlanRef, s.PlanSelector = nil, &metav1.LabelSelector{}
	})
	w.edit(s, func() {
		s.Spec.PlanSelector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "tier", Operator: "Near", Values: []string{"dev"}}}
	})
	w.at("20:00", s)
	w.condition(s, v1beta1.ConditionReady, metav1.ConditionFalse, "Invalid", "spec.planSelector")
	w.runs(0)
	w.edit(s, func() { s.Spec.PlanSelector = &metav1.LabelSelector{} })
	w.at("20:05", s)
	w.runs(1)
}

// TestCalendarInConfigMap checks that clusters stay up when the ConfigMap with the calendar is
// missing.
func TestCalendarInConfigMap(t *testing.T) {
	w := newWorld(t)
	s := w.office(func(s *v1beta1.RecoveryScheduleSpec) {
		s.Calendar = &v1beta1.ExceptionCalendar{
			ExceptConfigMapRef: &v1beta1.ConfigMapKeyReference{Name: "holidays", Key: "it.ics"}, Skips: []v1beta1.Direction{rebuild, teardown},
		}
	})
	w.condition(s, "CalendarRead", metav1.ConditionFalse, "Failed", "ConfigMap holidays")
	w.at("20:00", s)
	w.outcome(s, teardown, "20:00", v1beta1.OutcomeSkipped)
	w.tells("cannot read the calendar")
	w.down["dev"] = true
	w.at("1 8:00", s)
	w.outcome(s, rebuild, "1 8:00", v1beta1.OutcomeRequested)
	w.runs(1)
	w.finish()

	held := &corev1.ConfigMap{Namespace: w.ns, Name: "holidays", Data: map[string]string{"it.ics": holiday(w.time("1 0:00"))}}
	w.must(w.c.Create(t.Context(), held))
	w.at("1 20:00", s)
	w.condition(s, "CalendarRead", metav1.ConditionTrue, "AsExpected", "")
	w.outcome(s, teardown, "1 20:00", v1beta1.OutcomeSkipped)
	w.tells("calendar: Holiday")
	w.at("2 20:00", s)
	w.runs(2)
	w.edit(s, func() { s.Spec.Calendar = nil })
	w.at("2 20:01", s)
	if c := meta.FindStatusCondition(s.Status.Conditions, "CalendarRead"); c != nil {
		t.Errorf("without a calendar: %+v", c)
	}
}

// holiday returns a calendar with one holiday.
func holiday(day time.Time) string {
	return strings.Join([]string{
		"BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Example//EN", "BEGIN:VEVENT", "UID:1", "DTSTAMP:20200101T000000Z",
		"DTSTART;VALUE=DATE:" + day.Format("20060102"), "SUMMARY:Holiday", "END:VEVENT", "END:VCALENDAR", "",
	}, "\r\n")
}

// TestRunWhoseTimeIsOver checks that a queued run is cancelled when the opposite operation is due.
func TestRunWhoseTimeIsOver(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.at("20:00", s)
	w.at("1 8:00", s)
	run := w.runs(1)[0]
	if run.Spec.Cancel == nil || !strings.Contains(run.Spec.Cancel.Reason, "too late: the Rebuild of") {
		t.Fatalf("run %+v", run.Spec)
	}
	w.finish()
	w.at("1 8:01", s)
	w.outcome(s, rebuild, "1 8:00", v1beta1.OutcomeUnchanged)
	w.runs(1)
}

// TestQueuedBehindARun checks that a run that waits for a manual run is cancelled when its time has
// passed.
func TestQueuedBehindARun(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.at("20:00", s)
	queued := w.runs(1)[0]
	hand := &v1beta1.RecoveryRun{
		Namespace: w.ns, Name: "by-hand",
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: v1beta1.OperationRebuild},
	}
	w.must(w.c.Create(t.Context(), hand))
	now := metav1.NewMicroTime(w.clock.Now())
	hand.Status.StartedAt = &now
	w.must(w.c.Status().Update(t.Context(), hand))
	w.at("1 8:00", s)
	for _, run := range w.runs(2) {
		if c := run.Spec.Cancel; run.Name == queued.Name && (c == nil || !strings.Contains(c.Reason, "too late: the Rebuild of")) {
			t.Errorf("the teardown still waits: %+v", c)
		} else if run.Name == hand.Name && c != nil {
			t.Error("a manual run was cancelled")
		}
	}
}

// TestBehindARun checks a schedule that is due while a manual run is active.
func TestBehindARun(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	run := &v1beta1.RecoveryRun{
		Namespace: w.ns, Name: "by-hand",
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: v1beta1.OperationRebuild},
	}
	w.must(w.c.Create(t.Context(), run))
	w.at("20:00", s)
	w.postponed(s, "20:30", "run by-hand is active")
	for _, called := range []string{"20:30", "21:00", "21:30"} {
		w.at(called, s)
	}
	w.postponed(s, "22:00", "run by-hand is active")
	w.finish()
	w.at("21:41", s)
	w.outcome(s, teardown, "20:00", v1beta1.OutcomeRequested)
	w.runs(2)
}

// TestKilledBeforeRecording stops the controller after it created a run and before it wrote the
// record. The next controller must not create a second run.
func TestKilledBeforeRecording(t *testing.T) {
	for name, meanwhile := range map[string]func(*world){
		"the run waits":   func(*world) {},
		"the run is over": func(w *world) { w.finish() },
		"the run failed":  func(w *world) { w.finish(); w.down["dev"] = false },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			s := w.office(nil)
			w.fail = func() error { return errors.New("killed") }
			w.clock.SetTime(w.time("20:00"))
			if err := w.reconcilePlans(); err == nil {
				t.Fatal("nothing failed")
			}
			w.tells("")
			w.runs(1)
			w.fail = nil
			w.restart()
			meanwhile(w)
			w.at("20:01", s)
			w.at("20:20", s)
			w.runs(1)
			if h := w.remembered(s).Teardown; h == nil || h.Nominal != w.time("20:00").Format("2006-01-02T15:04") {
				t.Errorf("recorded %+v", h)
			}
		})
	}
}

// TestOffForAWeekend checks that a controller that was down creates at most one run, for the latest
// time, and none when it is too late.
func TestOffForAWeekend(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.restart()
	w.at("3 7:00", s) // the last due time is a teardown, eleven hours ago
	w.outcome(s, teardown, "2 20:00", v1beta1.OutcomeMissed)
	w.tells("Warning TimeMissed")
	w.runs(0)
	w.down["dev"] = true
	w.restart()
	w.at("5 13:00", s)
	w.outcome(s, rebuild, "5 8:00", v1beta1.OutcomeRequested)
	w.outcome(s, teardown, "4 20:00", v1beta1.OutcomeSuperseded)
	w.tells("Normal TimeSkipped: Teardown of ")
	w.runs(1)
}

func TestClockSetBack(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.at("20:00", s)
	w.finish()
	w.down["dev"] = false // the cluster was rebuilt manually
	w.at("19:00", s)
	w.at("20:00", s)
	w.at("20:30", s)
	w.runs(1)
	w.at("1 20:00", s)
	w.runs(2)
}

// TestClockThatWasAhead checks that schedules work again after a wrong clock is corrected, although
// times in the future were recorded.
func TestClockThatWasAhead(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	now := w.clock.Now()
	w.clock.SetTime(now.AddDate(1, 0, 0))
	s.Spec.Teardown.Cron = "0 21 * * *"
	w.must(w.c.Update(t.Context(), s)) // times count from now on
	w.must(w.reconcile(s))
	w.clock.SetTime(now)
	w.must(w.reconcile(s))
	w.at("21:00", s)
	w.outcome(s, teardown, "21:00", v1beta1.OutcomeRequested)
	w.runs(1)
}

func TestForget(t *testing.T) {
	w := newWorld(t)
	s := w.office(nil)
	w.must(w.c.Delete(t.Context(), s))
	w.clock.SetTime(w.time("20:00"))
	if err := client.IgnoreNotFound(w.reconcile(s)); err != nil {
		t.Fatal(err)
	}
	if woken := w.wokenPlans(); woken != "dev" {
		t.Errorf("triggered the plans %q", woken)
	}
	w.must(w.reconcilePlans())
	w.runs(0)
	if again, left := w.again["dev"], w.record().Status.Schedules; !again.IsZero() || len(left) > 0 {
		t.Errorf("to be called up at %s, and the record has %+v", again, left)
	}
}

// TestLongName checks that a long name fits into the record.
func TestLongName(t *testing.T) {
	w := newWorld(t)
	name := strings.Repeat("a", 253)
	plan := w.plan("dev", nil)
	plan.Name, plan.ResourceVersion, plan.UID = name, "", ""
	w.must(w.c.Create(t.Context(), plan))
	s := w.schedule("long", func(s *v1beta1.RecoveryScheduleSpec) { s.PlanRef.Name = name })
	w.at("12:00", s)
	w.at("20:00", s)
	w.runs(1)
}

// TestOnePlanFails checks that an error for one plan does not affect the others.
func TestOnePlanFails(t *testing.T) {
	w := newWorld(t)
	for i := range 3 {
		w.plan(fmt.Sprintf("dev-%d", i), nil)
	}
	s := w.schedule("all", func(s *v1beta1.RecoveryScheduleSpec) { s.PlanRef, s.PlanSelector = nil, &metav1.LabelSelector{} })
	w.at("12:00", s)
	// A run of another origin already has the name.
	name := schedules.RunName(s.UID, "dev-0", schedules.Due{Operation: teardown, Nominal: cron.NominalOf(w.time("20:00"))}, 1)
	w.must(w.c.Create(t.Context(), &v1beta1.RecoveryRun{
		Namespace: w.ns, Name: name,
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "another"}, Operation: v1beta1.OperationDrill},
	}))
	hold := &v1beta1.Hold{Namespace: w.ns, Name: "release"}
	hold.Spec = v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "dev-1"}, Until: new(metav1.NewTime(w.time("1 9:00"))), Reason: "release night"}
	w.must(w.c.Create(t.Context(), hold))
	w.clock.SetTime(w.time("20:00"))
	if err := w.reconcile(s); err == nil || !strings.Contains(err.Error(), "this schedule did not create it") {
		t.Errorf("%v", err)
	}
	w.runs(2)
	w.tells("dev-1 Normal TimeSkipped")
}
