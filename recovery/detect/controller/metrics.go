package controller

import (
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/recovery/detect"
)

var (
	inOutage = ctrlopts.Gauge("refloat_failover_outage",
		"1 from an outage until a cluster is verified or answers again, and while its signals fail while the breaker is open.",
		"namespace", "policy")
	policyArmed = ctrlopts.Gauge("refloat_failover_armed",
		"1 while an outage would start a run.",
		"namespace", "policy")
	runsRequested = ctrlopts.Counter("refloat_failover_runs_total",
		"Number of runs that the policy proposed or started.",
		"namespace", "policy")
)

func unobserve(namespace, name string) {
	inOutage.DeleteLabelValues(namespace, name)
	policyArmed.DeleteLabelValues(namespace, name)
	runsRequested.DeleteLabelValues(namespace, name)
}

func observe(policy *v1beta1.FailoverPolicy, d detect.Decision) {
	set := func(g *prometheus.GaugeVec, on bool) {
		g.WithLabelValues(policy.Namespace, policy.Name).Set(ctrlopts.Flag(on))
	}
	set(inOutage, detect.Unresolved(policy) != nil)
	set(policyArmed, meta.IsStatusConditionTrue(policy.Status.Conditions, v1beta1.ConditionArmed))
	if d.Action == detect.Request || d.Action == detect.Repeat {
		runsRequested.WithLabelValues(policy.Namespace, policy.Name).Inc()
	}
}
