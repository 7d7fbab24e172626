package hub

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// fluxKeys are the keys in which Flux looks for a kubeconfig by default.
var fluxKeys = []string{"value", "value.yaml"}

// detachedPrefix hides a key from Flux. Without a kubeconfig, Flux neither applies nor prunes.
const detachedPrefix = "detached."

var fluxKind = kind{
	resource: secretsResource,
	step:     (*session).flux,
	detached: func(registration metav1.Object) bool {
		secret, ok := registration.(*corev1.Secret)
		return ok && hasHiddenKubeconfig(secret)
	},
}

func (s *session) flux(ctx context.Context) (recovery.Answer, error) {
	var server string
	edited, err := s.editSecret(ctx, func(secret *corev1.Secret) error {
		if s.Step == v1beta1.CallDetach {
			renameKeys(secret, "", detachedPrefix)
			return nil
		}
		renameKeys(secret, detachedPrefix, "")
		if s.Step == v1beta1.CallReattach {
			return nil
		}
		c, err := s.credentials(ctx, lastingToken)
		if err != nil {
			return err
		}
		server = c.server
		kubeconfig, err := c.kubeconfig(s.Cluster)
		for i, key := range fluxKeys {
			if _, used := secret.Data[key]; used || i == 0 {
				secret.Data[key] = kubeconfig
			}
		}
		return err
	})
	if err != nil {
		return recovery.Answer{}, err
	}
	if s.Step == v1beta1.CallDetach && !hasHiddenKubeconfig(edited) {
		return recovery.Answer{
			Message: s.secretName() + " is not paused",
			Warning: s.secretName() + " has no key value or value.yaml; if Flux reads another key, change it to value",
		}, nil
	}
	if s.Step != v1beta1.CallRegister {
		return s.toggled(s.secretName()), nil
	}
	return recovery.Answer{Message: s.secretName() + " points to " + server}, nil
}

// hasHiddenKubeconfig reports whether a Secret has a kubeconfig that is hidden from Flux.
func hasHiddenKubeconfig(secret *corev1.Secret) bool {
	return slices.ContainsFunc(fluxKeys, func(key string) bool { return len(secret.Data[detachedPrefix+key]) > 0 })
}

// renameKeys replaces the prefix of the kubeconfig keys.
func renameKeys(secret *corev1.Secret, from, to string) {
	for _, key := range fluxKeys {
		if value, ok := secret.Data[from+key]; ok {
			secret.Data[to+key] = value
			delete(secret.Data, from+key)
		}
	}
}
