package controller

import (
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery/detection"
)

// TestMetricBehindBreaker checks that the alert for dead clusters fires while the breaker is open.
func TestMetricBehindBreaker(t *testing.T) {
	policy := &v1alpha1.FailoverPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "metrics", Name: "prod"}}
	defer unobserve(policy.Namespace, policy.Name)
	for armed, want := range map[string]float64{v1alpha1.ReasonBreakerOpen: 1, "Watching": 0} {
		policy.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionClusterHealthy, Reason: "Suspected"}, {Type: v1alpha1.ConditionArmed, Reason: armed}}
		observe(policy, detection.Decision{})
		registry := prometheus.NewRegistry()
		registry.MustRegister(clusterDead.WithLabelValues(policy.Namespace, policy.Name))
		if got, err := registry.Gather(); err != nil || got[0].GetMetric()[0].GetGauge().GetValue() != want {
			t.Errorf("%s: %v, %v; want %v", armed, got, err, want)
		}
	}
}
