package gitops

import (
	"fmt"

	"github.com/refloat-dev/refloat/manifests/kinds"
)

// unread warns about objects from which an operator on the cluster creates others that no rendering
// contains. Refloat cannot order, wait for or compare what the operator creates.
func (d *driver) unread() []string {
	var all []string
	for gk := range d.state.kinds {
		who := kinds.Of(gk).Deploys
		if who == "" {
			continue
		}
		for _, o := range d.state.List(gk) {
			all = append(all, fmt.Sprintf("%s: %s is applied, but Refloat does not order or verify its objects: %s", o.Origin, o.ID(), who))
		}
	}
	return all
}
