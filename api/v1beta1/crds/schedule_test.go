package crds

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestScheduleValidation checks schedules against the rules that the API server enforces.
func TestScheduleValidation(t *testing.T) {
	refused := rulesOf(t, "RecoverySchedule")
	zone := func(name string) func(*v1beta1.RecoveryScheduleSpec) {
		return func(s *v1beta1.RecoveryScheduleSpec) { s.TimeZone = name }
	}
	teardown := func(cron string) func(*v1beta1.RecoveryScheduleSpec) {
		return func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown.Cron = v1beta1.CronExpression(cron) }
	}
	deadline := func(d time.Duration) func(*v1beta1.RecoveryScheduleSpec) {
		return func(s *v1beta1.RecoveryScheduleSpec) { s.StartingDeadline = &v1beta1.Duration{Duration: d} }
	}
	for name, test := range map[string]struct {
		change func(*v1beta1.RecoveryScheduleSpec)
		says   string // expected error; empty when the schedule is accepted
	}{
		"as it is":             {func(*v1beta1.RecoveryScheduleSpec) {}, ""},
		"three-part zone":      {zone("America/Argentina/Buenos_Aires"), ""},
		"zone UTC":             {zone("UTC"), ""},
		"unknown zone":         {zone("Europe/Roma"), "Europe/Roma"},
		"zone Local":           {zone("Local"), "IANA"},
		"zone of an offset":    {zone("+02:00"), "timeZone"},
		"zone of a path":       {zone("../../etc/passwd"), "timeZone"},
		"POSIX zone":           {zone("EST5EDT4"), "EST5EDT4"},
		"TZ= in the cron":      {teardown("TZ=Europe/Rome 0 20 * * *"), "timeZone"},
		"CRON_TZ= in the cron": {teardown("CRON_TZ=UTC"), "timeZone"},
		"@every":               {teardown("@every 1h"), "@every"},
		"@daily":               {teardown("@daily"), ""},
		"six fields":           {teardown("0 0 20 * * *"), "five fields"},
		"four fields":          {teardown("0 20 * *"), "five fields"},
		"Sunday as 7":          {teardown("0 20 * * 7"), ""},
		"30 February":          {teardown("0 0 30 2 *"), "never fires"},
		"30 February by name":  {teardown("0 0 30,31 FEB *"), "never fires"},
		"31 of short months":   {teardown("0 0 31 4,6 *"), "never fires"},
		"31 by name":           {teardown("0 0 31 Apr,11 *"), "never fires"},
		"31 April or a Monday": {teardown("0 0 31 4 1"), ""},
		"31 March or April":    {teardown("0 0 31 3,4 *"), ""},
		"no cron":              {teardown(""), "five fields"},
		"29 February":          {teardown("0 0 29 2 *"), ""},
		"long cron":            {teardown(strings.Repeat("0,", 130) + "0 20 * * *"), "256"},
		"minute 60":            {teardown("60 20 * * *"), "invalid field"},
		"hour 24":              {teardown("0 24 * * *"), "invalid field"},
		"weekday 8":            {teardown("0 20 * * 8"), "invalid field"},
		"month of no year":     {teardown("0 20 1 foo *"), "invalid field"},
		"empty part of a list": {teardown("0,,5 20 * * *"), "invalid field"},
		"step of nothing":      {teardown("*/0 20 * * *"), "invalid field"},
		"@reboot":              {teardown("@reboot"), "one of @hourly"},
		"names, lists, steps":  {teardown("*/15,7 8-20/2 1,15 JAN-mar Mon-fri"), ""},
		"a range backwards":    {teardown("0 20 * * 5-1"), "runs backwards"},
		"minutes backwards":    {teardown("1,50-10/5 20 * * *"), "runs backwards"},
		"names backwards":      {teardown("0 20 * Dec-jan *"), "runs backwards"},
		"days backwards":       {teardown("0 20 * * fri-MON"), "runs backwards"},
		"until Sunday":         {teardown("0 20 * * fri-sun,2-2,tue-tue,sun-sat"), ""},
		"a list of times":      {teardown("Mon-Thu 20:00, friday 23:00"), ""},
		"a list of days":       {teardown("Sat-Mon, Wed 7:30, 22:00"), ""},
		"a list with 24:00":    {teardown("Fri 24:00"), "list of times"},
		"a list with a typo":   {teardown("Fry 20:00"), "list of times"},
		"a range of times":     {teardown("Fri 8:00-20:00"), "list of times"},
		"same time":            {teardown("0 8 * * 1-5"), "teardown and rebuild are at the same time"},
		"deadline":             {deadline(90 * time.Minute), ""},
		"deadline of a day":    {deadline(24 * time.Hour), "between 1m and 12h"},
		"no time at all":       {deadline(0), "between 1m and 12h"},
		"ready when deleted": {func(s *v1beta1.RecoveryScheduleSpec) {
			s.Rebuild = &v1beta1.RebuildTimes{ReadyBy: s.Teardown.Cron}
		}, "teardown.cron and rebuild.readyBy are at the same time"},
		"only teardown":     {func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild = nil }, ""},
		"only rebuild":      {func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown = nil }, ""},
		"neither":           {func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown, s.Rebuild = nil, nil }, "set at least one of"},
		"cron and ready by": {func(s *v1beta1.RecoveryScheduleSpec) { s.Rebuild.ReadyBy = "0 9 * * *" }, "cron (when to start) or readyBy"},
		"plan and selector": {func(s *v1beta1.RecoveryScheduleSpec) { s.PlanSelector = &metav1.LabelSelector{} }, "set either planRef or planSelector"},
		"no plan":           {func(s *v1beta1.RecoveryScheduleSpec) { s.PlanRef = nil }, "planSelector"},
		"only drills": {func(s *v1beta1.RecoveryScheduleSpec) {
			s.Teardown, s.Rebuild, s.Drill = nil, nil, &v1beta1.DrillTimes{Cron: "0 3 1 * *"}
		}, ""},
		"drills that never fire": {func(s *v1beta1.RecoveryScheduleSpec) { s.Drill = &v1beta1.DrillTimes{Cron: "0 3 30 2 *"} }, "never fires"},
		"calendar of nothing":    {func(s *v1beta1.RecoveryScheduleSpec) { s.Calendar = &v1beta1.ExceptionCalendar{} }, "exceptConfigMapRef or url"},
		"calendar of a file": {func(s *v1beta1.RecoveryScheduleSpec) {
			s.Calendar = &v1beta1.ExceptionCalendar{URL: "file:///etc/passwd"}
		}, "url"},
		"use of nothing": {func(s *v1beta1.RecoveryScheduleSpec) { s.Teardown.InUse = &v1beta1.InUsePolicy{} }, "at least one of jobs, leases and writesWithin"},
	} {
		spec := v1beta1.RecoveryScheduleSpec{
			PlanRef: &v1beta1.PlanReference{Name: "dev"}, TimeZone: "Europe/Rome",
			Teardown: &v1beta1.TeardownTimes{Cron: "0 20 * * 1-5"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * 1-5"},
		}
		test.change(&spec)
		errs := refused(spec, nil)
		switch {
		case test.says == "" && len(errs) == 0:
		case test.says == "" || len(errs) != 1 || !strings.Contains(errs[0].Error(), test.says):
			t.Errorf("%s: refused for %v, want one sentence that says %q", name, errs, test.says)
		}
	}
}

func TestHoldEndsAfterItBegins(t *testing.T) {
	refused := rulesOf(t, "Hold")
	from := metav1.Date(2026, 12, 1, 7, 0, 0, 0, time.UTC)
	for length, want := range map[time.Duration]int{time.Hour: 0, 0: 1, -time.Hour: 1} {
		spec := v1beta1.HoldSpec{From: &from, Until: new(metav1.NewTime(from.Add(length))), Reason: "audit"}
		if errs := refused(spec, nil); len(errs) != want {
			t.Errorf("a hold of %s is refused for %v", length, errs)
		}
	}
}
