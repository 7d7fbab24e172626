//go:build e2e

package apply_test

import (
	"os"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// plane is the control plane for all tests of this package. Each test uses its own namespaces.
var plane *testenv.Plane

func TestMain(m *testing.M) {
	os.Exit(testenv.Main(m, &plane, testenv.Options{Nodes: 1, Audit: true}))
}
