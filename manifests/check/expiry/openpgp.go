package expiry

import (
	"errors"
	"io"
	"strings"
	"time"

	"github.com/ProtonMail/go-crypto/openpgp/armor"
	"github.com/ProtonMail/go-crypto/openpgp/packet"
)

const pgpBegin = "-----BEGIN PGP PUBLIC KEY BLOCK-----"

// openPGPKeys returns the date of the public keys in a value. Like a bundle, they end with the last one.
func openPGPKeys(value string) []Date {
	blocks := strings.SplitN(value, pgpBegin, maxMatches+1)[1:]
	if len(blocks) == 0 || len(blocks) == maxMatches {
		return nil
	}
	var last int64
	for _, block := range blocks {
		for _, key := range readKeys(pgpBegin + block) {
			last = max(last, key.signsUntil())
		}
	}
	return []Date{{Kind: SigningKey, At: time.Unix(last, 0)}}
}

// pgpKey is a primary key or a subkey, with the newest signature of the primary key on it.
type pgpKey struct {
	public  *packet.PublicKey
	self    *packet.Signature
	subkeys []*pgpKey
}

// end returns the expiry in Unix time.
func (k *pgpKey) end() int64 {
	if k.self == nil || k.self.KeyLifetimeSecs == nil || *k.self.KeyLifetimeSecs == 0 {
		return never
	}
	return k.public.CreationTime.Unix() + int64(*k.self.KeyLifetimeSecs)
}

// signsUntil returns when a primary key expires, or the last of its subkeys for signatures.
func (k *pgpKey) signsUntil() int64 {
	var last int64
	for _, sub := range k.subkeys {
		if sub.self != nil && sub.self.FlagSign {
			last = max(last, sub.end())
		}
	}
	if last == 0 {
		return k.end()
	}
	return min(last, k.end())
}

// readKeys returns the primary keys in an armored block; nil if it is invalid. Unlike the library's
// ReadKeyRing, it verifies no signatures, because a crafted key can make that very slow.
func readKeys(armored string) (keys []*pgpKey) {
	defer func() {
		if recover() != nil {
			keys = nil
		}
	}()
	block, err := armor.Decode(strings.NewReader(armored))
	if err != nil {
		return nil
	}
	for packets := packet.NewReader(block.Body); ; {
		next, err := packets.Next()
		if errors.Is(err, io.EOF) {
			return keys
		}
		if err != nil {
			return nil
		}
		switch p := next.(type) {
		case *packet.PublicKey:
			if !p.IsSubkey {
				keys = append(keys, &pgpKey{public: p})
			} else if n := len(keys); n > 0 {
				keys[n-1].subkeys = append(keys[n-1].subkeys, &pgpKey{public: p})
			}
		case *packet.Signature:
			if n := len(keys); n > 0 {
				keys[n-1].signed(p)
			}
		case *packet.UserId, *packet.UserAttribute:
		default:
			return nil
		}
	}
}

// signed adds a signature that follows the primary key or its last subkey.
func (k *pgpKey) signed(s *packet.Signature) {
	if s.IssuerKeyId == nil || *s.IssuerKeyId != k.public.KeyId || s.SigType == packet.SigTypeCertificationRevocation {
		return
	}
	if n := len(k.subkeys); n > 0 {
		k = k.subkeys[n-1]
	}
	if k.self == nil || s.CreationTime.After(k.self.CreationTime) {
		k.self = s
	}
}
