package cluster

import (
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// maxMessage limits the length of a server message in bytes, because some messages quote whole
// objects.
const maxMessage = 2048

// Secret is the kind whose values must not appear in messages.
var Secret = schema.GroupKind{Kind: "Secret"}

// Explain returns the message of a failed request. For Secrets, and if the message contains a
// hidden text, it returns only the reason and the field paths, because the server quotes
// values.
func Explain(err error, kind schema.GroupKind, hidden *redact.Texts) string {
	message := err.Error()
	if kind == Secret || hidden.Quoted(message) {
		message = withoutValues(err, kind)
	}
	return text.Shorten(message, maxMessage)
}

func withoutValues(err error, kind schema.GroupKind) string {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return err.Error()
	}
	s := status.Status()
	message := "the API server refused the " + kind.Kind + " (" + reasonOf(s) + ")"
	if s.Details == nil {
		return message + "; details are hidden, because they may contain a secret"
	}
	var fields []string
	for _, c := range s.Details.Causes {
		if c.Field != "" {
			fields = append(fields, c.Field+" ("+string(c.Type)+")")
		}
	}
	if len(fields) > 0 {
		message += ": " + strings.Join(fields, ", ")
	}
	return message
}

func reasonOf(s metav1.Status) string {
	if s.Reason != "" && s.Reason != metav1.StatusReasonUnknown {
		return string(s.Reason)
	}
	return fmt.Sprintf("code %d", s.Code)
}
