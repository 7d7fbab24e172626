// Command suites runs the test suites in e2e/real, and keeps the table of the commits at which they last passed.
// The Makefile and CI call it at the root of the repository:
//
//	suites run [SUITE]  runs one suite or all, and records those that pass
//	suites next         prints the suite that CI should run, or nothing if all are current
//	suites check        fails unless each suite has passed on the product code of HEAD
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"time"
)

func main() {
	// A suite gets Ctrl-C, too, and must be able to clean up before this program ends.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	r := repository{dir: ".", out: os.Stdout, env: os.Environ(), now: time.Now}
	err := r.command(ctx, os.Args[1:])
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func (r repository) command(ctx context.Context, args []string) error {
	switch {
	case len(args) > 0 && args[0] == "run":
		return r.run(ctx, args[1:])
	case len(args) == 1 && args[0] == "next":
		return r.next(ctx)
	case len(args) == 1 && args[0] == "check":
		return r.check(ctx)
	}
	return errors.New("usage: suites run [SUITE] | next | check")
}
