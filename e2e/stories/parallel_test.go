//go:build e2e

package stories

import (
	"flag"
	"os"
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
	besideOthers(t)
	busy <- struct{}{}
	t.Cleanup(func() { <-busy })
}

// upstream counts the tests with upstream's providers that have not finished.
var upstream sync.WaitGroup

// onUpstream lets the tests with upstream's providers run at the same time. Each waits a lot, but
// together they keep the processors busy.
func onUpstream(t *testing.T) {
	t.Helper()
	if err := addKubeadm(); err != nil { // parallel tests have not started yet
		t.Fatalf("sandbox up --with kubeadm: %v", err)
	}
	upstream.Add(1)
	t.Cleanup(upstream.Done)
	besideOthers(t)
}

// mostlyWaits lets a test that needs little processor time run beside any number of others. Such
// tests follow the real clock, so they start after those with upstream's providers.
func mostlyWaits(t *testing.T) {
	t.Helper()
	besideOthers(t)
	upstream.Wait()
}

func besideOthers(t *testing.T) {
	t.Helper()
	// go test cannot see that the programs under test have changed. It reuses no result if a variable
	// that a test read has another value.
	_ = os.Getenv("TEST_RUN")
	unfinished.Add(1)
	t.Cleanup(unfinished.Done)
	t.Parallel()
}
