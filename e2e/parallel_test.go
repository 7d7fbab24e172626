package e2e

import (
	"flag"
	"runtime"
	"strconv"
	"sync"
	"testing"
)

// All tests share one sandbox. Tests that change it for the others, for example by killing the
// controller, run first and alone. All others call parallel or mostlyWaits.

var (
	// busy limits the tests that need processor time.
	busy chan struct{}
	// unfinished counts the parallel tests, for the test that must be the last.
	unfinished sync.WaitGroup
)

// limitBusyTests applies the flag -parallel only to tests that need processor time. The default is
// higher than usual, because even those wait for a part of their time.
func limitBusyTests() error {
	limit := min(runtime.NumCPU()+1, 8)
	flag.Visit(func(f *flag.Flag) {
		if f.Name == "test.parallel" {
			limit, _ = strconv.Atoi(f.Value.String()) // package flag has checked it
		}
	})
	busy = make(chan struct{}, max(limit, 1))
	return flag.Set("test.parallel", "1000")
}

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
