package verdict

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// Health says whether the cluster of a plan can be rebuilt, and for how long.
type Health struct {
	Recoverable metav1.ConditionStatus `json:"recoverable"`
	// Why is why Recoverable is Unknown.
	Why string `json:"why,omitempty"`
	// Until is the next expiry that blocks a rebuild. It is only set if Recoverable is True.
	Until     *v1beta1.Expiry   `json:"until,omitempty"`
	CheckedAt *metav1.Time      `json:"checkedAt,omitempty"`
	NextAt    *metav1.Time      `json:"nextAt,omitempty"`
	Commit    string            `json:"commit,omitempty"`
	Blockers  []v1beta1.Finding `json:"blockers,omitempty"`
	Deletes   []string          `json:"deletes,omitempty"`
	Expiries  []v1beta1.Expiry  `json:"expiries,omitempty"`
}

// HealthOf returns the health of a plan at a time.
func HealthOf(plan *v1beta1.RecoveryPlan, now time.Time) Health {
	var h Health
	h.Recoverable, h.Why = Standing(plan, now)
	if r := plan.Status.Check; r != nil {
		h.CheckedAt, h.NextAt, h.Commit, h.Blockers = r.CheckedAt, r.NextAt, r.Commit, r.Findings
		h.Deletes, h.Expiries = r.Deletes, r.Expiries
	}
	if Disproved(plan) {
		h.Blockers = h.Blockers[Count(h.Blockers, v1beta1.SeverityBlocker):] // the warnings stay
	}
	if h.Recoverable == metav1.ConditionTrue {
		h.Until = nextBlocking(h.Expiries, now)
	}
	return h
}

// Sentence returns the result, for example "its cluster can be rebuilt".
func (h Health) Sentence() string {
	switch {
	case h.Until != nil:
		return "its cluster can be rebuilt " + until(h.Until)
	case h.Recoverable == metav1.ConditionTrue:
		return "its cluster can be rebuilt"
	case h.Recoverable == metav1.ConditionFalse:
		return "its cluster cannot be rebuilt"
	}
	return "unknown: " + h.Why
}
