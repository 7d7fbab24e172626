package consent

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func TestHoldsOfWakeAndSleep(t *testing.T) {
	dev := v1beta1.PlanReference{Name: "dev"}
	now := time.Date(2026, 12, 4, 15, 0, 0, 0, time.UTC)
	timed := func(prefix, user string, created time.Duration) v1beta1.Hold {
		return v1beta1.Hold{
			GenerateName: prefix, Annotations: map[string]string{keys.AnnotationChangedBy: user}, CreationTimestamp: metav1.NewTime(now.Add(created)),
			Spec: v1beta1.HoldSpec{PlanRef: &dev, Until: new(metav1.NewTime(now.Add(time.Hour)))},
		}
	}
	woken := timed("dev-wake-", "dana", -time.Hour)
	freeze := v1beta1.Hold{Spec: v1beta1.HoldSpec{Runs: v1beta1.HoldAutomatic}}
	for _, test := range []struct {
		run       string
		operation v1beta1.Operation
		hold      v1beta1.Hold
		held      bool
	}{
		{"dev-wake-x7k2p", v1beta1.OperationRebuild, woken, false},
		{"dev-teardown-x7k2p", v1beta1.OperationTeardown, woken, true},
		{"dev-teardown-x7k2p", v1beta1.OperationTeardown, freeze, false},
		{"dev-sleep-x7k2p", v1beta1.OperationTeardown, freeze, true},
		{"dev-sleep-x7k2p", v1beta1.OperationTeardown, woken, false},
		{"dev-sleep-x7k2p", v1beta1.OperationTeardown, timed("dev-snooze-", "dana", -time.Hour), false},
		{"dev-sleep-x7k2p", v1beta1.OperationTeardown, timed("dev-snooze-", "dana", time.Second), true},
		{"dev-sleep-x7k2p", v1beta1.OperationTeardown, timed("dev-snooze-", "otto", -time.Hour), true},
		{"dev-sleep-x7k2p", v1beta1.OperationTeardown, timed("dev-", "dana", -time.Hour), true},
		{"dev-teardown-x7k2p", v1beta1.OperationTeardown, timed("dev-sleep-", "otto", -time.Hour), false},
	} {
		run := &v1beta1.RecoveryRun{Name: test.run, Spec: v1beta1.RecoveryRunSpec{PlanRef: dev, Operation: test.operation}}
		run.CreationTimestamp, run.Spec.RequestedBy = metav1.NewTime(now), "dana"
		o := recovery.Observation{Now: now, Run: run, Holds: []v1beta1.Hold{test.hold}}
		if fault := HeldBy(o, "dev"); (fault != nil) != test.held || HeldInQueue(o) != "" {
			t.Errorf("%s with %+v: %v, %q", test.run, test.hold.Spec, fault, HeldInQueue(o))
		}
	}
}

func TestSnoozeDoesNotProlongAnOutage(t *testing.T) {
	dev := v1beta1.PlanReference{Name: "dev"}
	now := time.Date(2026, 12, 4, 15, 0, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		spec    v1beta1.RecoveryRunSpec
		snoozed bool
	}{
		"rebuild of a policy": {spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationRebuild, Proposal: &v1beta1.Proposal{}}},
		"failover":            {spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationFailover}},
		"ordinary rebuild":    {spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationRebuild}, snoozed: true},
	} {
		for prefix, want := range map[string]bool{"dev-snooze-": test.snoozed, "dev-": true} {
			hold := v1beta1.Hold{GenerateName: prefix, Spec: v1beta1.HoldSpec{PlanRef: &dev, Until: new(metav1.NewTime(now.Add(time.Hour)))}}
			o := recovery.Observation{Now: now, Run: &v1beta1.RecoveryRun{Spec: test.spec}, Holds: []v1beta1.Hold{hold}}
			if fault := HeldBy(o, "dev"); (fault != nil) != want {
				t.Errorf("%s with hold %s: %v", name, prefix, fault)
			}
		}
	}
}
