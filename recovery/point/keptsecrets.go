package point

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
)

var errNoStore = recovery.Faultf(v1beta1.ReasonSecretsNotKept,
	"spec.keptSecrets needs a store for recovery points, and the controller has none")

// KeepSecrets saves the Secrets of spec.keptSecrets from one of the clusters of a run, and lists them in its record.
func (k Keeper) KeepSecrets(ctx context.Context, scope recovery.Scope, of v1beta1.Incarnation) error {
	names := scope.SideOf(of.Name).Spec.KeptSecrets
	if len(names) == 0 || scope.Operation == v1beta1.OperationDrill {
		return nil
	}
	if k.Points == nil {
		return errNoStore
	}
	q, err := k.Query(ctx, scope.SideOf(of.Name))
	if err != nil {
		return err
	}
	target, err := k.Reach(ctx, scope, of, capi.RoleVerifier)
	var live []corev1.Secret
	if err == nil {
		live, err = engine.ReadKeptSecrets(ctx, target, names)
	}
	if err == nil {
		err = k.Points.AddSecrets(ctx, q, names, live, k.Clock.Now())
	}
	if err != nil {
		return fmt.Errorf("save the Secrets of spec.keptSecrets: %w", err)
	}
	saved, err := k.savedSecrets(ctx, q) // a damaged file with a later time would hide the new one
	if err != nil {
		return err
	}
	return k.ChangeClusterRecord(ctx, scope.Namespace, of.Name, func(record *v1beta1.ClusterRecordSpec) error {
		record.KeptSecrets = mustHave(names, record.KeptSecrets, saved)
		return nil
	})
}

func (k Keeper) savedSecrets(ctx context.Context, q Query) ([]corev1.Secret, error) {
	saved, err := k.Points.Secrets(ctx, q)
	if errors.Is(err, ErrUnusable) {
		return nil, recovery.Faultf(v1beta1.ReasonSecretsNotKept,
			"the Secrets of spec.keptSecrets cannot be read: %v. To use an older copy, delete that file", err)
	} else if err != nil {
		return nil, fmt.Errorf("read the Secrets of spec.keptSecrets: %w", err)
	}
	return saved, nil
}

// KeptSecrets returns the saved Secrets that the new cluster of a run gets. In a failover, those of the cluster that
// it replaces come first. If a record lists a copy that the store lacks, it returns the others with a Fault (design rule 20).
func (k Keeper) KeptSecrets(ctx context.Context, scope recovery.Scope) ([]corev1.Secret, error) {
	names := scope.Spec.KeptSecrets
	if len(names) == 0 || scope.Operation == v1beta1.OperationDrill {
		return nil, nil
	}
	if k.Points == nil {
		return nil, errNoStore
	}
	var all []corev1.Secret
	var lost error
	for _, cluster := range slices.Compact([]string{scope.Old.Cluster, scope.Cluster}) {
		side := scope.SideOf(cluster)
		q, err := k.Query(ctx, side)
		if err != nil {
			return nil, err
		}
		record, err := k.RecordOf(ctx, side.Key(), side.Spec)
		if err != nil {
			return nil, err
		}
		saved, err := k.savedSecrets(ctx, q)
		if err != nil {
			return nil, err
		}
		all = append(all, saved...)
		for _, name := range record.KeptSecrets {
			if slices.Contains(names, name) && lacks(all, name) && q.CompromisedSince.IsZero() { // a copy can be from the attack
				lost = recovery.Faultf(v1beta1.ReasonSecretsNotKept,
					"the store has lost its copy of Secret %s/%s of cluster %s; bring the files of the store back, or remove it from spec.keptSecrets",
					name.Namespace, name.Name, cluster)
			}
		}
	}
	return Pick(names, all), lost
}

// KeepSecretsAgain saves what controllers have changed since the preflight, such as a password that the last backup
// already has. It only warns, because the preflight has saved a copy.
func (k Keeper) KeepSecretsAgain(ctx context.Context, run *v1beta1.RecoveryRun) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	if err := k.KeepSecrets(ctx, recovery.ScopeOf(run), *recovery.Outgoing(run)); err != nil {
		k.Warn(run, "the kept Secrets are those of the preflight: "+err.Error())
	}
}

// SecretsForNewCluster returns KeptSecrets, and a note with those that the cluster does not get. It only warns about
// the store in an ungraceful failover, because that may have failed with the cluster.
func (k Keeper) SecretsForNewCluster(ctx context.Context, run *v1beta1.RecoveryRun) (saved []corev1.Secret, note string, err error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	saved, err = k.KeptSecrets(ctx, recovery.ScopeOf(run))
	if err != nil && recovery.FailsOver(run) && !recovery.IntentOf(run).Graceful() {
		k.Warn(run, "the failover continues without some kept Secrets: "+err.Error())
		return saved, "; not all were kept: " + err.Error(), nil
	}
	return saved, missingNote(run, saved), err
}
