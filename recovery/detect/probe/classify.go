package probe

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"strings"
	"syscall"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery/detect"
)

// Classify returns what the result of a request shows about the cluster. A nil error means alive.
// The message contains no credentials, and no addresses beyond the host.
func Classify(err error) (detect.Kind, string) {
	if err == nil {
		return detect.Alive, ""
	}
	var status apierrors.APIStatus
	if errors.As(err, &status) {
		return answered(int(status.Status().Code), status.Status().Message)
	}
	return unanswered(err)
}

// Foreign text: the API server has no reason of its own for a webhook that does not answer.
func answered(code int, message string) (detect.Kind, string) {
	answer := fmt.Sprintf("it answers %d: %s", code, line(message))
	switch {
	case code == http.StatusTooManyRequests:
		return detect.Alive, "" // it is overloaded, but alive
	case code == http.StatusGatewayTimeout || code == http.StatusRequestTimeout:
		return detect.NoAnswer, answer
	case code == http.StatusInternalServerError && strings.Contains(message, "failed calling webhook"):
		return detect.Alive, "" // a webhook in the cluster failed; the API server itself works
	case code == http.StatusInternalServerError && starting(message):
		return detect.NoAnswer, "it is starting"
	case code >= http.StatusInternalServerError:
		return detect.Dead, answer
	}
	return detect.Unknown, answer
}

var failedCheck = regexp.MustCompile(`\[-\]([\w./-]+)`)

// starting reports whether an API server is not ready only because it is starting or shutting down:
// etcd works, but the post-start hooks have not finished. A restart may take long.
//
// Foreign text: /readyz of the API server answers with a list in plain text.
func starting(message string) bool {
	failed := failedCheck.FindAllStringSubmatch(message, -1)
	for _, check := range failed {
		name := check[1]
		if name != "informer-sync" && name != "shutdown" && !strings.HasPrefix(name, "poststarthook/") {
			return false
		}
	}
	return len(failed) > 0
}

func unanswered(err error) (detect.Kind, string) {
	var authority x509.UnknownAuthorityError
	var hostname x509.HostnameError
	var invalid x509.CertificateInvalidError
	var record tls.RecordHeaderError
	var verification *tls.CertificateVerificationError
	var name *net.DNSError
	switch {
	case errors.Is(err, syscall.ECONNREFUSED):
		return detect.Dead, "connection refused"
	case errors.As(err, &verification), errors.As(err, &authority), errors.As(err, &hostname),
		errors.As(err, &invalid), errors.As(err, &record):
		return detect.Unknown, "the TLS handshake failed; another server may have answered"
	case errors.As(err, &name) && !name.IsNotFound:
		return detect.Blind, "no DNS server answers"
	case errors.As(err, &name):
		return detect.NoAnswer, "its DNS name does not exist"
	case errors.Is(err, syscall.ENETUNREACH), errors.Is(err, syscall.ENETDOWN):
		return detect.Blind, "its network is unreachable from this machine"
	case errors.Is(err, syscall.EHOSTUNREACH):
		return detect.NoAnswer, "no route to it"
	case isTimeout(err):
		return detect.NoAnswer, "it does not answer in time"
	}
	return detect.NoAnswer, "the connection failed: " + line(cause(err).Error())
}

func isTimeout(err error) bool {
	var timed interface{ Timeout() bool }
	return errors.Is(err, context.DeadlineExceeded) || errors.Is(err, os.ErrDeadlineExceeded) || errors.As(err, &timed) && timed.Timeout()
}

// cause returns the cause of a net/http error without addresses. They may contain secrets, and the
// local port differs each time.
func cause(err error) error {
	var number syscall.Errno
	var operation *net.OpError
	var at *url.Error
	switch {
	case errors.As(err, &number):
		return number
	case errors.As(err, &operation):
		return operation.Err
	case errors.As(err, &at):
		return at.Err
	}
	return err
}

// maxLine limits texts of other components, in bytes.
const maxLine = 200

func line(s string) string { return text.Line(s, maxLine) }
