package access

import (
	"context"
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// Source reads every Secret that a source names.
func (a *Access) Source(ctx context.Context, scope recovery.Scope, src v1beta1.GitSource) (engine.Access, error) {
	var (
		found engine.Access
		err   error
	)
	if found.Auth, err = a.credentials(ctx, scope, src.SecretRef, "spec.source.secretRef"); err != nil {
		return engine.Access{}, err
	}
	for i, m := range src.Mirrors {
		auth, err := a.credentials(ctx, scope, m.SecretRef, fmt.Sprintf("spec.source.mirrors[%d].secretRef", i))
		if err != nil {
			return engine.Access{}, err
		}
		found.Mirrors = append(found.Mirrors, auth)
	}
	if src.Verify == nil {
		return found, nil
	}
	keys, err := a.Secret(ctx, scope, src.Verify.SecretRef.Name, "spec.source.verify.secretRef")
	if err != nil {
		return engine.Access{}, err
	}
	found.Verify = git.VerifyFrom(git.VerifyMode(src.Verify.Mode), keys.Data)
	return found, nil
}

func (a *Access) credentials(
	ctx context.Context, scope recovery.Scope, ref *v1beta1.LocalSecretReference, field string,
) (git.Auth, error) {
	if ref == nil {
		return git.Auth{}, nil
	}
	s, err := a.Secret(ctx, scope, ref.Name, field)
	if err != nil {
		return git.Auth{}, err
	}
	return git.AuthFrom(s.Data), nil
}
