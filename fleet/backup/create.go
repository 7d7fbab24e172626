package backup

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/text"
)

// strict makes a write fail if an older provider would drop fields that it does not know.
const strict = client.FieldValidation(metav1.FieldValidationStrict)

// create creates an object unless it exists, and returns it with a note for the user. replace is false
// once link may have run, because link removes the field manager that identifies restored objects.
func (m *Management) create(ctx context.Context, want *object, replace bool) (live *object, note string, err error) {
	raced := func(err error) bool { return apierrors.IsAlreadyExists(err) || apierrors.IsConflict(err) }
	err = retry.OnError(conflictBackoff(), raced, func() (err error) {
		live, err = m.get(ctx, want)
		switch {
		case apierrors.IsNotFound(err):
			live = want.DeepCopy()
			return m.Client.Create(ctx, live, fieldOwner, strict)
		case err != nil:
			return err
		case shared(want):
			note = keptNote(want, live)
		case replace && creator(live) != "":
			by := creator(live)
			note = fmt.Sprintf("%s created %s during the restore. Refloat replaced it with the one from the backup", by, nameOf(want))
			live = replacement(want, live)
			if err := m.Client.Update(ctx, live, fieldOwner, strict); err != nil {
				return fmt.Errorf("%s created it during the restore, and it cannot be replaced; stop %[1]s and restore into an empty cluster: %w",
					by, err)
			}
		}
		return nil
	})
	return live, note, err
}

// creator returns a field manager of an object that the restore did not write; empty otherwise.
func creator(live *object) (manager string) {
	for _, entry := range live.GetManagedFields() {
		if entry.Manager == string(fieldOwner) {
			return ""
		}
		if manager == "" && entry.Subresource == "" {
			manager = entry.Manager
		}
	}
	return manager
}

// replacement returns the update that turns a live object into the wanted one. The finalizers of
// running controllers stay.
func replacement(want, live *object) *object {
	o := want.DeepCopy()
	o.SetUID(live.GetUID())
	o.SetResourceVersion(live.GetResourceVersion())
	o.SetFinalizers(text.Distinct(append(want.GetFinalizers(), live.GetFinalizers()...)))
	return o
}

// keptNote returns a note if a shared Secret or ConfigMap has other data than in the backup.
func keptNote(want, live *object) string {
	differs := func(field string) bool { return !equality.Semantic.DeepEqual(want.Object[field], live.Object[field]) }
	if !holdsData(want) || !differs("data") && !differs("binaryData") {
		return ""
	}
	return nameOf(want) + " exists with other data than in the backup. Refloat did not change it"
}
