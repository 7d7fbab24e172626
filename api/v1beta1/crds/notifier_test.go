package crds

import (
	"fmt"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestNotifierValidation(t *testing.T) {
	refused := rulesOf(t, "Notifier")
	email := &v1beta1.EmailAddresses{From: "a@example.com", To: []string{"b@example.com"}}
	plan, schedule := &v1beta1.PlanReference{Name: "dev"}, &v1beta1.ScheduleReference{Name: "office"}
	for name, test := range map[string]struct {
		spec v1beta1.NotifierSpec
		says string // expected error; empty when the notifier is accepted
	}{
		"the namespace":    {v1beta1.NotifierSpec{Type: "Slack"}, ""},
		"one scope":        {v1beta1.NotifierSpec{Type: "Email", Email: email, ScheduleRef: schedule}, ""},
		"two scopes":       {v1beta1.NotifierSpec{Type: "Slack", PlanRef: plan, ScheduleRef: schedule}, "at most one of"},
		"no addresses":     {v1beta1.NotifierSpec{Type: "Email"}, "requires email"},
		"unused addresses": {v1beta1.NotifierSpec{Type: "Teams", Email: email}, "do not allow it"},
		"an unknown event": {v1beta1.NotifierSpec{Type: "Slack", Events: []v1beta1.EventType{"Failed"}}, "RunFailed"},
	} {
		test.spec.SecretRef.Name = "team"
		if errs := refused(test.spec, nil); (len(errs) == 0) != (test.says == "") || !strings.Contains(fmt.Sprint(errs), test.says) {
			t.Errorf("%s: %v, want %q", name, errs, test.says)
		}
	}
}
