package controller

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/teardown/destroyer"
)

func TestSleepKeepsTheTargetOfAnUnfinishedFailover(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.other()
	w.requestFor("other", "standby", v1beta1.OperationRebuild)
	w.succeeds("standby")
	schedule := w.nightly()
	schedule.Spec.PlanRef.Name = "other"
	w.must(w.store.Store.Update(t.Context(), schedule))
	w.must(w.r.ChangeClusterRecord(t.Context(), namespace, "dev", func(spec *v1beta1.ClusterRecordSpec) error {
		spec.Active = &v1beta1.ActiveRole{
			Plan: "plan", Cluster: "dev", Epoch: 1,
			Pending: v1beta1.PendingFailover{Plan: "other", Cluster: "spare", Stage: v1beta1.StageBegun},
		}
		return nil
	}))
	w.must(w.r.ChangeClusterRecord(t.Context(), namespace, "spare", func(spec *v1beta1.ClusterRecordSpec) error {
		spec.Primaries = []string{"dev"}
		return nil
	}))
	w.requestFor("other", "other-sleep-x7k2p", v1beta1.OperationTeardown)
	w.failsWith("other-sleep-x7k2p", v1beta1.ReasonActiveConflict, "a failover to it is unfinished")
	if len(w.deletes) > 0 {
		t.Errorf("deleted %v", w.deletes)
	}
}

func TestBackupOfASleepLastsUntilTheRebuild(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	schedule, monday := w.nightly(), metav1.NewTime(w.clock.Now().Add(60*time.Hour)).Rfc3339Copy()
	schedule.Status.NextRebuild = &monday
	w.must(w.store.Store.Status().Update(t.Context(), schedule))
	run := &v1beta1.RecoveryRun{Namespace: namespace, Name: "plan-sleep-x7k2p"}
	run.Spec.PlanRef.Name, run.Spec.Operation = "plan", v1beta1.OperationTeardown
	got, err := (&destroyer.Destroyer{Env: w.r.Env}).BackupNeededAt(t.Context(), run)
	if err != nil || !got.Equal(monday.Add(time.Hour)) {
		t.Errorf("backups must last until %v, want an hour after %v: %v", got, monday, err)
	}
}
