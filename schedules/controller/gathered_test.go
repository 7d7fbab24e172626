package controller

import (
	"context"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// delays records when each schedule would be reconciled.
type delays struct {
	workqueue.TypedRateLimitingInterface[reconcile.Request]
	of map[string]time.Duration
}

func (d delays) AddAfter(request reconcile.Request, delay time.Duration) { d.of[request.Name] = delay }

func TestLargeSchedulesGatherTheirNews(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	large := &v1beta1.RecoverySchedule{Name: "large"}
	large.Status.PlanCount = 1000
	both := func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{Name: "large"}, {Name: "gone"}}
	}
	queue := delays{of: map[string]time.Duration{}}
	gathered(fake.NewClientBuilder().WithScheme(scheme).WithObjects(large).Build(), both).Update(t.Context(), event.UpdateEvent{}, queue)
	if len(queue.of) != 2 || queue.of["large"] != 10*time.Second || queue.of["gone"] != 0 {
		t.Errorf("got the delays %v", queue.of)
	}
}
