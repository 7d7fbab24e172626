package queue

import (
	"encoding/json"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestSlim checks that details are only removed from finished runs, because controllers update the
// others from the cache.
func TestSlim(t *testing.T) {
	at := metav1.NewMicroTime(time.Unix(1e9, 0))
	full := func(change func(*v1beta1.RecoveryRun)) *v1beta1.RecoveryRun {
		run := &v1beta1.RecoveryRun{Name: "run"}
		run.Status = v1beta1.RecoveryRunStatus{
			FinishedAt: &at, Failure: &v1beta1.Failure{Reason: "Held", Message: "long"}, Phases: []v1beta1.PhaseRecord{{Name: v1beta1.PhaseWaves, Message: "long"}},
			Pinned:   &v1beta1.PinnedInputs{Commit: "abc", Plan: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: "dev", Path: "long"}}},
			Target:   &v1beta1.Incarnation{UID: "new"},
			Deletion: v1beta1.DeletionRecord{Drain: &v1beta1.DrainRecord{LeftCount: 1, Left: []v1beta1.Leftover{{ID: "long"}}}},
		}
		change(run)
		return run
	}
	text := func(o any) string {
		raw, err := json.Marshal(o)
		if err != nil {
			t.Fatal(err)
		}
		return string(raw)
	}
	for name, change := range map[string]func(*v1beta1.RecoveryRun){
		"under way":         func(run *v1beta1.RecoveryRun) { run.Status.FinishedAt = nil },
		"not yet tidied up": func(run *v1beta1.RecoveryRun) { run.Finalizers = []string{"refloat.dev/run"} },
	} {
		before := text(full(change))
		after, err := slim(full(change))
		if err != nil || text(after) != before {
			t.Errorf("%s: %v, %s, want %s", name, err, text(after), before)
		}
	}
	after, err := slim(full(func(*v1beta1.RecoveryRun) {}))
	if err != nil {
		t.Fatal(err)
	}
	run, ok := after.(*v1beta1.RecoveryRun)
	if s := run.Status; !ok || s.FinishedAt == nil || s.Failure.Reason != "Held" || s.Pinned.Plan.Cluster.Name != "dev" || s.Target.UID != "new" || s.Deletion.Drain.LeftCount != 1 {
		t.Errorf("it lacks what controllers look at: %s", text(run))
	}
	if s := run.Status; s.Failure.Message+s.Phases[0].Message+s.Pinned.Plan.Cluster.Path != "" || s.Deletion.Drain.Left != nil {
		t.Errorf("it has details: %s", text(run))
	}
}
