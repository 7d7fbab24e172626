package queue

import (
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// runThatIs returns a run from its operation and words for its state. A run is requested at noon.
func runThatIs(words string) *v1beta1.RecoveryRun {
	noon, fields := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC), strings.Fields(words)
	run := &v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.Operation(fields[0])}}
	run.Name, run.CreationTimestamp = "r", metav1.NewTime(noon)
	s, later := &run.Status, recovery.Micro(noon.Add(time.Minute))
	for _, word := range fields[1:] {
		map[string]func(){
			"scheduled": func() { run.Spec.Schedule = &v1beta1.ScheduledTime{} },
			"started":   func() { s.StartedAt = later },
			"maker":     func() { s.Target = &v1beta1.Incarnation{UID: "live"} },
			"verified":  func() { s.RecoveredAt = later },
			"failed":    func() { s.FinishedAt, s.Failure = later, &v1beta1.Failure{Reason: v1beta1.ReasonTimedOut} },
			"needless":  func() { s.FinishedAt, s.Failure = later, &v1beta1.Failure{Reason: v1beta1.ReasonJustRebuilt} },
			"yesterday": func() { s.FinishedAt = recovery.Micro(noon.AddDate(0, 0, -1)) },
		}[word]()
	}
	return run
}

func TestAfterOthers(t *testing.T) {
	const starts, up, down = "starts", true, false
	for name, test := range map[string]struct {
		run, other string
		exists     bool
		want       string
	}{
		"it is up":                        {"Rebuild", "", up, starts},
		"it is being rebuilt":             {"Rebuild", "Rebuild", up, "waits for plan shared to be up (spec.after): run r"},
		"it is verified, but not done":    {"Rebuild", "Failover started maker verified", up, starts},
		"it is down":                      {"Rebuild", "", down, "fails: its cluster is down. To start it: refloat wake shared"},
		"its schedule has not started it": {"Rebuild scheduled", "", down, "waits for plan shared to be up (spec.after): its cluster is down"},
		"its rebuild was refused":         {"Rebuild", "Rebuild failed", up, "fails: its rebuild failed. See refloat why r"},
		"its rebuild was not needed":      {"Rebuild", "Rebuild needless", up, starts},
		"it was refused yesterday":        {"Rebuild", "Rebuild failed yesterday", up, starts},
		"it never came up":                {"Rebuild", "Rebuild maker failed yesterday", up, "fails: its rebuild failed"},
		"its schedule may fall back":      {"Rebuild scheduled", "Rebuild maker failed", up, "waits for plan shared to be up (spec.after): its rebuild failed"},
		"it is drilled":                   {"Rebuild", "Drill started", up, starts},
		"its teardown waits for this one": {"Rebuild", "Teardown", up, starts},
		"its schedule may take hours":     {"Failover", "Rebuild scheduled", up, starts},
		"both are scheduled":              {"Rebuild scheduled", "Rebuild scheduled", up, "waits"},
		"it is being deleted":             {"Rebuild", "Teardown started", up, "waits"},

		"the user is down":               {"Teardown", "", down, starts},
		"the user is up":                 {"Teardown", "", up, "fails: its cluster is up. Delete that first"},
		"the user is snoozed":            {"Teardown scheduled", "", up, "waits for plan shared to be down"},
		"the user is about to go":        {"Teardown", "Teardown", up, "waits"},
		"the user could not go":          {"Teardown", "Teardown failed", up, "fails: its teardown failed"},
		"the user waits for this one":    {"Teardown", "Rebuild", down, starts},
		"the user is being created":      {"Teardown", "Rebuild started", down, "waits"},
		"a copy needs no cluster":        {"Drill", "", down, starts},
		"drills of a region":             {"Drill", "Drill started", down, "waits for the drill of plan shared"},
		"the first drill failed":         {"Drill", "Drill failed", up, "fails: its drill failed"},
		"scheduled drills have no order": {"Drill scheduled", "Drill started", up, starts},
	} {
		other := recovery.OtherPlan{Name: "shared"}
		other.Cluster.Exists, other.Cluster.UID = test.exists, "live"
		if test.other != "" {
			run := runThatIs(test.other)
			if run.Status.Target != nil {
				other.Known = v1beta1.KnownIncarnation{Run: run.Name, Recovered: run.Status.RecoveredAt != nil}
			}
			other.Runs = append(other.Runs, run)
		}
		got := starts
		if d, fault := AfterOthers(recovery.Observation{Run: runThatIs(test.run), Others: []recovery.OtherPlan{other}}); fault != nil {
			got = "fails" + fault.Message[strings.Index(fault.Message, ":"):]
		} else if d.Waiting != "" {
			got = "waits for " + d.Waiting
		}
		if !strings.HasPrefix(got, test.want) {
			t.Errorf("%s: the run %s, want %s", name, got, test.want)
		}
	}
	for want, o := range map[string]recovery.Observation{
		"each other":     {Cycle: errors.New("plans wait for each other")},
		"does not exist": {Others: []recovery.OtherPlan{{Missing: true}}},
		"cannot be read": {Others: []recovery.OtherPlan{{Cluster: recovery.Cluster{Silent: "no answer"}}}},
	} {
		o.Run = runThatIs("Rebuild")
		if _, fault := AfterOthers(o); fault == nil || !strings.Contains(fault.Message, want) {
			t.Errorf("got %v, want %s", fault, want)
		}
	}
}
