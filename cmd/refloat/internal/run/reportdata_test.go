package run

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/html"
	"github.com/refloat-dev/refloat/recovery/report/junit"
	"github.com/refloat-dev/refloat/recovery/report/markdown"
	"github.com/refloat-dev/refloat/recovery/report/why"
)

func dataThatLost(lost *metav1.Duration) *data.Record {
	taken := metav1.NewTime(time.Date(2026, 3, 1, 2, 0, 0, 0, time.UTC))
	return &data.Record{
		Summary: "restored 1 volume, contents not checked", Restored: true, LostWrites: lost,
		Backups: []data.Backup{{Source: "Schedule velero/daily", Name: "daily-7", Time: &taken, Volumes: []string{"shop/files"}, LostWrites: lost, Saved: "handles"}},
		Proofs:  []data.Proof{{Name: "shop/count", Before: map[string]string{"rows": "120"}, After: map[string]string{"rows": "121"}}},
	}
}

// shownRun returns everything that users can read about a rebuild that took 9 seconds.
func shownRun(t *testing.T, objective v1beta1.Objective, d *data.Record) map[string]string {
	run := &v1beta1.RecoveryRun{}
	run.Name, run.Spec.Operation = "morning", v1beta1.OperationRebuild
	run.Status = v1beta1.RecoveryRunStatus{StartedAt: new(at(0)), Data: d.Status(), Pinned: &v1beta1.PinnedInputs{Plan: v1beta1.RecoveryPlanSpec{Objective: objective}}}
	run.Status.Phases = []v1beta1.PhaseRecord{{Name: v1beta1.PhaseVerify, StartedAt: at(0)}}
	recovery.RecordVerified(run, "1 of 1 objects match", at(9*time.Second).Time)
	recovery.RecordFinish(run, at(9*time.Second).Time)
	stored := &report.Report{Loss: &loss.Preview{}}
	if d != nil {
		stored.SetData(*d)
	}
	r := report.Build(run, stored)
	period := &report.Period{}
	period.Add(r)
	shown := map[string]string{"why": fmt.Sprint(why.Explain(run, time.Time{}, "")), "exit": fmt.Sprint(Outcome(run) != nil)}
	for name, write := range map[string]func(io.Writer) error{
		"text":     r.WriteText,
		"period":   period.WriteText,
		"json":     func(w io.Writer) error { return json.NewEncoder(w).Encode(r) },
		"html":     func(w io.Writer) error { return html.Write(w, r) },
		"markdown": func(w io.Writer) error { return markdown.Write(w, r) },
		"junit":    func(w io.Writer) error { return junit.Write(w, r) },
		"follow":   func(w io.Writer) error { newRunView(cli.Env{Err: w}).result(run); return nil },
	} {
		var b bytes.Buffer
		if err := write(&b); err != nil {
			t.Fatal(name, err)
		}
		shown[name] = b.String()
	}
	return shown
}

// wantShown checks the named forms. A part that starts with "!" must be missing.
func wantShown(t *testing.T, shown map[string]string, forms string, parts ...string) {
	t.Helper()
	for form := range strings.FieldsSeq(forms) {
		for _, part := range parts {
			if text, missing := strings.CutPrefix(part, "!"); strings.Contains(strings.Join(strings.Fields(shown[form]), " "), text) == missing {
				t.Errorf("%s: want %q in:\n%.1000s", form, part, shown[form])
			}
		}
	}
}

func TestOldDataIsNoSlowRecovery(t *testing.T) {
	minute, hour := &v1beta1.Duration{Duration: time.Minute}, &v1beta1.Duration{Duration: time.Hour}
	for _, recoveryTime := range []*v1beta1.Duration{nil, hour} {
		shown := shownRun(t, v1beta1.Objective{LostWrites: minute, RecoveryTime: recoveryTime}, dataThatLost(&metav1.Duration{Duration: time.Hour}))
		wantShown(t, shown, "text json html markdown junit", "contents not checked", "daily-7", "2026-03-01", "shop/files", "shop/count", "120", "121", "!handles", "!ObjectiveMissed")
		wantShown(t, shown, "json html markdown junit", "DataTooOld")
		wantShown(t, shown, "text", "lost writes 1h (objective 1m: missed)", "!1h: missed", "!restored no data")
		wantShown(t, shown, "follow", "data: restored 1 volume, contents not checked", ", lost writes 1h (objective 1m missed)", "!1h missed")
		wantShown(t, shown, "period", " 1h 0 volumes Succeeded, missed RPO", "!missed RTO")
		wantShown(t, shown, "why", "lost the writes of 1h", "!where the time went")
		wantShown(t, shown, "exit", "true")
	}
}

func TestUnknownLossIsNotZero(t *testing.T) {
	forms := "text html markdown junit follow"
	wantShown(t, shownRun(t, v1beta1.Objective{}, dataThatLost(nil)), forms, "lost writes unknown", "!lost writes 0")
	wantShown(t, shownRun(t, v1beta1.Objective{}, dataThatLost(&metav1.Duration{})), forms, "lost writes 0s", "!lost writes unknown")
	none := shownRun(t, v1beta1.Objective{}, nil)
	wantShown(t, none, forms, "!lost writes")
	wantShown(t, none, "text html", "run restored no data")
}

func TestFactsAreEscapedAndLimited(t *testing.T) {
	d := dataThatLost(nil)
	for i := range 500 {
		d.Proofs[0].After[fmt.Sprint("x\x1b[2J", i)] = "\u202e\n<script>" + strings.Repeat("y", 1000)
	}
	shown := shownRun(t, v1beta1.Objective{}, d)
	wantShown(t, shown, "text html markdown junit", "401 more", "!\x1b", "!\u202e", "!"+strings.Repeat("y", 81))
	wantShown(t, shown, "html junit", "!<script>")
}

func TestReportDropsAnOutdatedBackup(t *testing.T) {
	for name, status := range map[string]*v1beta1.DataRecord{"withdrawn": nil, "replaced": {Summary: "no data was restored"}} {
		run := &v1beta1.RecoveryRun{Status: v1beta1.RecoveryRunStatus{Data: status}}
		got := report.Build(run, &report.Report{Data: dataThatLost(nil)}).Data
		if (got == nil) != (status == nil) || got != nil && (got.Summary != status.Summary || len(got.Backups) > 0) {
			t.Errorf("%s: the report has %+v", name, got)
		}
	}
}
