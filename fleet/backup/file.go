// Package backup saves the objects of a management cluster and restores them on an empty one, which
// then manages the same workload clusters. It never deletes an object.
package backup

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"filippo.io/age"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/manifests/verify/attestation"
)

const (
	format = "refloat.dev/management-backup/v1"
	// maxBytes limits the objects of a backup, as JSON.
	maxBytes = 512 << 20
)

var errDamaged = errors.New("it is damaged, or not a backup of a management cluster")

type object = unstructured.Unstructured

// Backup is the content of a backup file.
type Backup struct {
	Format  string    `json:"format"`
	TakenAt time.Time `json:"takenAt"`
	Source  Source    `json:"source"`
	Objects []*object `json:"objects"`
	// Unsettled are the namespaces in which objects were created or deleted during every read. Their
	// objects may not fit together.
	Unsettled []string `json:"unsettled,omitempty"`
}

// Source identifies the management cluster of a backup.
type Source struct {
	// UID is that of its kube-system namespace.
	UID types.UID `json:"uid"`
	// Server is the URL of its API server, and CA the PEM bundle that verifies it.
	Server string `json:"server"`
	CA     []byte `json:"ca,omitempty"`
}

// Digest is equal for backups with the same objects of the same management cluster.
func (b *Backup) Digest() (string, error) {
	sum := sha256.New()
	if err := json.NewEncoder(sum).Encode([]any{b.Source.UID, b.Objects, b.Unsettled}); err != nil {
		return "", fmt.Errorf("encode the backup: %w", err)
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}

// Seal returns the file of a backup: JSON, compressed with gzip and encrypted with age. The signature
// is the comment of the gzip header. Encryption proves no author: it needs only a public key.
func (b *Backup) Seal(ctx context.Context, key *attestation.SigningKey, recipients []age.Recipient) ([]byte, error) {
	plain, err := json.Marshal(b)
	if err != nil {
		return nil, fmt.Errorf("encode the backup: %w", err)
	}
	if len(plain) > maxBytes {
		return nil, fmt.Errorf("the backup has %d bytes; the maximum is %d", len(plain), maxBytes)
	}
	signature, err := key.Sign(ctx, signed(plain))
	if err != nil {
		return nil, fmt.Errorf("sign the backup: %w", err)
	}
	var file bytes.Buffer
	encrypted, err := age.Encrypt(&file, recipients...)
	if err != nil {
		return nil, fmt.Errorf("encrypt the backup: %w", err)
	}
	compressed := gzip.NewWriter(encrypted)
	compressed.Comment = hex.EncodeToString(signature)
	_, err = compressed.Write(plain)
	if err = errors.Join(err, compressed.Close(), encrypted.Close()); err != nil {
		return nil, fmt.Errorf("encrypt the backup: %w", err)
	}
	return file.Bytes(), nil
}

// signed returns what the signature of a backup covers. The format keeps it apart from all else that
// the key signs.
func signed(plain []byte) []byte { return fmt.Appendf(nil, "%s %x", format, sha256.Sum256(plain)) }

// Open reads a file that Seal wrote. It checks the signature unless author is nil. Its errors never
// quote the content.
func Open(ctx context.Context, file io.Reader, author *attestation.VerifyingKey, keys ...age.Identity) (*Backup, error) {
	decrypted, err := age.Decrypt(file, keys...)
	if _, wrongKey := errors.AsType[*age.NoIdentityMatchError](err); wrongKey {
		return nil, errors.New("none of the given age identities can decrypt it")
	}
	if err != nil {
		return nil, errDamaged
	}
	unpacked, err := gzip.NewReader(decrypted)
	if err != nil {
		return nil, errDamaged
	}
	plain, err := io.ReadAll(io.LimitReader(unpacked, maxBytes+1))
	if err != nil || len(plain) > maxBytes {
		return nil, errDamaged
	}
	signature, _ := hex.DecodeString(unpacked.Comment) // the check refuses a damaged one
	if author != nil && author.Verify(ctx, signed(plain), signature) != nil {
		return nil, errors.New("it is not signed with the key of --public-key. " +
			"Find out who wrote it, and name an older backup: refloat management list")
	}
	return decode(plain)
}

func decode(plain []byte) (*Backup, error) {
	b := &Backup{}
	if json.Unmarshal(plain, b) != nil {
		return nil, errDamaged
	}
	if b.Format != format {
		return nil, errors.New("it has an unknown format; use the version of Refloat that wrote it")
	}
	for _, o := range b.Objects {
		if o == nil || o.GetUID() == "" || o.GetName() == "" {
			return nil, errDamaged
		}
	}
	return b, nil
}
