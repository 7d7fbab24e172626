package git

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ProtonMail/go-crypto/openpgp"
	"github.com/ProtonMail/go-crypto/openpgp/packet"
	"golang.org/x/crypto/ssh"

	"github.com/refloat-dev/refloat/internal/deadline"
)

// The methods of a Signature.
const (
	MethodOpenPGP = "OpenPGP"
	MethodSSH     = "SSH"
)

// Signer is an allowed key that expires. After that, no signature of an OpenPGP key is valid. Those of an
// SSH key stay valid for commits from before.
type Signer struct {
	// Method and Key are the same as in a Signature.
	Method, Key string
	Expires     time.Time
}

// Expiring returns the allowed keys that expire. It skips invalid ones, which Fetch reports.
func (v *Verify) Expiring() (all []Signer) {
	if v == nil {
		return nil
	}
	entities, _ := parseOpenPGPKeys(v.OpenPGPKeys)
	for _, e := range entities {
		all = append(all, Signer{MethodOpenPGP, fingerprintOf(e), signsUntil(e)})
	}
	lines, _ := parseAllowedSigners(v.SSHAllowedSigners)
	for _, line := range lines {
		all = append(all, Signer{MethodSSH, ssh.FingerprintSHA256(line.key), line.before})
	}
	// A key may be listed again with a later date.
	slices.SortStableFunc(all, func(a, b Signer) int {
		if a.Key != b.Key {
			return strings.Compare(a.Key, b.Key)
		}
		return compareEnds(b.Expires, a.Expires)
	})
	all = slices.CompactFunc(all, func(a, b Signer) bool { return a.Key == b.Key })
	return slices.DeleteFunc(all, func(s Signer) bool { return s.Expires.IsZero() })
}

func fingerprintOf(e *openpgp.Entity) string {
	return fmt.Sprintf("%X", e.PrimaryKey.Fingerprint)
}

// compareEnds orders dates. Zero means never.
func compareEnds(a, b time.Time) int {
	if a.IsZero() || b.IsZero() {
		return b.Compare(a)
	}
	return a.Compare(b)
}

// endOf returns the end of a lifetime; zero if it has none.
func endOf(start time.Time, seconds *uint32) time.Time {
	if seconds == nil || *seconds == 0 {
		return time.Time{}
	}
	return start.Add(time.Duration(*seconds) * time.Second).UTC()
}

func primaryEnd(e *openpgp.Entity) time.Time {
	self, _ := e.PrimarySelfSignature()
	if self == nil {
		return time.Time{}
	}
	return endOf(e.PrimaryKey.CreationTime, self.KeyLifetimeSecs)
}

// signsUntil returns when a primary key expires, or the last of its subkeys for signatures.
func signsUntil(e *openpgp.Entity) time.Time {
	var subkeys []time.Time
	for _, sub := range e.Subkeys {
		if sub.Sig.FlagSign {
			subkeys = append(subkeys, endOf(sub.PublicKey.CreationTime, sub.Sig.KeyLifetimeSecs))
		}
	}
	if len(subkeys) == 0 {
		return primaryEnd(e)
	}
	return deadline.Earlier(primaryEnd(e), slices.MaxFunc(subkeys, compareEnds))
}

// validUntil returns when a verified signature expires: with its primary key, its subkey or by itself.
func validUntil(e *openpgp.Entity, s *packet.Signature) time.Time {
	end := deadline.Earlier(primaryEnd(e), endOf(s.CreationTime, s.SigLifetimeSecs))
	for _, sub := range e.Subkeys {
		if s.CheckKeyIdOrFingerprint(sub.PublicKey) {
			end = deadline.Earlier(end, endOf(sub.PublicKey.CreationTime, sub.Sig.KeyLifetimeSecs))
		}
	}
	return end
}
