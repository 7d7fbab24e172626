package junit

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/reporttest"
	"github.com/refloat-dev/refloat/internal/junit"
	"github.com/refloat-dev/refloat/recovery/report"
)

func read(t *testing.T, r *report.Report) (junit.Suites, string) {
	t.Helper()
	var b bytes.Buffer
	if err := Write(&b, r); err != nil {
		t.Fatal(err)
	}
	var got junit.Suites
	if err := xml.Unmarshal(b.Bytes(), &got); err != nil {
		t.Fatalf("%v:\n%s", err, b.String())
	}
	return got, b.String()
}

func TestOutcomes(t *testing.T) {
	r := reporttest.Report(1000)
	got, text := read(t, r)
	if got.Failures != 0 || got.Tests < 1000 || len(got.Suites) != 7 || got.Suites[1].Name != "wave 1" || got.Suites[1].Tests != 400 {
		t.Errorf("%d tests in %d suites, %d failures", got.Tests, len(got.Suites), got.Failures)
	}
	if !strings.Contains(text, `<property name="requestedBy" value="ada@example.com">`) {
		t.Error("the properties are missing")
	}
	cleaned := false
	r.CleanedUp, r.Objective.Met = &cleaned, false
	r.Failure = &v1beta1.Failure{Phase: v1beta1.PhaseVerify, Reason: "NotMatching", Message: "one object is missing\nand a second line"}
	objects := r.Waves[0].Objects
	objects[0].Status, objects[0].Message = "Failed", "refused"
	objects[1].Status, objects[1].Optional = "Failed", true
	objects[2].Status = report.StatusNotProvable
	r.Verification.Missing = 1
	r.Verification.Details = report.Details{Missing: []report.Finding{{ID: "gone", Origin: "a.yaml:3"}}, Extra: []report.Finding{{ID: "more"}}}
	got, text = read(t, r)
	// The failures are the phase, the object, the comparison, the missing object, the objective and
	// the cleanup.
	if got.Failures != 6 || got.Skipped != 3+len(report.Untested(r)) {
		t.Errorf("%d failures, %d skipped:\n%s", got.Failures, got.Skipped, text[:2000])
	}
}

func TestSimulatedDrillSaysWhatItDidNotTest(t *testing.T) {
	r := reporttest.Report(3)
	r.Operation, r.Simulated = v1beta1.OperationDrill, true
	_, text := read(t, r)
	for _, want := range []string{
		`name="refloat Drill fleet/shop (simulated)"`, `name="scope" value="This was a simulation`,
		"the cluster of this run matches the repository (simulated)", "recovery time objective (simulated)",
		`<skipped message="No backup was restored.`, `<skipped message="The nodes were simulated`,
	} {
		if !strings.Contains(text, want) {
			t.Errorf("it does not say %q:\n%s", want, text)
		}
	}
}

// TestControlCharacters puts characters that XML does not allow into every text.
func TestControlCharacters(t *testing.T) {
	evil := "a\x00b\x08c\x1bd\ufffe\xff]]><testcase name=\"x\"/>&amp;\u2028"
	r := reporttest.Report(3)
	r.Plan, r.Run, r.Reason, r.Commit = evil, evil, evil, evil
	r.Failure = &v1beta1.Failure{Phase: v1beta1.Phase(evil), Reason: evil, Message: evil}
	r.Phases[0].Name = v1beta1.Phase(evil)
	o := &r.Waves[0].Objects[0]
	o.ID, o.Status, o.Message = evil, evil, evil
	f := []report.Finding{{ID: evil, Detail: evil, Rule: evil, Origin: evil}}
	r.Verification.Details = report.Details{Missing: f, Exempt: f}
	got, text := read(t, r)
	if got.Tests != len(r.Phases)+3+3+2+len(report.Untested(r)) {
		t.Errorf("%d tests", got.Tests)
	}
	d := xml.NewDecoder(strings.NewReader(text))
	for {
		if _, err := d.Token(); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range text {
		if c < ' ' && c != '\n' && c != '\t' {
			t.Fatalf("there is a %U", c)
		}
	}
}

func TestEmptyReport(t *testing.T) {
	if got, _ := read(t, &report.Report{Run: "r"}); got.Tests != got.Skipped {
		t.Errorf("%d tests", got.Tests)
	}
}
