package apply

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

const (
	veleroGroup   = "velero.io"
	labelSchedule = "velero.io/schedule-name"
	// backupTimeout is how long a backup can take to appear. Velero syncs the backups of its
	// storage location once a minute, not all at once.
	backupTimeout = 3 * time.Minute
)

// backupError means that there is no suitable backup yet.
type backupError struct{ message string }

func (e *backupError) Error() string { return e.message }

// awaitBackup holds a Velero Restore back until its backup is known. Velero never
// looks at a failed Restore again, and a restore cannot be undone. It checks no other objects.
func (w *writer) awaitBackup(ctx context.Context, object manifests.Object) error {
	if w.Simulated || object.GroupKind() != (schema.GroupKind{Group: veleroGroup, Kind: "Restore"}) {
		return nil
	}
	var backups []backup
	var unread string
	err := errors.Join(
		w.eachBeside(ctx, object, "BackupStorageLocation", func(u *unstructured.Unstructured) { unread = cmp.Or(unread, whyUnread(u)) }),
		w.eachBeside(ctx, object, "Backup", func(u *unstructured.Unstructured) { backups = append(backups, backupOf(u)) }))
	if err != nil {
		return err
	}
	name, schedule := nested.String(object.Object, "spec", "backupName"), nested.String(object.Object, "spec", "scheduleName")
	why := whyNoRestore(backups, name, schedule)
	if why != "" || name == "" { // the backups of a schedule appear in no order
		why = cmp.Or(unread, why)
	}
	if why != "" {
		return &backupError{why}
	}
	return nil
}

// eachBeside visits the objects of another kind in the API group and the namespace of an object.
func (w *writer) eachBeside(ctx context.Context, object manifests.Object, kind string, visit func(*unstructured.Unstructured)) error {
	resource, err := w.lookup(ctx, object.GroupVersionKind().GroupVersion().WithKind(kind))
	if err != nil {
		return err
	}
	_, err = w.client.List(ctx, resource, func(u *unstructured.Unstructured) error {
		if u.GetNamespace() == object.GetNamespace() {
			visit(u)
		}
		return nil
	})
	return err
}

// whyUnread returns why the backups of a storage location may still appear, or an empty string.
func whyUnread(location *unstructured.Unstructured) string {
	period, err := time.ParseDuration(nested.String(location.Object, "spec", "backupSyncPeriod"))
	switch {
	case nested.String(location.Object, "status", "lastSyncedTime") != "" || err == nil && period == 0: // it is never read
		return ""
	case nested.String(location.Object, "status", "phase") == "Unavailable":
		return fmt.Sprintf("storage location %s is unavailable: %s", location.GetName(), nested.String(location.Object, "status", "message"))
	}
	return fmt.Sprintf("Velero has not read storage location %s yet", location.GetName())
}

// backup contains the fields of a Velero Backup that awaitBackup needs.
type backup struct{ name, schedule, phase string }

func backupOf(u *unstructured.Unstructured) backup {
	return backup{name: u.GetName(), schedule: u.GetLabels()[labelSchedule], phase: nested.String(u.Object, "status", "phase")}
}

// whyNoRestore returns why a Restore must not start, or an empty string. A user can ask by name for a backup
// that lacks some objects.
func whyNoRestore(backups []backup, name, schedule string) string {
	serves := func(b backup) bool {
		if name == "" {
			return b.schedule == schedule && b.phase == "Completed"
		}
		return b.name == name && (b.phase == "Completed" || b.phase == "PartiallyFailed")
	}
	switch {
	case name == "" && schedule == "":
		return "it names no backup; set spec.backupName or spec.scheduleName"
	case slices.ContainsFunc(backups, serves):
		return ""
	case name == "":
		return "no completed backup of schedule " + schedule + " found"
	}
	return "no completed backup " + name + " found"
}
