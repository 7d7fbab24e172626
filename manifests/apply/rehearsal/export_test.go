package rehearsal

import (
	"context"
	"testing"
)

// WithoutBuiltHelper makes Run believe that refloat-helper is not built. A call still gets its answer,
// as after a build.
func WithoutBuiltHelper(t *testing.T) {
	before := isBuilt
	t.Cleanup(func() { isBuilt = before })
	isBuilt = func(context.Context) bool { return false }
}
