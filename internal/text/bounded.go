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
	sum := sha256.Sum256([]byte(name))
	return strings.TrimRight(name[:limit-9], "-.") + "-" + hex.EncodeToString(sum[:4])
}
