//go:build e2e

package stories

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// start creates a run and returns its name.
func start(t *testing.T, args ...string) string {
	t.Helper()
	out := box.must(t, append(args, "--detach", "-o", "json")...).stdout
	var run v1beta1.RecoveryRun
	if err := json.Unmarshal([]byte(out), &run); err != nil {
		t.Fatalf("created run: %v\n%s", err, out)
	}
	return run.Name
}

// runNamed returns the name of the run from the output of a command.
func runNamed(t *testing.T, output string) string {
	t.Helper()
	_, rest, found := strings.Cut(output, ": run ")
	if !found {
		t.Fatalf("no run is named:\n%s", output)
	}
	return strings.Fields(rest)[0]
}

// await watches a run until holds returns true. It calls holds only when the run changes, so use eventually to wait for
// any other object.
func await(t *testing.T, name, what string, holds func(*v1beta1.RecoveryRun) bool) *v1beta1.RecoveryRun {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	c := managementClient(t)
	last := &v1beta1.RecoveryRun{}
	for ctx.Err() == nil {
		w, err := c.Watch(ctx, &v1beta1.RecoveryRunList{}, &client.ListOptions{
			Namespace: "default", FieldSelector: fields.OneTermEqualSelector("metadata.name", name)})
		if err != nil {
			t.Fatal(err)
		}
		for event := range w.ResultChan() {
			if run, ok := event.Object.(*v1beta1.RecoveryRun); ok {
				if last = run; holds(run) {
					w.Stop()
					return run
				}
			}
		}
	}
	status, err := json.Marshal(last.Status) // %+v prints only the address of what the run waits for
	check(t, err)
	t.Fatalf("run %s: waited in vain for %s; status: %s", name, what, status)
	return nil
}

func inPhase(phase v1beta1.Phase) func(*v1beta1.RecoveryRun) bool {
	return func(r *v1beta1.RecoveryRun) bool {
		n := len(r.Status.Phases)
		return n > 0 && r.Status.Phases[n-1].Name == phase
	}
}

func entered(r *v1beta1.RecoveryRun, phase v1beta1.Phase) bool {
	for _, p := range r.Status.Phases {
		if p.Name == phase {
			return true
		}
	}
	return false
}

func waitsFor(text string) func(*v1beta1.RecoveryRun) bool {
	return func(r *v1beta1.RecoveryRun) bool {
		return r.Status.Waiting != nil && strings.Contains(r.Status.Waiting.For, text)
	}
}

func finished(r *v1beta1.RecoveryRun) bool { return r.Status.FinishedAt != nil }

func succeeded(r *v1beta1.RecoveryRun) bool {
	for _, c := range r.Status.Conditions {
		if c.Type == v1beta1.ConditionSucceeded {
			return c.Status == "True"
		}
	}
	return false
}

func approvalOf(run *v1beta1.RecoveryRun, user string) *v1beta1.RunApproval {
	return &v1beta1.RunApproval{
		ObjectMeta: metav1.ObjectMeta{Namespace: run.Namespace, Name: run.Name + "-" + user},
		Spec: v1beta1.RunApprovalSpec{
			RunRef: v1beta1.RunReference{Name: run.Name}, Digest: run.Status.Approval.Digest, ApprovedBy: user,
		},
	}
}

// report has the fields of a run's report that the tests need.
type report struct {
	Result              string  `json:"result"`
	Commit              string  `json:"commit"`
	RecoveryTimeSeconds float64 `json:"recoveryTimeSeconds"`
	Phases              []struct {
		Name    string  `json:"name"`
		Seconds float64 `json:"seconds"`
	} `json:"phases"`
	Waves []struct {
		Objects []struct {
			ID      string `json:"id"`
			Status  string `json:"status"`
			Adopted bool   `json:"adopted"`
		} `json:"objects"`
	} `json:"waves"`
	Verification struct {
		Rendered, Matched, Skipped, Missing, Changed, Extra, Healthy, NotProvable int
	} `json:"verification"`
}

func parseReport(t *testing.T, data string) report {
	t.Helper()
	var r report
	if err := json.Unmarshal([]byte(data), &r); err != nil {
		t.Fatalf("report: %v\n%s", err, data)
	}
	return r
}

// assertVerified checks that the report has a complete match with consistent numbers.
func assertVerified(t *testing.T, r report) {
	t.Helper()
	v := r.Verification
	if r.Result != "Succeeded" || r.Commit == "" || r.RecoveryTimeSeconds <= 0 {
		t.Errorf("result %q, commit %q, recovery time %v: want a success with both", r.Result, r.Commit, r.RecoveryTimeSeconds)
	}
	objects := 0
	for _, w := range r.Waves {
		objects += len(w.Objects)
	}
	if v.Matched == 0 || v.Matched+v.Skipped != v.Rendered || objects != v.Rendered {
		t.Errorf("%d rendered, %d matched or need not exist, %d in waves: want all the same and more than none", v.Rendered, v.Matched+v.Skipped, objects)
	}
	if v.Missing+v.Changed+v.Extra != 0 {
		t.Errorf("%d missing, %d changed, %d extra on a fresh cluster: want none", v.Missing, v.Changed, v.Extra)
	}
	if v.Healthy+v.NotProvable < v.Matched {
		t.Errorf("%d healthy and %d not provable of %d: want all", v.Healthy, v.NotProvable, v.Matched)
	}
}
