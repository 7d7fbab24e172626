package engine

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/recovery"
)

// bootstrapSecretManager is the field manager of bootstrap Secrets. It differs from the manager of
// the workloads, because a run recognizes what it has already applied by that manager.
const bootstrapSecretManager = "refloat-bootstrap-secrets"

// WriteBootstrapSecrets implements Engine. It can be repeated.
func (e *engine) WriteBootstrapSecrets(ctx context.Context, target Target, secrets []BootstrapSecret) error {
	if len(secrets) == 0 {
		return nil
	}
	if err := target.Guard(ctx); err != nil {
		return err
	}
	client, err := kubernetes.NewForConfig(target.Config)
	if err != nil {
		return fmt.Errorf("connect to the new cluster: %w", err)
	}
	for _, s := range secrets {
		if err := writeBootstrapSecret(ctx, client, s); err != nil {
			return err
		}
	}
	return nil
}

func writeBootstrapSecret(ctx context.Context, client kubernetes.Interface, s BootstrapSecret) error {
	mark := map[string]string{keys.LabelBootstrapSecret: "true"}
	namespace := &corev1.Namespace{Name: s.Namespace, Labels: mark}
	_, err := client.CoreV1().Namespaces().Create(ctx, namespace, metav1.CreateOptions{FieldManager: bootstrapSecretManager})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return bootstrapSecretRefused(s, err, "cannot create its namespace", schema.GroupKind{Kind: "Namespace"})
	}
	if s.IfMissing {
		if _, err := client.CoreV1().Secrets(s.Namespace).Get(ctx, s.Secret.Name, metav1.GetOptions{}); err == nil {
			return nil
		} else if !apierrors.IsNotFound(err) {
			return bootstrapSecretRefused(s, err, "cannot read it", cluster.Secret)
		}
	}
	secret := corev1ac.Secret(s.Secret.Name, s.Namespace).WithType(s.Secret.Type).WithData(s.Secret.Data).
		WithLabels(bootstrapSecretLabels(s.Secret)).WithAnnotations(bootstrapSecretAnnotations(s.Secret))
	if s.Kept {
		secret.Labels, secret.Annotations, secret.Immutable = s.Secret.Labels, s.Secret.Annotations, s.Secret.Immutable
	}
	_, err = client.CoreV1().Secrets(s.Namespace).Apply(ctx, secret, metav1.ApplyOptions{FieldManager: bootstrapSecretManager, Force: true})
	if err != nil {
		return bootstrapSecretRefused(s, err, "cannot write it", cluster.Secret)
	}
	return nil
}

// bootstrapSecretRefused does not wrap the error, because an API server may quote the values of
// the Secret. An invalid Secret is a Fault, because a retry cannot succeed.
func bootstrapSecretRefused(s BootstrapSecret, err error, what string, kind schema.GroupKind) error {
	text := fmt.Sprintf("bootstrap Secret %s/%s: %s: %s", s.Namespace, s.Secret.Name, what, cluster.Explain(err, kind, nil))
	if apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) {
		return recovery.Faultf(v1beta1.ReasonBootstrapSecretInvalid,
			"%s; correct the Secret or spec.bootstrapSecrets, then start another run", text)
	}
	return errors.New(text)
}
