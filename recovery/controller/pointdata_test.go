package controller

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// backedUpAndDown stands in for the last backup, because the clusters of these tests are simulated.
func backedUpAndDown(t *testing.T) *storing {
	w := newStoring(t, func(p *v1beta1.RecoveryPlan) {
		p.Spec.Data, p.Spec.KnownKinds = &v1beta1.DataPolicy{}, []v1beta1.KnownKind{{Group: "velero.io", Kind: "Schedule"}}
	})
	w.repo.Commit(map[string]string{"state/backup.yaml": "apiVersion: velero.io/v1\nkind: Schedule\nmetadata: {name: daily, namespace: default}\nspec: {schedule: '0 2 * * *', template: {}}\n"})
	w.verifiedAndDown()
	w.remember(func(m *data.Memory) {
		*m = data.Memory{Exact: true, At: w.clock.Now(), Last: &data.Record{Summary: "the last one"}}
	})
	w.r.Points.StoreData(t.Context(), w.run("night"))
	return w
}

func (w *storing) remember(change func(*data.Memory)) {
	w.must(w.r.FactsOf(namespace, "dev").ChangeDataMemory(w.t.Context(), data.Memory{}, change))
}

func TestNewManagementClusterFindsTheLastBackup(t *testing.T) {
	w := backedUpAndDown(t)
	w.must(w.r.FactsOf(namespace, "dev").ForgetData(t.Context()))
	w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil))
	if m, err := w.r.FactsOf(namespace, "dev").DataMemory(t.Context()); err != nil || m == nil || !m.Exact || m.Last.Summary != "the last one" {
		t.Errorf("the memory is %+v, %v", m, err)
	}
	if points := w.planNow().Status.Points; len(points) < 2 || !points[0].Verified() || points[1].Data != v1beta1.PointBackedUp {
		t.Errorf("the points are %+v", points)
	}
}

func TestFailedRunThatRestoredOutdatesTheBackup(t *testing.T) {
	w := backedUpAndDown(t)
	w.engine.applyErr = recovery.Faultf(v1beta1.ReasonNotApplied, "it crashes")
	w.until(w.start("morning", v1beta1.OperationRebuild, nil), "a cluster", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Target != nil && run.Status.Target.UID != ""
	})
	w.remember(func(m *data.Memory) { m.Exact, m.Unfilled = false, false })
	w.failsWith("morning", v1beta1.ReasonNotApplied, "it crashes")
	if points := w.planNow().Status.Points; points[0].Data != v1beta1.PointOutdated {
		t.Errorf("the points are %+v", points)
	}
}

func TestNoEmptyClusterWhileTheStoreFails(t *testing.T) {
	w := backedUpAndDown(t)
	w.must(w.r.FactsOf(namespace, "dev").ForgetData(t.Context()))
	w.breakStore()
	if run := w.retries(w.start("morning", v1beta1.OperationRebuild, nil)); run.Status.Target == nil || run.Status.Target.UID != "" {
		t.Errorf("the target is %+v", run.Status.Target)
	}
}

// After a failover, the plan that had the data must not offer its last backup as exact.
func TestFailoverOutdatesTheBackup(t *testing.T) {
	w := backedUpAndDown(t)
	other := &v1beta1.RecoveryPlan{Namespace: namespace, Name: "other", Spec: w.planNow().Spec}
	other.Spec.Cluster = v1beta1.ClusterTemplate{Name: "spare", Path: "spare"}
	w.repo.Commit(map[string]string{"spare/cluster.yaml": w.clusterFile("spare")})
	w.must(w.store.Store.Create(t.Context(), other))
	w.remember(func(m *data.Memory) { m.Exact = false }) // as the restore does
	w.succeeds(w.start("over", v1beta1.OperationFailover, func(s *v1beta1.RecoveryRunSpec) {
		s.Failover, s.Expect = takesOver(s.Operation), expectedBy(s.Operation)
	}))
	w.must(w.r.FactsOf(namespace, "dev").ForgetData(t.Context()))
	w.must(w.r.Points.RecallData(t.Context(), w.run("night"), "dev", true))
	if m, err := w.r.FactsOf(namespace, "dev").DataMemory(t.Context()); err != nil || m == nil || m.Exact {
		t.Errorf("the store has the memory %+v, %v", m, err)
	}
}

func TestBackupsReachTheReport(t *testing.T) {
	w := backedUpAndDown(t)
	record := &data.Record{Backups: []data.Backup{{Name: "daily-7"}}}
	record.Summary = "1 volume"
	wantBackup := func(name string) {
		t.Helper()
		if got := w.report(w.succeeds(name)).Data; got == nil || got.Summary != record.Summary || len(got.Backups) != 1 {
			t.Errorf("the report of run %s has %+v", name, got)
		}
	}
	morning := w.run(w.start("morning", v1beta1.OperationRebuild, nil))
	w.r.Work.Put(work.KeyOf(morning, "restored"), record)
	wantBackup("morning")
	evening := w.run(w.start("evening", v1beta1.OperationTeardown, nil))
	w.r.Work.Put(work.KeyOf(evening, teardown.JobBackup), record)
	wantBackup("evening")
}
