package opener

import (
	"strings"

	upstream "github.com/getsops/sops/v3"
)

// byComments reports whether comments select the encrypted values of a document.
func byComments(m *upstream.Metadata) bool {
	return m.EncryptedCommentRegex != "" || m.UnencryptedCommentRegex != ""
}

// byForm decrypts every value that has the encrypted form. An object has lost its comments, so
// their rule cannot tell these values any more. place is the location as SOPS authenticates it:
// the keys above the value, without the indexes of lists.
func (c *cipher) byForm(value any, key []byte, place string) (_ any, err error) {
	switch v := value.(type) {
	case string:
		if strings.HasPrefix(v, "ENC[AES256_GCM,") {
			return c.Decrypt(v, key, place)
		}
	case upstream.TreeBranch:
		for i := 0; i < len(v) && err == nil; i++ {
			name, _ := v[i].Key.(string)
			v[i].Value, err = c.byForm(v[i].Value, key, place+name+":")
		}
	case []any:
		for i := 0; i < len(v) && err == nil; i++ {
			v[i], err = c.byForm(v[i], key, place)
		}
	}
	return value, err
}
