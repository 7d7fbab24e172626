package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules/simulation"
)

// TestSimulateExitCodes checks that every error in a schedule is a usage error of one line.
func TestSimulateExitCodes(t *testing.T) {
	good := "apiVersion: refloat.dev/v1beta1\nkind: RecoverySchedule\nmetadata: {name: a}\nspec: {planRef: {name: dev}, teardown: {cron: \"0 20 * * *\"}, rebuild: {cron: \"0 8 * * *\"}}\n"
	file := filepath.Join(t.TempDir(), "broken.ics")
	if err := os.WriteFile(file, []byte("\x00\x01"), 0o600); err != nil {
		t.Fatal(err)
	}
	cron := func(text string) string { return strings.Replace(good, "0 20 * * *", text, 1) }
	for name, test := range map[string]struct {
		input string
		args  []string
		code  int
	}{
		"good":               {good, nil, exitDone},
		"Sunday as 7":        {cron("0 20 * * 7"), nil, exitDone},
		"29 February":        {cron("0 20 29 2 *"), nil, exitDone},
		"unknown zone":       {good + "  \n---\n" + strings.Replace(good, "spec: {", "spec: {timeZone: Europe/Roma, ", 1), nil, exitUsage},
		"zone in cron":       {cron("TZ=UTC 0 20 * * *"), nil, exitUsage},
		"six fields":         {cron("0 0 20 * * *"), nil, exitUsage},
		"@every":             {cron("@every 1h"), nil, exitUsage},
		"30 February":        {cron("0 20 30 2 *"), nil, exitUsage},
		"no YAML":            {"{", nil, exitUsage},
		"less than nothing":  {strings.Replace(good, "spec: {", "spec: {concurrency: -1, ", 1), nil, exitUsage},
		"nothing":            {"", nil, exitUsage},
		"no such file":       {"", []string{"-f", "/no/such/file"}, exitUsage},
		"bad calendar":       {strings.Replace(good, "spec: {", "spec: {calendar: {url: \"https://example.com\"}, ", 1), []string{"--calendar", file}, exitUsage},
		"no days":            {good, []string{"--days", "0"}, exitUsage},
		"words for days":     {good, []string{"--days", "many"}, exitUsage},
		"bad day":            {good, []string{"--from", "yesterday"}, exitUsage},
		"unknown output":     {good, []string{"-o", "pdf"}, exitUsage},
		"unknown flag":       {good, []string{"--until", "2027"}, exitUsage},
		"a name and a file":  {good, []string{"a"}, exitUsage},
		"more than one name": {good, []string{"a", "b"}, exitUsage},
	} {
		var out, errs strings.Builder
		args := append([]string{"schedule", "simulate", "-f", "-"}, test.args...)
		code := execute(t.Context(), args, terminal{In: strings.NewReader(test.input), Out: &out, Err: &errs})
		message := strings.TrimSuffix(errs.String(), "See 'refloat schedule simulate --help'.\n")
		if code != test.code || (code == exitDone) != (message == "") || strings.Count(message, "\n") > 1 || (code == exitDone) == (out.String() == "") {
			t.Errorf("%s: exit code %d, want %d, and said %q", name, code, test.code, message)
		}
	}
}

// TestSimulateLiveSchedule simulates a schedule of the management cluster with its plans and holds, from now on.
func TestSimulateLiveSchedule(t *testing.T) {
	schedule := &v1beta1.RecoverySchedule{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "office"}}
	schedule.Spec = v1beta1.RecoveryScheduleSpec{
		PlanSelector: &metav1.LabelSelector{},
		Teardown:     &v1beta1.TeardownTimes{Cron: "0 11 * * *"}, Rebuild: &v1beta1.RebuildTimes{Cron: "0 8 * * *"},
	}
	plan := &v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "dev"}}
	hold := &v1beta1.Hold{ObjectMeta: metav1.ObjectMeta{Namespace: "fleet", Name: "stop"}, Spec: v1beta1.HoldSpec{Reason: "audit"}}
	foreign := hold.DeepCopy()
	foreign.Spec.PlanRef = &v1beta1.PlanReference{Name: "qa"}
	waits := &v1beta1.ClusterRecord{ObjectMeta: plan.ObjectMeta}
	waits.Status.Schedules = []v1beta1.ScheduleRecord{{Name: "office", Transitions: []v1beta1.Transition{{
		Operation: v1beta1.DirectionTeardown, Nominal: noon.Format(time.DateOnly) + "T11:00", Outcome: v1beta1.OutcomePostponed,
		Until: metav1.NewMicroTime(noon.Add(time.Hour)), Message: "in use: Job ci/build",
	}}}}
	for says, objects := range map[string][]client.Object{
		"2 operations, ":                       {schedule, plan, foreign},
		"dev   (no teardown)  hold fleet/stop": {schedule, plan, hold},
		"delayed (in use: Job ci/build)":       {schedule, waits, plan},
		"no plan matches schedule office":      {schedule},
	} {
		var out strings.Builder
		term, o := terminal{Out: &out, Err: &out}, &simulateOptions{days: 1, skipped: true}
		in, err := simulation.ReadCluster(t.Context(), managementOf(t, interceptor.Funcs{}, objects...), client.ObjectKeyFromObject(schedule))
		if err != nil {
			t.Fatal(err)
		}
		all, err := o.compile(term, in)
		if err == nil {
			err = o.simulate(term, all, noon)
		}
		if err != nil || !strings.Contains(out.String(), says) {
			t.Errorf("want %q: %v\n%s", says, err, out.String())
		}
	}
}
