package report

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery/data"
)

// silentDrill returns the report of a drill of a database on a claim, whose plan has no spec.data.
func silentDrill() *Report {
	return Build(finishedRun(), &Report{
		Volumes:      []string{"orders/db"},
		Verification: &Verification{Rendered: 3, Matched: 3, Healthy: 2, NotProvable: 1, Details: Details{NotProvable: []Finding{{ID: "Job a/b"}}}},
		Drilled: []drill.Change{
			{Object: manifests.ID{Kind: "GitRepository", Name: "flux-system"}, Rule: "GitOps", Change: "is suspended"},
			{Object: manifests.ID{Kind: "CronJob", Namespace: "orders", Name: "bill"}, Rule: "CronJob", Change: "is suspended"},
			{Object: manifests.ID{Kind: "NetworkPolicy", Name: "egress"}, Rule: "Guard", Change: "is added"},
		},
	})
}

// wantSummary checks the text of the summary, without its line breaks. A part that starts with "!" must be missing.
func wantSummary(t *testing.T, r *Report, parts ...string) {
	t.Helper()
	var b strings.Builder
	if err := SummaryOf(r).WriteText(&b); err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(b.String(), "\n") {
		if len(line) > text.Columns && !strings.HasPrefix(strings.TrimSpace(line), "refloat ") { // a command stays whole
			t.Errorf("this line is too long: %s", line)
		}
	}
	for _, part := range parts {
		if want, missing := strings.CutPrefix(part, "!"); strings.Contains(strings.Join(strings.Fields(b.String()), " "), want) == missing {
			t.Errorf("want %q in:\n%s", part, &b)
		}
	}
}

func TestDrillSaysThatNoDataWasRestored(t *testing.T) {
	r := silentDrill()
	wantSummary(t, r,
		"Drill of plan fleet/dev: Succeeded, missed RTO", "temporary copy", "run dev-drill-1",
		"RTO (recovery time) 1m10s (objective 1m: missed)", "RPO (lost data) not measured (no objective)",
		"What was not tested data No backup was restored. Refloat did not restore 1 volume: orders/db.",
		"!empty", "The drill added 1 of the 3, which are not from Git.", "The nodes were simulated", "No check tested", "The health of 1 object could not be proven: Job a/b.",
		"suspended and never reached Git", "3 changes, 1 of them to the workloads: CronJob orders/bill is suspended.",
		"if the network enforces policies", "not compared with what ran before.",
		"No approval was requested.", "This report is not signed.", "!critical path", "!digest")
	if !slices.ContainsFunc(r.Deviations, func(d Deviation) bool { return d.Kind == "NotRestored" && d.Count == 1 }) {
		t.Errorf("the deviations are %+v", r.Deviations)
	}
}

func TestSummarySaysThatTheRunFellBackAfterALongCause(t *testing.T) {
	const consequence = "(commit 8e223d4bc2ce by Ada Lovelace cannot be used); " +
		"the run uses recovery point 20261201T065802Z-9f31c07e with commit 305ae8e22cd5"
	r := silentDrill()
	r.Notes = []string{"Deployment payments is not healthy: " + strings.Repeat("no node fits, ", 50) + consequence}
	wantSummary(t, r, "- Deployment payments is not healthy", consequence)
}

func TestSummary(t *testing.T) {
	const envelope = `{"payloadType": "application/vnd.refloat.report+json", "payload": "e30=", "signatures": [{"keyid": "abc"}]}`
	for name, test := range map[string]struct {
		change func(*Report)
		want   []string
	}{
		"a partial restore": {func(r *Report) {
			r.Volumes = []string{"database orders/db", "orders/db", "orders/files", "orders/logs"}
			r.Data = &data.Record{Restored: true, Backups: []data.Backup{{Volumes: []string{"orders/db", "orders/files"}}}}
		}, []string{"not restore 2 volumes: orders/db, orders/logs.", "were not checked", "RPO (lost data) unknown", "!No backup was restored"}},
		"a backup that was not restored": {func(r *Report) {
			r.Data = &data.Record{Backups: []data.Backup{{Volumes: []string{"orders/db"}}}}
		}, []string{"not restore 1 volume"}},
		"a failure during the restore": {func(r *Report) {
			r.Simulated, r.Verification, r.Phases = false, nil, []Phase{{Name: v1beta1.PhaseWaves}}
		}, []string{"recorded no complete restore", "!No backup was restored", "!orders/db"}},
		"a restore without details": {func(r *Report) { r.Data = &data.Record{Restored: true} },
			[]string{"does not say which volumes", "!not restore", "!were not checked"}},
		"contents that were only read": {func(r *Report) {
			r.Data = &data.Record{Restored: true, Backups: []data.Backup{{Volumes: []string{"orders/db", "shop/db"}}}}
			r.Data.Proofs = []data.Proof{{Name: "orders/count"}, {Name: "shop/count", Before: map[string]string{"rows": "3"}}}
		}, []string{"The contents of 1 restored volume were not compared"}},
		"a simulation": {func(r *Report) { r.Objective = &Objective{RecoveryTimeSeconds: 120, Met: true} },
			[]string{"Succeeded (simulated) This was a simulation", "(objective 2m: met in a simulation)"}},
		"real nodes": {func(r *Report) { r.Simulated, r.Objective = false, &Objective{RecoveryTimeSeconds: 120, Met: true} },
			[]string{"Succeeded This drill does not show that data can be recovered.", "(objective 2m: met)"}},
		"dropped findings": {func(r *Report) { r.Verification.NotProvable = 1 << 40 }, []string{"objects could not be proven."}},
		"many volumes":     {func(r *Report) { r.Volumes = slices.Repeat([]string{"a/b"}, 40) }, []string{"40 volumes", "a/b, and 35 more."}},
		"a repository":     {func(r *Report) { r.Origin.From = "https://git.example.com/fleet" }, []string{"of https://git.example.com/fleet, from"}},
		"a teardown":       {func(r *Report) { r.Operation, r.RecoveryTimeSeconds = v1beta1.OperationTeardown, nil }, []string{"!RTO", "!not tested"}},
		"an objective for data": {func(r *Report) { r.LostWritesLimitSeconds = new(3600.0) },
			[]string{"not measured (objective 1h: not tested)"}},
		"refused": {func(r *Report) {
			r.Result, r.Failure = v1beta1.ResultFailed, &v1beta1.Failure{Phase: v1beta1.PhaseApproval, Reason: "TimedOut", Message: "too late"}
			r.RecoveryTimeSeconds, r.Verification, r.Approval = nil, nil, &Approval{}
		}, []string{": Refused", "too late", "RTO (recovery time) not measured (objective 1m)", "verified no cluster", "but not given"}},
		"missed":          {func(r *Report) { r.Outcome = v1beta1.DrillMissed }, []string{"fleet/dev: Missed RTO", "!Succeeded"}},
		"after an attack": {func(r *Report) { r.Exposure = &Exposure{Secrets: []ExposedSecret{{}}} }, []string{"1 Secret to rotate"}},
		"from a point":    {func(r *Report) { r.Drilled, r.GitOpsSuspended = nil, true }, []string{"never reached Git"}},
		"no snapshot": {func(r *Report) {
			r.AsBefore = &metav1.Condition{Status: metav1.ConditionUnknown, Message: "there is no snapshot"}
		},
			[]string{"not compared with what ran before: there is no snapshot."}},
		"as before": {func(r *Report) { r.AsBefore = &metav1.Condition{Status: metav1.ConditionTrue} }, []string{"!what ran before"}},
		"no Flux": {func(r *Report) { r.Drilled, r.Notes = nil, []string{"a", "b", "but " + manifests.NoSync} },
			[]string{"read but not applied, and the cluster does not sync from Git."}},
		"open egress":     {func(r *Report) { r.Drilled[2].Object.Kind = "ValidatingAdmissionPolicy" }, []string{"!restrict connections"}},
		"one more volume": {func(r *Report) { r.Volumes = strings.Fields("a b c d e f") }, []string{"6 volumes: a, b, c, d, e, f."}},
		"approved": {func(r *Report) { r.RequestedBy, r.Approval = "ada", &Approval{By: "grace", At: &t0, Reason: "seen"} },
			[]string{"requested by ada (monthly)", "approved by grace at 2026-11-23T09:00:00Z (seen)"}},
		"signed": {func(r *Report) { r.Attestation = []byte(envelope) }, []string{
			"Signed with key abc. The signature was not verified", "A copy cannot be verified", "dev-drill-1.attestation.json --public-key FILE",
		}},
		"verified": {func(r *Report) { r.VerifiedKey = "abc" }, []string{"Signed with key abc. The signature was verified."}},
		"notes":    {func(r *Report) { r.Notes = []string{"a", "b", "c", "d", "e"} }, []string{"- b - The details have 3 more notes."}},
	} {
		t.Run(name, func(t *testing.T) {
			r := silentDrill()
			test.change(r)
			wantSummary(t, r, test.want...)
		})
	}
}

func TestNoFileIsVerified(t *testing.T) {
	r, err := FromJSON([]byte(`{"run": "a", "VerifiedKey": "abc", "-": "abc"}`))
	if err != nil {
		t.Fatal(err)
	}
	wantSummary(t, r, "This report is not signed.")
}

func TestDetailsRepeatNoNoteAndListOnlyLosses(t *testing.T) {
	r := silentDrill()
	r.Waves = WavesOf([]Object{{ID: "Deployment a/web", Status: StatusHealthy}})
	r.Notes = []string{"note one", "note two", "note three", "note four"}
	r.Loss = &loss.Preview{Groups: []loss.Group{{Class: "Kubernetes", Reason: "managed by the API server", Count: 177}}}
	r.Verification.Others = []Group{{Reason: "managed by the API server", Count: 177}, {Count: 3}}
	var b strings.Builder
	if err := r.WriteText(&b); err != nil {
		t.Fatal(err)
	}
	for part, want := range map[string]int{"note one": 1, "note four": 1, "managed by the API server": 0, "but expected: 180 objects": 1,
		"2 simulated": 1, "2 healthy": 0, " Simulated": 1, " Healthy": 0} {
		if got := strings.Count(b.String(), part); got != want {
			t.Errorf("%q is there %d times, want %d:\n%s", part, got, want, &b)
		}
	}
}

func TestCutListSaysSo(t *testing.T) {
	d := Deviation{Count: 6, Examples: []string{"a", "b", "c", "d", "e", "f"}}
	if got := strings.Join(d.First(5), " "); got != "a b c d e and 1 more" {
		t.Error(got)
	}
}

func TestPeriod(t *testing.T) {
	late, inTime, failed, rebuild := silentDrill(), silentDrill(), silentDrill(), silentDrill()
	inTime.Run, inTime.FinishedAt, inTime.RecoveryTimeSeconds, inTime.Objective.Met = "earlier", &t0, new(35.0), true
	failed.Result, failed.RecoveryTimeSeconds = v1beta1.ResultFailed, nil
	rebuild.Operation = v1beta1.OperationRebuild
	var p Period
	for _, r := range []*Report{late, rebuild, inTime, failed} {
		p.Add(r)
	}
	var b strings.Builder
	if err := p.WriteText(&b); err != nil {
		t.Fatal(err)
	}
	const want = `Drill of plan fleet/dev, on simulated nodes
FINISHED    RUN          RTO            RPO           UNRESTORED  RESULT
2026-11-23  earlier      35.0s of 1m    not measured  1 volume    Succeeded
2026-11-23  dev-drill-1  1m10s of 1m    not measured  1 volume    Succeeded, missed RTO
2026-11-23  dev-drill-1  not recovered  not measured  1 volume    Failed
Median 35.0s, p90 1m10s. The last run was 35.0s slower than the one before.

Rebuild of plan fleet/dev, on simulated nodes
FINISHED    RUN          RTO          RPO           UNRESTORED  RESULT
2026-11-23  dev-drill-1  1m10s of 1m  not measured  1 volume    Succeeded, missed RTO
Median 1m10s, p90 1m10s.

4 runs: 1 succeeded, 2 missed an objective, 1 failed.
`
	if b.String() != want {
		t.Errorf("got:\n%s", &b)
	}
}

func TestPeriodDoesNotCountAnUnknownRestoreAsComplete(t *testing.T) {
	interrupted, withoutDetails := silentDrill(), silentDrill()
	interrupted.Simulated, interrupted.Verification, interrupted.Phases = false, nil, []Phase{{Name: v1beta1.PhaseWaves}}
	withoutDetails.Data = &data.Record{Restored: true}
	for name, r := range map[string]*Report{"interrupted": interrupted, "without details": withoutDetails} {
		var p Period
		p.Add(r)
		if got := p.entries[0].Unrestored; got.Value != "unknown" || got.Rating != Warning {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestShortenedReportCountsTheGuards(t *testing.T) {
	r := silentDrill()
	r.Drilled = append(slices.Repeat([]drill.Change{{Rule: "CronJob"}}, keptDetails), r.Drilled...)
	shortenDetails(r)
	wantSummary(t, r, "The drill added 1 of the 3", "restrict connections")
	if len(r.Drilled) != keptDetails+1 {
		t.Errorf("it keeps %d changes", len(r.Drilled))
	}
}

func TestSummarySaysWhatAnApprovalWouldDo(t *testing.T) {
	r := &Report{Operation: v1beta1.OperationFailover, Approval: &Approval{Consequences: []string{"Cluster eu will be deleted.", "Volume db starts empty."}}}
	says := func() bool {
		return slices.ContainsFunc(findingsOf(r), func(row Row) bool { return row.Value == "Cluster eu will be deleted. Volume db starts empty." })
	}
	if !says() {
		t.Errorf("while the run waits: %+v", findingsOf(r))
	}
	if r.Approval.At = new(time.Unix(0, 0)); says() {
		t.Errorf("after the approval: %+v", findingsOf(r))
	}
}
