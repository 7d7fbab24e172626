package controller

import (
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/detect"
)

var (
	clusterDead = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "refloat_failover_cluster_dead",
		Help: "1 from an outage until a cluster is verified or answers again, and while the cluster looks dead while the breaker is open.",
	}, []string{"namespace", "policy"})
	policyArmed = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "refloat_failover_armed", Help: "1 while an outage would start a run.",
	}, []string{"namespace", "policy"})
	runsRequested = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "refloat_failover_runs_total", Help: "Number of runs that the policy proposed or started.",
	}, []string{"namespace", "policy"})
)

func init() { //nolint:gochecknoinits // the registry of controller-runtime is global
	metrics.Registry.MustRegister(clusterDead, policyArmed, runsRequested)
}

func unobserve(namespace, name string) {
	clusterDead.DeleteLabelValues(namespace, name)
	policyArmed.DeleteLabelValues(namespace, name)
	runsRequested.DeleteLabelValues(namespace, name)
}

func observe(policy *v1beta1.FailoverPolicy, d detect.Decision) {
	set := func(g *prometheus.GaugeVec, on bool) {
		value := 0.0
		if on {
			value = 1
		}
		g.WithLabelValues(policy.Namespace, policy.Name).Set(value)
	}
	set(clusterDead, detect.Unresolved(policy) != nil)
	set(policyArmed, meta.IsStatusConditionTrue(policy.Status.Conditions, v1beta1.ConditionArmed))
	if d.Action == detect.Request || d.Action == detect.Repeat {
		runsRequested.WithLabelValues(policy.Namespace, policy.Name).Inc()
	}
}
