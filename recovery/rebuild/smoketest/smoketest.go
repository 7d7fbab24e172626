// Package smoketest runs the tests of spec.verify.checks in a new cluster: Jobs and HTTP requests.
package smoketest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Runner runs checks against one cluster.
type Runner struct {
	Config *rest.Config
	// Cluster is the name of the Cluster, and Simulated is true if no containers run in it.
	Cluster   string
	Simulated bool
	// Run is part of the names of Jobs, so that another process continues with the same ones.
	Run types.UID
	// Confidential texts do not appear in results. It may be nil.
	Confidential *redact.Texts
	Clock        clock.PassiveClock
	// Progress announces each check with its deadline.
	Progress func(name string, until time.Time)
}

// failure is why a check did not pass. Other errors say nothing about the workloads.
type failure string

func (f failure) Error() string { return string(f) }

// All runs the checks in order, also after one has failed. An error means that the results are unknown, and that the
// caller may try again.
func (r Runner) All(ctx context.Context, checks []v1beta1.Check) (results []report.CheckResult, err error) {
	for _, check := range checks {
		began := r.Clock.Now()
		r.Progress(check.Name, began.Add(recovery.CheckTimeout(check)))
		outcome, message, err := r.one(ctx, check)
		if err != nil {
			return nil, fmt.Errorf("check %s: %w", check.Name, err)
		}
		results = append(results, report.CheckResult{
			Name: check.Name, Outcome: outcome, Message: text.Line(redact.Printable(message), recovery.MaxWaiting),
			Took: metav1.Duration{Duration: r.Clock.Since(began).Round(time.Millisecond)},
		})
	}
	return results, nil
}

func (r Runner) one(ctx context.Context, check v1beta1.Check) (outcome report.CheckOutcome, message string, err error) {
	switch {
	case check.URL != "":
		message, err = r.url(ctx, check)
	case r.Simulated:
		return report.CheckNotProvable, "no container runs on simulated nodes", nil
	case check.Service != nil:
		message, err = r.service(ctx, check)
	case check.CronJob != "":
		message, err = r.job(ctx, check)
	default:
		err = failure("it has no job, service or url")
	}
	if failed, ok := errors.AsType[failure](err); ok && ctx.Err() == nil {
		return report.CheckFailed, string(failed), nil
	}
	return report.CheckPassed, message, errors.Join(err, ctx.Err())
}

// Failed returns the message for the checks that failed; empty if none did.
func Failed(results []report.CheckResult) string {
	var failed []string
	for _, r := range results {
		if r.Outcome == report.CheckFailed {
			failed = append(failed, fmt.Sprintf("check %s failed: %s", r.Name, r.Message))
		}
	}
	return recovery.SomeOf(failed, "; ")
}

// Passed counts the plan's own checks of a verified run, for the end of a message.
func Passed(results []report.CheckResult) string {
	passed := len(slices.DeleteFunc(slices.Clone(results), func(r report.CheckResult) bool { return r.Outcome != report.CheckPassed }))
	switch {
	case len(results) == 0:
		return ""
	case passed < len(results):
		return fmt.Sprintf("; %s passed, %d not provable", text.Count(passed, "check"), len(results)-passed)
	}
	return "; " + text.Count(passed, "check") + " passed"
}

// Defined returns a Fault if a check names a CronJob that the manifests do not have.
func Defined(checks []v1beta1.Check, objects []manifests.Object) error {
	for i, check := range checks {
		if check.CronJob == "" {
			continue
		}
		id := manifests.ID{Group: "batch", Kind: "CronJob", Namespace: check.Namespace, Name: check.CronJob}
		if !slices.ContainsFunc(objects, func(o manifests.Object) bool { return o.ID() == id }) {
			return recovery.Faultf(v1beta1.ReasonStateInvalid,
				"spec.verify.checks[%d].job names CronJob %s/%s, which the manifests do not have. Add it with suspend: true, or correct the name",
				i, id.Namespace, id.Name)
		}
	}
	return nil
}
