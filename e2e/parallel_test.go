package e2e

import (
	"runtime"
	"sync"
	"testing"
)

// All tests share one sandbox. Tests that change it for the others, for example by killing the
// controller, run first and alone. All others call parallel or mostlyWaits.

var (
	// busy limits the tests that need processor time. There are more of them than processors, because
	// each one waits for about half of its time.
	busy = make(chan struct{}, min(2*runtime.NumCPU(), 8))
	// unfinished counts the parallel tests, for the test that must be the last.
	unfinished sync.WaitGroup
)

// parallel lets a test run beside a few others.
func parallel(t *testing.T) {
	t.Helper()
	mostlyWaits(t)
	busy <- struct{}{}
	t.Cleanup(func() { <-busy })
}

// mostlyWaits lets a test that needs little processor time run beside any number of others.
func mostlyWaits(t *testing.T) {
	t.Helper()
	unfinished.Add(1)
	t.Cleanup(unfinished.Done)
	t.Parallel()
}
