package cluster

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

var noon = time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)

func checkedPlan(change func(*verdict.Verdict)) *v1beta1.RecoveryPlan {
	plan := &v1beta1.RecoveryPlan{}
	plan.Namespace, plan.Name, plan.UID, plan.Generation = "fleet", "dev", "u", 3
	v := verdict.Verdict{Commit: strings.Repeat("ab", 20), Objects: 3}
	change(&v)
	verdict.Record(plan, v, plan.Generation, "", noon)
	return plan
}

func TestCheckPrintsProblems(t *testing.T) {
	plan := checkedPlan(func(v *verdict.Verdict) {
		v.Add("BootstrapSecrets", v1beta1.SeverityBlocker, "Secret fleet/age is gone")
		v.Add("LastDrill", v1beta1.SeverityWarning, "no rebuild or drill has succeeded yet: run refloat drill")
	})
	plan.Status.Check.NextAt = nil
	var out bytes.Buffer
	if err := checkAnswerOf(plan, noon).WriteText(&out); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"Checked     2026-11-23T12:00:00Z", "Next        with --now", "Commit      " + strings.Repeat("ab", 20), "",
		"Blocker  BootstrapSecrets   Secret fleet/age is gone",
		"Warning  LastDrill          no rebuild or drill has succeeded yet: run refloat drill", "",
		"plan fleet/dev: its cluster cannot be rebuilt", "",
	}
	got := strings.Split(out.String(), "\n")
	for i := range got {
		got[i], _, _ = strings.Cut(got[i], " (") // the age depends on the day
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	out.Reset()
	if err := checkAnswerOf(&v1beta1.RecoveryPlan{}, noon).WriteText(&out); err != nil || !strings.Contains(out.String(), "unknown: it has not been checked yet") {
		t.Errorf("%v %q", err, out.String())
	}
}

// TestCheckNamesTheRun checks that the output has the last run that recovered the cluster.
func TestCheckNamesTheRun(t *testing.T) {
	for operation, want := range map[v1beta1.Operation]string{
		"": "Last drill  dev-1,", v1beta1.OperationDrill: "Last drill  dev-1,", v1beta1.OperationRebuild: "Last rebuild  dev-1,", v1beta1.OperationFailover: "Last failover  dev-1,",
	} {
		plan := checkedPlan(func(*verdict.Verdict) {})
		plan.Status.LastRuns = []v1beta1.LastRun{{Proves: true, Name: "dev-1", Operation: operation}}
		var out bytes.Buffer
		if err := checkAnswerOf(plan, noon).WriteText(&out); err != nil || !strings.Contains(out.String(), "\n"+want) {
			t.Errorf("%s: %v %q", operation, err, out.String())
		}
	}
}

func expiringCA(v *verdict.Verdict) {
	v.Expiries = []verdict.Expiry{{Subject: "the CA", At: noon.AddDate(0, 0, 100), Blocks: true}, {Subject: "a token", At: noon.AddDate(0, 0, -3)}}
}

func TestCheckPrintsDates(t *testing.T) {
	plan := checkedPlan(func(v *verdict.Verdict) {
		v.Add("Images", v1beta1.SeverityBlocker, "gone")
	})
	later, now := verdict.Verdict{Commit: strings.Repeat("cd", 20)}, noon.Add(time.Hour)
	expiringCA(&later)
	verdict.Record(plan, later, plan.Generation, "", now)
	var out bytes.Buffer
	if err := checkAnswerOf(plan, now).WriteText(&out); err != nil {
		t.Fatal(err)
	}
	const end = `
Expiry dates
  2026-11-20  3 days ago      a token
  2027-03-03  in 99 days      the CA (a rebuild needs it)

plan fleet/dev: its cluster can be rebuilt until 2027-03-03: the CA expires
`
	if got := out.String(); !strings.HasSuffix(got, end) {
		t.Error(got)
	}
}

func TestCheckSaysWhatItSkipped(t *testing.T) {
	plan := checkedPlan(func(v *verdict.Verdict) {
		v.Commit = ""
		v.Add("Charts", v1beta1.SeverityBlocker, "gone")
	})
	var out bytes.Buffer
	if err := checkAnswerOf(plan, noon).WriteText(&out); err != nil || !strings.Contains(out.String(), "the checks of their content were skipped") {
		t.Errorf("%v %q", err, out.String())
	}
}

func TestCheckFitsATerminal(t *testing.T) {
	message := strings.Repeat("the Secret is gone; ", 8) + "create it"
	plan := checkedPlan(func(v *verdict.Verdict) { v.Add("BootstrapSecrets", v1beta1.SeverityBlocker, message) })
	for _, terminal := range []bool{false, true} {
		var out strings.Builder
		if err := (cli.Env{Out: &out, Terminal: terminal}).Answer("", checkAnswerOf(plan, noon)); err != nil {
			t.Fatal(err)
		}
		fits := !slices.ContainsFunc(strings.Split(out.String(), "\n"), func(line string) bool { return !text.Fits(line) })
		if fits != terminal || strings.Contains(out.String(), message) == terminal {
			t.Errorf("on a terminal: %t\n%s", terminal, &out)
		}
	}
}
