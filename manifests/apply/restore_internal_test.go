package apply

import (
	"strings"
	"testing"
)

// TestWhyNoRestore checks which backups a Restore can use.
func TestWhyNoRestore(t *testing.T) {
	for name, test := range map[string]struct {
		backups      []backup
		by, schedule string
		says         string // empty if the restore is allowed
	}{
		"completed":                   {backups: []backup{{"a", "", "Completed"}}, by: "a"},
		"missing":                     {backups: []backup{{"b", "", "Completed"}}, by: "a", says: "no completed backup a"},
		"failed":                      {backups: []backup{{"a", "", "Failed"}}, by: "a", says: "no completed backup a"},
		"partially failed, by name":   {backups: []backup{{"a", "", "PartiallyFailed"}}, by: "a"},
		"partially failed, scheduled": {backups: []backup{{"a", "daily", "PartiallyFailed"}}, schedule: "daily", says: "no completed"},
		"the newest is in progress":   {backups: []backup{{"a", "daily", "Completed"}, {"b", "daily", "InProgress"}}, schedule: "daily"},
		"the only one is in progress": {backups: []backup{{"b", "daily", "InProgress"}}, schedule: "daily", says: "no completed"},
		"of another schedule":         {backups: []backup{{"a", "weekly", "Completed"}}, schedule: "daily", says: "no completed backup of schedule daily"},
		"no backup named":             {backups: []backup{{"a", "", "Completed"}}, says: "set spec.backupName"},
		"backup without a schedule":   {backups: []backup{{"a", "", "Completed"}}, schedule: "daily", says: "no completed"},
	} {
		if got := whyNoRestore(test.backups, test.by, test.schedule); (got == "") != (test.says == "") || !strings.Contains(got, test.says) {
			t.Errorf("%s: %q, want it to say %q", name, got, test.says)
		}
	}
}
