package verify

import (
	"strings"
	"testing"

	"golang.org/x/sync/errgroup"
)

// TestPanicFailsOnlyTheVerification checks that a panic becomes an error without data of the
// object.
func TestPanicFailsOnlyTheVerification(t *testing.T) {
	v := &target{}
	group, ctx := errgroup.WithContext(t.Context())
	var none map[string]any
	v.spawn(group, func() error {
		none["hunter2"] = true // a panic like in a library
		return nil
	})
	err := group.Wait()
	if err == nil || strings.Contains(err.Error(), "hunter2") || !strings.Contains(err.Error(), "internal error in Refloat") {
		t.Errorf("%v", err)
	}
	if ctx.Err() == nil {
		t.Error("the other goroutines were not stopped")
	}
}
