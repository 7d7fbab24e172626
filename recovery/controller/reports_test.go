package controller

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/report"
)

// archived returns the run and the result of each report in the store.
func (w *storing) archived() (reports []string) {
	w.t.Helper()
	problems, err := w.r.History.Points.Reports(w.t.Context(), point.ReportQuery{}, func(stored point.Report) error {
		r, err := report.FromJSON(stored.Content)
		if err == nil {
			reports = append(reports, r.Run+" "+string(r.Result))
		}
		return err
	})
	if err != nil || len(problems) > 0 {
		w.t.Errorf("the reports in the store: %v, %v", problems, err)
	}
	return reports
}

func TestEveryReportIsInTheStore(t *testing.T) {
	w := newStoring(t, nil)
	w.succeeds(w.start("drill", v1beta1.OperationDrill, nil))
	w.verifiedAndDown()
	if first := w.report(w.run("first")); len(first.History) != 1 || first.History[0].Run != "drill" || first.CriticalPath == nil {
		t.Errorf("history %+v, critical path %v", first.History, first.CriticalPath)
	}
	refused := w.finish(w.start("refused", v1beta1.OperationDrill, func(s *v1beta1.RecoveryRunSpec) { s.Expect.Cluster = "another" }))
	if refused.Status.StartedAt != nil || !meta.IsStatusConditionTrue(refused.Status.Conditions, v1beta1.ConditionReportStored) {
		t.Errorf("the refused run has %+v", refused.Status)
	}
	w.until(w.start("deleted", v1beta1.OperationRebuild, nil), "its cluster", func(run *v1beta1.RecoveryRun) bool { return run.Status.Target != nil })
	w.must(w.store.Store.Delete(t.Context(), w.run("deleted")))
	for range 10 {
		w.step("deleted")
	}
	if got, want := fmt.Sprint(w.archived()), "[drill Succeeded first Succeeded night Succeeded refused Failed deleted Failed]"; got != want {
		t.Errorf("the store has %s, want %s", got, want)
	}
}

func TestRunEndsWithoutTheStore(t *testing.T) {
	w := newStoring(t, nil)
	w.breakStore()
	run := w.succeeds(w.start("run", v1beta1.OperationDrill, nil))
	stored := meta.FindStatusCondition(run.Status.Conditions, v1beta1.ConditionReportStored)
	if stored == nil || stored.Reason != v1beta1.ReasonFailed || !strings.Contains(stored.Message, w.dir) || w.report(run).FinishedAt == nil {
		t.Errorf("conditions: %+v", run.Status.Conditions)
	}
}

// TestReportIsStoredOnce replaces the process between the write to the store and the end of the run.
func TestReportIsStoredOnce(t *testing.T) {
	w := newStoring(t, nil)
	var before []string
	w.fail = func(_ string, o client.Object) error {
		if run, ok := o.(*v1beta1.RecoveryRun); ok && run.Status.FinishedAt != nil && before == nil {
			before = w.archived()
			return errKilled
		}
		return nil
	}
	w.succeeds(w.start("run", v1beta1.OperationDrill, nil))
	if after := w.archived(); len(before) != 1 || len(after) != 1 {
		t.Errorf("the store had %q at the kill, and has %q", before, after)
	}
}

// TestFinalReportIsNotOverwritten lets a process that lost the run write late.
func TestFinalReportIsNotOverwritten(t *testing.T) {
	w := newWorld(t)
	w.plan(nil)
	w.requestRun("one", v1beta1.OperationDrill)
	run := w.finish("one")
	if err := w.r.History.StoreInterim(t.Context(), run, func(*report.Report) {}); err == nil {
		t.Error("an interim report took the place of the final one")
	}
	o, err := w.r.observer.Read(t.Context(), client.ObjectKeyFromObject(run))
	w.must(err)
	writes := w.writes
	if w.must(w.r.History.StoreFinal(t.Context(), o)); w.writes != writes {
		t.Error("the final report was written again")
	}
}

func (w *world) planNow() *v1beta1.RecoveryPlan { return w.planned() }
