package lint

import (
	"github.com/refloat-dev/refloat/internal/text"
)

func some(names []string) string {
	const shown = 4
	return text.Some(names, shown)
}
