// Package verdict keeps the result of refloat check in the status of a plan, and decides when to check again. It has no
// side effects.
//
// A blocker means that a rebuild would fail now. A warning means that it would succeed, but late,
// without a recent test, or with a single point of failure. If a check could not run, the condition
// is Unknown, unless there is a blocker.
package verdict

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
)

// The checks whose findings other code looks for.
const (
	CheckOwnership = "Ownership"
	CheckGit       = "Git"
	CheckRendering = "Rendering"
)

// Limits for the plan's status.
const (
	maxListed  = 16
	maxMessage = 1024
	// maxPublished is the limit of both lists of v1beta1.PublishedNames.
	maxPublished      = 64
	maxCloudResources = 4096
)

// Verdict is the result of all checks of a plan.
type Verdict struct {
	// Findings lists blockers first, then warnings, each in the order in which they were added.
	Findings []v1beta1.Finding
	// Commit is the rendered commit, and Objects the number of its objects. BrokenCommit is set instead if a commit was
	// fetched and did not render.
	Commit, BrokenCommit string
	Objects              int
	// Expiries are past and future dates, in any order.
	Expiries []Expiry
	// Approvals is nil when deleting the cluster needs no approval, or when it is unknown whether approvals count.
	Approvals *Approvals
	// Deletes, CloudResources, Volumes and DNS are as in v1beta1.CheckStatus.
	Deletes, CloudResources []string
	Volumes                 *v1beta1.Volumes
	DNS                     *v1beta1.PublishedNames
	// Suspended is true if GitOps is suspended in the cluster until a commit passes.
	Suspended bool

	// unknown describes the first check that could not be made.
	unknown string
}

// Expiry is a date at which something that a rebuild needs stops working.
type Expiry struct {
	// Subject names the thing, for example "certificate in Secret web/tls". It contains no secret.
	Subject string
	At      time.Time
	// Blocks is true if a rebuild fails after that date.
	Blocks bool
}

// Approvals are the approvals that deleting the cluster needs.
type Approvals struct {
	// Unproven is why approvals do not count; empty when they do.
	Unproven string
}

// Add adds a finding.
func (v *Verdict) Add(check string, severity v1beta1.FindingSeverity, message string) {
	at := len(v.Findings)
	if severity == v1beta1.SeverityBlocker {
		at = Count(v.Findings, v1beta1.SeverityBlocker)
	}
	v.Findings = slices.Insert(v.Findings, at, v1beta1.Finding{Check: check, Severity: severity, Message: oneLine(message)})
}

// AddUnknown adds the warning for a check that could not be made.
func (v *Verdict) AddUnknown(check, message string) {
	message = "could not be checked; retrying: " + message
	v.Add(check, v1beta1.SeverityWarning, message)
	v.unknown = cmp.Or(v.unknown, check+": "+message)
}

// Status says whether the cluster can be rebuilt.
func (v Verdict) Status() metav1.ConditionStatus {
	switch {
	case len(v.Blocking()) > 0:
		return metav1.ConditionFalse
	case v.unknown != "" || v.Commit == "":
		return metav1.ConditionUnknown
	}
	return metav1.ConditionTrue
}

// Blocking returns the blockers without the warnings, at most as many as the status can hold.
func (v Verdict) Blocking() []v1beta1.Finding {
	return v.Findings[:min(Count(v.Findings, v1beta1.SeverityBlocker), maxListed)]
}

// Passed returns the commit if it has passed all checks; otherwise an empty string.
func (v Verdict) Passed() string {
	if v.Status() != metav1.ConditionTrue {
		return ""
	}
	return v.Commit
}

// condition returns the condition Recoverable.
func (v Verdict) condition(generation int64, now time.Time) metav1.Condition {
	c := metav1.Condition{
		Type:               v1beta1.ConditionRecoverable,
		Status:             v.Status(),
		ObservedGeneration: generation,
		LastTransitionTime: metav1.NewTime(now),
	}
	switch c.Status {
	case metav1.ConditionFalse:
		c.Reason = v1beta1.ReasonUnrecoverable
		c.Message = recovery.CauseFirst(v.Findings[0].Message)
		if others := Count(v.Findings, v1beta1.SeverityBlocker) - 1; others > 0 {
			c.Message += " (and " + text.Count(others, "more blocker") + ")"
		}
	case metav1.ConditionUnknown:
		c.Reason = v1beta1.ReasonCheckFailed
		c.Message = cmp.Or(v.unknown, "nothing was rendered")
	default:
		c.Reason = v1beta1.ReasonAsExpected
		c.Message = fmt.Sprintf("%s at commit %.12s; %s", text.Count(v.Objects, "object"), v.Commit, text.Count(len(v.Findings), "warning"))
		if next := nextBlocking(sorted(v.Expiries), now); next != nil {
			c.Message += "; " + until(next)
		}
	}
	c.Message = oneLine(c.Message)
	return c
}

// Count returns how many findings have a severity.
func Count(all []v1beta1.Finding, severity v1beta1.FindingSeverity) int {
	n := 0
	for _, f := range all {
		if f.Severity == severity {
			n++
		}
	}
	return n
}

// bounded returns as many names as the status of a plan can hold.
func bounded(p *v1beta1.PublishedNames) *v1beta1.PublishedNames {
	if p == nil {
		return nil
	}
	return &v1beta1.PublishedNames{Owners: p.Owners[:min(len(p.Owners), maxPublished)], Names: p.Names[:min(len(p.Names), maxPublished)]}
}

// Ago formats how long ago something happened, roughly.
func Ago(now, then time.Time) string {
	if then.IsZero() {
		return "at an unknown time"
	}
	return between(then, now) + " ago"
}

// between formats the time from one instant to a later one, roughly.
func between(from, to time.Time) string {
	switch d := max(to.Sub(from), 0); {
	case d < 2*time.Hour:
		return text.Count(int(d.Minutes()), "minute")
	case d < 48*time.Hour:
		return text.Count(int(d.Hours()), "hour")
	}
	return text.Count(int((to.Unix()-from.Unix())/(24*60*60)), "day") // a Duration ends after 292 years
}

// oneLine removes control characters and limits the length.
func oneLine(s string) string {
	s = strings.Map(func(c rune) rune {
		if unicode.IsControl(c) || c == unicode.ReplacementChar {
			return ' '
		}
		return c
	}, s)
	return text.Shorten(s, maxMessage)
}

// Truncate replaces the messages beyond a limit by one that counts them, unless there is only one of them.
// moreFormat is that message, with one %d.
func Truncate(messages []string, limit int, moreFormat string) []string {
	if len(messages) <= limit+1 {
		return messages
	}
	return append(slices.Clip(messages[:limit]), fmt.Sprintf(moreFormat, len(messages)-limit))
}
