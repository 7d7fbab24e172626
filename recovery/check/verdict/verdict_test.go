package verdict

import (
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

var t0 = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

func well() Verdict { return Verdict{Commit: strings.Repeat("1", 40), Objects: 3} }

// TestJudge checks the condition and the order for each mix of findings.
func TestJudge(t *testing.T) {
	const blocker, warning = v1beta1.SeverityBlocker, v1beta1.SeverityWarning
	for name, test := range map[string]struct {
		change func(*Verdict)
		status metav1.ConditionStatus
		want   []string // severity, check and message
	}{
		"all is well":   {func(*Verdict) {}, "True", nil},
		"nothing known": {func(v *Verdict) { v.Commit = "" }, "Unknown", nil},
		"a warning":     {func(v *Verdict) { v.Add("Git", warning, "dead") }, "True", []string{"Warning Git: dead"}},
		"a blocker": {func(v *Verdict) {
			v.Commit = ""
			v.Add("BootstrapSecrets", blocker, "Secret x does not exist")
		}, "False", []string{"Blocker BootstrapSecrets: Secret x does not exist"}},
		"could not look": {func(v *Verdict) { v.AddUnknown("ClusterAPI", "timeout") }, "Unknown", []string{"Warning ClusterAPI: could not be checked; retrying: timeout"}},
		"could not look, but knows": {func(v *Verdict) {
			v.AddUnknown("ClusterAPI", "timeout")
			v.Add("Charts", blocker, "gone")
		}, "False", []string{"Blocker Charts: gone", "Warning ClusterAPI: could not be checked; retrying: timeout"}},
		"order": {func(v *Verdict) {
			v.Add("Secrets", blocker, "gone")
			v.Add("Git", warning, "dead")
			v.Add("ClusterAPI", blocker, "refused")
			v.Add("RecoveryTime", warning, "slow")
		}, "False", []string{"Blocker Secrets: gone", "Blocker ClusterAPI: refused", "Warning Git: dead", "Warning RecoveryTime: slow"}},
	} {
		v := well()
		test.change(&v)
		var got []string
		for _, f := range v.Findings {
			got = append(got, string(f.Severity)+" "+f.Check+": "+f.Message)
		}
		if c := v.condition(1, t0); c.Status != test.status || !slices.Equal(got, test.want) || c.Reason == "" || c.Message == "" {
			t.Errorf("%s: %+v %q, want %s %q", name, c, got, test.status, test.want)
		}
	}
}

// TestBounds checks that the status stays within the limits of the API, with blockers before
// warnings.
func TestBounds(t *testing.T) {
	v := well()
	for range 20 {
		v.AddUnknown("Lint", "unsure")
	}
	v.Add("Images", v1beta1.SeverityBlocker, strings.Repeat("ü\n", 2000))
	plan := planAt()
	plan.Annotations = map[string]string{keys.AnnotationCheck: strings.Repeat("ü", 100)}
	Record(plan, v, 1, Asked(plan), t0)
	r := plan.Status.Check
	if len(r.Findings) != maxListed || !strings.HasPrefix(r.Findings[maxListed-1].Message, "6 more") || r.Findings[0].Check != "Images" {
		t.Errorf("findings: %+v", r.Findings)
	}
	if m := r.Findings[0].Message; len(m) > maxMessage || strings.ContainsAny(m, "\n\uFFFD") {
		t.Errorf("%d bytes: %q", len(m), m)
	}
	if len(r.LastHandledRequest) > maxAsked || !strings.HasPrefix(r.LastHandledRequest, "üü") || strings.Contains(r.LastHandledRequest, "\uFFFD") {
		t.Errorf("asked %q", r.LastHandledRequest)
	}
	if at, due := Due(plan, t0); !due || !at.After(t0) {
		t.Error("a request that was cut is answered again and again")
	}
}
