package rendering

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/report/pack"
)

// frozenKey is the key in a run's Secret with chart output that differs with each rendering.
const frozenKey = "releases.json.gz"

// Freeze stores the releases that would differ in the next rendering, and returns the name of the
// Secret; empty if there are none. Client may not write Secrets, so the client that creates
// clusters does. Each process writes its own Secret, and never changes one that the status names.
func (r *Renderer) Freeze(ctx context.Context, o recovery.Observation, releases []gitops.FrozenRelease) (string, error) {
	if len(releases) == 0 {
		return "", nil
	}
	raw, err := pack.Pack(releases)
	if err != nil {
		return "", fmt.Errorf("store the chart output: %w", err)
	}
	if len(raw) > pack.Most {
		return "", recovery.Faultf(v1beta1.ReasonStateInvalid,
			"charts generate %d KiB that differ in each rendering (limit %d KiB); set passwords and certificates as chart values",
			len(raw)>>10, pack.Most>>10)
	}
	secret := &corev1.Secret{
		Namespace:       o.Run.Namespace,
		Name:            recovery.FrozenName(o.Run, o.Claimed),
		OwnerReferences: []metav1.OwnerReference{access.OwnedByRun(o.Run)},
		Data:            map[string][]byte{frozenKey: raw},
	}
	err = r.Clusters.Client.Create(ctx, secret)
	if apierrors.IsAlreadyExists(err) {
		err = r.refreeze(ctx, o.Run, secret)
	}
	if err != nil {
		return "", fmt.Errorf("store the chart output in Secret %s: %w", secret.Name, err)
	}
	return secret.Name, nil
}

// refreeze replaces what an earlier attempt of this process left before the result was recorded.
func (r *Renderer) refreeze(ctx context.Context, run *v1beta1.RecoveryRun, secret *corev1.Secret) error {
	held := &corev1.Secret{}
	if err := r.Reader.Get(ctx, client.ObjectKeyFromObject(secret), held); err != nil {
		return err
	}
	if !metav1.IsControlledBy(held, run) {
		return errors.New("it does not belong to this run; delete it")
	}
	before := held.DeepCopy()
	held.Data = secret.Data
	return r.Clusters.Client.Patch(ctx, held, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
}

func (r *Renderer) thaw(ctx context.Context, scope recovery.Scope) ([]gitops.FrozenRelease, error) {
	name := scope.FrozenSecret
	if name == "" {
		return nil, nil
	}
	held, err := access.Optional[corev1.Secret](ctx, r.Reader, "Secret", scope.Namespace, name)
	if err != nil {
		return nil, err
	}
	if held == nil || !metav1.IsControlledBy(held, &metav1.ObjectMeta{UID: scope.RunUID}) {
		return nil, recovery.Faultf(v1beta1.ReasonRenderChanged,
			"Secret %s/%s with the chart output of the run no longer exists; start another run", scope.Namespace, name)
	}
	var releases []gitops.FrozenRelease
	if err := pack.Unpack(held.Data[frozenKey], &releases); err != nil {
		return nil, recovery.Faultf(v1beta1.ReasonRenderChanged,
			"Secret %s/%s with the chart output of the run was changed; start another run", scope.Namespace, name)
	}
	return releases, nil
}
