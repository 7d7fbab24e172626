package store

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"regexp"

	"github.com/refloat-dev/refloat/internal/httpclient"
)

// bounded limits the size of responses.
type bounded struct{ next http.RoundTripper }

func (b bounded) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := b.next.RoundTrip(request)
	if err == nil {
		response.Body = http.MaxBytesReader(nil, response.Body, MaxBytes+1)
	}
	return response, err
}

var errorCode = regexp.MustCompile(`^[A-Za-z_.]{1,40}$`)

// answered describes an error response by its status and code. The message of the server may repeat
// secrets from the request.
func answered(status int, code, advice string) error {
	text := fmt.Sprintf("the server answers %d %s", status, http.StatusText(status))
	if errorCode.MatchString(code) {
		text += " (" + code + ")"
	}
	if advice != "" {
		text += ". " + advice
	}
	if refuses(status) && !transientCode.MatchString(code) {
		return refusal(text)
	}
	return problem(text)
}

// transientCode matches the errors of a busy server that have the status of a refusal.
var transientCode = regexp.MustCompile(`Throttl|Timeout|SlowDown|LimitExceeded`)

// refuses reports whether a server would answer with the same status again.
func refuses(status int) bool {
	switch status {
	case http.StatusBadRequest, http.StatusForbidden, http.StatusNotFound, http.StatusMethodNotAllowed, http.StatusNotImplemented:
		return true
	}
	return false
}

// ownError is a problem, an invalid or a refusal.
type ownError interface {
	error
	own()
}

func (problem) own() {}
func (invalid) own() {}
func (refusal) own() {}

// failed returns an error for an address, without URLs of redirects and without text from the server.
func failed(address string, err error) error {
	known, isKnown := errors.AsType[ownError](err)
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case err == nil:
		return nil
	case isKnown:
		err = known
	case untrusted:
		err = problem("the TLS certificate of the server is not trusted. For a private CA, set SSL_CERT_FILE")
	case errors.Is(err, context.Canceled):
		err = context.Canceled
	default:
		err = httpclient.Unaddressed(err)
	}
	return fmt.Errorf("%s: %w", address, err)
}
