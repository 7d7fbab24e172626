package verdict

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

func every(d time.Duration) func(*v1beta1.RecoveryPlan) {
	return func(p *v1beta1.RecoveryPlan) { p.Spec.Check.Every = &v1beta1.Duration{Duration: d} }
}

func planAt(change ...func(*v1beta1.RecoveryPlan)) *v1beta1.RecoveryPlan {
	plan := &v1beta1.RecoveryPlan{Generation: 1, UID: "u", CreationTimestamp: metav1.NewTime(t0)}
	for _, c := range change {
		c(plan)
	}
	return plan
}

func checked(at time.Time) func(*v1beta1.RecoveryPlan) {
	return func(p *v1beta1.RecoveryPlan) { Record(p, well(), p.Generation, Asked(p), at) }
}

func asking(what string) func(*v1beta1.RecoveryPlan) {
	return func(p *v1beta1.RecoveryPlan) {
		p.Annotations = map[string]string{keys.AnnotationCheck: what}
	}
}

// TestDue checks when plans are checked.
func TestDue(t *testing.T) {
	edited := func(p *v1beta1.RecoveryPlan) { p.Generation++ }
	ran := func(at time.Time) func(*v1beta1.RecoveryPlan) {
		return func(p *v1beta1.RecoveryPlan) {
			p.Status.LastRuns = []v1beta1.LastRun{{FinishedAt: metav1.NewTime(at)}}
		}
	}
	hooked := func(p *v1beta1.RecoveryPlan) {
		p.Spec.Check.WebhookSecretRef = &v1beta1.LocalSecretReference{Name: "a"}
	}
	pushed := func(p *v1beta1.RecoveryPlan) { Hurry(p, t0) }
	const soon = -1 // between 27 and 30 minutes
	for name, test := range map[string]struct {
		plan  *v1beta1.RecoveryPlan
		now   time.Duration
		after time.Duration // from now
		never bool
	}{
		"new":                        {plan: planAt(), after: settle},
		"new, a while ago":           {plan: planAt(), now: time.Minute},
		"checked":                    {plan: planAt(checked(t0)), after: soon},
		"checked long ago":           {plan: planAt(checked(t0)), now: time.Hour},
		"changed":                    {plan: planAt(checked(t0), edited)},
		"a run ended since":          {plan: planAt(checked(t0), ran(t0.Add(time.Second))), now: time.Minute},
		"a run that ends tomorrow":   {plan: planAt(checked(t0), ran(t0.Add(24*time.Hour))), after: soon},
		"a run ended before":         {plan: planAt(checked(t0), ran(t0)), after: soon},
		"asked":                      {plan: planAt(checked(t0), asking("a"))},
		"asked before it was new":    {plan: planAt(asking("a"))},
		"answered":                   {plan: planAt(asking("a"), checked(t0)), after: soon},
		"asked again":                {plan: planAt(asking("a"), checked(t0), asking("b"))},
		"suspended":                  {plan: planAt(every(0)), now: time.Hour, never: true},
		"suspended after a check":    {plan: planAt(checked(t0), every(0), edited), now: time.Hour, never: true},
		"suspended, a run ended":     {plan: planAt(every(0), checked(t0), ran(t0.Add(time.Second))), now: time.Hour, never: true},
		"suspended and asked":        {plan: planAt(every(0), asking("a")), now: time.Hour},
		"suspended and answered":     {plan: planAt(every(0), asking("a"), checked(t0)), now: time.Hour, never: true},
		"pushed":                     {plan: planAt(hooked, checked(t0), pushed)},
		"only on a push":             {plan: planAt(hooked, every(0), checked(t0)), never: true},
		"only on a push, and pushed": {plan: planAt(hooked, every(0), checked(t0), pushed)},
		"resumed":                    {plan: planAt(every(0), asking("a"), checked(t0), every(time.Hour)), now: time.Minute},
		"the clock was set back":     {plan: planAt(checked(t0)), now: -2 * time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			now := t0.Add(test.now)
			at, due := Due(test.plan, now)
			wait := at.Sub(now)
			if test.after == soon && due && wait >= 27*time.Minute && wait <= 30*time.Minute {
				return
			}
			if due == test.never || due && wait != test.after {
				t.Errorf("due %t in %s", due, wait)
			}
		})
	}
}

// TestEvaluationsAreSpreadOut checks that plans that were checked at the same moment are not checked
// together again.
func TestEvaluationsAreSpreadOut(t *testing.T) {
	seen := map[time.Duration]bool{}
	for i := range 50 {
		p := planAt(every(10 * time.Minute))
		p.UID = types.UID(fmt.Sprint("plan", i))
		after := Next(p, metav1.ConditionTrue, false, t0).Sub(t0)
		if after < 9*time.Minute || after > 10*time.Minute {
			t.Errorf("next after %s", after)
		}
		seen[after] = true
	}
	if len(seen) < 30 {
		t.Errorf("50 plans have %d times", len(seen))
	}
}

// TestUnknownIsRetriedSooner checks that an unknown result is retried sooner, but not more often than
// the plan allows.
func TestUnknownIsRetriedSooner(t *testing.T) {
	for often, most := range map[time.Duration]time.Duration{time.Hour: 5 * time.Minute, 2 * time.Minute: 2 * time.Minute} {
		if after := Next(planAt(every(often)), metav1.ConditionUnknown, false, t0).Sub(t0); after > most || after < most-most/10 {
			t.Errorf("every %s: again after %s", often, after)
		}
	}
	down := planAt(every(time.Hour))
	down.Status.LastRuns = []v1beta1.LastRun{{Operation: v1beta1.OperationRebuild, Result: v1beta1.ResultFailed}}
	if after := Next(down, metav1.ConditionFalse, false, t0).Sub(t0); after > unsureEvery {
		t.Errorf("a schedule learns of a fix after %s", after)
	}
	if next := Next(planAt(every(0)), metav1.ConditionUnknown, false, t0); !next.IsZero() {
		t.Errorf("suspended: %s", next)
	}
}

// TestStanding checks that results for another generation, or from long ago, do not count.
func TestStanding(t *testing.T) {
	unsure := well()
	unsure.AddUnknown("KubernetesVersion", "timeout")
	for name, test := range map[string]struct {
		plan   *v1beta1.RecoveryPlan
		now    time.Duration
		status metav1.ConditionStatus
		why    string
	}{
		"new":        {plan: planAt(), status: "Unknown", why: "not been checked yet"},
		"known":      {plan: planAt(checked(t0)), status: "True"},
		"late":       {plan: planAt(checked(t0)), now: 150 * time.Minute, status: "True"},
		"too late":   {plan: planAt(checked(t0)), now: 4 * time.Hour, status: "Unknown", why: "overdue"},
		"when asked": {plan: planAt(every(0), checked(t0)), now: 1000 * time.Hour, status: "True"},
		"changed":    {plan: planAt(checked(t0), func(p *v1beta1.RecoveryPlan) { p.Generation++ }), status: "Unknown", why: "changed"},
		"unsure":     {plan: planAt(func(p *v1beta1.RecoveryPlan) { Record(p, unsure, 1, "", t0) }), status: "Unknown", why: "timeout"},
	} {
		if status, why := Standing(test.plan, t0.Add(test.now)); status != test.status || !strings.Contains(why, test.why) || (why == "") != (test.why == "") {
			t.Errorf("%s: %s, %q", name, status, why)
		}
	}
}
