// Package sealedsecrets opens the values of SealedSecrets (github.com/bitnami-labs/sealed-secrets).
//
// A sealed value does not name its key, so the only way to know whether a backup has the key is to
// try each one. A value has the length of the next part in two bytes, a session key encrypted with
// RSA-OAEP and SHA-256, and the content encrypted with AES-GCM and a nonce of zeros.
package sealedsecrets

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/binary"
	"encoding/pem"
	"errors"
	"slices"
)

const (
	// KeyLabel marks the Secrets with sealing keys.
	KeyLabel = "sealedsecrets.bitnami.com/sealed-secrets-key"
	// Active is the value of KeyLabel for keys that the controller loads.
	Active = "active"
	// DefaultKeyName is the name of the Secret that the controller also loads without the label.
	DefaultKeyName = "sealed-secrets-key"
	// ClusterWide is the annotation of a SealedSecret that can have any name and namespace.
	ClusterWide = "sealedsecrets.bitnami.com/cluster-wide"

	// maxKeyFile is enough for a key of 8192 bits, which takes 6.4 KB. Larger keys are too slow.
	maxKeyFile = 7 << 10
	// defaultBits is the size of the keys that the controller creates.
	defaultBits = 4096
)

var (
	// ErrNoKey means that none of the keys opens a value in its scope.
	ErrNoKey = errors.New("no key opens the value")
	// ErrLimit means that the Ring has used up its attempts.
	ErrLimit = errors.New("too many attempts")
)

// Scope returns the text that binds the values of a SealedSecret to its name and namespace.
func Scope(namespace, name string, annotations map[string]string) string {
	switch {
	case annotations[ClusterWide] == "true":
		return ""
	case annotations["sealedsecrets.bitnami.com/namespace-wide"] == "true":
		return namespace
	}
	return namespace + "/" + name
}

// Ring is a set of sealing keys. It is not safe for concurrent use.
type Ring struct {
	// Attempts is the number of RSA operations that are left, including those to read the keys.
	Attempts int
	keys     []key
}

type key struct {
	name    string
	private *rsa.PrivateKey
}

// Add adds the tls.key of a Secret and reports whether it could be read. The dates of its certificate
// do not matter, because the controller also decrypts with expired keys.
func (r *Ring) Add(name string, tlsKey []byte) bool {
	block, _ := pem.Decode(tlsKey)
	if block == nil || len(tlsKey) > maxKeyFile || !r.spend(defaultBits) {
		return false
	}
	private, err := x509.ParsePKCS1PrivateKey(block.Bytes)
	if err != nil {
		other, _ := x509.ParsePKCS8PrivateKey(block.Bytes) // nil if it is invalid
		private, _ = other.(*rsa.PrivateKey)
	}
	if private != nil {
		r.keys = append(r.keys, key{name, private})
	}
	return private != nil
}

// spend counts one operation. Its time grows with the third power of the key's size.
func (r *Ring) spend(bits int) bool {
	times := (bits + defaultBits - 1) / defaultBits
	r.Attempts -= times * times * times
	return r.Attempts >= 0
}

// Open returns the content of a sealed value and the name of the key that opens it.
func (r *Ring) Open(sealed []byte, scope string) (content []byte, keyName string, err error) {
	if len(sealed) < 2 {
		return nil, "", ErrNoKey
	}
	size, sealed := int(binary.BigEndian.Uint16(sealed)), sealed[2:]
	for i, k := range r.keys {
		if size != k.private.Size() || size > len(sealed) {
			continue
		}
		if !r.spend(k.private.N.BitLen()) {
			return nil, "", ErrLimit
		}
		if content, err := decrypt(k.private, sealed[:size], sealed[size:], scope); err == nil {
			// The next value probably has the same key.
			r.keys = slices.Insert(slices.Delete(r.keys, i, i+1), 0, k)
			return content, k.name, nil
		}
	}
	return nil, "", ErrNoKey
}

func decrypt(private *rsa.PrivateKey, sessionKey, content []byte, scope string) ([]byte, error) {
	session, err := rsa.DecryptOAEP(sha256.New(), nil, private, sessionKey, []byte(scope))
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(session)
	if err != nil {
		return nil, err
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		return nil, err
	}
	return gcm.Open(nil, make([]byte, gcm.NonceSize()), content, nil)
}
