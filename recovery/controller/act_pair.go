package controller

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/report/pack"
)

const (
	// pairType is the type of the Secret with the fingerprint of the first copy, and pairKey its key.
	pairType, pairKey = "refloat.dev/fingerprint", "fingerprint.json.gz"
	// maxDifferences and maxDifference are the limits of RecoveryRunStatus.Differences, without the line that counts the rest.
	maxDifferences, maxDifference = 64, 1024
)

// differencesInPair compares the verified copy of a drill with the first one of its pair. The first drill stores
// the fingerprint of its copy, which is deleted with that run. first is empty if there was nothing to compare with.
func (r *Reconciler) differencesInPair(ctx context.Context, run *v1alpha1.RecoveryRun, copied verify.Side) (first string, all []string, err error) {
	now, err := verify.FingerprintOf(ctx, copied)
	if err != nil {
		return "", nil, fmt.Errorf("read the copy for spec.pair: %w", err)
	}
	held := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: run.Namespace, Name: "refloat-pair-" + run.Spec.Pair}}
	switch err := r.Reader.Get(ctx, client.ObjectKeyFromObject(held), held); {
	case apierrors.IsNotFound(err):
		return "", nil, r.storeFingerprint(ctx, run, held, now)
	case err != nil:
		return "", nil, fmt.Errorf("read Secret %s: %w", held.Name, err)
	case metav1.IsControlledBy(held, run):
		return "", nil, nil
	}
	var before verify.Fingerprint
	if held.Type != pairType || len(held.OwnerReferences) == 0 || pack.Unpack(held.Data[pairKey], &before) != nil {
		return "", nil, recovery.Faultf(v1alpha1.ReasonNotCompared, "Secret %s does not describe the first copy; run refloat drill --twice again", held.Name)
	}
	all = now.Since(before)
	if len(all) > maxDifferences {
		all = append(all[:maxDifferences], fmt.Sprintf("%d more objects differ", len(all)-maxDifferences))
	}
	for i := range all {
		all[i] = text.Line(all[i], maxDifference)
	}
	return held.OwnerReferences[0].Name, all, nil
}

func (r *Reconciler) storeFingerprint(ctx context.Context, run *v1alpha1.RecoveryRun, held *corev1.Secret, f verify.Fingerprint) error {
	packed, err := pack.Pack(f)
	if err != nil || len(packed) > pack.Most {
		return recovery.Faultf(v1alpha1.ReasonNotCompared, "the copy has too many objects (%d) to be compared with a second one; run the drill without --twice", len(f))
	}
	held.Type, held.Data, held.OwnerReferences = pairType, map[string][]byte{pairKey: packed}, []metav1.OwnerReference{access.OwnedByRun(run)}
	if err := r.Clusters.Client.Create(ctx, held); err != nil {
		return fmt.Errorf("create Secret %s: %s", held.Name, apierrors.ReasonForError(err)) // the error can quote it
	}
	return nil
}
