package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
)

// ReadKeptSecrets returns those of the named Secrets that a cluster has, without their owners and UIDs, which no other
// cluster has. Controllers recognize their Secrets by the labels and annotations, so those stay.
func ReadKeptSecrets(ctx context.Context, target Target, names []v1beta1.KeptSecret) (secrets []corev1.Secret, err error) {
	client, err := kubernetes.NewForConfig(target.Config)
	if err != nil {
		return nil, fmt.Errorf("connect to the cluster: %w", err)
	}
	for _, n := range names {
		s, err := client.CoreV1().Secrets(n.Namespace).Get(ctx, n.Name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			continue
		} else if err != nil {
			return nil, fmt.Errorf("read Secret %s/%s: %w", n.Namespace, n.Name, err)
		}
		if s.Type == corev1.SecretTypeServiceAccountToken {
			return nil, recovery.Faultf(v1beta1.ReasonSecretsNotKept,
				"Secret %s/%s is the token of a ServiceAccount, which no other cluster accepts; remove it from spec.keptSecrets",
				n.Namespace, n.Name)
		}
		delete(s.Annotations, corev1.LastAppliedConfigAnnotation)
		s.TypeMeta = metav1.TypeMeta{}
		s.ObjectMeta = metav1.ObjectMeta{Namespace: s.Namespace, Name: s.Name, Labels: s.Labels, Annotations: s.Annotations}
		secrets = append(secrets, *s)
	}
	return secrets, nil
}

// KeptToWrite returns the saved Secrets that a new cluster gets before its manifests. It leaves out one that a bootstrap
// Secret replaces, or that its manifest could not be applied to. In a retry, the cluster may have newer values already.
func KeptToWrite(saved []corev1.Secret, bootstrap []BootstrapSecret, objects []manifests.Object, retry bool) (kept []BootstrapSecret) {
	for _, s := range saved {
		if slices.ContainsFunc(bootstrap, func(b BootstrapSecret) bool { return b.Namespace == s.Namespace && b.Secret.Name == s.Name }) {
			continue
		}
		id := manifests.ID{Kind: "Secret", Namespace: s.Namespace, Name: s.Name}
		if i := slices.IndexFunc(objects, func(o manifests.Object) bool { return o.ID() == id }); i >= 0 {
			inGit := objects[i].Object
			if inGit["immutable"] == true || cmp.Or(corev1.SecretType(nested.String(inGit, "type")), corev1.SecretTypeOpaque) != s.Type {
				continue
			}
			s.Immutable = nil
		}
		kept = append(kept, BootstrapSecret{Namespace: s.Namespace, Secret: &s, Kept: true, IfMissing: retry})
	}
	return kept
}
