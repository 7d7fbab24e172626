package apply

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests/kinds"
)

type backup struct{ name, schedule, phase string }

// whyNoRestore returns what the file of Velero says about a Restore.
func whyNoRestore(t *testing.T, backups []backup, name, schedule string, locations ...any) (why string) {
	t.Helper()
	var listed []any
	for _, b := range backups {
		metadata := map[string]any{"name": b.name}
		if b.schedule != "" {
			metadata["labels"] = map[string]any{"velero.io/schedule-name": b.schedule}
		}
		listed = append(listed, map[string]any{"metadata": metadata, "status": map[string]any{"phase": b.phase}})
	}
	source := map[string]any{"spec": map[string]any{"backupName": name, "scheduleName": schedule}}
	variables := map[string]any{"source": source, "backups": listed, "locations": locations}
	if err := kinds.Of(schema.GroupKind{Group: "velero.io", Kind: "Restore"}).Restore.Unready.Into(&why, variables); err != nil {
		t.Fatal(err)
	}
	return why
}

// A backup of a schedule may not be the newest one while a location is unread.
func TestUnreadLocations(t *testing.T) {
	backups := []backup{{"a", "daily", "Completed"}}
	for fields, want := range map[string]string{
		`spec: {}`:                                    "Velero has not read storage location s3 yet",
		`spec: {backupSyncPeriod: 1m0s}`:              "Velero has not read storage location s3 yet",
		`spec: {backupSyncPeriod: 0s}`:                "",
		`status: {lastSyncedTime: null}`:              "Velero has not read storage location s3 yet",
		`status: {lastSyncedTime: today}`:             "",
		`status: {phase: Unavailable, message: gone}`: "storage location s3 is unavailable: gone",
	} {
		var location any
		if err := yaml.Unmarshal([]byte("metadata: {name: s3}\n"+fields), &location); err != nil {
			t.Fatal(err)
		}
		if got := whyNoRestore(t, backups, "", "daily", location); got != want {
			t.Errorf("%s: %q, want %q", fields, got, want)
		}
		if got := whyNoRestore(t, backups, "a", "", location); got != "" {
			t.Errorf("%s: a backup with a name waits: %s", fields, got)
		}
	}
}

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
		if got := whyNoRestore(t, test.backups, test.by, test.schedule); (got == "") != (test.says == "") || !strings.Contains(got, test.says) {
			t.Errorf("%s: %q, want it to say %q", name, got, test.says)
		}
	}
}
