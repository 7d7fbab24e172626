package render

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// Decrypter decrypts what the repository encrypts. Its errors continue a sentence about the
// document, such as "is encrypted …", and contain no part of it.
type Decrypter interface {
	// Object decrypts an object in place, after the build.
	Object(*unstructured.Unstructured) (changed bool, err error)
	// File decrypts a file that a kustomization reads, before the build.
	File(name string, content []byte) (plain []byte, changed bool, err error)
}

// ErrEncrypted is wrapped by the error for an encrypted document when Options.Decrypt is not set.
var ErrEncrypted = errors.New("is encrypted with SOPS, and the key is missing: " +
	"add the Secret with the age or OpenPGP key to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file")

// ErrFullyEncrypted is returned by a Decrypter without keys. The document is then skipped with a warning.
var ErrFullyEncrypted = errors.New("is completely encrypted, including kind and name: skipped")

// errKindEncrypted is the error for such a document in a kustomization. Flux decrypts it after the build, and Refloat does not.
var errKindEncrypted = errors.New("is encrypted with SOPS, including its kind, which Refloat cannot build: " +
	"encrypt only data and stringData (encrypted_regex)")

// OpensItself is a kind that is applied encrypted, because its operator has the key.
const OpensItself = "SopsSecret"

// Ciphertext starts a value that SOPS has encrypted. The value ends with its type, as in "type:int]".
const Ciphertext = "ENC[AES256_GCM,"

// Sealed reports whether a document must be decrypted before it is applied.
func Sealed(content map[string]any) bool {
	return manifests.HasSOPSData(content) && content["kind"] != OpensItself
}

// sealedValues returns the keys of a Secret whose values are encrypted files, which a generator can
// add.
func sealedValues(content map[string]any) []string {
	data := nested.Map(content, "data")
	if content["kind"] != "Secret" || content["apiVersion"] != "v1" {
		return nil
	}
	var keys []string
	for key, value := range data {
		text, _ := value.(string)
		plain, err := base64.StdEncoding.DecodeString(text)
		if err == nil && bytes.Contains(plain, []byte(Ciphertext)) && bytes.Contains(plain, []byte("sops")) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// open decrypts the content of an item.
func (r *renderer) open(i *item) error {
	if r.options.Decrypt == nil {
		if Sealed(i.content) {
			return i.because(ErrEncrypted)
		}
		for _, key := range sealedValues(i.content) {
			r.warnings.addf("%s:%d: data[%s] of a Secret is encrypted with SOPS and is not decrypted: add the key to spec.bootstrapSecrets "+
				"of a RecoveryPlan or to --bootstrap-file and, for Flux, set spec.decryption", i.file, i.line, key)
		}
		return nil
	}
	u := &unstructured.Unstructured{Object: i.content}
	if _, err := r.options.Decrypt.Object(u); err != nil {
		return i.because(err)
	}
	i.content = u.Object
	return nil
}

// EncryptedData is the subject of the warning about a Secret or ConfigMap that was skipped for ErrFullyEncrypted.
const EncryptedData = "encrypted data"

// leftOut returns the warning for an item that is skipped for ErrFullyEncrypted. The names of its fields are still readable.
func (i item) leftOut() manifests.Problem {
	origin := manifests.Origin{File: i.file, Line: i.line}
	p := manifests.ProblemAt(manifests.NotChecked, origin, fmt.Errorf("this object %w", ErrFullyEncrypted))
	p.Fix = "Encrypt only data and stringData (encrypted_regex), so that the rest can be checked."
	if i.content["data"] != nil || i.content["stringData"] != nil {
		p.Subject = EncryptedData
	}
	return p
}

func (i item) because(err error) error {
	return ErrorAt(manifests.Origin{File: i.file, Line: i.line}, err, "%v", err)
}

// refused returns an error for an encrypted resource before the build, if there are no keys to
// decrypt it afterwards.
func (r *renderer) refused(file string, d document) error {
	if r.options.Decrypt != nil || field(field(d.root, "sops"), "mac") == nil || d.kind() == OpensItself {
		return nil
	}
	return item{file: file, line: d.at(d.root)}.because(ErrEncrypted)
}

// decrypted replaces an encrypted file by its plain content, so that kustomize can read it.
func (s *survey) decrypted(target string) {
	if _, done := s.overlay[target]; done || s.r.options.Decrypt == nil {
		return
	}
	err := recovered(target, func() error {
		content, err := s.r.read(target)
		if err != nil {
			return err
		}
		plain, changed, err := s.r.options.Decrypt.File(target, content)
		if err != nil {
			return item{file: target}.because(err)
		}
		if changed {
			s.overlay[target] = plain
		}
		return nil
	})
	if err != nil {
		s.faults = append(s.faults, err)
	}
}
