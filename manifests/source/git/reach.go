package git

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/pktline"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
	"github.com/go-git/go-git/v5/plumbing/transport"
	githttp "github.com/go-git/go-git/v5/plumbing/transport/http"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// reachError is an error whose reason is already known.
type reachError struct {
	why  manifests.Why
	text string
}

func (e *reachError) Error() string { return e.text }

func denied(format string, args ...any) error {
	return &reachError{why: manifests.Denied, text: fmt.Sprintf(format, args...)}
}

func unknownHost(format string, args ...any) error {
	return &reachError{why: manifests.UnknownHost, text: fmt.Sprintf(format, args...)}
}

// unreachable explains why a remote returned no references.
func (r *remote) unreachable(err error) error {
	switch {
	case errors.Is(err, transport.ErrEmptyRemoteRepository):
		return fmt.Errorf("repository %s: %w", r.display, ErrEmptyRepository)
	case errors.Is(err, ErrLimit), errors.Is(err, context.Canceled):
		return fmt.Errorf("repository %s: %w", r.display, err)
	}
	why, reason := diagnose(err)
	return &manifests.UnreachableError{URL: r.display, Reason: reason, Why: why}
}

// interrupted distinguishes a broken connection or a failing server from invalid data.
func (r *remote) interrupted(err error, doing string) error {
	var network net.Error
	var status *githttp.Err
	if errors.As(err, &network) || errors.As(unwrapped(err), &status) || r.retryAfter > 0 {
		why, reason := diagnose(err)
		return &manifests.UnreachableError{URL: r.display, Reason: doing + ": " + reason, Why: why}
	}
	return fmt.Errorf("repository %s, %s: %w", r.display, doing, err)
}

// unwrapped removes the two error types of go-git that do not support errors.As.
func unwrapped(err error) error {
	if unexpected, ok := errors.AsType[*plumbing.UnexpectedError](err); ok {
		err = unexpected.Err
	}
	if permanent, ok := errors.AsType[*plumbing.PermanentError](err); ok {
		err = permanent.Err
	}
	return err
}

// diagnose returns the reason and a clear sentence for an error of a transport.
func diagnose(err error) (manifests.Why, string) {
	var (
		known   *reachError
		refused httpclient.Refusal
		status  *githttp.Err
	)
	err = unwrapped(err)
	switch {
	case errors.As(err, &known):
		return known.why, known.text
	case errors.As(err, &refused):
		return manifests.Blocked, refused.Error()
	case errors.Is(err, transport.ErrAuthenticationRequired), errors.Is(err, transport.ErrAuthorizationFailed):
		return manifests.Denied, strings.TrimRight(err.Error(), ": \n")
	case errors.Is(err, transport.ErrRepositoryNotFound):
		return manifests.Absent, strings.TrimRight(err.Error(), ": \n")
	case errors.As(err, &status):
		why := manifests.NoAnswer
		if status.StatusCode() == http.StatusTooManyRequests {
			return why, "it answered with status 429, because it gets too many requests"
		}
		if code := status.StatusCode(); code >= 400 && code < 500 && code != 408 {
			why = manifests.Denied
		}
		return why, fmt.Sprintf("it answered with status %d", status.StatusCode())
	}
	if text := badCertificate(err); text != "" {
		return manifests.NotTrusted, text
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return manifests.NoAnswer, "it closed the connection without an answer"
	}
	if notGit(err) {
		return manifests.NotGit, fmt.Sprintf("its answer is not from a Git server (%v)", err)
	}
	return manifests.NoAnswer, err.Error()
}

// badCertificate explains why a TLS certificate is not valid; "" for other errors.
func badCertificate(err error) string {
	var (
		invalid   x509.CertificateInvalidError
		unknown   x509.UnknownAuthorityError
		otherName x509.HostnameError
		failed    *tls.CertificateVerificationError
	)
	switch {
	case errors.As(err, &invalid) && invalid.Reason == x509.Expired && invalid.Cert != nil:
		c := invalid.Cert
		return fmt.Sprintf("its TLS certificate (%s) is valid only from %s to %s: renew it, or check the clock of this machine",
			c.Subject, c.NotBefore.Format(time.RFC3339), c.NotAfter.Format(time.RFC3339))
	case errors.As(err, &unknown):
		return "its TLS certificate is signed by a CA that is not trusted: add the CA certificate to the CA bundle (caFile)"
	case errors.As(err, &otherName):
		return "its TLS certificate is for another host name: " + otherName.Error()
	case errors.As(err, &failed), errors.As(err, &invalid):
		return "its TLS certificate is not valid: " + err.Error()
	}
	return ""
}

// notGit reports whether the response cannot come from a Git server.
//
// Foreign text: net/http, go-git and x/crypto/ssh give these errors no types, or do not wrap them.
func notGit(err error) bool {
	var (
		data   *packp.ErrUnexpectedData
		record tls.RecordHeaderError
	)
	if errors.As(err, &data) || errors.As(err, &record) || errors.Is(err, pktline.ErrInvalidPktLen) || errors.Is(err, packp.ErrEmptyInput) {
		return true
	}
	signs := []string{"malformed HTTP", "server gave HTTP response to HTTPS client", "invalid pkt-len", "overflow reading version string"}
	return text.ContainsAny(err.Error(), signs...)
}
