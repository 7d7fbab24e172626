package controller

import (
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
)

var (
	notifierReady = ctrlopts.Gauge("refloat_notifier_ready",
		"0 if a notifier is invalid or its last delivery failed, 1 otherwise.",
		"namespace", "notifier")
	deliveries = ctrlopts.Counter("refloat_notifier_deliveries_total",
		"Messages to receivers, by result: accepted or failed.",
		"namespace", "notifier", "result")
)

func observe(n *v1beta1.Notifier) {
	failing := meta.IsStatusConditionFalse(n.Status.Conditions, v1beta1.ConditionReady)
	notifierReady.WithLabelValues(n.Namespace, n.Name).Set(ctrlopts.Flag(!failing))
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
