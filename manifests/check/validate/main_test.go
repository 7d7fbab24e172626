//go:build e2e

package validate_test

import (
	"os"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

var plane *testenv.Plane

func TestMain(m *testing.M) { os.Exit(testenv.Main(m, &plane, testenv.Options{})) }
