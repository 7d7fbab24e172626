//go:build e2e

package loss_test

import (
	"os"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// plane is the control plane for the tests with a real API server.
var plane *testenv.Plane

func TestMain(m *testing.M) { os.Exit(testenv.Main(m, &plane, testenv.Options{Nodes: 1})) }
