package rendering

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

// OutgoingQuery allows the points of the cluster whose data and Secrets a run saves or restores.
func OutgoingQuery(run *v1alpha1.RecoveryRun) point.Query {
	plan := recovery.OutgoingPlan(run)
	return point.Query{
		Plan:    types.NamespacedName{Namespace: run.Namespace, Name: recovery.OutgoingSide(run).Plan},
		Cluster: plan.Cluster.OriginalName(), Repository: plan.Source.URL, CompromisedSince: ptr.Deref(plan.CompromisedSince, metav1.Time{}).Time,
	}
}

var errNoStore = recovery.Faultf(v1alpha1.ReasonSecretsNotKept,
	"spec.keptSecrets needs a store for recovery points, and the controller has none")

// KeepSecrets saves the named Secrets of a cluster for the plan of a query.
func (r *Renderer) KeepSecrets(
	ctx context.Context, run *v1alpha1.RecoveryRun, of v1alpha1.Incarnation, q point.Query, names []v1alpha1.KeptSecret,
) error {
	if len(names) == 0 || run.Spec.Operation == v1alpha1.OperationDrill {
		return nil
	}
	if r.Points == nil {
		return errNoStore
	}
	target, err := r.Reach(ctx, run, of, capi.RoleVerifier)
	var live []corev1.Secret
	if err == nil {
		live, err = engine.ReadKeptSecrets(ctx, target, names)
	}
	if err == nil {
		err = r.Points.AddSecrets(ctx, q, names, live, r.Clock.Now())
	}
	if err != nil {
		return fmt.Errorf("save the Secrets of spec.keptSecrets: %w", err)
	}
	_, err = r.savedSecrets(ctx, q) // a damaged file with a later time would hide the new one
	return err
}

func (r *Renderer) savedSecrets(ctx context.Context, q point.Query) ([]corev1.Secret, error) {
	saved, err := r.Points.Secrets(ctx, q)
	if errors.Is(err, point.ErrUnusable) {
		return nil, recovery.Faultf(v1alpha1.ReasonSecretsNotKept,
			"the Secrets of spec.keptSecrets cannot be read: %v. To use an older copy, delete that file", err)
	} else if err != nil {
		return nil, fmt.Errorf("read the Secrets of spec.keptSecrets: %w", err)
	}
	return saved, nil
}

// KeptSecrets returns the saved Secrets that the new cluster of a run gets. In a failover, those of the cluster that
// it replaces come first.
func (r *Renderer) KeptSecrets(ctx context.Context, run *v1alpha1.RecoveryRun) ([]corev1.Secret, error) {
	names := run.Status.Pinned.Plan.KeptSecrets
	if len(names) == 0 || run.Spec.Operation == v1alpha1.OperationDrill {
		return nil, nil
	}
	if r.Points == nil {
		return nil, errNoStore
	}
	var all []corev1.Secret
	for _, q := range slices.Compact([]point.Query{OutgoingQuery(run), QueryOf(run)}) {
		saved, err := r.savedSecrets(ctx, q)
		if err != nil {
			return nil, err
		}
		all = append(all, saved...)
	}
	return point.Pick(names, all), nil
}
