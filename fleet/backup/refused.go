package backup

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
)

// keyRefused is the key in the progress of a restore with the namespaces that are incomplete.
const keyRefused = "refused"

// ErrIncomplete means that a restore has finished, but the API server refused objects of some
// namespaces. Nothing in those namespaces is unpaused.
var ErrIncomplete = errors.New("some namespaces were not restored; fix the cause and repeat this command")

// refusals keeps an object that the API server refuses from stopping the restore of other namespaces.
type refusals struct {
	mu         sync.Mutex
	namespaces map[string]error
	// runs are only history, so they are left out one by one.
	runs map[string]error
}

// tolerate calls write, unless the object or its namespace was refused before.
func (r *refusals) tolerate(o *object, write func() error) error {
	r.mu.Lock()
	skip := r.namespaces[namespaceOf(o)] != nil || r.runs[nameOf(o)] != nil
	r.mu.Unlock()
	if skip {
		return nil
	}
	err := write()
	if namespaceOf(o) == "" || !refused(err) {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if kindOf(o) == runKind && !apierrors.IsForbidden(err) {
		r.runs[nameOf(o)] = err
	} else {
		r.namespaces[namespaceOf(o)] = fmt.Errorf("namespace %s: %s: %w", namespaceOf(o), nameOf(o), err)
	}
	return nil
}

// refused reports whether an error is about the object, so that a retry fails again.
//
// Foreign text: the API server passes on the size limits of etcd and gRPC as internal errors.
func refused(err error) bool {
	status, ok := errors.AsType[*apierrors.StatusError](err)
	refusing := []int32{http.StatusBadRequest, http.StatusForbidden, http.StatusRequestEntityTooLarge, http.StatusUnprocessableEntity}
	// The API server passes on the size limit of etcd without a reason.
	return ok && (slices.Contains(refusing, status.ErrStatus.Code) ||
		text.ContainsAny(status.ErrStatus.Message, "too large", "larger than max"))
}

// result returns a note for each run that was left out, and ErrIncomplete with its causes, or nil. Notes
// omit the message of the API server, which can quote values.
func (r *refusals) result() (notes []string, err error) {
	for name, cause := range sortedmap.All(r.runs) {
		notes = append(notes, fmt.Sprintf("%s is not restored, because the API server refuses it (%s)",
			name, cmp.Or(apierrors.ReasonForError(cause), "TooLarge")))
	}
	if len(r.namespaces) == 0 {
		return notes, nil
	}
	causes := []error{ErrIncomplete}
	for _, cause := range sortedmap.All(r.namespaces) {
		causes = append(causes, cause)
	}
	return notes, errors.Join(causes...)
}

// incomplete returns the namespaces that the last restore did not finish.
func incomplete(progress *corev1.ConfigMap) []string {
	if progress == nil {
		return nil
	}
	return strings.Fields(progress.Data[keyRefused])
}
