package backup

import (
	"strings"
	"testing"
)

func TestMayTakeOver(t *testing.T) {
	quiet := Checked{Name: "quiet"}
	contested := Checked{Name: "contested", Problem: "it is still managed", Contested: true}
	unreachable := Checked{Name: "unreachable", Problem: "it does not answer"}
	for name, test := range map[string]struct {
		checked    []Checked
		oldStopped bool
		refusal    string
	}{
		"no clusters":                  {},
		"one cluster shows the stop":   {checked: []Checked{unreachable, quiet}},
		"one cluster is still managed": {checked: []Checked{quiet, contested}, refusal: "contested: it is still managed"},
		"no cluster can tell":          {checked: []Checked{unreachable}, refusal: "no cluster can show"},
		"the user says so":             {checked: []Checked{contested, unreachable}, oldStopped: true},
	} {
		err := mayTakeOver(test.checked, test.oldStopped)
		if (err == nil) != (test.refusal == "") || err != nil && !strings.Contains(err.Error(), test.refusal) {
			t.Errorf("%s: got %v, want %q", name, err, test.refusal)
		}
	}
}
