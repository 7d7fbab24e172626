package point

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"
)

// maxFile limits a blob, uncompressed.
const maxFile = 400 << 20

// limits has the bytes that each kind of file can have, in the store and uncompressed. Those of points and reports
// are low, because each file with such a name is read, whoever wrote it.
var limits = map[string]struct{ stored, content int64 }{
	forPoint:   {4 << 20, 16 << 20},
	forReport:  {4 << 20, 65 << 20},
	forSecrets: {32 << 20, 64 << 20},
	forBlob:    {512 << 20, maxFile},
}

// ErrUnusable means that the store has answered, but a point cannot be used. Trying again does not help.
var ErrUnusable = errors.New("unusable recovery point")

// unusable is an ErrUnusable that says why.
type unusable string

func (u unusable) Error() string      { return string(u) }
func (unusable) Is(target error) bool { return target == ErrUnusable }

const (
	errOtherKey unusable = "it is damaged, or was written with another key; if that key is yours, add it to the file of --store-key"
	errDamaged  unusable = "it is damaged, or was not written by Refloat"
	errMissing  unusable = "it is missing"
	errNewer    unusable = "it was written by a newer version of Refloat; upgrade the controller"
)

// Key encrypts and signs the files of a store. The signature is an HMAC-SHA256 with a key that is derived
// from the private key, because the public one is enough to encrypt a forged file.
type Key struct {
	identity *age.X25519Identity
	signing  []byte
	// older only reads what was written before a rotation; nil if there was none.
	older *Key
	// file is where the next process reads the key; empty if that is unknown.
	file string
	// All runs share the encoders, because each takes megabytes. pointEncoder has the dictionary for points.
	encoder, pointEncoder *zstd.Encoder
}

// ReadKey reads a key from a file. The name may be the key itself by mistake, so only a file that exists is named.
func ReadKey(file string) (*Key, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("must name a file that can be read: %w", cmp.Or(errors.Unwrap(err), fs.ErrInvalid))
	}
	key, err := ParseKey(content)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	if info, err := os.Stat(file); err != nil || info.Mode().IsRegular() { // a pipe can be read only once
		key.file = file
	}
	return key, nil
}

// keyLimit limits CheckKey, because the key may be on a volume that hangs.
const keyLimit = 30 * time.Second

// CheckKey returns an error if the next process would not get the key that this one has in memory.
func (l *Library) CheckKey(ctx context.Context) error {
	if l.key.file == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, keyLimit)
	defer cancel()
	done := make(chan error, 1)
	go func() { done <- l.key.checkFile() }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("%s could not be read in time. Check its volume", l.key.file)
	}
}

func (k *Key) checkFile() error {
	for now, _ := ReadKey(k.file); now != nil; now = now.older {
		if hmac.Equal(now.signing, k.signing) {
			return nil
		}
	}
	return fmt.Errorf("%s is gone or has another key, so no recovery point could be read after a restart of the controller. "+
		"Restore your copy of the key", k.file)
}

// ParseKey reads a file with the output of age-keygen. The first key writes, and all read. Its errors do not quote the file.
func ParseKey(file []byte) (key *Key, err error) {
	invalid := errors.New("it must have only private keys of age, which start with AGE-SECRET-KEY-1. Create one with age-keygen")
	identities, err := age.ParseIdentities(bytes.NewReader(file))
	if err != nil {
		return nil, invalid
	}
	for _, parsed := range slices.Backward(identities) {
		identity, ok := parsed.(*age.X25519Identity)
		if !ok {
			return nil, invalid
		}
		key = &Key{identity: identity, older: key}
		if key.signing, err = hkdf.Key(sha256.New, []byte(identity.String()), nil, "refloat.dev/recovery-points", sha256.Size); err != nil {
			return nil, err
		}
	}
	var pointErr error
	key.encoder, err = newEncoder()
	key.pointEncoder, pointErr = newEncoder(
		zstd.WithEncoderDictRaw(usualPointID, []byte(usualPoint)), zstd.WithEncoderLevel(zstd.SpeedBetterCompression))
	return key, errors.Join(err, pointErr)
}

// NewKeyFile returns the content of a file with a new key.
func NewKeyFile() ([]byte, error) {
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		return nil, fmt.Errorf("generate a key: %w", err)
	}
	return []byte(identity.String() + "\n"), nil
}

// The purposes of signatures. Users decide what is in a blob, so a blob must not pass as a point.
const (
	forPoint   = "point"
	forBlob    = "blob"
	forReport  = "report"
	forSecrets = "set of Secrets"
	forKey     = "key"
	forTicket  = "ticket"
)

func (k *Key) sign(purpose string, content []byte) string {
	mac := hmac.New(sha256.New, k.signing)
	mac.Write([]byte(purpose + "\x00"))
	mac.Write(content)
	return hex.EncodeToString(mac.Sum(nil)[:16])
}

// withoutOlder returns a Key that reads no file of an older one. What is written after a rotation must not depend on
// such a file, so that the older key can be removed.
func (k *Key) withoutOlder() *Key {
	alone := *k
	alone.older = nil
	return &alone
}

// blobPrefix differs for each key, so that a controller never deletes the blobs of another key.
func (k *Key) blobPrefix() string { return "blob-" + k.sign(forKey, nil)[:16] + "-" }

// usualPoint is the dictionary that points are compressed with, because each is too small to gain from its own
// repetitions. Stores depend on these bytes: never change them, but add a dictionary with another ID.
//
//nolint:lll // stores depend on these bytes, so they are not reformatted
const (
	usualPointID = 1
	usualPoint   = `"charts":[{"repository":"https://","name":"","requested":"","version":"","digest":"sha256:"}],"files":{"chart ` +
		`{"format":1,"plan":{"Namespace":"default","Name":""},"spec":{"source":{"url":"https://github.com/.git","ref":{"branch":"main"},"secretRef":{"name":""}},` +
		`"cluster":{"name":"","path":"cluster","ca":"Rotate","ready":{"timeout":"20m0s","minReadyNodes":1}},"state":[{"path":"clusters/"}],"waves":{"timeout":"10m0s"},` +
		`"teardown":{"policy":"Allowed","timeout":"30m0s","loss":{"policy":"Refuse","unreachable":"Refuse"}},"objective":{},"drill":{"profile":"Quarantine"},` +
		`"evaluate":{"every":"30m0s"},"runHistoryLimit":100},"run":"-rebuild-20","time":"20Z","verified":true,"operation":"Rebuild","ref":"refs/heads/main",` +
		`"commit":"","imageTags":"","previous":"","packs":["",""],"setting":""}`
)

// seal compresses and encrypts content.
func (k *Key) seal(purpose string, content []byte) ([]byte, error) {
	var file bytes.Buffer
	encrypted, err := age.Encrypt(&file, k.identity.Recipient())
	if err != nil {
		return nil, err
	}
	encoder := k.encoder
	if purpose == forPoint {
		encoder = k.pointEncoder
	}
	_, err = encrypted.Write(encoder.EncodeAll(content, nil))
	err = errors.Join(err, encrypted.Close())
	return file.Bytes(), err
}

func newEncoder(options ...zstd.EOption) (*zstd.Encoder, error) {
	common := []zstd.EOption{zstd.WithEncoderConcurrency(1), zstd.WithLowerEncoderMem(true), zstd.WithWindowSize(window)}
	return zstd.NewWriter(nil, append(common, options...)...)
}

// window limits the memory for compression.
const window = 2 << 20

// open reverses seal, and checks the signature.
func (k *Key) open(file []byte, purpose, signature string) ([]byte, error) {
	decrypted, err := age.Decrypt(bytes.NewReader(file), k.identity)
	switch _, other := errors.AsType[*age.NoIdentityMatchError](err); {
	case other && k.older != nil:
		return k.older.open(file, purpose, signature)
	case other:
		return nil, errOtherKey
	case err != nil:
		return nil, errDamaged
	}
	decompressed, err := zstd.NewReader(decrypted,
		zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(window), zstd.WithDecoderDictRaw(usualPointID, []byte(usualPoint)))
	if err != nil {
		return nil, err
	}
	defer decompressed.Close()
	content, err := io.ReadAll(io.LimitReader(decompressed, limits[purpose].content))
	if errors.Is(err, zstd.ErrUnknownDictionary) {
		return nil, errNewer
	}
	if err != nil || !hmac.Equal([]byte(k.sign(purpose, content)), []byte(signature)) {
		return nil, errDamaged
	}
	return content, nil
}
