package verify

import (
	"fmt"
	"runtime/debug"

	"golang.org/x/sync/errgroup"

	"github.com/refloat-dev/refloat/internal/defect"
)

// spawn starts all goroutines of this package. It converts a panic into an error, so that only
// this verification ends and not the process. The error message contains no data of objects.
func (v *verifier) spawn(group *errgroup.Group, do func() error) {
	group.Go(func() (err error) {
		defer func() {
			if p := recover(); p != nil {
				what := defect.Words(p)
				v.Log.Info("internal error in Refloat; please report it", "error", what, "stack", string(debug.Stack()))
				err = fmt.Errorf("internal error in Refloat; please report it: %s", what)
			}
		}()
		return do()
	})
}
