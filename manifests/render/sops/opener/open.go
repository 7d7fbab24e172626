package opener

import (
	"regexp/syntax"
	"strings"
	"time"

	upstream "github.com/getsops/sops/v3"
	"github.com/getsops/sops/v3/aes"
	"github.com/getsops/sops/v3/keyservice"

	"github.com/refloat-dev/refloat/manifests/render/sops"
)

// open decrypts a tree in place. Only an unchanged file still has its comments and a valid message
// authentication code.
func (o *opener) open(tree *upstream.Tree, unchanged bool) error {
	if err := bounded(tree); err != nil {
		return err
	}
	if err := rules(&tree.Metadata); err != nil {
		return err
	}
	key, err := o.dataKey(&tree.Metadata)
	if err != nil {
		return err
	}
	c := &cipher{Cipher: aes.NewCipher()}
	var mac string
	if !unchanged && byComments(&tree.Metadata) {
		_, err = c.byForm(tree.Branches[0], key, "")
	} else {
		mac, err = tree.Decrypt(key, c)
	}
	if err != nil {
		return c.explain()
	}
	if !unchanged {
		return nil
	}
	stated, err := c.Decrypt(tree.Metadata.MessageAuthenticationCode, key, tree.Metadata.LastModified.Format(time.RFC3339))
	if err != nil || stated != mac {
		return sops.Damaged("its content was changed after it was encrypted (its message authentication code does not match)")
	}
	return nil
}

// dataKey decrypts the data key of the document with one of the given keys.
func (o *opener) dataKey(m *upstream.Metadata) ([]byte, error) {
	if m.MasterKeyCount() > maxRecipients {
		return nil, sops.TooLarge("for more than %d keys", maxRecipients)
	}
	s := &service{keys: o.keys}
	key, err := m.GetDataKeyWithKeyServices([]keyservice.KeyServiceClient{s}, upstream.DefaultDecryptionOrder)
	switch {
	case err == nil && len(key) != 32:
		return nil, sops.Damaged("its data key has %d bytes instead of 32", len(key))
	case err == nil:
		return key, nil
	case len(s.refused) > 0:
		return nil, sops.Damaged("its data key for %s cannot be decrypted with that key", sops.List(s.refused))
	}
	groups := make([][]sops.Recipient, len(m.KeyGroups))
	for i, group := range m.KeyGroups {
		for _, key := range group {
			groups[i] = append(groups[i], sops.Recipient{Type: key.TypeToIdentifier(), ID: key.ToString()})
		}
	}
	if missing := o.keys.Missing(groups, m.ShamirThreshold); missing != nil {
		return nil, missing
	}
	return nil, sops.Damaged("its data key cannot be restored from its key groups")
}

// rules checks the patterns that select encrypted values. If a pattern does not compile, the
// library treats it as matching nothing and would leave values encrypted.
func rules(m *upstream.Metadata) error {
	for _, pattern := range []string{m.EncryptedRegex, m.UnencryptedRegex, m.EncryptedCommentRegex, m.UnencryptedCommentRegex} {
		if pattern == "" {
			continue
		}
		parsed, err := syntax.Parse(pattern, syntax.Perl) // regexp.Compile fails exactly if this does
		if err != nil {
			return sops.Damaged("its rule for encrypted values is not a valid regular expression")
		}
		program, err := syntax.Compile(parsed.Simplify())
		if err != nil || len(program.Inst) > maxRule {
			return sops.TooLarge("its rule for encrypted values is too complex")
		}
	}
	return nil
}

// cipher records the location of a value that could not be decrypted, because the errors of the
// library contain the value instead.
type cipher struct {
	aes.Cipher
	failed string
}

// Decrypt decrypts one value. The additional data is its location.
func (c *cipher) Decrypt(text string, key []byte, place string) (any, error) {
	v, err := c.Cipher.Decrypt(text, key, place)
	if err != nil {
		c.failed = strings.TrimSuffix(place, ":")
		if !strings.HasPrefix(text, "ENC[") {
			c.failed += ", which is not encrypted but should be"
		}
	}
	return v, err
}

func (c *cipher) explain() error {
	if c.failed == "" {
		return sops.Damaged("a value in it is not encrypted but should be")
	}
	return sops.Damaged("a value in it cannot be decrypted: %s", sops.Printable(c.failed))
}

// bounded checks the cost of decryption before it starts.
func bounded(tree *upstream.Tree) error {
	b := &bound{}
	for _, branch := range tree.Branches {
		if err := b.value(branch, 0); err != nil {
			return err
		}
	}
	return nil
}

type bound struct{ values, steps int }

func (b *bound) value(v any, depth int) error {
	b.values++
	b.steps += depth
	switch {
	case depth > maxDepth:
		return sops.TooLarge("nested deeper than %d levels", maxDepth)
	case b.values > maxValues || b.steps > maxSteps:
		return sops.TooLarge("has too many values")
	}
	switch v := v.(type) {
	case upstream.TreeBranch:
		for _, item := range v {
			if err := b.value(item.Value, depth+1); err != nil {
				return err
			}
		}
	case []any:
		for _, element := range v {
			if err := b.value(element, depth+1); err != nil {
				return err
			}
		}
	}
	return nil
}
