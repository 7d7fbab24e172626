package gitops

import (
	"cmp"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/sops"
)

// partialDecryptor decrypts what its keys can decrypt and keeps the rest. Another unit that renders the same
// file may have the key. Objects that stay encrypted are an error at the end, see opened.
type partialDecryptor struct{ keys *sops.Keys }

// withKeysOf reads the keys of all bootstrap Secrets. It ignores invalid keys, so that the others
// still work.
func withKeysOf(secrets []BootstrapSecret) partialDecryptor {
	return partialDecryptor{SOPSKeys(secrets)}
}

// SOPSKeys returns the keys in the bootstrap Secrets. It skips Secrets with invalid keys.
func SOPSKeys(secrets []BootstrapSecret) *sops.Keys {
	var all []*sops.Keys
	for _, s := range secrets {
		if s.Kind != "Secret" {
			continue
		}
		if keys, err := sops.ReadKeys(s.Data); err == nil {
			all = append(all, keys)
		}
	}
	return sops.Join(all...)
}

// Object implements render.Decrypter.
func (w partialDecryptor) Object(u *unstructured.Unstructured) (bool, error) {
	if !render.Sealed(u.Object) && u.GetKind() != "Secret" {
		return false, nil
	}
	changed, err := w.keys.Object(u)
	return changed && err == nil, notNow(err)
}

// notNow returns an error that does not depend on the document and its keys, such as a timeout.
func notNow(err error) error {
	var missing *sops.MissingKeyError
	if errors.As(err, &missing) || errors.Is(err, sops.ErrDamaged) || errors.Is(err, sops.ErrTooLarge) {
		return nil
	}
	return err
}

// File implements render.Decrypter.
func (w partialDecryptor) File(name string, content []byte) ([]byte, bool, error) {
	plain, changed, err := w.keys.File(name, content)
	if err == nil && changed {
		return plain, true, nil
	}
	return content, false, notNow(err)
}

// opened returns an error for each object that is still encrypted, as a whole or in a value, with the reason.
func (w partialDecryptor) opened(objects []manifests.Object) error {
	var faults []error
	for _, o := range objects {
		if render.Sealed(o.Object) && !o.NeverWritten() {
			_, err := w.keys.Object(o.DeepCopy())
			err = cmp.Or(err, render.ErrEncrypted)
			faults = append(faults, errorAt(o.Origin, err))
		} else if err := w.leftEncrypted(o); err != nil {
			faults = append(faults, err)
		}
	}
	return render.JoinFirst(faults)
}
