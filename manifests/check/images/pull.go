package images

import (
	"github.com/refloat-dev/refloat/internal/nested"
)

// Preloaded reports whether the node must already have the image, because it never pulls it.
func (u Use) Preloaded() bool {
	return nested.String(u.part, "imagePullPolicy") == "Never" || nested.String(u.part, "pullPolicy") == "Never"
}
