package verify

import (
	"errors"
	"fmt"
	"runtime/debug"

	"golang.org/x/sync/errgroup"

	"github.com/refloat-dev/refloat/internal/defect"
)

var errInternal = errors.New("internal error in Refloat; please report it")

// spawn starts all goroutines of this package. It converts a panic into an error, so that only
// this verification ends and not the process. The error message contains no data of objects.
func (t *target) spawn(group *errgroup.Group, do func() error) {
	group.Go(func() (err error) {
		defer func() {
			if p := recover(); p != nil {
				err = t.fault(p)
			}
		}()
		return do()
	})
}

// fault logs a recovered panic and returns it as an error.
func (t *target) fault(p any) error {
	what := defect.Words(p)
	t.Log.Info(errInternal.Error(), "error", what, "stack", string(debug.Stack()))
	return fmt.Errorf("%w: %s", errInternal, what)
}
