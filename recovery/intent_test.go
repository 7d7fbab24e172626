package recovery

import (
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestIntentOf(t *testing.T) {
	const failover = "spec: {operation: Failover, failover: "
	for file, want := range map[string]Intent{
		"spec: {operation: Teardown, schedule: {}}":                                                       {By: BySchedule, Old: Alive, Fate: Deleted, Drains: true},
		"status: {pinned: {plan: {teardown: {drain: {policy: Skip}}}}}":                                   {By: ByUser, Old: Alive, Fate: Deleted},
		"spec: {expect: {state: Unreachable}}":                                                            {By: ByUser, Old: DeadIfSilent, Fate: Deleted, Urgent: true},
		"spec: {proposal: {}}":                                                                            {By: ByPolicy, Old: FoundDead, Fate: Deleted, Urgent: true},
		"spec: {proposal: {}, skipped: {}}":                                                               {By: ByPolicy, Old: Alive, Fate: Deleted, Drains: true, Urgent: true},
		failover + "{}, expect: {state: Alive}}":                                                          {By: ByUser, Old: Alive, Fate: Deleted, Drains: true, Urgent: true},
		failover + "{}, expect: {state: Dead}, proposal: {}}":                                             {By: ByPolicy, Old: DeclaredDead, Fate: Deleted, Urgent: true},
		failover + "{}}, status: {failover: {fromIdle: true}}":                                            {By: ByUser, Old: DeclaredDead, Fate: LeftAlone, Urgent: true},
		failover + "{}}, status: {failover: {}, pinned: {fromPlan: {failover: {fence: {method: Hook}}}}}": {By: ByUser, Old: DeadIfSilent, Fate: Fenced, Urgent: true},
	} {
		run := &v1beta1.RecoveryRun{Status: v1beta1.RecoveryRunStatus{Pinned: &v1beta1.PinnedInputs{}}}
		if err := yaml.UnmarshalStrict([]byte("{"+file+"}"), run); err != nil {
			t.Fatal(err)
		}
		if got := IntentOf(run); got != want {
			t.Errorf("%s: %+v, want %+v", file, got, want)
		}
	}
}
