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

// expiring returns a verdict without a problem.
func expiring(expiries ...Expiry) Verdict {
	return Verdict{Commit: "c0ffee", Objects: 1, Expiries: expiries}
}

// recorded records a verdict at a time after New Year.
func recorded(plan *v1beta1.RecoveryPlan, after time.Duration, v Verdict) Health {
	Record(plan, v, plan.Generation, "", newYear.Add(after))
	return HealthOf(plan, newYear.Add(after))
}

func TestUntilIsTheFirstExpiryThatBlocks(t *testing.T) {
	f := expiring(Expiry{"the second CA", newYear.Add(90 * day), true}, Expiry{"the CA", newYear.Add(59 * day), true},
		Expiry{"a key without an end", time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC), true})
	for i := range 2 * maxListed { // more earlier dates than the status can hold
		f.Expiries = append(f.Expiries, Expiry{Subject: fmt.Sprint("token ", i), At: newYear.Add(40 * day)}, Expiry{Subject: fmt.Sprint("old token ", i), At: newYear.Add(-day)})
	}
	plan := planAt()
	h := recorded(plan, 0, f)
	if got, want := h.Sentence(), "its cluster can be rebuilt until 2027-03-01: the CA expires"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
	if len(h.Expiries) != maxListed || !h.Expiries[maxPast].At.After(newYear) || len(h.Blockers) != 0 {
		t.Errorf("expiries %v, warnings %v", h.Expiries, h.Blockers)
	}
	if got := plan.Status.Conditions[0].Message; !strings.HasSuffix(got, "; until 2027-03-01: the CA expires") {
		t.Errorf("the condition says %q", got)
	}
	if h := recorded(plan, 0, expiring(f.Expiries[2])); h.Until != nil || len(h.Expiries) != 0 {
		t.Errorf("the year 9999 is listed: %v", h.Expiries)
	}
}

func TestNearExpiries(t *testing.T) {
	ca, token := Expiry{"the CA", newYear.Add(30 * day), true}, Expiry{"the token", newYear.Add(3 * time.Hour), false}
	for name, c := range map[string]struct {
		after    time.Duration
		expiries []Expiry
		want     []string
	}{
		"too early":        {-time.Second, []Expiry{ca}, nil},
		"30 days":          {0, []Expiry{ca, ca}, []string{"the CA expires on 2027-01-31, in 30 days; a rebuild fails after that"}},
		"does not block":   {0, []Expiry{token}, []string{"the token expires on 2027-01-01, in 3 hours"}},
		"its check has it": {day, []Expiry{token}, nil},
	} {
		if diff := cmp.Diff(c.want, Near(c.expiries, newYear.Add(c.after))); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// TestAYesEndsWithItsExpiry checks that a result from before an expiry does not count after it.
func TestAYesEndsWithItsExpiry(t *testing.T) {
	ca := Expiry{"the CA", newYear.Add(time.Minute), true}
	plan := planAt()
	recorded(plan, 0, expiring(ca))
	if at, _ := Due(plan, newYear); !at.Equal(ca.At.Add(time.Second)) {
		t.Errorf("the next check is at %s", at)
	}
	if h := HealthOf(plan, ca.At); h.Recoverable != metav1.ConditionUnknown || h.Why != "the CA has expired since the last check" {
		t.Errorf("%s: %s", h.Recoverable, h.Why)
	}
}

func TestExpiriesOutliveAnOutageOfGit(t *testing.T) {
	plan := planAt()
	recorded(plan, 0, expiring(Expiry{"the CA", newYear.Add(9 * day), true}))
	if h := recorded(plan, day, Verdict{}); len(h.Expiries) != 1 || h.Until != nil {
		t.Errorf("without manifests: %v, until %v", h.Expiries, h.Until)
	}
	if h := recorded(plan, 2*day, expiring()); len(h.Expiries) != 0 {
		t.Errorf("after the CA was removed: %v", h.Expiries)
	}
}
