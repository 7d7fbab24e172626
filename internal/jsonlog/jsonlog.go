// Package jsonlog sets up the log of Refloat's long-running programs.
package jsonlog

import (
	"fmt"

	"github.com/go-logr/logr"
	"github.com/go-logr/zapr"
	"go.uber.org/zap"
	"k8s.io/klog/v2"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
)

// Setup returns a logger that writes JSON lines to stderr, and makes the Kubernetes libraries use it.
func Setup(verbose bool) (logr.Logger, error) {
	config := zap.NewProductionConfig()
	config.DisableStacktrace = true
	config.Sampling = nil
	if verbose {
		config.Level = zap.NewAtomicLevelAt(zap.DebugLevel)
	}
	z, err := config.Build()
	if err != nil {
		return logr.Logger{}, fmt.Errorf("set up the log: %w", err)
	}
	zap.RedirectStdLog(z) // for the errors of HTTP servers
	log := zapr.NewLogger(z)
	ctrllog.SetLogger(log)
	klog.SetLogger(log)
	return log, nil
}
