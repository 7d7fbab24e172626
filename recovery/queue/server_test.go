//go:build e2e

package queue_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// TestRunsAreFound selects runs on an API server and in a cache, which leaves out runs with
// LabelPast.
func TestRunsAreFound(t *testing.T) {
	plane, err := testenv.Start(t.Context(), testenv.Options{Bare: true})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = plane.Stop(context.WithoutCancel(t.Context())) }()
	if _, err := scheduleload.New(t.Context(), plane.Config); err != nil { // installs the API
		t.Fatal(err)
	}
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	c, err := client.New(plane.Config, client.Options{Scheme: scheme})
	if err != nil {
		t.Fatal(err)
	}
	at := metav1.NewMicroTime(time.Unix(1e9, 0))
	make := func(name, plan string, o v1beta1.Operation, status v1beta1.RecoveryRunStatus, labels map[string]string) {
		t.Helper()
		run := &v1beta1.RecoveryRun{
			ObjectMeta: metav1.ObjectMeta{Namespace: scheduleload.Namespace, Name: name, Labels: labels},
			Spec:       v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: plan}, Operation: o},
		}
		if err := c.Create(t.Context(), run); err != nil {
			t.Fatal(err)
		}
		run.Status = status
		if err := c.Status().Update(t.Context(), run); err != nil {
			t.Fatal(err)
		}
	}
	made := &v1beta1.Incarnation{Name: "dev", UID: "cluster", KubeSystemUID: "system"}
	make("old", "dev", v1beta1.OperationRebuild, v1beta1.RecoveryRunStatus{FinishedAt: &at}, map[string]string{keys.LabelPast: "Rebuild"})
	make("last", "dev", v1beta1.OperationRebuild, v1beta1.RecoveryRunStatus{FinishedAt: &at, Target: made}, nil)
	make("now", "dev", v1beta1.OperationDrill, v1beta1.RecoveryRunStatus{StartedAt: &at}, nil)
	make("other", "test", v1beta1.OperationTeardown, v1beta1.RecoveryRunStatus{}, nil)

	cached, err := cache.New(plane.Config, cache.Options{Scheme: scheme, ByObject: queue.Cached()})
	if err != nil {
		t.Fatal(err)
	}
	if err := queue.Index(t.Context(), cached); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() { _ = cached.Start(ctx) }()
	if !cached.WaitForCacheSync(ctx) {
		t.Fatal("the cache is not filled")
	}
	for name, test := range map[string]struct {
		selected       client.ListOption
		served, cached string
	}{
		"all":          {client.InNamespace(scheduleload.Namespace), "last now old other", "last now other"},
		"present":      {queue.Present(), "last now other", "last now other"},
		"unfinished":   {queue.Unfinished(), "now other", "now other"},
		"of a plan":    {queue.OfPlan("dev"), "last now old", "last now"},
		"of a kind":    {queue.Of(v1beta1.OperationRebuild), "last old", "last"},
		"from inside":  {queue.ThatFound(made.KubeSystemUID), "last", "last"},
		"none of them": {queue.ThatFound("another"), "", ""},
	} {
		for _, from := range []struct {
			client.Reader
			want string
		}{{c, test.served}, {cached, test.cached}} {
			list := &v1beta1.RecoveryRunList{}
			if err := from.List(t.Context(), list, client.InNamespace(scheduleload.Namespace), test.selected); err != nil {
				t.Errorf("%s: %v", name, err)
			}
			var names []string
			for i := range list.Items {
				names = append(names, list.Items[i].Name)
			}
			slices.Sort(names)
			if got := strings.Join(names, " "); got != from.want {
				t.Errorf("%s: %T has %q, want %q", name, from.Reader, got, from.want)
			}
		}
	}
}
