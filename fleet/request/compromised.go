package request

import (
	"context"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// maxClusterName is the limit of spec.cluster.name.
const maxClusterName = 50

// Compromised returns the spec of a plan that is not trusted since a time. Its cluster gets a name with the
// date of now, because the old cluster is kept. A plan that is already marked keeps its name, and
// the earlier of both times.
func Compromised(spec v1beta1.RecoveryPlanSpec, since metav1.Time, now time.Time) v1beta1.RecoveryPlanSpec {
	if spec.CompromisedSince == nil {
		original, suffix := spec.Cluster.OriginalName(), now.UTC().Format("-0102-150405")
		spec.Cluster.NameInGit = original
		spec.Cluster.Name = strings.TrimRight(original[:min(len(original), maxClusterName-len(suffix))], "-") + suffix
	}
	if spec.CompromisedSince == nil || since.Before(spec.CompromisedSince) {
		spec.CompromisedSince = &since
	}
	return spec
}

// MarkCompromised stores the spec of Compromised in plan. It fails if the spec has changed since plan was read, and
// with a RefusedError if no run could use the plan afterward.
func MarkCompromised(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan, since metav1.Time, now time.Time) error {
	changes := plan.Spec.CompromisedSince == nil || since.Before(plan.Spec.CompromisedSince)
	if oldest := oldestPoint(plan); changes && oldest != nil && !oldest.Before(&since) {
		return RefusedError(fmt.Sprintf("plan %s has no recovery point from before %s, so nothing was changed; its oldest is from %s. "+
			"Until you know what to trust, put a Hold on the plan, so that no run deletes the cluster",
			plan.Name, since.UTC().Format(time.RFC3339), oldest.UTC().Format(time.RFC3339)))
	}
	uid, generation := plan.UID, plan.Generation
	// The controller can update the status of the plan at any time.
	return retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		if err := c.Get(ctx, client.ObjectKeyFromObject(plan), plan); err != nil {
			return err
		}
		if plan.UID != uid || plan.Generation != generation {
			return fmt.Errorf("plan %s changed meanwhile; repeat the command", plan.Name)
		}
		before := plan.DeepCopy()
		plan.Spec = Compromised(plan.Spec, since, now)
		return c.Patch(ctx, plan, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}), client.FieldOwner("refloat"))
	})
}

// oldestPoint returns the time of the oldest recovery point of a plan; nil if the status does not tell.
func oldestPoint(plan *v1beta1.RecoveryPlan) *metav1.Time {
	points := plan.Status.Points
	if len(points) == 0 || len(points) >= v1beta1.ListedPoints {
		return nil
	}
	return points[len(points)-1].Time
}

// SameRepository returns the other plans of the namespace that still trust the repository of a plan.
func SameRepository(ctx context.Context, c client.Client, plan *v1beta1.RecoveryPlan) (names []string, err error) {
	plans := &v1beta1.RecoveryPlanList{}
	err = c.List(ctx, plans, client.InNamespace(plan.Namespace))
	for i := range plans.Items {
		p := &plans.Items[i]
		if p.Name != plan.Name && p.Spec.Source.URL == plan.Spec.Source.URL && p.Spec.CompromisedSince == nil && !p.Temporary() {
			names = append(names, p.Name)
		}
	}
	return names, err
}
