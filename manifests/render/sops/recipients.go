package sops

import (
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/ProtonMail/go-crypto/openpgp"

	"github.com/refloat-dev/refloat/internal/nested"
)

// Recipient is a key that a document is encrypted for.
type Recipient struct {
	// Type is the field of the metadata that lists the key, such as age, pgp or kms.
	Type string
	// ID is the public key, the fingerprint, or the address in a cloud.
	ID string
}

// recipientTypes has the name for messages and the fields of the ID, by Type.
var recipientTypes = []struct {
	field, name string
	id          []string
}{
	{"age", "", []string{"recipient"}},
	{"pgp", "", []string{"fp"}},
	{"kms", "AWS KMS key ", []string{"arn"}},
	{"gcp_kms", "Google Cloud KMS key ", []string{"resource_id"}},
	{"azure_kv", "Azure Key Vault key ", []string{"vault_url", "name"}},
	{"hc_vault", "HashiCorp Vault key ", []string{"vault_address", "key_name"}},
	{"hckms", "Huawei Cloud KMS key ", []string{"key_id"}},
}

// Recipients returns the key groups in the field sops of an object, and how many of them are needed.
func Recipients(metadata map[string]any) (groups [][]Recipient, threshold int) {
	if only := groupIn(metadata); len(only) > 0 {
		return [][]Recipient{only}, 1 // SOPS then ignores key_groups
	}
	for _, group := range nested.Maps(metadata, "key_groups") {
		groups = append(groups, groupIn(group))
	}
	return groups, int(nested.Int(metadata, 0, "shamir_threshold"))
}

func groupIn(fields map[string]any) (group []Recipient) {
	for _, t := range recipientTypes {
		for _, key := range nested.Maps(fields, t.field) {
			var id []string
			for _, field := range t.id {
				id = append(id, nested.String(key, field))
			}
			group = append(group, Recipient{Type: t.field, ID: strings.Join(id, "/")})
		}
	}
	return group
}

// name returns the name for messages, and whether a bootstrap Secret can have the private key.
func (r Recipient) name() (string, bool) {
	if r.Type == "pgp" {
		return Printable(PGPName(r.ID)), true
	}
	name := Printable(r.ID)
	for _, t := range recipientTypes {
		if t.field == r.Type {
			name = t.name + name
		}
	}
	return name, r.Type == "age" && strings.HasPrefix(name, "age1")
}

// Has reports whether the private key of a recipient is among the keys.
func (k *Keys) Has(r Recipient) bool {
	if r.Type != "pgp" {
		return r.Type == "age" && k.Age(strings.TrimSpace(r.ID)) != nil
	}
	// The ID is a fingerprint or a long key ID, also of a subkey. GnuPG allows a "!" after it.
	want := strings.ToLower(strings.TrimSuffix(strings.ReplaceAll(r.ID, " ", ""), "!"))
	matches := func(fingerprint []byte) bool {
		return len(want) >= 16 && strings.HasSuffix(hex.EncodeToString(fingerprint), want)
	}
	return slices.ContainsFunc(k.ring, func(e *openpgp.Entity) bool {
		return matches(e.PrimaryKey.Fingerprint) || slices.ContainsFunc(e.Subkeys, func(sub openpgp.Subkey) bool {
			return matches(sub.PublicKey.Fingerprint)
		})
	})
}

// Missing returns the keys that a document still needs; nil if it needs none. It needs one key from each
// of threshold groups. 0 stands for all groups.
func (k *Keys) Missing(groups [][]Recipient, threshold int) *MissingKeyError {
	if threshold <= 0 || threshold > len(groups) {
		threshold = len(groups)
	}
	missing, seen := &MissingKeyError{Groups: len(groups), MoreGroups: threshold}, map[string]bool{}
	for _, group := range groups {
		if slices.ContainsFunc(group, k.Has) {
			missing.MoreGroups--
			continue
		}
		for _, r := range group {
			name, usable := r.name()
			switch {
			case seen[name]:
			case usable:
				missing.Needs = append(missing.Needs, name)
			default:
				missing.Unsupported = append(missing.Unsupported, name)
			}
			seen[name] = true
		}
	}
	if missing.MoreGroups <= 0 && len(groups) > 0 {
		return nil
	}
	return missing
}

// Printable shortens and quotes text from a document for messages.
func Printable(s string) string {
	const most = 200
	if len(s) > most {
		s = strings.ToValidUTF8(s[:most], "") + "…"
	}
	return strings.Trim(fmt.Sprintf("%q", s), `"`)
}
