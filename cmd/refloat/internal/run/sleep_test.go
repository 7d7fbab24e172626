package run

import (
	"context"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
)

// endsWhenWatched is an API server for the user dana, on which a run gets a status as soon as a command reads it.
func endsWhenWatched(status v1beta1.RecoveryRunStatus) interceptor.Funcs {
	return interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
			if review, ok := o.(*unstructured.Unstructured); ok {
				return unstructured.SetNestedField(review.Object, "dana", "status", "userInfo", "username")
			}
			return c.Create(ctx, o, options...)
		},
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			err := c.Get(ctx, key, o)
			if run, ok := o.(*v1beta1.RecoveryRun); ok && err == nil {
				run.Status = status
				return c.Update(ctx, run)
			}
			return err
		},
	}
}

func TestRepeatedSleepEndsLikeTheFirst(t *testing.T) {
	plan := &v1beta1.RecoveryPlan{ObjectMeta: inFleet("dev")}
	plan.Spec.Cluster.Name = "dev"
	now := new(metav1.NowMicro())
	refused := v1beta1.RecoveryRunStatus{FinishedAt: now, Failure: &v1beta1.Failure{Reason: v1beta1.ReasonWouldLose}}
	succeeded := v1beta1.RecoveryRunStatus{FinishedAt: now}
	succeeded.Conditions = []metav1.Condition{{Type: v1beta1.ConditionSucceeded, Status: metav1.ConditionTrue}}
	for name, test := range map[string]struct {
		by     string
		status v1beta1.RecoveryRunStatus
		left   string
	}{
		"succeeded":               {"dana", succeeded, "dev-sleep-"},
		"refused":                 {"dana", refused, "dev-snooze-"},
		"refused to another user": {"otto", refused, "dev-snooze-"},
	} {
		run := &v1beta1.RecoveryRun{ObjectMeta: inFleet("dev-sleep-1")}
		run.Spec.Operation, run.Spec.PlanRef.Name, run.Spec.RequestedBy = v1beta1.OperationTeardown, "dev", test.by
		snooze := &v1beta1.Hold{ObjectMeta: inFleet("dev-snooze-1")}
		snooze.GenerateName, snooze.Annotations = "dev-snooze-", map[string]string{keys.AnnotationChangedBy: "dana"}
		snooze.Spec.PlanRef, snooze.Spec.Until = &run.Spec.PlanRef, new(metav1.NewTime(now.Add(time.Hour)))
		schedule := &v1beta1.RecoverySchedule{ObjectMeta: inFleet("night"), Spec: v1beta1.RecoveryScheduleSpec{
			PlanSelector: &metav1.LabelSelector{}, Teardown: &v1beta1.TeardownTimes{Cron: "0 19 * * *"},
		}}
		c := fakeapi.Management(t, endsWhenWatched(test.status), run, snooze, schedule, &clusterv1.Cluster{ObjectMeta: inFleet("dev")})
		var out strings.Builder
		env := cli.Env{Out: &out, Err: &out, Getenv: func(string) string { return "" }}
		result := sleep(t.Context(), env, c, plan, time.Hour, &runOptions{})
		holds := &v1beta1.HoldList{}
		if err := c.List(t.Context(), holds); err != nil || len(holds.Items) != 1 || holds.Items[0].GenerateName != test.left {
			t.Errorf("%s: %v, holds %+v", name, err, holds.Items)
		}
		if strings.Contains(out.String(), "sleeps until") != (test.status.Failure == nil) {
			t.Errorf("%s: %v:\n%s", name, result, &out)
		}
	}
}
