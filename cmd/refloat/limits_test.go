package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// limitOfTheController lets a schedule create three runs. The controller works on two, and starts the third when one ends.
func limitOfTheController(t *testing.T, c client.WithWatch) {
	t.Helper()
	// A repository that does not answer keeps the runs active.
	silence := make(chan struct{})
	repository := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		select {
		case <-silence:
		case <-r.Context().Done():
		}
	}))
	defer repository.Close()
	defer close(silence)
	for _, name := range []string{"a", "b", "c"} {
		plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: name}
		plan.Spec.Source.URL = repository.URL + "/" + name + ".git"
		plan.Spec.Cluster, plan.Spec.State = v1beta1.ClusterTemplate{Name: name, Path: "capi"}, []v1beta1.StatePath{{Path: "state"}}
		if err := c.Create(t.Context(), plan); err != nil {
			t.Fatal(err)
		}
	}
	// A schedule ignores the times before its creation, so a creation that was too slow is repeated for the minute after.
	for {
		next := time.Now().UTC().Truncate(time.Minute).Add(time.Minute)
		schedule := &v1beta1.RecoverySchedule{Namespace: "fleet", GenerateName: "always-up-"}
		schedule.Spec.PlanSelector = &metav1.LabelSelector{}
		schedule.Spec.Rebuild = &v1beta1.RebuildTimes{Cron: v1beta1.CronExpression(next.Format("15:04"))}
		if err := c.Create(t.Context(), schedule); err != nil {
			t.Fatal(err)
		}
		if schedule.CreationTimestamp.Time.Before(next) {
			break
		}
		if err := c.Delete(t.Context(), schedule); err != nil {
			t.Fatal(err)
		}
	}
	working, waiting := settledRuns(t, c)
	if len(working) != 2 || len(waiting) != 1 || !strings.Contains(waiting[0].Status.Waiting.For, "the queue of the controller") {
		t.Fatalf("%d work, %d wait: %+v", len(working), len(waiting), waiting[0].Status.Waiting)
	}
	cancel := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"cancel":{"reason":"enough"}}}`))
	if err := c.Patch(t.Context(), working[0], cancel); err != nil {
		t.Fatal(err)
	}
	awaitRuns(t, c, func(runs map[string]*v1beta1.RecoveryRun) bool {
		next := runs[waiting[0].Name]
		return next != nil && next.Status.StartedAt != nil
	})
}

// settledRuns returns the active and the queued runs, when there are three.
func settledRuns(t *testing.T, c client.WithWatch) (working, waiting []*v1beta1.RecoveryRun) {
	t.Helper()
	awaitRuns(t, c, func(runs map[string]*v1beta1.RecoveryRun) bool {
		working, waiting = nil, nil
		for _, run := range runs {
			switch {
			case run.Status.StartedAt != nil:
				working = append(working, run)
			case run.Status.Waiting != nil:
				waiting = append(waiting, run)
			}
		}
		return len(working)+len(waiting) == 3
	})
	return working, waiting
}

func awaitRuns(t *testing.T, c client.WithWatch, enough func(map[string]*v1beta1.RecoveryRun) bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	w, err := c.Watch(ctx, &v1beta1.RecoveryRunList{}, client.InNamespace("fleet"))
	if err != nil {
		t.Fatal(err)
	}
	defer w.Stop()
	runs := map[string]*v1beta1.RecoveryRun{}
	for e := range w.ResultChan() {
		if run, ok := e.Object.(*v1beta1.RecoveryRun); ok && run.Spec.Schedule != nil {
			runs[run.Name] = run
		}
		if enough(runs) {
			return
		}
	}
	for _, run := range runs {
		t.Logf("%s: started %v, waiting %+v, failure %+v", run.Name, run.Status.StartedAt, run.Status.Waiting, run.Status.Failure)
	}
	t.Fatal("waited in vain for the runs")
}
