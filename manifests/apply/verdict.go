package apply

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/cluster"
)

// action is what to do after a failed request.
type action int

const (
	// fail: the same request cannot succeed.
	fail action = iota
	// retry: a new cluster returns such errors until other objects exist.
	retry
	// fallBack: use create, because server-side apply rejects the object.
	fallBack
)

type verdict struct {
	action action
	// within limits the retries. 0 means the timeout of the object.
	within time.Duration
	// after is the minimum delay that the server requested.
	after time.Duration
	// overloaded tells the limiter to send fewer requests.
	overloaded bool
}

// briefly limits retries of errors that are probably permanent.
const briefly = 30 * time.Second

// noMatchError means that no resource is known for a kind.
type noMatchError struct{ kind string }

func (e *noMatchError) Error() string {
	return "the API server does not serve kind " + e.kind
}

// finalError wraps an error that a retry cannot solve.
type finalError struct{ error }

// Final marks an error of Options.Before as one that a retry cannot solve.
func Final(err error) error { return &finalError{err} }

// judge classifies the error of a write. It also reads the message, because many errors have no
// specific reason. For example, server-side apply reports rejected objects as internal errors.
func judge(err error) verdict {
	var noMatch *noMatchError
	var badName *cluster.InvalidNameError
	var final *finalError
	var unbacked *backupError
	var status apierrors.APIStatus
	switch {
	case errors.As(err, &noMatch):
		return verdict{action: retry}
	case errors.As(err, &unbacked):
		return verdict{action: retry, within: backupTimeout}
	case errors.As(err, &badName), errors.As(err, &final):
		return verdict{action: fail}
	case errors.As(err, &status):
		return judgeStatus(status.Status())
	case untrusted(err), errors.Is(err, context.Canceled):
		return verdict{action: fail}
	}
	// The remaining errors are refused, reset or timed-out connections.
	return verdict{action: retry, overloaded: true}
}

// loggedOut returns the error for expired credentials. Those of some providers expire after
// minutes. It ends the run without a result for any object. The caller reconnects and starts
// the run again, which finds the applied objects.
func loggedOut(err error) error {
	return fmt.Errorf("the cluster no longer accepts the credentials: %w", err)
}

// untrusted reports whether the server's certificate is not trusted. Waiting does not help.
func untrusted(err error) bool {
	var (
		authority x509.UnknownAuthorityError
		hostname  x509.HostnameError
		invalid   x509.CertificateInvalidError
		verify    *tls.CertificateVerificationError
	)
	return errors.As(err, &authority) || errors.As(err, &hostname) || errors.As(err, &invalid) || errors.As(err, &verify)
}

func judgeStatus(s metav1.Status) verdict {
	v := judgeCode(s)
	if s.Details != nil && v.action == retry {
		v.after = min(time.Duration(s.Details.RetryAfterSeconds)*time.Second, longestAfter)
	}
	return v
}

// Foreign text: the API server names a denying webhook in its message, and a
// webhook can return any code and details.
func judgeCode(s metav1.Status) verdict {
	switch code := int(s.Code); {
	case code == http.StatusForbidden:
		return judgeForbidden(s)
	case code == http.StatusNotFound:
		// A namespace or a kind may not exist yet. Writes refer to nothing else.
		return verdict{action: retry}
	case code == http.StatusMethodNotAllowed, code == http.StatusUnsupportedMediaType:
		return verdict{action: fallBack}
	case code == http.StatusTooManyRequests:
		return verdict{action: retry, overloaded: true}
	case code == http.StatusConflict:
		return verdict{action: retry}
	case code == http.StatusRequestTimeout:
		return verdict{action: retry, within: briefly}
	case strings.Contains(s.Message, "denied the request"):
		// A policy may wait for data that other objects provide.
		return verdict{action: retry, within: briefly}
	case code >= http.StatusInternalServerError:
		return judgeServerError(s)
	}
	return verdict{action: fail}
}

// transient errors of admission end when another object is created or ready.
var transient = []string{
	"status unknown for quota",  // the quota is new and has no usage yet
	"error looking up service",  // the ServiceAccount of a pod does not exist yet
	"no API token found for",    // the same on older servers
	"because it is being term",  // a namespace that is being deleted
	"not yet ready to handle",   // admission caches are not ready
	"resource quota evaluation", // the evaluation timed out
}

// ambiguous errors can end without a change, but rarely do.
var ambiguous = []string{
	"exceeded quota",          // the usage is too high until the quota controller recounts
	"denied the request",      // a policy that may wait for data
	"no PriorityClass with",   // not created yet, and the graph has no edge for it
	"RuntimeClass",            // the same
	"must specify",            // the quota requires limits, which a LimitRange will set
	"failed quota",            // the same
	"error looking up",        // the parameters of a policy do not exist yet
	"failed to find",          // the same
	"no params found for pol", // the same
}

// Foreign text: the admission plugins of the API server give no cause for most refusals.
func judgeForbidden(s metav1.Status) verdict {
	terminating := apierrors.HasStatusCause(&apierrors.StatusError{ErrStatus: s}, "NamespaceTerminating")
	if terminating || text.ContainsAny(s.Message, transient...) {
		return verdict{action: retry}
	}
	if text.ContainsAny(s.Message, ambiguous...) {
		return verdict{action: retry, within: briefly}
	}
	return verdict{action: fail}
}

// schemaRefusals are messages of server-side apply for objects that do not match the schema.
// The API server returns them as internal errors.
var schemaRefusals = []string{"failed to create typed patch object", "failed to convert new object", "field not declared in schema"}

// Foreign text: the API server reports errors of webhooks, etcd and server-side apply all as internal
// errors.
func judgeServerError(s metav1.Status) verdict {
	switch {
	case strings.Contains(s.Message, "duplicate entries for key"), strings.Contains(s.Message, "request is too large"),
		strings.Contains(s.Message, "trying to send message larger than max"):
		// Server-side apply also stores the name of every field, which can exceed the size
		// limit of etcd. After a plain create, the API server omits these names if they are too
		// large.
		return verdict{action: fallBack}
	case text.ContainsAny(s.Message, schemaRefusals...):
		return verdict{action: fail}
	case strings.Contains(s.Message, "failed calling webhook"), strings.Contains(s.Message, "failed to call webhook"),
		strings.Contains(s.Message, "conversion webhook"):
		return verdict{action: retry}
	}
	return verdict{action: retry, overloaded: true}
}

const (
	firstDelay = 100 * time.Millisecond
	maxDelay   = 5 * time.Second
	// longestAfter limits the delay that a server can request.
	longestAfter = 30 * time.Second
)

// backoff returns the delay before the next attempt. It doubles each time. random, in [0,1),
// spreads the retries of objects that failed together.
func backoff(attempts int, after time.Duration, random float64) time.Duration {
	d := maxDelay
	if attempts < 7 {
		d = min(firstDelay<<max(attempts-1, 0), maxDelay)
	}
	return max(d/2+time.Duration(random*float64(d)), after)
}
