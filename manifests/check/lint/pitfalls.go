package lint

import (
	"errors"

	"github.com/refloat-dev/refloat/manifests"
)

// errChartSkipped tells a skipped chart from other parts that were not checked.
var errChartSkipped = errors.New("a chart was skipped")

// errTolerated marks a duplicate that the rendering went on with. The cluster may come up with either definition.
var errTolerated = errors.New("the first definition was taken")

// Pitfalls splits the warnings of a rendering into those that name a rule and the rest.
// If the rendering was offline, that is why it skipped a chart.
func Pitfalls(warnings []manifests.Problem, offline bool) (faults []manifests.Problem, rest []string) {
	for _, w := range warnings {
		if w.Rule == "" {
			rest = append(rest, w.Message)
			continue
		}
		if w.Err == nil && w.Unchecked() {
			w.Err = errChartSkipped
			if offline {
				w.Err = errors.Join(w.Err, manifests.Offline)
			}
		}
		if w.Rule == manifests.DuplicateObject {
			w.Err = errTolerated
		}
		faults = append(faults, w)
	}
	return faults, rest
}
