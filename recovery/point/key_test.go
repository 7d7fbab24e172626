package point

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"testing"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"
)

func TestPointWithALaterDictionaryIsNotCalledDamaged(t *testing.T) {
	key, content := newKey(t), []byte(usualPoint)
	encoder, err := zstd.NewWriter(nil, zstd.WithEncoderDictRaw(usualPointID+1, content))
	must(t, err)
	var file bytes.Buffer
	encrypted, err := age.Encrypt(&file, key.identity.Recipient())
	must(t, err)
	_, err = encrypted.Write(encoder.EncodeAll(content, nil))
	must(t, errors.Join(err, encoder.Close(), encrypted.Close()))
	if _, err := key.open(file.Bytes(), forPoint, key.sign(forPoint, content)); !errors.Is(err, errNewer) {
		t.Errorf("got %v", err)
	}
}

func TestRotation(t *testing.T) {
	files := &memory{files: map[string][]byte{}}
	with := func(keys ...[]byte) *Library {
		key, err := ParseKey(slices.Concat(keys...))
		must(t, err)
		return New(files, key)
	}
	old, errOld := NewKeyFile()
	next, errNext := NewKeyFile()
	must(t, errors.Join(errOld, errNext))
	q := Query{ID: shopID, Plan: shop}
	add(t, with(old), pointOn(0))
	keep(t, with(old), q, night(0), "state=1")

	both := with(next, old)
	wantWhole(t, both, pointOn(0))
	wantKept(t, both, q, "state=1")
	add(t, both, pointOn(1))
	keep(t, both, q, night(1), "state=1")
	wantWhole(t, with(next), pointOn(1))
	wantKept(t, with(next), q, "state=1")

	prune := func(r Retention) {
		for range 2 {
			must(t, both.Prune(t.Context(), r, night(9)))
		}
	}
	prune(Retention{Count: 2})
	p, _, err := with(next, old).Choose(t.Context(), Query{ID: shopID, Commit: "0000000"})
	if err != nil {
		t.Errorf("the old point is %+v: %v", p, err)
	}
	prune(Retention{Count: 1})
	if left := files.named(both.key.older.blobPrefix()); len(left) > 0 {
		t.Errorf("the blobs of the old key are left: %v", left)
	}
}

func TestPointsAreCompressedWithOneDictionary(t *testing.T) {
	key, content := newKey(t), []byte(usualPoint)
	with, err := key.seal(forPoint, content)
	must(t, err)
	without, err := key.seal(forBlob, content) // as the first points were written
	must(t, err)
	for _, file := range [][]byte{with, without} {
		_, err := key.open(file, forPoint, key.sign(forPoint, content))
		must(t, err)
	}
	if len(without)-len(with) < 300 {
		t.Errorf("a point has %d bytes, and %d without the dictionary", len(with), len(without))
	}
	if sum := fmt.Sprintf("%.8x", sha256.Sum256(content)); sum != "816d4a185c606288" {
		t.Errorf("the dictionary has changed to %s, so stored points cannot be read", sum)
	}
}
