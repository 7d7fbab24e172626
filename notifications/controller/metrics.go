package controller

import (
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

var (
	notifierReady = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "refloat_notifier_ready", Help: "0 if a notifier is invalid or its last delivery failed, 1 otherwise.",
	}, []string{"namespace", "notifier"})
	deliveries = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "refloat_notifier_deliveries_total", Help: "Messages to receivers, by result: accepted or failed.",
	}, []string{"namespace", "notifier", "result"})
)

func init() { //nolint:gochecknoinits // the registry of controller-runtime is global
	metrics.Registry.MustRegister(notifierReady, deliveries)
}

func observe(n *v1beta1.Notifier) {
	value := 1.0
	if meta.IsStatusConditionFalse(n.Status.Conditions, v1beta1.ConditionReady) {
		value = 0
	}
	notifierReady.WithLabelValues(n.Namespace, n.Name).Set(value)
	// Prometheus sees the first increase of a counter only if it has seen the zero.
	deliveries.WithLabelValues(n.Namespace, n.Name, "accepted")
	deliveries.WithLabelValues(n.Namespace, n.Name, "failed")
}

func countRequest(n *v1beta1.Notifier, err error) {
	result := "accepted"
	if err != nil {
		result = "failed"
	}
	deliveries.WithLabelValues(n.Namespace, n.Name, result).Inc()
}

func unobserve(key client.ObjectKey) {
	notifierReady.DeleteLabelValues(key.Namespace, key.Name)
	deliveries.DeletePartialMatch(prometheus.Labels{"namespace": key.Namespace, "notifier": key.Name})
}
