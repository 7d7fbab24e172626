package check

import (
	"errors"
	"fmt"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/hub"
)

func TestHubFaults(t *testing.T) {
	refusal := recovery.Faultf("HubRefused", "denied")
	for name, c := range map[string]struct {
		exists   bool
		checked  hub.Checked
		err      error
		warnings string // for each finding, whether it is only a warning
	}{
		"healthy":                {exists: true, warnings: "[]"},
		"refuses to detach":      {exists: true, err: refusal, warnings: "[false]"},
		"nothing to detach":      {err: refusal, warnings: "[true]"},
		"silent":                 {exists: true, err: errors.New("timeout"), warnings: "[true]"},
		"refuses to register":    {exists: true, checked: hub.Checked{NoRegister: refusal}, warnings: "[true]"},
		"detached while it runs": {exists: true, checked: hub.Checked{Detached: true}, warnings: "[true]"},
		"detached while down":    {checked: hub.Checked{Detached: true}, warnings: "[]"},
	} {
		var got []bool
		for _, f := range judgeHub("dev", v1beta1.Hub{Name: "argo"}, c.exists, c.checked, c.err) {
			got = append(got, f.Severity == Warning)
		}
		if fmt.Sprint(got) != c.warnings {
			t.Errorf("%s: %v, want %s", name, got, c.warnings)
		}
	}
}
