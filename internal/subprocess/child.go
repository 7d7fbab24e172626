package subprocess

import (
	"encoding/gob"
	"io"
	"log"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"syscall"
	"time"

	"github.com/refloat-dev/refloat/internal/defect"
)

// These are the exit codes of a child. The Go runtime uses 2.
const (
	exitDone   = 0
	exitBroken = 1
	exitCPU    = 3
	exitMemory = 4
)

const (
	// mostStack limits recursion, in bytes. It allows some thousand nested templates.
	mostStack = 32 << 20
	// checkEvery is how often a child checks its limits during a call.
	checkEvery = 10 * time.Millisecond
)

// argument returns the only argument of a child. It has the form of a flag, so that a program that
// does not serve the function refuses to run.
func argument(function string) string { return "--subprocess=" + function }

func exit(code int) { os.Exit(code) } //nolint:forbidigo // a child never reaches main

// serveIfChild answers calls until the standard input ends, if this process was started for f.
func (f *Function[Q, A]) serveIfChild() {
	if len(os.Args) != 2 || os.Args[1] != argument(f.name) {
		return
	}
	replies := gob.NewEncoder(os.Stdout)
	os.Stdout = os.Stderr
	// The parent reads the standard error only after a crash, so a full pipe must not block.
	_ = syscall.SetNonblock(syscall.Stderr, true)
	log.SetOutput(io.Discard)
	debug.SetMaxStack(mostStack)

	// A blocking read would hold the only processor until the runtime takes it back, at every call.
	_ = syscall.SetNonblock(syscall.Stdin, true)
	stdin := os.NewFile(uintptr(syscall.Stdin), "stdin")
	calls := make(chan call[Q])
	go func() { // it also reads during a call, to notice that the parent has ended
		for in := gob.NewDecoder(stdin); ; {
			var c call[Q]
			if in.Decode(&c) != nil {
				exit(exitDone)
			}
			calls <- c
		}
	}()
	c := <-calls
	initial := memoryInUse()
	ceiling := initial + c.Limits.Memory
	debug.SetMemoryLimit(ceiling - c.Limits.Memory/4) // garbage must not count
	if limitGrowth(c.Limits.Memory) != nil {
		exit(exitBroken)
	}
	for ; ; c = <-calls {
		r := f.answer(c, ceiling)
		r.Version = version
		// Idle children have no share of the memory, and nothing else makes them collect their garbage.
		if memoryInUse() > initial+c.Limits.Memory/4 {
			debug.FreeOSMemory()
		}
		if replies.Encode(r) != nil {
			exit(exitBroken)
		}
	}
}

// answer runs the function. It ends the process if that exceeds its CPU time, or if the memory in use
// exceeds the ceiling.
func (f *Function[Q, A]) answer(c call[Q], ceiling int64) (r reply[A]) {
	start, done := cpuTime(), make(chan struct{})
	go func() {
		ticker := time.NewTicker(checkEvery)
		defer ticker.Stop()
		for {
			select {
			case <-done:
				return
			case <-ticker.C:
			}
			if cpuTime()-start > c.Limits.CPU {
				exit(exitCPU)
			}
			if memoryInUse() > ceiling {
				exit(exitMemory)
			}
		}
	}()
	defer func() {
		done <- struct{}{} // afterwards, no check of this call can end the process
		r.CPU = cpuTime() - start
		if p := recover(); p != nil {
			r.Panic = defect.Words(p)
		}
	}()
	return reply[A]{Answer: f.run(c.Request)}
}

// cpuTime returns the CPU time of this process.
func cpuTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // it fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// memoryInUse returns the bytes that the Go runtime has from the system.
func memoryInUse() int64 {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(samples)
	return int64(samples[0].Value.Uint64() - samples[1].Value.Uint64())
}
