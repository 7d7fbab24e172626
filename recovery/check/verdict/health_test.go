package verdict

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const day = 24 * time.Hour

var newYear = time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)

// expiring returns facts without a problem at a time after New Year.
func expiring(after time.Duration, expiries ...Expiry) Facts {
	return Facts{Now: newYear.Add(after), Rendered: &Rendered{Commit: "c0ffee", Objects: 1}, Expiries: expiries}
}

func recorded(plan *v1beta1.RecoveryPlan, f Facts) Health {
	Record(plan, Judge(f), plan.Generation, "", f.Now)
	return HealthOf(plan, f.Now)
}

func TestUntilIsTheFirstExpiryThatBlocks(t *testing.T) {
	f := expiring(0, Expiry{"the second CA", newYear.Add(90 * day), true}, Expiry{"the CA", newYear.Add(59 * day), true},
		Expiry{"a key without an end", time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC), true})
	for i := range 2 * maxListed { // more earlier dates than the status can hold
		f.Expiries = append(f.Expiries, Expiry{Subject: fmt.Sprint("token ", i), At: newYear.Add(40 * day)}, Expiry{Subject: fmt.Sprint("old token ", i), At: newYear.Add(-day)})
	}
	plan := planAt()
	h := recorded(plan, f)
	if got, want := h.Sentence(), "its cluster can be rebuilt until 2027-03-01: the CA expires"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
	if len(h.Expiries) != maxListed || !h.Expiries[maxPast].At.After(newYear) || len(h.Blockers) != 0 {
		t.Errorf("expiries %v, warnings %v", h.Expiries, h.Blockers)
	}
	if got := plan.Status.Conditions[0].Message; !strings.HasSuffix(got, "; until 2027-03-01: the CA expires") {
		t.Errorf("the condition says %q", got)
	}
	if h := recorded(plan, expiring(0, f.Expiries[2])); h.Until != nil || len(h.Expiries) != 0 {
		t.Errorf("the year 9999 is listed: %v", h.Expiries)
	}
}

func TestNearExpiriesAreWarnings(t *testing.T) {
	ca, token := Expiry{"the CA", newYear.Add(30 * day), true}, Expiry{"the token", newYear.Add(3 * time.Hour), false}
	for name, c := range map[string]struct {
		facts Facts
		want  []string
	}{
		"too early":        {expiring(-time.Second, ca), nil},
		"30 days":          {expiring(0, ca, ca), []string{"the CA expires on 2027-01-31, in 30 days; a rebuild fails after that"}},
		"does not block":   {expiring(0, token), []string{"the token expires on 2027-01-01, in 3 hours"}},
		"its check has it": {expiring(day, token), nil},
	} {
		var got []string
		for _, b := range Judge(c.facts).Blockers {
			if got = append(got, b.Message); b.Severity != v1beta1.SeverityWarning {
				t.Errorf("%s: %v", name, b)
			}
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// TestAYesEndsWithItsExpiry checks that a result from before an expiry does not count after it.
func TestAYesEndsWithItsExpiry(t *testing.T) {
	ca := Expiry{"the CA", newYear.Add(time.Minute), true}
	plan := planAt()
	recorded(plan, expiring(0, ca))
	if at, _ := Due(plan, newYear); !at.Equal(ca.At.Add(time.Second)) {
		t.Errorf("the next evaluation is at %s", at)
	}
	if h := HealthOf(plan, ca.At); h.Recoverable != metav1.ConditionUnknown || h.Why != "the CA has expired since the last check" {
		t.Errorf("%s: %s", h.Recoverable, h.Why)
	}
}

func TestExpiriesOutliveAnOutageOfGit(t *testing.T) {
	plan := planAt()
	recorded(plan, expiring(0, Expiry{"the CA", newYear.Add(9 * day), true}))
	if h := recorded(plan, Facts{Now: newYear.Add(day)}); len(h.Expiries) != 1 || h.Until != nil {
		t.Errorf("without manifests: %v, until %v", h.Expiries, h.Until)
	}
	if h := recorded(plan, expiring(2*day)); len(h.Expiries) != 0 {
		t.Errorf("after the CA was removed: %v", h.Expiries)
	}
}

func TestHistoryListsChanges(t *testing.T) {
	broken := func(check Check, message string, unsure bool) Facts {
		f := expiring(0)
		f.Faults = []Fault{{Check: check, Message: message, Unsure: unsure}}
		return f
	}
	ca := Expiry{"the CA", newYear.Add(59 * day), true}
	plan, h := planAt(), Health{}
	for i, f := range []Facts{
		expiring(0), expiring(0), broken(CheckGit, "timeout", true), expiring(0), expiring(0, ca), expiring(0, ca),
		broken(CheckImages, "gone since 1 hour", false), broken(CheckImages, "gone since 2 hours", false), broken(CheckCharts, "gone", false), expiring(0),
	} {
		f.Now = newYear.Add(time.Duration(i) * day)
		h = recorded(plan, f)
	}
	var got []string
	for _, c := range h.History {
		got = append(got, Day(c.At.Time)+" "+Describe(c))
	}
	want := []string{
		"2027-01-01 yes", "2027-01-05 yes, until 2027-03-01: the CA expires", "2027-01-07 no: Images: gone since 1 hour", "2027-01-09 no: Charts: gone", "2027-01-10 yes",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	for range maxHistory {
		recorded(plan, expiring(0))
		h = recorded(plan, broken(CheckGit, strings.Repeat("x", 2000), false))
	}
	if last := h.History[len(h.History)-1]; len(h.History) != maxHistory || last.BlockedBy == "" || len(last.Message) > maxChange {
		t.Errorf("%d changes, the last is %v", len(h.History), last)
	}
}
