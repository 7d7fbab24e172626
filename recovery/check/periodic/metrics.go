package periodic

import (
	"slices"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// The metrics that the alerts in deploy/alerts use.
var (
	planRecoverable = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "refloat_plan_recoverable", Help: "1 if the last check found no blocker for a rebuild, 0 if it found one. Absent if unknown.",
	}, []string{"namespace", "plan"})
	planBlockers = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "refloat_plan_blockers", Help: "Number of blockers and warnings that the last check found.",
	}, []string{"namespace", "plan", "severity"})
	planExpiry = prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "refloat_plan_expiry_timestamp_seconds",
		Help: "When something that the cluster needs expires. blocks is true if a rebuild fails after that.",
	}, []string{"namespace", "plan", "subject", "blocks"})
)

func init() { //nolint:gochecknoinits // the registry of controller-runtime is global
	metrics.Registry.MustRegister(planRecoverable, planBlockers, planExpiry)
}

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
