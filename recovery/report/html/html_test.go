package html

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/reporttest"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery/report"
)

func render(t *testing.T, r *report.Report) string {
	t.Helper()
	var b bytes.Buffer
	if err := Write(&b, r); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestPageContent(t *testing.T) {
	r := reporttest.Report(1000)
	past := func(run string, took float64) report.Past {
		return report.Past{
			Run: run, Operation: r.Operation, Result: v1beta1.ResultSucceeded, FinishedAt: reporttest.T0.Add(-time.Hour), RecoveryTimeSeconds: &took,
			ObjectiveSeconds: 1800, ObjectiveMet: true, Phases: []report.PhaseTime{{Name: v1beta1.PhaseProvision, Seconds: 30}},
		}
	}
	r.History = []report.Past{past("shop-rebuild-5", 150), past("shop-rebuild-6", 140)}
	r.HoldsOverridden = []report.Hold{{Name: "fair", Reason: "the trade fair", Until: new(metav1.NewTime(reporttest.T0))}}
	r.Schedule = &v1beta1.ScheduledTime{Name: "nightly", Nominal: "2026-11-23T09:00", Due: metav1.NewMicroTime(reporttest.T0)}
	r.LossUnknown = "the API server did not answer"
	r.Deviations = nil
	r.Drilled = []drill.Change{
		{Object: manifests.ID{Kind: "CronJob", Namespace: "shop", Name: "bill"}, Rule: "CronJob", Change: "is suspended", Why: "it would send bills"},
		{Object: manifests.ID{Kind: "Service", Namespace: "shop", Name: "web"}, Rule: "LoadBalancer", Change: "is of type ClusterIP"},
		{Object: manifests.ID{Kind: "Service", Namespace: "shop", Name: "api"}, Rule: "LoadBalancer", Change: "is of type ClusterIP"},
	}
	page := render(t, r)
	// Browsers must not wrap a time.
	if loose := regexp.MustCompile(`.{6}(?:\d{4}-\d\d-\d\dT\d\d:\d\d|<td>\d\d:\d\d)`).FindString(regexp.MustCompile(`<time>.*?</time>|<title>.*?</title>`).ReplaceAllString(page, "")); loose != "" {
		t.Errorf("this time can wrap: %s", loose)
	}
	page = strings.NewReplacer("<time>", "", "</time>", "").Replace(page)
	for _, want := range []string{
		"Rebuild of plan fleet/shop", "Succeeded", "shop-rebuild-7", "ada@example.com", "grace@example.com at 2026-11-23T09:00:40Z", "seen in the weekly review",
		"nightly, for 2026-11-23T09:00", "fair (until", "the trade fair", "2h before the run", "commit signed by ada@example.com",
		"objective 30m", "recovered 3m36s", "critical path", ">Bootstrap<", "wave 3", "Slowest gates", "1000 objects in 3 waves", "3 attempts",
		"2 LoadBalancer, 1 CronJob", "shop/bill", "it would send bills",
		"1000 of 1000", "stable for 15.0s", "the API server did not answer", `cleaned up</th><td class="good">yes`, "What was not tested", "RTO (recovery time)",
		"Compared with the last runs", `<rect class="met"`, "Median 2m30s", "compared with run shop-rebuild-6", "most of it in Approval", "Content-Security-Policy",
	} {
		if !strings.Contains(page, want) && !strings.Contains(page, strings.ReplaceAll(want, "+", "&#43;")) {
			t.Errorf("the page does not say %q", want)
		}
	}
	if strings.Contains(page, "ZgotmplZ") || strings.Contains(page, "%!") {
		t.Error("the template has a value in a wrong place")
	}
}

func TestPageHasTheComparisonAndCountsOneObject(t *testing.T) {
	r := reporttest.Report(1)
	r.AsBefore = &metav1.Condition{Status: metav1.ConditionTrue}
	if page := render(t, r); !strings.Contains(page, "runs as before</th><td>yes") || !strings.Contains(page, "wave 1: 1 object,") {
		t.Error(page)
	}
}

func TestSimulationIsNoPlainSuccess(t *testing.T) {
	r := reporttest.Report(3)
	r.Simulated = true
	r.History = []report.Past{r.Past()}
	page := render(t, r)
	if !strings.Contains(page, `<span class="badge warn">Succeeded (simulated)</span>`) {
		t.Error("the badge does not say that the run was simulated")
	}
	if plain := regexp.MustCompile(`.{20} met[)<]`).FindString(page); plain != "" {
		t.Errorf("this does not mention the simulation: %s", plain)
	}
}

// TestUntrustedTextIsEscaped puts markup into every text of a report. The page must not contain
// elements or attributes that are not in the template.
func TestUntrustedTextIsEscaped(t *testing.T) {
	const evil = `"><script>alert(1)</script><img src=x onerror=alert(2)>'</title></style></pre>` + "\x00\x1b[31m\u202e"
	r := reporttest.Report(3)
	took := 60.0
	r.Operation, r.Result, r.Plan, r.Namespace, r.Run, r.Cluster, r.Reason, r.Commit, r.RenderDigest, r.RequestedBy = evil, evil, evil, evil, evil, evil, evil, evil, evil, evil
	r.Approval.By, r.Approval.Reason = evil, evil
	r.Schedule = &v1beta1.ScheduledTime{Name: evil, Nominal: evil}
	r.HoldsOverridden = []report.Hold{{Name: evil, Reason: evil}}
	r.Origin = report.Origin{From: evil, Ref: evil, SignedBy: []string{evil}}
	r.Sources = []v1beta1.PinnedSource{{URL: evil, Chart: evil, Requested: evil, Version: evil, Digest: evil}, {Revision: evil}}
	r.Retried = &v1beta1.RetriedRun{Name: evil, StartedAt: metav1.NewMicroTime(reporttest.T0.Add(-time.Hour))}
	r.Failure = &v1beta1.Failure{Phase: evil, Reason: evil, Message: evil}
	r.Phases[0].Name, r.Phases[1].Message = evil, evil
	o := &r.Waves[0].Objects[0]
	o.ID, o.Origin, o.Status, o.Message = evil, evil, evil, evil
	finding := []report.Finding{{ID: evil, Origin: evil, Detail: evil, Rule: evil, Changes: []report.Change{{Path: evil, Rendered: evil, Live: evil, Manager: evil}}}}
	r.Verification.Details = report.Details{Missing: finding, Changed: finding, Extra: finding, Unhealthy: finding, NotProvable: finding, NotReported: finding, Weak: finding, Exempt: finding}
	r.Verification.Others = []report.Group{{Class: evil, Reason: evil, Example: evil}}
	r.Loss, r.LossUnknown = &loss.Preview{Total: 1, Lost: []loss.Item{{What: evil, Class: evil, Reason: evil, Excuse: evil}}}, evil
	r.Notes, r.Volumes, r.Truncated = []string{evil}, []string{evil}, evil
	r.Drilled = []drill.Change{{Object: manifests.ID{Kind: evil, Name: evil}, Origin: evil, Rule: evil, Change: evil, Why: evil}}
	r.History = []report.Past{{Run: evil, Operation: evil, Result: evil, RecoveryTimeSeconds: &took, Phases: []report.PhaseTime{{Name: evil, Seconds: 9}}}, {Run: evil, Operation: evil, Result: v1beta1.ResultSucceeded, RecoveryTimeSeconds: &took}}
	r.CriticalPath, r.Deviations = nil, nil
	page := render(t, r)
	for _, bad := range regexp.MustCompile(`(?i)<(script|img|iframe|object|embed|link|base|form)\b|\son[a-z]+\s*=\s*[^&\s]*alert\(2\)>|javascript:|https?://[^ <]*["')]`).FindAllString(page, -1) {
		t.Errorf("the page has %q", bad)
	}
	if n := strings.Count(page, "alert(1)"); n < 40 {
		t.Errorf("the texts are shown %d times only", n)
	}
	known := regexp.MustCompile(`^/?(html|head|meta|time|title|style|body|header|h1|h2|h3|p|span|b|code|div|strong|table|tr|th|td|details|summary|svg|line|text|rect|ul|li|br|pre|footer|section)$`)
	for _, tag := range regexp.MustCompile(`<(/?[a-zA-Z0-9]+)`).FindAllStringSubmatch(page, -1) {
		if !known.MatchString(tag[1]) {
			t.Errorf("element %q is not in the template", tag[1])
		}
	}
	var b bytes.Buffer
	period := &report.Period{Title: evil, Evidence: evil, Problems: []string{evil}}
	period.Add(r)
	if err := WritePeriod(&b, period); err != nil || strings.Contains(b.String(), "<script") {
		t.Errorf("%v, or the report of a period has a script", err)
	}
}

// TestPageIsSelfContained checks that the page contains nothing that a browser would load or run.
func TestPageIsSelfContained(t *testing.T) {
	page := render(t, reporttest.Report(50))
	for _, bad := range []string{"<script", "<link", "<img", "@import", "url(", "src=", "href=", "http-equiv=\"refresh"} {
		if strings.Contains(page, bad) {
			t.Errorf("the page has %s", bad)
		}
	}
}

// TestPageIsBounded renders 10,000 objects with the longest names, messages that need escaping, and
// very many findings.
func TestPageIsBounded(t *testing.T) {
	r := reporttest.Report(10_000)
	long := strings.Repeat(`<&>"'`, 200)
	for i := range r.Waves {
		for j := range r.Waves[i].Objects {
			o := &r.Waves[i].Objects[j]
			o.ID += strings.Repeat("&", 253)
			o.Message = long
		}
	}
	failed := &r.Waves[24].Objects[399]
	failed.Status, failed.ID = "Failed", "the one that failed"
	for i := range 10_000 {
		f := report.Finding{ID: fmt.Sprintf("f%d", i) + long, Detail: long}
		r.Verification.Details.Changed = append(r.Verification.Details.Changed, f)
		r.Verification.Details.Extra = append(r.Verification.Details.Extra, f)
	}
	page := render(t, r)
	if len(page) > MaxBytes {
		t.Errorf("the page has %d bytes", len(page))
	}
	for _, want := range []string{"objects are not shown, because this page would be too large", "9700 more are in the JSON report", "the one that failed"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page does not say %q", want)
		}
	}
}

func TestUnfinishedAndEmptyReports(t *testing.T) {
	for name, r := range map[string]*report.Report{
		"empty":       {Run: "r"},
		"not begun":   {Run: "r", Operation: v1beta1.OperationDrill, Failure: &v1beta1.Failure{Phase: v1beta1.PhasePreflight, Message: "no plan"}},
		"under way":   {Run: "r", StartedAt: &reporttest.T0, Phases: []report.Phase{{Name: v1beta1.PhasePreflight, StartedAt: reporttest.T0}}},
		"no time":     {Run: "r", StartedAt: &reporttest.T0, FinishedAt: &reporttest.T0, Phases: []report.Phase{{Name: v1beta1.PhaseWaves, StartedAt: reporttest.T0, FinishedAt: &reporttest.T0}}},
		"other times": {Run: "r", StartedAt: &reporttest.T0, FinishedAt: &time.Time{}, Objective: &report.Objective{}},
	} {
		if page := render(t, r); !strings.Contains(page, "</html>") || strings.Contains(page, "NaN") || strings.Contains(page, "Inf") {
			t.Errorf("%s: the page is incomplete", name)
		}
	}
}
