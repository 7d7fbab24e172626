package consent

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func TestHoldsOfWakeAndSleep(t *testing.T) {
	dev := v1beta1.PlanReference{Name: "dev"}
	woken := v1beta1.Hold{GenerateName: "dev-wake-", Spec: v1beta1.HoldSpec{PlanRef: &dev}}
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
	} {
		run := &v1beta1.RecoveryRun{Name: test.run, Spec: v1beta1.RecoveryRunSpec{PlanRef: dev, Operation: test.operation}}
		o := recovery.Observation{Run: run, Holds: []v1beta1.Hold{test.hold}}
		if fault := HeldBy(o, "dev"); (fault != nil) != test.held || HeldInQueue(o) != "" {
			t.Errorf("%s with %+v: %v, %q", test.run, test.hold.Spec, fault, HeldInQueue(o))
		}
	}
}
