package apply

import (
	"strings"
	"testing"
	"time"
)

// TestWhyNoRestore checks which backup a Restore uses and whether it is new enough.
func TestWhyNoRestore(t *testing.T) {
	now := time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC)
	at := func(name, schedule, phase string, age time.Duration) backup {
		return backup{name: name, schedule: schedule, phase: phase, at: now.Add(-age)}
	}
	for name, test := range map[string]struct {
		backups      []backup
		by, schedule string
		says         string // empty if the restore is allowed
	}{
		"new enough":                {backups: []backup{at("a", "", "Completed", time.Hour)}, by: "a"},
		"exactly the limit":         {backups: []backup{at("a", "", "Completed", 24*time.Hour)}, by: "a"},
		"too old":                   {backups: []backup{at("a", "", "Completed", 25*time.Hour)}, by: "a", says: "1d1h ago, and the plan allows 1d"},
		"another one is newer":      {backups: []backup{at("a", "", "Completed", 25*time.Hour), at("b", "", "Completed", time.Hour)}, by: "a", says: "backup a is too old"},
		"missing":                   {backups: []backup{at("b", "", "Completed", time.Hour)}, by: "a", says: "no completed backup a"},
		"partially failed":          {backups: []backup{at("a", "", "PartiallyFailed", time.Hour)}, by: "a", says: "no completed backup a"},
		"without a time":            {backups: []backup{{name: "a", phase: "Completed"}}, by: "a", says: "has no start time"},
		"newest of the schedule":    {backups: []backup{at("a", "daily", "Completed", 30*time.Hour), at("b", "daily", "Completed", 6*time.Hour)}, schedule: "daily"},
		"the newest is in progress": {backups: []backup{at("a", "daily", "Completed", 30*time.Hour), at("b", "daily", "InProgress", time.Minute)}, schedule: "daily", says: "backup a is too old"},
		"of another schedule":       {backups: []backup{at("a", "weekly", "Completed", time.Hour)}, schedule: "daily", says: "no completed backup of schedule daily"},
		"no backup named":           {backups: []backup{at("a", "", "Completed", time.Hour)}, says: "set spec.backupName"},
		"backup without a schedule": {backups: []backup{at("a", "", "Completed", time.Hour)}, schedule: "daily", says: "no completed"},
	} {
		if got := whyNoRestore(test.backups, test.by, test.schedule, 24*time.Hour, now); (got == "") != (test.says == "") || !strings.Contains(got, test.says) {
			t.Errorf("%s: %q, want it to say %q", name, got, test.says)
		}
	}
}
