package periodic

import (
	"slices"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// The metrics that the alerts in deploy/alerts use.
var (
	planRecoverable = ctrlopts.Gauge("refloat_plan_recoverable",
		"1 if the last check found no blocker for a rebuild, 0 if it found one. Absent if unknown.",
		"namespace", "plan")
	planBlockers = ctrlopts.Gauge("refloat_plan_blockers",
		"Number of blockers and warnings that the last check found.",
		"namespace", "plan", "severity")
	planExpiry = ctrlopts.Gauge("refloat_plan_expiry_timestamp_seconds",
		"When something that the cluster needs expires. blocks is true if a rebuild fails after that.",
		"namespace", "plan", "subject", "blocks")
)

func observePlan(plan *v1beta1.RecoveryPlan, now time.Time) {
	status, _ := verdict.Standing(plan, now)
	switch status {
	case metav1.ConditionTrue:
		planRecoverable.WithLabelValues(plan.Namespace, plan.Name).Set(1)
	case metav1.ConditionFalse:
		planRecoverable.WithLabelValues(plan.Namespace, plan.Name).Set(0)
	default:
		planRecoverable.DeleteLabelValues(plan.Namespace, plan.Name)
	}
	if plan.Status.Check == nil {
		return
	}
	for _, severity := range []v1beta1.FindingSeverity{v1beta1.SeverityBlocker, v1beta1.SeverityWarning} {
		count := verdict.Count(plan.Status.Check.Findings, severity)
		planBlockers.WithLabelValues(plan.Namespace, plan.Name, string(severity)).Set(float64(count))
	}
	planExpiry.DeletePartialMatch(prometheus.Labels{"namespace": plan.Namespace, "plan": plan.Name})
	for _, e := range slices.Backward(plan.Status.Check.Expiries) { // of a subject's dates, the earliest counts
		planExpiry.WithLabelValues(plan.Namespace, plan.Name, e.Subject, strconv.FormatBool(e.Blocks)).Set(float64(e.At.Unix()))
	}
}

func unobservePlan(plan types.NamespacedName) {
	planRecoverable.DeleteLabelValues(plan.Namespace, plan.Name)
	planBlockers.DeletePartialMatch(prometheus.Labels{"namespace": plan.Namespace, "plan": plan.Name})
	planExpiry.DeletePartialMatch(prometheus.Labels{"namespace": plan.Namespace, "plan": plan.Name})
}
