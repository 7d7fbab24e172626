package work

import (
	"cmp"
	"context"
	"runtime/debug"
	"sync"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/recovery"
)

// Safely turns a panic into a Fault of one run, so that it does not end all runs.
func Safely(ctx context.Context, do func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = panicFault(ctx, p, debug.Stack())
		}
	}()
	return do()
}

// readsAtOnce limits the parallel requests of one call of Parallel.
const readsAtOnce = 16

// Parallel runs independent reads in parallel. Each may write only to its own fields. The first
// error in their order is returned; a panic counts as one.
func Parallel(ctx context.Context, reads ...func() error) error {
	errs := make([]error, len(reads))
	var reading sync.WaitGroup
	turns := make(chan struct{}, readsAtOnce)
	for i, read := range reads {
		reading.Go(func() {
			turns <- struct{}{}
			defer func() { <-turns }()
			errs[i] = Safely(ctx, read)
		})
	}
	reading.Wait()
	return cmp.Or(errs...)
}

// panicFault describes a panic without any data that may come from rendered manifests. The log has the
// stack.
func panicFault(ctx context.Context, p any, stack []byte) *recovery.Fault {
	what := defect.Words(p)
	ctrl.LoggerFrom(ctx).Error(nil, "bug in Refloat", "panic", what, "stack", string(stack))
	return recovery.Faultf(v1beta1.ReasonInternalError, "bug in Refloat (%s); the log has details", what)
}
