package periodic

import (
	"fmt"
	"os"
	"regexp"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestAlertsOfPlansAreAboutMetricsThatExist compares the metric names in the shipped alerts with
// those here.
func TestAlertsOfPlansAreAboutMetricsThatExist(t *testing.T) {
	rules, err := os.ReadFile("../../../deploy/alerts/refloat.rules.yaml")
	if err != nil {
		t.Fatal(err)
	}
	named := map[string]bool{}
	described := make(chan *prometheus.Desc, 8)
	planRecoverable.Describe(described)
	planBlockers.Describe(described)
	planExpiry.Describe(described)
	close(described)
	for d := range described {
		named[regexp.MustCompile(`fqName: "([^"]+)"`).FindStringSubmatch(d.String())[1]] = true
	}
	used := regexp.MustCompile(`refloat_plan_[a-z_]+`).FindAllString(string(rules), -1)
	if len(used) == 0 {
		t.Fatal("no alert is about plans")
	}
	for _, name := range used {
		if !named[name] {
			t.Errorf("there is no metric %s", name)
		}
	}
}

// TestWhatWakesAnEvaluation checks that a request, the end of a run, and its result in the plan
// trigger a check, but not the check's own writes.
func TestWhatWakesAnEvaluation(t *testing.T) {
	plan := func(request, run string, checked bool) *v1beta1.RecoveryPlan {
		p := &v1beta1.RecoveryPlan{}
		p.Annotations = map[string]string{keys.AnnotationCheck: request}
		p.Status.LastRuns = []v1beta1.LastRun{{Name: run}}
		if checked {
			p.Status.Check = &v1beta1.CheckStatus{Commit: "a"}
		}
		return p
	}
	run := func(ended bool) *v1beta1.RecoveryRun {
		r := &v1beta1.RecoveryRun{}
		if ended {
			r.Status.FinishedAt = &metav1.MicroTime{}
		}
		return r
	}
	for name, test := range map[string]struct {
		p       predicate.Predicate
		was, is client.Object
		want    bool
	}{
		"a request":            {asks, plan("", "1", false), plan("a", "1", false), true},
		"a plan learns of it":  {asks, plan("a", "1", true), plan("a", "2", true), true},
		"a check":              {asks, plan("a", "1", false), plan("a", "1", true), false},
		"a run ends":           {ends, run(false), run(true), true},
		"a run continues":      {ends, run(false), run(false), false},
		"a run ended long ago": {ends, run(true), run(true), false},
	} {
		if got := test.p.Update(event.UpdateEvent{ObjectOld: test.was, ObjectNew: test.is}); got != test.want {
			t.Errorf("%s: wakes %t", name, got)
		}
	}
}

func TestExpiriesAreMetrics(t *testing.T) {
	registry := prometheus.NewRegistry()
	registry.MustRegister(planExpiry)
	shown := func() (all []string) {
		families, _ := registry.Gather()
		for _, family := range families {
			for _, m := range family.GetMetric() {
				all = append(all, fmt.Sprint(m.GetLabel()[3].GetValue(), " ", m.GetLabel()[0].GetValue(), " ", m.GetGauge().GetValue()))
			}
		}
		return all
	}
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	for _, subject := range []string{"the old CA", "the new CA"} {
		plan.Status.Check = &v1beta1.CheckStatus{Expiries: []v1beta1.Expiry{
			{Subject: subject, At: metav1.Unix(100, 0), Blocks: true}, {Subject: subject, At: metav1.Unix(200, 0), Blocks: true},
		}}
		observePlan(plan, time.Time{})
		if got := shown(); len(got) != 1 || got[0] != subject+" true 100" {
			t.Errorf("%s: %q", subject, got)
		}
	}
	unobservePlan(client.ObjectKeyFromObject(plan))
	if got := shown(); len(got) != 0 {
		t.Errorf("after the plan was deleted: %q", got)
	}
}
