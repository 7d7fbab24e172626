package lightfleet

import (
	"context"
	"fmt"
	"maps"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// CreatePlans creates a plan for each of n overlays. check is their spec.check. No registry is asked for images.
func (f *Fleet) CreatePlans(ctx context.Context, n int, check map[string]any) error {
	settings := map[string]any{"images": v1beta1.ImagesSkip}
	maps.Copy(settings, check)
	field := "check"
	if f.olderAPI {
		field = "evaluate"
	}
	for i := range n {
		plan := &unstructured.Unstructured{Object: map[string]any{ // an older build has other fields
			"apiVersion": v1beta1.GroupVersion.String(), "kind": "RecoveryPlan",
			"metadata": map[string]any{"namespace": Namespace, "name": Name(i), "labels": map[string]any{"tier": "dev"}},
			"spec": map[string]any{
				"source": map[string]any{"url": f.Git.URL, "ref": map[string]any{"branch": "main"}}, field: settings,
				"cluster": map[string]any{"name": Name(i), "path": "capi"}, "state": []any{map[string]any{"path": "clusters/" + Name(i)}},
			},
		}}
		if err := f.Client.Create(ctx, plan); err != nil {
			return fmt.Errorf("create plan %s: %w", Name(i), err)
		}
	}
	return nil
}

// Request creates a run for a plan, with the name PLAN-suffix.
func (f *Fleet) Request(ctx context.Context, plan, suffix string, operation v1beta1.Operation) error {
	cluster := &clusterv1.Cluster{}
	if err := f.Client.Get(ctx, client.ObjectKey{Namespace: Namespace, Name: plan}, cluster); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read Cluster %s: %w", plan, err)
	}
	return f.Client.Create(ctx, &v1beta1.RecoveryRun{
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: plan + "-" + suffix},
		Spec: v1beta1.RecoveryRunSpec{
			PlanRef:     v1beta1.PlanReference{Name: plan},
			Operation:   operation,
			RequestedBy: controlplane.Admin.Name,
			Rebuild:     v1beta1.RebuildRequest{Again: operation == v1beta1.OperationRebuild},
			Expect:      v1beta1.Expectation{ClusterUID: cluster.UID},
		},
	})
}

// Schedule makes the one schedule of all plans rebuild them or tear them down in the next minute.
func (f *Fleet) Schedule(ctx context.Context, operation v1beta1.Operation, concurrency int) error {
	next := time.Now().UTC().Add(time.Minute + 3*time.Second)
	due, other := "rebuild", "teardown"
	if operation == v1beta1.OperationTeardown {
		due, other = other, due
	}
	spec := map[string]any{
		"planSelector": map[string]any{"matchLabels": map[string]any{"tier": "dev"}},
		"timeZone":     "UTC",
		"concurrency":  int64(concurrency),
	}
	const deadline = "6h" // a night with 1,000 clusters can take an hour
	for field, at := range map[string]time.Time{due: next, other: next.Add(12 * time.Hour)} {
		times := map[string]any{"cron": at.Format("4 15 * * *")}
		if f.olderAPI {
			times["missed"] = map[string]any{"deadline": deadline}
		} else {
			spec["startingDeadline"] = deadline
		}
		spec[field] = times
	}
	schedule := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": v1beta1.GroupVersion.String(),
		"kind":       "RecoverySchedule",
		"metadata":   map[string]any{"namespace": Namespace, "name": "nights"},
		"spec":       spec,
	}}
	return f.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(schedule), client.FieldOwner("lightfleet"))
}

// look is the time between two reads of the cache.
const look = 250 * time.Millisecond

// AwaitRuns waits until holds is true for n runs, and returns those. They must not be changed.
func (f *Fleet) AwaitRuns(ctx context.Context, n int, holds func(*v1beta1.RecoveryRun) bool) (found []*v1beta1.RecoveryRun, err error) {
	var last *v1beta1.RecoveryRun
	err = wait.PollUntilContextCancel(ctx, look, true, func(ctx context.Context) (bool, error) {
		all := &v1beta1.RecoveryRunList{}
		err := f.Cache.List(ctx, all, client.UnsafeDisableDeepCopy)
		found = nil
		for i := range all.Items {
			if run := &all.Items[i]; holds(run) {
				found = append(found, run)
			} else if last == nil || run.Status.FinishedAt == nil || run.Status.Failure != nil {
				last = run
			}
		}
		return len(found) >= n, err
	})
	if err != nil && last != nil {
		return nil, fmt.Errorf("%d of %d runs are as expected; %s is in %s, waits for %+v and has the failure %+v: %w",
			len(found), n, last.Name, last.Status.Phase, last.Status.Waiting, last.Status.Failure, err)
	}
	return found, err
}

// AwaitPlans waits until holds is true for n plans.
func (f *Fleet) AwaitPlans(ctx context.Context, n int, holds func(*v1beta1.RecoveryPlan) bool) error {
	found, last := 0, &v1beta1.RecoveryPlan{}
	err := wait.PollUntilContextCancel(ctx, look, true, func(ctx context.Context) (bool, error) {
		all, err := f.plans(ctx)
		found = 0
		for i := range all.Items {
			if holds(&all.Items[i]) {
				found++
			} else {
				last = &all.Items[i]
			}
		}
		return found >= n, err
	})
	if err != nil {
		return fmt.Errorf("%d of %d plans are as expected; %s has the labels %v and %+v: %w",
			found, n, last.Name, last.Labels, last.Status.Check, err)
	}
	return nil
}

// plans reads the plans from the cache. The status of an older build gets the names of this one.
func (f *Fleet) plans(ctx context.Context) (*v1beta1.RecoveryPlanList, error) {
	all := &v1beta1.RecoveryPlanList{}
	if !f.olderAPI {
		return all, f.Cache.List(ctx, all, client.UnsafeDisableDeepCopy)
	}
	older := &unstructured.UnstructuredList{}
	older.SetGroupVersionKind(v1beta1.GroupVersion.WithKind("RecoveryPlanList"))
	if err := f.Cache.List(ctx, older, client.UnsafeDisableDeepCopy); err != nil {
		return all, err
	}
	for i := range older.Items {
		plan, err := fromOlderAPI(&older.Items[i])
		if err != nil {
			return all, err
		}
		all.Items = append(all.Items, plan)
	}
	return all, nil
}

// fromOlderAPI converts the fields of a plan that the benchmarks wait for.
func fromOlderAPI(older *unstructured.Unstructured) (v1beta1.RecoveryPlan, error) {
	status := map[string]any{}
	if check := nested.Map(older.Object, "status", "recoverability"); check != nil {
		status["check"] = map[string]any{
			"checkedAt": check["evaluatedAt"], "commit": check["commit"], "lastHandledRequest": check["asked"], "findings": check["blockers"],
		}
	}
	if last := nested.Map(older.Object, "status", "lastRun"); last != nil {
		status["lastRuns"] = []any{map[string]any{"finishedAt": last["finishedAt"]}}
	}
	plan := v1beta1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Name: older.GetName(), Labels: older.GetLabels()}}
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(status, &plan.Status)
	return plan, err
}
