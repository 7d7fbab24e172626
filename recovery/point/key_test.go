package point

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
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
