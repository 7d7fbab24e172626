package verdict

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// maxHistory limits the changes in the status, and maxChange the message of one, in bytes.
const maxHistory, maxChange = 20, 320

// Health says whether the cluster of a plan can be rebuilt, for how long, and how that changed.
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
	// History has the oldest change first.
	History []v1beta1.CheckChange `json:"history,omitempty"`
}

// HealthOf returns the health of a plan at a time.
func HealthOf(plan *v1beta1.RecoveryPlan, now time.Time) Health {
	var h Health
	h.Recoverable, h.Why = Standing(plan, now)
	if r := plan.Status.Check; r != nil {
		h.CheckedAt, h.NextAt, h.Commit, h.Blockers = r.CheckedAt, r.NextAt, r.Commit, r.Findings
		h.Deletes, h.Expiries, h.History = r.Deletes, r.Expiries, r.History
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

// Describe returns a change in one line, for example "no: Images: ...".
func Describe(c v1beta1.CheckChange) string {
	switch {
	case c.BlockedBy != "":
		return "no: " + c.BlockedBy + ": " + c.Message
	case c.Message != "":
		return "yes, " + c.Message
	}
	return "yes"
}

// withChange returns the history with a verdict, if its result is known and new. Blockers are
// compared by their check, because their messages can contain the time.
func withChange(history []v1beta1.CheckChange, v Verdict, now time.Time) []v1beta1.CheckChange {
	c := v1beta1.CheckChange{At: metav1.NewTime(now), Commit: v.Commit}
	switch next := nextBlocking(sorted(v.Expiries), now); {
	case v.Status() == metav1.ConditionUnknown:
		return history
	case v.Status() == metav1.ConditionFalse:
		c.BlockedBy, c.Message = v.Findings[0].Check, text.Shorten(v.Findings[0].Message, maxChange)
	case next != nil:
		c.Message = until(next)
	}
	if len(history) > 0 {
		last := history[len(history)-1]
		if last.BlockedBy == c.BlockedBy && (c.BlockedBy != "" || last.Message == c.Message) {
			return history
		}
	}
	return append(slices.Clone(history[max(len(history)+1-maxHistory, 0):]), c)
}
