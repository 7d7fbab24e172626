// Command refloat rebuilds Kubernetes clusters from Git and verifies the result.
package main

import (
	"context"
	"io"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/term"
	"k8s.io/klog/v2"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/manifests/render"
)

func main() { os.Exit(runProcess()) }

// runProcess is main without the call of os.Exit, so that tests can use it.
func runProcess() int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// A second interrupt ends the process immediately.
	context.AfterFunc(ctx, stop)
	terminal := term.IsTerminal(int(os.Stdout.Fd())) && term.IsTerminal(int(os.Stderr.Fd()))
	env := cli.Env{In: os.Stdin, Out: os.Stdout, Err: os.Stderr, Getenv: os.Getenv, Terminal: terminal}
	log.SetOutput(io.Discard)      // Helm and kustomize warn there, without a file and sometimes with a value
	klog.SetLogger(logr.Discard()) // client-go logs each watch that ends. The commands that have a log replace this
	defer filterStderr()()
	return execute(ctx, os.Args[1:], env)
}

// filterStderr removes the warnings of kustomize from the text that libraries write to os.Stderr. The
// rest must pass, because credential plugins of a kubeconfig print their prompts there.
func filterStderr() (flush func()) {
	r, w, err := os.Pipe()
	if err != nil {
		return func() {}
	}
	filtered, done := render.WithoutDeprecations(os.Stderr), make(chan struct{})
	os.Stderr = w
	go func() {
		defer close(done)
		_, _ = io.Copy(filtered, r) // there is no other place to report an error
	}()
	return func() {
		_ = w.Close()
		select {
		case <-done:
		case <-time.After(time.Second): // a child process still has the pipe
		}
	}
}
