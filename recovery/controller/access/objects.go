package access

import (
	"context"
	"fmt"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// PlanNamesOf returns the names of all plans for a cluster, and of those that had it and are gone.
func (a *Access) PlanNamesOf(ctx context.Context, namespace, plan, cluster string) (map[string]bool, error) {
	record, err := a.ClusterRecord(ctx, namespace, cluster)
	if err != nil {
		return nil, err
	}
	sharing, err := a.SharingPlans(ctx, namespace, plan, cluster)
	if err != nil {
		return nil, err
	}
	names := map[string]bool{plan: true}
	for i := range sharing {
		names[sharing[i].Name] = true
	}
	for _, name := range record.Plans {
		if names[name] {
			continue
		}
		former, err := a.PlanNamed(ctx, namespace, name)
		if err != nil {
			return nil, err
		}
		if former == nil { // otherwise it is for another cluster now
			names[name] = true
		}
	}
	return names, nil
}

// SharingPlans returns the other plans for a cluster. It reads the API server, because the cache may not
// have the latest protection yet.
func (a *Access) SharingPlans(ctx context.Context, namespace, plan, cluster string) ([]v1beta1.RecoveryPlan, error) {
	var sharing []v1beta1.RecoveryPlan
	plans := &v1beta1.RecoveryPlanList{}
	collect := func() { sharing = append(sharing, consent.SharingPlans(plans.Items, plan, cluster)...) }
	err := a.Pages(ctx, namespace, plans, collect, queue.PlansFor(cluster))
	return sharing, err
}

// pageSize limits one response of the API server, because any user may create many of these
// objects.
const pageSize = 500

// Pages reads a list page by page. It clears the list before each page: otherwise decoding would
// keep fields that an object does not set, such as a deletion timestamp, and would change objects
// that were taken from the previous page.
func (a *Access) Pages(ctx context.Context, namespace string, list client.ObjectList, each func(), selected ...client.ListOption) error {
	for next := ""; ; {
		reflect.ValueOf(list).Elem().SetZero()
		options := append([]client.ListOption{client.InNamespace(namespace), client.Limit(pageSize), client.Continue(next)}, selected...)
		if err := a.Reader.List(ctx, list, options...); err != nil {
			return fmt.Errorf("list %T: %w", list, err)
		}
		each()
		if next = list.GetContinue(); next == "" {
			return nil
		}
	}
}

// Optional reads an object and returns it; nil if it does not exist. kind names it in errors.
func Optional[T any, P objectOf[T]](ctx context.Context, reader client.Reader, kind, namespace, name string) (P, error) {
	found, key := P(new(T)), client.ObjectKey{Namespace: namespace, Name: name}
	err := reader.Get(ctx, key, found)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read %s %s: %w", kind, key, err)
	}
	return found, nil
}

type objectOf[T any] interface {
	*T
	client.Object
}

// Plan returns the plan of the run; nil if it does not exist.
func (a *Access) Plan(ctx context.Context, run *v1beta1.RecoveryRun) (*v1beta1.RecoveryPlan, error) {
	return a.PlanNamed(ctx, run.Namespace, run.Spec.PlanRef.Name)
}

// PlanNamed returns a plan by its name; nil if it does not exist.
func (a *Access) PlanNamed(ctx context.Context, namespace, name string) (*v1beta1.RecoveryPlan, error) {
	return Optional[v1beta1.RecoveryPlan](ctx, a.Reader, "plan", namespace, name)
}

// RequirePlan reads a plan that a user has named. The error says so if it does not exist.
func RequirePlan(ctx context.Context, reader client.Reader, namespace, name string) (*v1beta1.RecoveryPlan, error) {
	plan, err := Optional[v1beta1.RecoveryPlan](ctx, reader, "the plan", namespace, name)
	if err == nil && plan == nil {
		return nil, fmt.Errorf("plan %q not found in namespace %q. List plans: refloat get plans", name, namespace)
	}
	return plan, err
}

// ClusterOf returns a function that looks up the cluster of a plan in a cache; empty if it has none.
func ClusterOf(ctx context.Context, cached client.Reader, namespace string) func(plan string) string {
	return func(name string) string {
		plan := &v1beta1.RecoveryPlan{}
		// A cache fails only if the plan is missing.
		_ = cached.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, plan, client.UnsafeDisableDeepCopy)
		return plan.Spec.Cluster.Name
	}
}

// Incarnation returns the identity of a cluster that a run pinned.
func Incarnation(namespace string, pinned *v1beta1.Incarnation) capi.Incarnation {
	return capi.Incarnation{Namespace: namespace, Name: pinned.Name, UID: pinned.UID}
}

// RunsThat returns the wanted runs among those that the API server selects.
func (a *Access) RunsThat(
	ctx context.Context, namespace string, wanted func(*v1beta1.RecoveryRun) bool, selected ...client.ListOption,
) ([]v1beta1.RecoveryRun, error) {
	var found []v1beta1.RecoveryRun
	page := &v1beta1.RecoveryRunList{}
	err := a.Pages(ctx, namespace, page, func() {
		for i := range page.Items {
			if wanted(&page.Items[i]) {
				found = append(found, page.Items[i])
			}
		}
	}, selected...)
	return found, err
}

// Report returns the ConfigMap with the run's report; nil if there is none.
func (a *Access) Report(ctx context.Context, run *v1beta1.RecoveryRun) (*corev1.ConfigMap, error) {
	held, err := Optional[corev1.ConfigMap](ctx, a.Reader, "ConfigMap", run.Namespace, recovery.ReportName(run))
	if held != nil && !metav1.IsControlledBy(held, run) {
		return nil, fmt.Errorf("ConfigMap %s/%s is not the report of this run; delete it", held.Namespace, held.Name)
	}
	return held, err
}
