package controller

import (
	"errors"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// TestWhatWakesAFinishedRun has a run that keeps its finalizer, as it does until others have recorded its result.
func TestWhatWakesAFinishedRun(t *testing.T) {
	w := newStoring(t, nil)
	w.fail = func(_ string, o client.Object) error {
		if finished(o) && !queue.HasWork(o) {
			return errors.New("the API server is overloaded")
		}
		return nil
	}
	w.until(w.start("run", v1beta1.OperationRebuild, nil), "its result", func(run *v1beta1.RecoveryRun) bool { return finished(run) })
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: namespace, Name: name} }
	for name, test := range map[string]struct {
		changed client.Object
		want    int
	}{
		"a policy":                      {&v1beta1.FailoverPolicy{ObjectMeta: named("outage")}, 1},
		"a schedule":                    {&v1beta1.RecoverySchedule{ObjectMeta: named("nights")}, 1},
		"its record":                    {&v1beta1.ClusterRecord{ObjectMeta: named("dev")}, 1},
		"the record of another cluster": {&v1beta1.ClusterRecord{ObjectMeta: named("other")}, 0},
		"a policy of another namespace": {&v1beta1.FailoverPolicy{Namespace: "other"}, 0},
	} {
		if woken := (wakes{cached: w.store.Store}).awaitedBy(t.Context(), test.changed); len(woken) != test.want {
			t.Errorf("%s wakes %v, want %d runs", name, woken, test.want)
		}
	}
}

func finished(o client.Object) bool {
	run, ok := o.(*v1beta1.RecoveryRun)
	return ok && run.Finished()
}
