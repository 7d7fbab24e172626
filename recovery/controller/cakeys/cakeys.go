// Package cakeys keeps the CA keys of a cluster in Secrets while the cluster is deleted, and gives them
// to the next one.
package cakeys

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// Store reads and writes the Secrets with CA keys.
type Store struct{ *access.Access }

// SecretType is the type of Secrets that store CA keys. Cluster API looks for neither this
// type nor their labels.
const SecretType corev1.SecretType = "refloat.dev/ca-keys"

// Stored returns the CA keys that count for the plan and are stored outside of its cluster;
// nil if there are none.
func (s *Store) Stored(ctx context.Context, run *v1beta1.RecoveryRun, previous *v1beta1.Incarnation) (*steps.HeldCA, error) {
	imported, err := s.imported(ctx, run)
	if err != nil {
		return nil, err
	}
	var live time.Time
	if previous != nil && previous.UID != "" {
		live = previous.CreatedAt.Time
	}
	others, err := s.RunsOfPlan(ctx, run)
	if err != nil {
		return nil, err
	}
	gone, err := s.handedOver(ctx, run)
	if err != nil {
		return nil, err
	}
	others = append(others, gone...)
	held := steps.NewestCAKeys(run, live, imported, others)
	if held == nil && !live.IsZero() {
		held = steps.KeptOf(previous.UID, others)
	}
	return held, nil
}

// imported returns the CA keys that a user imported for the plan; nil if there are none.
func (s *Store) imported(ctx context.Context, run *v1beta1.RecoveryRun) (*steps.HeldCA, error) {
	key := client.ObjectKey{Namespace: run.Namespace, Name: steps.ImportedName(run.Spec.PlanRef.Name)}
	held, err := access.Optional(ctx, s.Reader, "Secret", key, &corev1.Secret{})
	if err != nil || held == nil {
		return nil, err
	}
	owner := metav1.GetControllerOf(held)
	if held.Type != SecretType || owner == nil || owner.UID != run.Status.Pinned.PlanUID {
		return nil, recovery.Faultf(v1beta1.ReasonCAKeysUnknown,
			"Secret %s does not contain CA keys that were imported for this plan; delete it. "+
				"To keep the CA keys, import them again: refloat cluster ca import %s FILE --identity KEYS",
			key, run.Spec.PlanRef.Name)
	}
	return &steps.HeldCA{KeptCA: describe(held.Name, partsOf(held.Data), held.CreationTimestamp.Time)}, nil
}

// describe describes stored CA keys, as a run records them.
func describe(name string, id capi.CAKeys, at time.Time) v1beta1.KeptCA {
	return v1beta1.KeptCA{
		SecretName: name, Parts: slices.Sorted(maps.Keys(id)), KeptAt: metav1.NewMicroTime(at),
		Fingerprint: steps.Fingerprint(id[string(secret.ClusterCA)][secret.TLSCrtDataName]),
	}
}

// Read reads stored CA keys. It returns a Fault if the Secret is gone or was changed.
func (s *Store) Read(ctx context.Context, run *v1beta1.RecoveryRun, kept *v1beta1.KeptCA) (capi.CAKeys, error) {
	held := &corev1.Secret{}
	key := client.ObjectKey{Namespace: run.Namespace, Name: kept.SecretName}
	err := s.Reader.Get(ctx, key, held)
	if err != nil && !apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("read Secret %s: %w", key, err)
	}
	id := partsOf(held.Data)
	now := describe(key.Name, id, kept.KeptAt.Time)
	if err != nil || held.Type != SecretType || now.Fingerprint != kept.Fingerprint || !slices.Equal(now.Parts, kept.Parts) {
		return nil, recovery.Faultf(v1beta1.ReasonCAKeysLost,
			"Secret %s with the CA keys of the old cluster is missing or was changed; "+
				"import the keys from a backup (refloat cluster ca import %s FILE --identity KEYS), or set spec.cluster.ca of the plan to Rotate. "+
				"Then start another rebuild",
			key, run.Spec.PlanRef.Name)
	}
	return id, nil
}

// Keep copies the CA keys into a Secret of the run, on this management cluster, and returns what the
// run has to record. It can be repeated.
func (s *Store) Keep(ctx context.Context, run *v1beta1.RecoveryRun, now time.Time) (v1beta1.KeptCA, error) {
	id, err := s.toKeep(ctx, run)
	if err != nil {
		return v1beta1.KeptCA{}, err
	}
	kept := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: run.Namespace, Name: recovery.CAKeysName(run), OwnerReferences: []metav1.OwnerReference{access.OwnedByRun(run)},
		},
		Type: SecretType, Data: flat(id),
	}
	if err := s.write(ctx, kept); err != nil {
		return v1beta1.KeptCA{}, fmt.Errorf("store the CA keys of Cluster %s in Secret %s: %w",
			run.Status.Pinned.Plan.Cluster.Name, kept.Name, withoutContent(err))
	}
	return describe(kept.Name, id, now), nil
}

// toKeep returns the CA keys that the preflight found elsewhere, or those of the previous
// cluster.
func (s *Store) toKeep(ctx context.Context, run *v1beta1.RecoveryRun) (capi.CAKeys, error) {
	if elsewhere := run.Status.CA; elsewhere != nil {
		return s.Read(ctx, run, elsewhere)
	}
	return s.OfCluster(ctx, run, run.Status.Previous)
}

// OfCluster returns the CA keys of a live cluster, on whichever management cluster it is.
func (s *Store) OfCluster(ctx context.Context, run *v1beta1.RecoveryRun, inc *v1beta1.Incarnation) (capi.CAKeys, error) {
	clusters, err := s.ClustersOf(ctx, run, inc.Name)
	if err != nil {
		return nil, err
	}
	return clusters.CAKeys(ctx, access.Incarnation(run, inc))
}

// write writes a Secret, which an earlier attempt may have created.
func (s *Store) write(ctx context.Context, kept *corev1.Secret) error {
	err := s.Clusters.Client.Create(ctx, kept.DeepCopy())
	if !apierrors.IsAlreadyExists(err) {
		return err
	}
	held := &corev1.Secret{}
	if err := s.Reader.Get(ctx, client.ObjectKeyFromObject(kept), held); err != nil {
		return err
	}
	if owner := metav1.GetControllerOf(held); owner == nil || owner.UID != kept.OwnerReferences[0].UID {
		return fmt.Errorf("it does not belong to this %s; delete it", kept.OwnerReferences[0].Kind)
	}
	before := held.DeepCopy()
	held.Data = kept.Data
	for key, value := range kept.Annotations {
		metav1.SetMetaDataAnnotation(&held.ObjectMeta, key, value)
	}
	return s.Clusters.Client.Patch(ctx, held, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
}

// withoutContent removes the details of an error, because an admission policy may quote the Secret
// that it refuses.
func withoutContent(err error) error {
	var status apierrors.APIStatus
	if errors.As(err, &status) && !apierrors.IsConflict(err) {
		return fmt.Errorf("rejected by the API server (%d %s)", status.Status().Code, status.Status().Reason)
	}
	return err
}

// AddTo returns the manifests with the CA keys that the run keeps, if it keeps any.
func (s *Store) AddTo(ctx context.Context, o recovery.Observation, m *capi.Manifests) (*capi.Manifests, error) {
	if o.Run.Status.CA == nil {
		return m, nil
	}
	id, err := s.Read(ctx, o.Run, o.Run.Status.CA)
	if err != nil {
		return nil, err
	}
	clusters, err := s.ClustersOf(ctx, o.Run, m.Name)
	if err != nil {
		return nil, err
	}
	return clusters.WithCAKeys(ctx, m, id, access.StampOf(o))
}

// flat converts CA keys to the data of one Secret, with keys such as ca.tls.crt.
func flat(id capi.CAKeys) map[string][]byte {
	data := map[string][]byte{}
	for purpose, part := range id {
		for key, value := range part {
			data[purpose+"."+key] = value
		}
	}
	return data
}

// partsOf is the reverse of flat.
func partsOf(data map[string][]byte) capi.CAKeys {
	id := capi.CAKeys{}
	for name, value := range data {
		purpose, key, ok := strings.Cut(name, ".")
		if !ok {
			continue
		}
		if id[purpose] == nil {
			id[purpose] = map[string][]byte{}
		}
		id[purpose][key] = value
	}
	return id
}
