package rendering

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

var errNoStore = recovery.Faultf(v1beta1.ReasonSecretsNotKept,
	"spec.keptSecrets needs a store for recovery points, and the controller has none")

// planFor returns the pinned plan of one of the two clusters of a run.
func planFor(run *v1beta1.RecoveryRun, cluster string) (types.NamespacedName, v1beta1.RecoveryPlanSpec) {
	plan := types.NamespacedName{Namespace: run.Namespace, Name: recovery.PlanOf(run, cluster)}
	if cluster == recovery.OutgoingSide(run).Cluster {
		return plan, recovery.OutgoingPlan(run)
	}
	return plan, run.Status.Pinned.Plan
}

// KeepSecrets saves the Secrets of spec.keptSecrets from one of the clusters of a run, and lists them in its record.
func (r *Renderer) KeepSecrets(ctx context.Context, run *v1beta1.RecoveryRun, of v1beta1.Incarnation) error {
	plan, spec := planFor(run, of.Name)
	names := spec.KeptSecrets
	if len(names) == 0 || run.Spec.Operation == v1beta1.OperationDrill {
		return nil
	}
	if r.Points == nil {
		return errNoStore
	}
	q, err := r.query(ctx, plan, spec)
	if err != nil {
		return err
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
	saved, err := r.savedSecrets(ctx, q) // a damaged file with a later time would hide the new one
	if err != nil {
		return err
	}
	return r.ChangeClusterRecord(ctx, run.Namespace, of.Name, func(record *v1beta1.ClusterRecordSpec) error {
		record.KeptSecrets = slices.DeleteFunc(slices.Clone(names), func(name v1beta1.KeptSecret) bool {
			return lacks(saved, name) && !slices.Contains(record.KeptSecrets, name)
		})
		return nil
	})
}

func lacks(saved []corev1.Secret, name v1beta1.KeptSecret) bool {
	return len(point.Pick([]v1beta1.KeptSecret{name}, saved)) == 0
}

func (r *Renderer) savedSecrets(ctx context.Context, q point.Query) ([]corev1.Secret, error) {
	saved, err := r.Points.Secrets(ctx, q)
	if errors.Is(err, point.ErrUnusable) {
		return nil, recovery.Faultf(v1beta1.ReasonSecretsNotKept,
			"the Secrets of spec.keptSecrets cannot be read: %v. To use an older copy, delete that file", err)
	} else if err != nil {
		return nil, fmt.Errorf("read the Secrets of spec.keptSecrets: %w", err)
	}
	return saved, nil
}

// KeptSecrets returns the saved Secrets that the new cluster of a run gets. In a failover, those of the cluster that
// it replaces come first. If a record lists a copy that the store lacks, it returns the others with a Fault (design rule 20).
func (r *Renderer) KeptSecrets(ctx context.Context, run *v1beta1.RecoveryRun) ([]corev1.Secret, error) {
	names := run.Status.Pinned.Plan.KeptSecrets
	if len(names) == 0 || run.Spec.Operation == v1beta1.OperationDrill {
		return nil, nil
	}
	if r.Points == nil {
		return nil, errNoStore
	}
	var all []corev1.Secret
	var lost error
	for _, cluster := range slices.Compact([]string{recovery.OutgoingSide(run).Cluster, recovery.IncomingSide(run).Cluster}) {
		plan, spec := planFor(run, cluster)
		q, err := r.query(ctx, plan, spec)
		if err != nil {
			return nil, err
		}
		record, err := r.ClusterRecord(ctx, run.Namespace, cluster)
		if err != nil {
			return nil, err
		}
		saved, err := r.savedSecrets(ctx, q)
		if err != nil {
			return nil, err
		}
		all = append(all, saved...)
		for _, name := range record.KeptSecrets {
			if slices.Contains(names, name) && lacks(all, name) && spec.CompromisedSince == nil { // a copy can be from the attack
				lost = recovery.Faultf(v1beta1.ReasonSecretsNotKept,
					"the store has lost its copy of Secret %s/%s of cluster %s; bring the files of the store back, or remove it from spec.keptSecrets",
					name.Namespace, name.Name, cluster)
			}
		}
	}
	return point.Pick(names, all), lost
}
