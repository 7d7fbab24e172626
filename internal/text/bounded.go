package text

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
)

// Bounded shortens a name to a limit, with a digest at the end so that it stays unique.
func Bounded(name string, limit int) string {
	if len(name) <= limit {
		return name
	}
	return strings.TrimRight(name[:limit-9], "-.") + "-" + Digest(name)[:8]
}

// Digest returns the SHA-256 of content in 64 hexadecimal digits.
func Digest[T string | []byte](content T) string {
	sum := sha256.Sum256([]byte(content))
	return hex.EncodeToString(sum[:])
}
