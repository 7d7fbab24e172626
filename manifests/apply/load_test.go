//go:build real

package apply_test

import (
	"testing"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests/apply"
)

// TestFiveThousandObjects sets no deadline of its own, because beside the end-to-end tests it
// takes ten times as long as alone. make bench measures the speed.
func TestFiveThousandObjects(t *testing.T) {
	objects := testenv.Mixed(5000, "many")
	o := options()
	o.Timeout = 30 * time.Minute
	r, err := apply.Run(t.Context(), build(t, objects), o)
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Objects) != len(objects) {
		t.Errorf("the result has %d objects, want %d", len(r.Objects), len(objects))
	}
}
