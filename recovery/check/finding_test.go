package check

import (
	"context"
	"errors"
	"fmt"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

// TestFailures separates faults of a plan from errors that only prevented a check.
func TestFailures(t *testing.T) {
	ofRendering := func(err error) []Finding { return renderFailure(err, []git.Probed{{URL: "https://own"}}) }
	dryRun := func(message string) error {
		return fmt.Errorf("try Cluster dev: %w", apierrors.NewInternalError(errors.New(message)))
	}
	gone := recovery.Faultf(v1beta1.ReasonSecretUnusable, "gone")
	for name, test := range map[string]struct {
		found    []Finding
		check    string // empty for the name of the line
		severity Severity
	}{
		"a webhook is down":      {failure(dryRun(`failed calling webhook "x": refused`)), "", Blocker},
		"the API server is down": {failure(dryRun("etcd")), "", Unknown},
		"it takes too long":      {ofRendering(fmt.Errorf("render: %w", context.DeadlineExceeded)), "", Unknown},
		"the own repository":     {ofRendering(&manifests.UnreachableError{URL: "https://own"}), "Git", Blocker},
		"another repository":     {ofRendering(&manifests.UnreachableError{URL: "https://other"}), "Sources", Blocker},
		"a bootstrap Secret":     {failure(gone), "", Blocker},
		"another Secret":         {ofRendering(gone), "Secrets", Blocker},
		"a right is missing":     {failure(&capi.RefusedError{Reason: v1beta1.ReasonMissingRights}), "Rights", Blocker},
		"a defect":               {refusal(v1beta1.ReasonInternalError, "index out of range"), "Internal", Unknown},
		"a fault of any other":   {ofRendering(recovery.Faultf(v1beta1.ReasonStateInvalid, "empty")), "", Blocker},
	} {
		if f := test.found[0]; f.Check != test.check || f.Severity != test.severity {
			t.Errorf("%s: %#v, want check %q and severity %d", name, f, test.check, test.severity)
		}
	}
}

// TestWhatStopsAPreflight checks that each blocker ends a run, and that a check that could not be made repeats the preflight.
func TestWhatStopsAPreflight(t *testing.T) {
	if err := errorOf(warning("late", "")); err != nil {
		t.Errorf("a warning: %v", err)
	}
	timeout := errors.New("timeout")
	if err := errorOf(failure(timeout)); !errors.Is(err, timeout) || recovery.AsFault(err) != nil {
		t.Errorf("a timeout: %v", err)
	}
	fault := recovery.AsFault(errorOf(slices.Concat(warning("late", ""), blocker("a is gone", "create it"), blocker("b is gone", ""))))
	if fault == nil || fault.Reason != v1beta1.ReasonUnrecoverable || fault.Message != "a is gone; create it. b is gone" {
		t.Errorf("two blockers: %+v", fault)
	}
}

// TestList checks that each line is used, and that refloat check shows a blocker only if that stops a deletion.
func TestList(t *testing.T) {
	for i, l := range list() {
		shown := l.in&(commits|plans|forecasts) != 0
		if l.in == 0 || shown == (l.name == "") {
			t.Errorf("line %d (%q) needs an occasion, and a name if and only if refloat check makes it", i, l.name)
		}
		l.do = func(context.Context, *Subject) []Finding { return blocker("broken", "") }
		f := l.make(t.Context(), &Subject{})[0]
		if stops := l.in&(deletions|commits|forecasts) != 0; f.Check != l.name || (f.Severity == Blocker) != stops {
			t.Errorf("line %d (%q): %#v", i, l.name, f)
		}
	}
}

// TestEveryForecastHasItsStep fails for a new check that can block in refloat check, but that no deletion makes.
func TestEveryForecastHasItsStep(t *testing.T) {
	nameOf := func(do Func) string { return path.Ext(runtime.FuncForPC(reflect.ValueOf(do).Pointer()).Name())[1:] }
	// The step of a deletion that meets the same problem. It is nil if that is not in the preflight.
	steps := map[string]Func{
		"managementUsable": findPrevious,
		"previousOwned":    findPrevious,
		"credentialsExist": commitRenders,
		"askRemotes":       commitRenders,
		"rendersTwice":     commitRenders,
		"remotesAnswer":    commitRenders,
		"storeComplete":    storeHasItsFiles,
		"pointReadable":    pointStored,
		"attackKnown":      nil, // the run is refused before it starts: TestMarkOutlivesItsPlan
		"hubsLetGo":        nil, // the run detaches the hubs before it deletes anything
	}
	for _, l := range list() {
		if l.in&forecasts == 0 {
			continue
		}
		step, known := steps[nameOf(l.do)]
		if !known {
			t.Errorf("%s can block, but stops no deletion: give it the occasion commits, or name its step here", nameOf(l.do))
		}
		isStep := func(other line) bool { return other.in&deletions != 0 && nameOf(other.do) == nameOf(step) }
		if step != nil && !slices.ContainsFunc(list(), isStep) {
			t.Errorf("%s predicts %s, which no deletion makes", nameOf(l.do), nameOf(step))
		}
	}
}

// TestFindings checks the message for each problem.
func TestFindings(t *testing.T) {
	now := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	commit := Result{Manifests: &rendering.Result{Rendered: &engine.Rendered{Commit: strings.Repeat("1", 40)}}}
	remotes := func(r Result, all ...git.Probed) []Finding {
		return remotesAnswer(t.Context(), &Subject{Result: r, remotes: all})
	}
	a, deadA := git.Probed{URL: "https://a", Tip: "11"}, git.Probed{URL: "https://a", Err: errors.New("no route to a")}
	linted := func(errs, warnings int) []Finding {
		report := &lint.Report{Findings: slices.Repeat([]lint.Finding{{Severity: lint.Warning}}, warnings)}
		for i := range errs {
			report.Findings = append(report.Findings, lint.Finding{Severity: lint.Error, Message: fmt.Sprint("error ", i+1)})
		}
		return lintFindings(report, point.Entry{})
	}
	drilled := func(maxAge, ago time.Duration) []Finding {
		plan := &v1beta1.RecoveryPlan{}
		plan.Spec.Check.MaxDrillAge = &v1beta1.Duration{Duration: maxAge}
		if ago > 0 {
			plan.Status.LastRuns = []v1beta1.LastRun{{Proves: true, FinishedAt: metav1.NewTime(now.Add(-ago))}}
		}
		return drilledLately(plan, now)
	}
	recovered := func(took, objective time.Duration) []Finding {
		plan := &v1beta1.RecoveryPlan{}
		plan.Spec.Objective.RecoveryTime = &v1beta1.Duration{Duration: objective}
		plan.Status.LastRuns = []v1beta1.LastRun{{Proves: true, RecoveryTime: metav1.Duration{Duration: took}}}
		return recoveredInTime(t.Context(), &Subject{plan: plan})
	}
	offered := []string{"v1.35.1", "v1.36.3"}
	for name, test := range map[string]struct {
		found []Finding
		want  []string // the severity, and a part of the message
	}{
		"the repository answers": {remotes(commit, a), nil},
		"a mirror is dead": {remotes(commit, a, git.Probed{URL: "https://b", Err: errors.New("no route to b")}),
			[]string{"Warning no route to b; a rebuild would use https://a instead of https://b"}},
		"the repository is dead, a mirror is not": {remotes(commit, deadA, git.Probed{URL: "https://b", Tip: "11"}),
			[]string{"Warning no route to a; a rebuild would use https://b instead"}},
		"a mirror is behind":                {remotes(commit, a, git.Probed{URL: "https://b", Tip: "22"}), []string{"Warning mirror https://b is at 22"}},
		"a mirror need not say where it is": {remotes(commit, a, git.Probed{URL: "https://b"}), nil},
		"all are dead":                      {remotes(Result{}, deadA), []string{"Blocker neither the repository nor a mirror can be read"}},
		"all are dead, a commit is kept": {remotes(commit, deadA),
			[]string{"Warning neither the repository nor a mirror can be read; commit 111111111111 is only in the cache: no route"}},
		"unsteady":           {rendersAlike(t.Context(), &Subject{Result: commit, unsteady: true}), []string{"Blocker commit 111111111111 renders differently each time"}},
		"lint":               {linted(2, 3), []string{"Blocker error 1", "Blocker error 2", "Warning 3 lint warnings"}},
		"much lint":          {linted(6, 1), []string{"Blocker error 1", "Blocker error 2", "Blocker error 3", "Blocker error 4", "Blocker 2 more errors", "Warning 1 lint warning:"}},
		"five of lint":       {linted(5, 0), []string{"Blocker error 1", "Blocker error 2", "Blocker error 3", "Blocker error 4", "Blocker error 5"}},
		"version is offered": {judgeVersion("v1.36.3", "fleet/k", offered), nil},
		"version is gone":    {judgeVersion("v1.34.1", "fleet/k", offered), []string{"Blocker ClusterClass fleet/k does not offer Kubernetes v1.34.1, only v1.35.1, v1.36.3"}},
		"never drilled":      {drilled(time.Hour, 0), []string{"Warning no rebuild or drill has succeeded yet; run refloat drill"}},
		"drilled long ago":   {drilled(24*time.Hour, 73*time.Hour), []string{"Warning the last rebuild or drill that succeeded was 3 days ago, and spec.check.maxDrillAge is 24h"}},
		"drilled in time":    {drilled(24*time.Hour, 24*time.Hour), nil},
		"no drills required": {drilled(0, 9000*time.Hour), nil},
		"slow":               {recovered(61*time.Minute, time.Hour), []string{"Warning the last recovery took 1h1m, longer than the objective of 1h"}},
		"in time":            {recovered(time.Hour, time.Hour), nil},
		"no objective":       {recovered(time.Hour, 0), nil},
	} {
		var v verdict.Verdict
		addTo(&v, test.found)
		matches := func(f v1beta1.Finding, want string) bool {
			severity, part, _ := strings.Cut(want, " ")
			return string(f.Severity) == severity && strings.Contains(f.Message, part)
		}
		if !slices.EqualFunc(v.Findings, test.want, matches) {
			t.Errorf("%s: %+v, want %q", name, v.Findings, test.want)
		}
	}
}
