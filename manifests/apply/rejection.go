package apply

import "strings"

// Rejection classifies why the API server did not accept an object. It is empty for all other
// reasons, such as a missing namespace or a quota.
type Rejection string

const (
	// RejectionInvalid means that the API server's own validation failed. Every cluster of this
	// version rejects the object.
	RejectionInvalid Rejection = "Invalid"
	// RejectionDenied means that an admission webhook answered, and denied the object.
	RejectionDenied Rejection = "Denied"
	// RejectionWebhookFailed means that an admission or conversion webhook gave no answer.
	RejectionWebhookFailed Rejection = "WebhookFailed"
)

// rejectionOf classifies the error of a write.
//
// Foreign text: only the API server's message tells, because a webhook or a policy can return any code
// and reason, including those of the built-in validation.
func rejectionOf(err error) Rejection {
	if err == nil {
		return ""
	}
	has := func(part string) bool { return strings.Contains(err.Error(), part) }
	switch {
	case has(" is invalid") && !has("admission webhook"):
		return RejectionInvalid
	case has("denied the request"):
		return RejectionDenied
	case has("webhook"):
		return RejectionWebhookFailed
	}
	return ""
}
