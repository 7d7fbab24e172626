package access

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/verify/attestation"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// Secret reads a Secret that the plan of the run names. field is where the plan names it, for the
// message.
func (a *Access) Secret(ctx context.Context, scope recovery.Scope, name, field string) (*corev1.Secret, error) {
	found, err := Optional[corev1.Secret](ctx, a.Reader, "Secret", scope.Namespace, name)
	if err == nil && found == nil {
		return nil, missingSecret(scope, name, field)
	}
	return found, err
}

func missingSecret(scope recovery.Scope, name, field string) error {
	fault := recovery.Faultf(v1beta1.ReasonSecretUnusable, "Secret %s/%s (%s) does not exist", scope.Namespace, name, field)
	return unlessDestroyed(scope, fault.WithRemedy("create the Secret in namespace "+scope.Namespace))
}

// secretOrSaved returns a Secret; nil if it does not exist. For a bootstrap Secret, the copy in the recovery point of the run
// counts, too, except after an attack. Then it was probably deleted because the attacker has it.
func (a *Access) secretOrSaved(ctx context.Context, scope recovery.Scope, name string) (*corev1.Secret, error) {
	found, err := Optional[corev1.Secret](ctx, a.Reader, "Secret", scope.Namespace, name)
	if found != nil || err != nil || a.SavedSecrets == nil {
		return found, err
	}
	named := func(s v1beta1.BootstrapSecret) bool { return s.SecretRef.Name == name }
	if scope.AfterAttack() || !slices.ContainsFunc(scope.Spec.BootstrapSecrets, named) {
		return nil, nil
	}
	saved, err := a.SavedSecrets(ctx, scope)
	for _, secret := range saved {
		if secret.Name == name {
			return secret.DeepCopy(), nil
		}
	}
	return nil, err
}

// unlessDestroyed lets a run retry after a fault once the previous cluster is being deleted. Giving
// up would leave no cluster, and the Secret may come back in time.
func unlessDestroyed(scope recovery.Scope, fault *recovery.Fault) error {
	if scope.Deleting {
		return errors.New(fault.Message)
	}
	return fault
}

// BootstrapSecrets reads the bootstrap Secrets, which Git cannot contain.
func (a *Access) BootstrapSecrets(ctx context.Context, scope recovery.Scope) ([]engine.BootstrapSecret, error) {
	var secrets []engine.BootstrapSecret
	var faults *recovery.Fault // all of them, so that a user needs only one more run
	for i := range scope.Spec.BootstrapSecrets {
		secret, err := a.BootstrapSecretAt(ctx, scope, i)
		switch fault := recovery.AsFault(err); {
		case err == nil:
			secrets = append(secrets, secret)
		case fault == nil:
			return nil, err
		case faults == nil:
			faults = fault
		default:
			faults.Message += ". " + fault.Message
		}
	}
	if faults != nil {
		return nil, faults
	}
	return secrets, nil
}

// BootstrapSecretAt reads one of them.
func (a *Access) BootstrapSecretAt(ctx context.Context, scope recovery.Scope, i int) (engine.BootstrapSecret, error) {
	entry, field := scope.Spec.BootstrapSecrets[i], fmt.Sprintf("spec.bootstrapSecrets[%d]", i)
	name := entry.SecretRef.Name
	if entry.DrillSecretRef != nil && scope.Operation == v1beta1.OperationDrill {
		name, field = entry.DrillSecretRef.Name, field+".drillSecretRef"
	}
	s, err := a.secretOrSaved(ctx, scope, name)
	if s == nil {
		return engine.BootstrapSecret{}, cmp.Or(err, missingSecret(scope, name, field))
	}
	if len(s.Data) == 0 {
		fault := recovery.Faultf(v1beta1.ReasonBootstrapSecretInvalid, "Secret %s/%s (%s) is empty", scope.Namespace, s.Name, field)
		return engine.BootstrapSecret{}, unlessDestroyed(scope, fault)
	}
	s.Name = entry.SecretRef.Name
	return engine.BootstrapSecret{Namespace: entry.Namespace, Secret: s}, nil
}

// SigningKeyField is the key in the Secret of spec.verify.attestationSecretRef.
const SigningKeyField = "key.pem"

// SigningKey returns the key for the plan's attestations; nil if it asks for none. The preflight
// reads it, too, to find an unusable key before anything is deleted.
func (a *Access) SigningKey(ctx context.Context, scope recovery.Scope) (*attestation.SigningKey, error) {
	ref := scope.Spec.Verify.AttestationSecretRef
	if ref == nil {
		return nil, nil
	}
	const field = "spec.verify.attestationSecretRef"
	s, err := a.Secret(ctx, scope, ref.Name, field)
	if err != nil {
		return nil, err
	}
	encoded, ok := s.Data[SigningKeyField]
	if !ok {
		return nil, recovery.Faultf(v1beta1.ReasonSecretUnusable,
			"Secret %s/%s (%s) has no key %s", scope.Namespace, s.Name, field, SigningKeyField)
	}
	key, err := attestation.ParseSigningKey(encoded)
	if err != nil {
		return nil, recovery.Faultf(v1beta1.ReasonSecretUnusable,
			"Secret %s/%s (%s) has an invalid %s: %v", scope.Namespace, s.Name, field, SigningKeyField, err)
	}
	return key, nil
}

// BootstrapSecretData returns the contents of the bootstrap Secrets, for definitions that
// take values or keys from them.
func (a *Access) BootstrapSecretData(ctx context.Context, scope recovery.Scope) ([]gitops.BootstrapSecret, error) {
	secrets, err := a.BootstrapSecrets(ctx, scope)
	if err != nil {
		return nil, err
	}
	var out []gitops.BootstrapSecret
	for _, s := range secrets {
		out = append(out, s.Expandable())
	}
	return out, nil
}

// Mirrors returns the mirrors of the plan with their credentials.
func (a *Access) Mirrors(ctx context.Context, scope recovery.Scope) (source.Mirrors, error) {
	var out source.Mirrors
	for i, m := range scope.Spec.DependencyMirrors {
		mirror := source.Mirror{From: m.From, To: m.To}
		if m.SecretRef != nil {
			s, err := a.Secret(ctx, scope, m.SecretRef.Name, fmt.Sprintf("spec.dependencyMirrors[%d].secretRef", i))
			if err != nil {
				return nil, err
			}
			mirror.Credentials = s.Data
		}
		out = append(out, mirror)
	}
	return out, nil
}

// SecretsOfPlan returns the name, type and data of each Secret that the plan of a run names. One that does not
// exist is left out, because a run needs only some of them.
func (a *Access) SecretsOfPlan(ctx context.Context, scope recovery.Scope) (secrets []corev1.Secret, err error) {
	spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&scope.Spec)
	if err != nil {
		return nil, fmt.Errorf("read the plan: %w", err)
	}
	for _, name := range text.Distinct(secretRefs(spec)) {
		found, err := a.secretOrSaved(ctx, scope, name)
		if err != nil {
			return nil, err
		}
		if found == nil {
			continue
		}
		secrets = append(secrets, corev1.Secret{
			Name: name, Labels: found.Labels,
			Type: found.Type,
			Data: found.Data,
		})
	}
	return secrets, nil
}

// secretRefs returns the names in all fields below a value that are called secretRef, or end in SecretRef.
func secretRefs(value any) (names []string) {
	switch v := value.(type) {
	case []any:
		for _, element := range v {
			names = append(names, secretRefs(element)...)
		}
	case map[string]any:
		for key, field := range v {
			if name := nested.String(v, key, "name"); name != "" && strings.HasSuffix(strings.ToLower(key), "secretref") {
				names = append(names, name)
			}
			names = append(names, secretRefs(field)...)
		}
	}
	return names
}
