package ctrlopts

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// Metrics creates metrics that the manager serves. Each name can be used once in a process.
var Metrics = promauto.With(metrics.Registry)

// Gauge returns a new gauge that the manager serves.
func Gauge(name, help string, labels ...string) *prometheus.GaugeVec {
	return Metrics.NewGaugeVec(prometheus.GaugeOpts{Name: name, Help: help}, labels)
}

// Counter returns a new counter that the manager serves.
func Counter(name, help string, labels ...string) *prometheus.CounterVec {
	return Metrics.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, labels)
}

// Flag returns the value of a gauge that says yes or no.
func Flag(on bool) float64 {
	if on {
		return 1
	}
	return 0
}
