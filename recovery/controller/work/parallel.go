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

// Safely turns a panic into a Fault of one run, so that it does not end all runs. The Fault has no data that may come
// from rendered manifests. The log has the stack.
func Safely(ctx context.Context, do func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			what := defect.Words(p)
			ctrl.LoggerFrom(ctx).Error(nil, "bug in Refloat", "panic", what, "stack", string(debug.Stack()))
			err = recovery.Faultf(v1beta1.ReasonInternalError, "bug in Refloat (%s); the log has details", what)
		}
	}()
	return do()
}

// Parallel runs independent reads in parallel. Each may write only to its own fields. The first
// error in their order is returned; a panic counts as one.
func Parallel(ctx context.Context, reads ...func() error) error {
	errs := make([]error, len(reads))
	var reading sync.WaitGroup
	for i, read := range reads {
		reading.Go(func() { errs[i] = Safely(ctx, read) })
	}
	reading.Wait()
	return cmp.Or(errs...)
}
