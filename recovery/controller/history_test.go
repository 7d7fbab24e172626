package controller

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/report"
)

// TestOldRunsGo runs a drill every other day with a plan that keeps one run of each operation. The
// run that created the cluster is kept.
func TestOldRunsGo(t *testing.T) {
	w := newWorld(t)
	one := int32(1)
	w.plan(func(p *v1beta1.RecoveryPlan) { p.Spec.RunHistoryLimit = &one })
	w.requestRun("maker", v1beta1.OperationRebuild)
	w.succeeds("maker")
	for _, name := range []string{"first", "second", "third"} {
		w.clock.Step(48 * time.Hour)
		w.requestRun(name, v1beta1.OperationDrill)
		w.succeeds(name)
	}
	third := w.run("third")
	held := &corev1.ConfigMap{}
	w.must(w.store.Store.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "third-report"}, held))
	if size := len(held.BinaryData[report.ConfigMapKey]); size == 0 || third.Status.ReportBytes != int64(size) {
		t.Errorf("the run says that its report has %d bytes, not %d", third.Status.ReportBytes, size)
	}
	list := &v1beta1.RecoveryRunList{}
	w.must(w.store.Store.List(t.Context(), list))
	var names []string
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	if slices.Sort(names); !slices.Equal(names, []string{"maker", "third"}) {
		t.Errorf("runs %v", names)
	}
}
