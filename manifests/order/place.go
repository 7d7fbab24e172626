package order

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
)

// place is the position of an object in its unit. A place starts when all objects in earlier
// places are ready.
type place struct {
	phase manifests.Phase
	wave  int
	// step is true for the steps of a ResourceSet.
	step bool
}

func (p place) compare(q place) int {
	return cmp.Or(cmp.Compare(p.phase, q.phase), cmp.Compare(p.wave, q.wave))
}

func (p place) String() string {
	switch {
	case p.step:
		return fmt.Sprintf("step %d", p.wave)
	case p.phase < manifests.PhaseMain:
		return fmt.Sprintf("pre-sync-wave %d", p.wave)
	case p.phase > manifests.PhaseMain:
		return fmt.Sprintf("post-sync-wave %d", p.wave)
	}
	return fmt.Sprintf("sync-wave %d", p.wave)
}

func puts(first, second place) string {
	if first.phase == second.phase {
		kind, _, _ := strings.Cut(first.String(), " ")
		return fmt.Sprintf("%ss %d and %d put it first", kind, first.wave, second.wave)
	}
	return fmt.Sprintf("%s and %s put it first", first, second)
}
