package point

import (
	"context"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// The CA keys of a cluster are one kept Secret, so that a copy never mixes the keys of two clusters. It has files of
// its own, so spec.keptSecrets cannot name it.
const caSecret = "ca-keys"

func caQuery(id ID) Query { return Query{ID: id + "/" + caSecret} }

var errNoStoreForCA = recovery.Faultf(v1beta1.ReasonSecretsNotKept,
	"spec.cluster.ca: Keep needs a store for recovery points, and the controller has none")

// SaveCAKeys copies the CA keys of one of the clusters of a run to the store, and notes that in its record.
func (k Keeper) SaveCAKeys(ctx context.Context, scope recovery.Scope, of *v1beta1.Incarnation) error {
	keys, live, err := k.CAKeysOf(ctx, scope, of)
	if err != nil || !live {
		return err
	}
	id, err := k.PinID(ctx, scope.Key(), scope.Spec, nil)
	if err != nil {
		return err
	}
	savedAt, err := k.addCAKeys(ctx, id, keys)
	if err != nil {
		return fmt.Errorf("save the CA keys of Cluster %s: %w", of.Name, err)
	}
	err = k.ChangeClusterRecord(ctx, scope.Namespace, of.Name, func(record *v1beta1.ClusterRecordSpec) error {
		record.CAKeysSavedAt = savedAt
		return nil
	})
	if err != nil {
		return err
	}
	return k.noteForOriginalName(ctx, scope.Namespace, scope.Spec.Cluster, id, savedAt)
}

// noteForOriginalName sets the time of the copy in the record that a renamed cluster had first, because its plan can go
// back to that name. It leaves the record of another cluster alone.
func (k Keeper) noteForOriginalName(
	ctx context.Context, namespace string, cluster v1beta1.ClusterTemplate, id ID, savedAt *metav1.Time,
) error {
	if cluster.OriginalName() == cluster.Name {
		return nil
	}
	return k.changeRecord(ctx, namespace, cluster.OriginalName(), func(record *v1beta1.ClusterRecordSpec) error {
		if record.StoreID == string(id) {
			record.CAKeysSavedAt = savedAt
		}
		return nil
	})
}

// CAKeysOf returns the keys that the successor of a cluster gets. live is false if they are the saved ones, because the
// cluster does not exist or is being deleted. Its Secrets can be gone before the Cluster.
func (k Keeper) CAKeysOf(ctx context.Context, scope recovery.Scope, of *v1beta1.Incarnation) (keys capi.CAKeys, live bool, err error) {
	if k.Points == nil {
		return nil, false, errNoStoreForCA
	}
	if !of.HasCluster() {
		keys, err = k.savedCAKeys(ctx, scope, false)
		return keys, false, err
	}
	clusters, cluster, err := k.Observe(ctx, scope, of.Name)
	if err != nil {
		return nil, false, err
	}
	if cluster.UID != of.UID || !cluster.DeletingSince.IsZero() {
		if keys, err = k.savedCAKeys(ctx, scope, false); err != nil || keys != nil {
			return keys, false, err
		}
	}
	keys, err = clusters.Catalog().CAKeys(ctx, access.Incarnation(scope.Namespace, of))
	return keys, true, err
}

// savedCAKeys returns the copy that the record lists; nil if it lists none, unless one is required. If the store lacks
// that copy, the error is a Fault, because new or older keys would break clients without notice.
func (k Keeper) savedCAKeys(ctx context.Context, scope recovery.Scope, required bool) (capi.CAKeys, error) {
	record, err := k.RecordOf(ctx, scope.Key(), scope.Spec)
	if err != nil || record.CAKeysSavedAt == nil && !required {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	keys, savedAt, err := k.newestCAKeys(ctx, ID(record.StoreID))
	switch {
	case errors.Is(err, ErrUnusable):
	case err != nil:
		return nil, fmt.Errorf("read the saved CA keys: %w", err)
	case savedAt == nil || savedAt.Before(record.CAKeysSavedAt):
		err = errMissing
	default:
		return keys, nil
	}
	return nil, recovery.Faultf(v1beta1.ReasonSecretsNotKept,
		"the store has lost its copy of the CA keys of cluster %s (%v); bring the files of the store back, or set spec.cluster.ca to Rotate",
		scope.Cluster, err)
}

// CAKeysForNewCluster returns the keys of the cluster that a run is about to create; nil if it gets new ones. The saved
// keys are then retired, so that no later cluster gets them. If the store fails at that, it only warns, except after an attack.
func (k Keeper) CAKeysForNewCluster(ctx context.Context, run *v1beta1.RecoveryRun) (capi.CAKeys, error) {
	switch previous := run.Status.Previous; {
	case k.Points == nil || run.IsDrill():
		return nil, nil
	case KeepsCAKeys(recovery.ScopeOf(run)):
		return k.savedCAKeys(ctx, recovery.ScopeOf(run), previous.HasCluster())
	}
	cluster, afterAttack := recovery.IncomingSide(run).Cluster, recovery.AfterAttack(run)
	return nil, k.ChangeClusterRecord(ctx, run.Namespace, cluster, func(record *v1beta1.ClusterRecordSpec) error {
		if record.CAKeysSavedAt == nil && !afterAttack {
			return nil
		}
		record.CAKeysSavedAt = nil
		bounded, cancel := context.WithTimeout(ctx, readTimeout)
		defer cancel()
		// An empty copy tells refloat cluster restore that the earlier ones are retired.
		if _, err := k.addCAKeys(bounded, ID(record.StoreID), nil); err != nil && afterAttack {
			return fmt.Errorf("retire the CA keys of the compromised cluster in the store: %w", err)
		} else if err != nil {
			k.Warn(run, "the old CA keys were not retired in the store, so refloat cluster restore could bring them back: "+err.Error())
		}
		return nil
	})
}

// CompareCA warns if the kubeconfig of the new cluster has another CA certificate than the kept one.
func (k Keeper) CompareCA(ctx context.Context, run *v1beta1.RecoveryRun, certificate []byte) {
	if !KeepsCAKeys(recovery.ScopeOf(run)) {
		return
	}
	kept, _, _ := k.CAKeysOf(ctx, recovery.ScopeOf(run), nil) // the cluster has its keys, so a store that fails only costs the warning
	if message := otherAuthority(run.Status.Target.Name, kept, certificate); message != "" {
		k.Warn(run, message)
	}
}

// addCAKeys stores keys, and returns the time of their file.
func (k Keeper) addCAKeys(ctx context.Context, id ID, keys capi.CAKeys) (*metav1.Time, error) {
	secret := corev1.Secret{Name: caSecret, Data: map[string][]byte{}}
	for purpose, part := range keys {
		for key, value := range part {
			secret.Data[purpose+"."+key] = value
		}
	}
	names := []v1beta1.KeptSecret{{Name: caSecret}}
	if err := k.Points.AddSecrets(ctx, caQuery(id), names, []corev1.Secret{secret}, k.Clock.Now()); err != nil {
		return nil, err
	}
	_, savedAt, err := k.newestCAKeys(ctx, id) // a damaged file with a later time would hide the new one
	if errors.Is(err, ErrUnusable) {
		return nil, recovery.Faultf(v1beta1.ReasonSecretsNotKept, "the saved CA keys cannot be read: %v. Delete that file", err)
	}
	return savedAt, err
}

// newestCAKeys returns the newest copy and its time; nil if there is none.
func (k Keeper) newestCAKeys(ctx context.Context, id ID) (capi.CAKeys, *metav1.Time, error) {
	file, err := k.Points.newestSecrets(ctx, caQuery(id))
	if err != nil || len(file.Secrets) == 0 {
		return nil, nil, err
	}
	keys := capi.CAKeys{}
	for name, value := range file.Secrets[0].Data {
		purpose, key, _ := strings.Cut(name, ".")
		if keys[purpose] == nil {
			keys[purpose] = map[string][]byte{}
		}
		keys[purpose][key] = value
	}
	return keys, new(metav1.NewTime(file.Time).Rfc3339Copy()), nil
}
