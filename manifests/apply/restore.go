package apply

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// backupTimeout is how long a backup can take to appear. Velero syncs the backups of its
// storage location once a minute, not all at once.
const backupTimeout = 3 * time.Minute

// backupError means that there is no suitable backup yet.
type backupError struct{ message string }

func (e *backupError) Error() string { return e.message }

// awaitBackup holds a request for a restore back until its backup is known. A tool may never
// look at a failed one again, and a restore cannot be undone. It checks no other objects.
func (w *writer) awaitBackup(ctx context.Context, object manifests.Object) (err error) {
	restore := kinds.Of(object.GroupKind()).Restore
	if w.Simulated || restore == nil {
		return nil
	}
	variables := map[string]any{"source": object.Object}
	for name := range restore.Reads {
		if variables[name], err = w.beside(ctx, object, restore.Reads.Kind(name)); err != nil {
			return err
		}
	}
	var why string
	if err := restore.Unready.Into(&why, variables); err != nil {
		return &backupError{"the file of its product cannot read it: " + err.Error()}
	}
	if why != "" {
		return &backupError{why}
	}
	return nil
}

// beside returns the objects of a kind in the namespace of an object.
func (w *writer) beside(ctx context.Context, object manifests.Object, kind schema.GroupVersionKind) (found []any, err error) {
	resource, err := w.lookup(ctx, kind)
	if err != nil {
		return nil, err
	}
	_, err = w.client.List(ctx, resource, func(u *unstructured.Unstructured) error {
		if u.GetNamespace() == object.GetNamespace() {
			found = append(found, u.Object)
		}
		return nil
	})
	return found, err
}
