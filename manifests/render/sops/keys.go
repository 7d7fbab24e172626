package sops

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"filippo.io/age"
	"github.com/ProtonMail/go-crypto/openpgp"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
)

// Keys are private keys that decrypt documents. The zero value has none. It returns errors that
// name the required keys.
type Keys struct {
	age   map[string]age.Identity // by recipient
	ring  openpgp.EntityList
	notes []string
	files []KeyFile
}

// KeyFile is a file with private keys.
type KeyFile struct {
	Name    string
	Content []byte
}

// Age returns the identity of a recipient, or nil.
func (k *Keys) Age(recipient string) age.Identity { return k.age[recipient] }

// PGP returns the OpenPGP keys.
func (k *Keys) PGP() openpgp.EntityList { return k.ring }

// clouds maps the keys of cloud credentials in Secrets for Flux to a description.
var clouds = map[string]string{
	"sops.vault-token": "HashiCorp Vault token",
	"sops.aws-kms":     "AWS KMS credentials",
	"sops.azure-kv":    "Azure Key Vault credentials",
	"sops.gcp-kms":     "Google Cloud KMS credentials",
}

// ReadKeys reads the data of a Secret as Flux does: age identities from names that end in .agekey,
// and armored OpenPGP private keys from names that end in .asc. It ignores other names, because a
// bootstrap Secret may contain anything. Use Join to combine several Secrets.
func ReadKeys(data map[string][]byte) (*Keys, error) {
	k := &Keys{age: map[string]age.Identity{}}
	for name, content := range sortedmap.All(data) {
		add := k.addPGP
		switch ext := path.Ext(name); {
		case ext == ".agekey":
			add = k.addAge
		case ext != ".asc":
			if what, ok := clouds[name]; ok && len(content) <= maxKeyFile {
				k.notes = append(k.notes, fmt.Sprintf("%s is not supported: %s", name, what))
			}
			continue
		}
		if len(content) > maxKeyFile {
			return nil, fmt.Errorf("%s: is larger than %d bytes, the limit for a key file", name, maxKeyFile)
		}
		if err := add(name, content); err != nil {
			return nil, err
		}
		k.files = append(k.files, KeyFile{Name: name, Content: content})
	}
	return k, nil
}

// Join combines keys. It skips nil.
func Join(all ...*Keys) *Keys {
	joined := &Keys{age: map[string]age.Identity{}}
	for _, k := range all {
		if k == nil {
			continue
		}
		maps.Copy(joined.age, k.age)
		joined.ring = append(joined.ring, k.ring...)
		joined.notes = append(joined.notes, k.notes...)
		joined.files = append(joined.files, k.files...)
	}
	return joined
}

// Names returns the public parts of the keys, sorted.
func (k *Keys) Names() []string {
	if k == nil {
		return nil
	}
	names := slices.Collect(maps.Keys(k.age))
	for _, e := range k.ring {
		names = append(names, PGPName(hex.EncodeToString(e.PrimaryKey.Fingerprint)))
	}
	return text.Distinct(names)
}

// String returns the names of the keys, so that printing Keys shows no secret.
func (k Keys) String() string { return "keys " + strings.Join(k.Names(), ", ") }

// GoString returns the same as String.
func (k Keys) GoString() string { return k.String() }

func (k *Keys) addAge(name string, content []byte) error {
	found, err := AgeIdentities(name, content)
	maps.Copy(k.age, found)
	return err
}

// AgeIdentities reads a file of age identities and returns them by recipient. It parses line by
// line, because an error of the library could contain a line. Errors start with the name.
func AgeIdentities(name string, content []byte) (map[string]age.Identity, error) {
	found := map[string]age.Identity{}
	for number, line := range strings.Split(string(content), "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		recipient, identity, err := ageIdentity(line)
		if err != nil {
			return nil, fmt.Errorf("%s, line %d: is not an age identity (AGE-SECRET-KEY-1…)", name, number+1)
		}
		found[recipient] = identity
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("%s: contains no age identity (AGE-SECRET-KEY-1…)", name)
	}
	return found, nil
}

func ageIdentity(line string) (string, age.Identity, error) {
	if strings.HasPrefix(line, "AGE-SECRET-KEY-PQ-1") {
		i, err := age.ParseHybridIdentity(line)
		if err != nil {
			return "", nil, err
		}
		return i.Recipient().String(), i, nil
	}
	i, err := age.ParseX25519Identity(line)
	if err != nil {
		return "", nil, err
	}
	return i.Recipient().String(), i, nil
}

// addPGP reads armored keys. Public keys are not an error, because Secrets with the keys of signers
// use the same file ending.
func (k *Keys) addPGP(name string, content []byte) error {
	var ring openpgp.EntityList
	err := Guarded(func() (err error) {
		ring, err = openpgp.ReadArmoredKeyRing(bytes.NewReader(content))
		return err
	})
	if err != nil {
		return fmt.Errorf("%s: is not an armored OpenPGP key", name)
	}
	for _, e := range ring {
		fingerprint := PGPName(hex.EncodeToString(e.PrimaryKey.Fingerprint))
		switch usable, locked := private(e); {
		case usable:
			k.ring = append(k.ring, e)
		case locked:
			k.notes = append(k.notes, fmt.Sprintf("%s in %s is protected by a passphrase: export it without one", fingerprint, name))
		default:
			k.notes = append(k.notes, fmt.Sprintf("%s in %s is only the public key", fingerprint, name))
		}
	}
	return nil
}

// private reports whether an entity has a private key for decryption, and whether it has one that
// is protected by a passphrase.
func private(e *openpgp.Entity) (usable, locked bool) {
	if key := e.PrivateKey; key != nil && !key.Dummy() {
		usable, locked = !key.Encrypted, key.Encrypted
	}
	for _, sub := range e.Subkeys {
		if key := sub.PrivateKey; key != nil && !key.Dummy() {
			usable = usable || !key.Encrypted
			locked = locked || key.Encrypted
		}
	}
	return usable, locked
}

// PGPName returns the name of an OpenPGP key for messages.
func PGPName(fingerprint string) string {
	return "PGP key " + strings.ToUpper(strings.ReplaceAll(fingerprint, " ", ""))
}
