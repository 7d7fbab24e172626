package probe

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"strings"
	"syscall"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/recovery/detect"
)

func answer(code int32) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{Code: code, Message: "m\nn"}}
}

// unready returns the error of client-go when checks of /readyz fail.
func unready(failed ...string) error {
	body := "[+]ping ok\n"
	for _, check := range failed {
		body += "[-]" + check + " failed: reason withheld\n"
	}
	return apierrors.NewGenericServerResponse(500, "get", schema.GroupResource{}, "", body+"readyz check failed", 0, true)
}

func TestClassify(t *testing.T) {
	dial := func(errno syscall.Errno) error {
		return &url.Error{Op: "Get", URL: "https://canary:canary@host", Err: &net.OpError{Op: "dial", Err: os.NewSyscallError("connect", errno)}}
	}
	at := func(err error) error { return &url.Error{Op: "Get", URL: "https://canary:canary@host", Err: err} }
	for name, c := range map[string]struct {
		err  error
		want detect.Kind
	}{
		"good":              {nil, detect.Alive},
		"too many requests": {answer(429), detect.Alive},
		"not ready":         {answer(500), detect.Dead},
		"no store":          {unready("etcd", "poststarthook/rbac/bootstrap-roles"), detect.Dead},
		"starting":          {unready("informer-sync", "poststarthook/rbac/bootstrap-roles"), detect.NoAnswer},
		"shutting down":     {unready("shutdown"), detect.NoAnswer},
		"a webhook is away": {apierrors.NewInternalError(errors.New(`failed calling webhook "validate.kyverno.svc": no endpoints available`)), detect.Alive},
		"nothing behind it": {answer(503), detect.Dead},
		"gateway timeout":   {answer(504), detect.NoAnswer},
		"unauthorized":      {answer(401), detect.Unknown},
		"forbidden":         {apierrors.NewForbidden(schema.GroupResource{Resource: "leases"}, "x", errors.New("no")), detect.Unknown},
		"not found":         {answer(404), detect.Unknown},
		"refused":           {dial(syscall.ECONNREFUSED), detect.Dead},
		"no route":          {dial(syscall.EHOSTUNREACH), detect.NoAnswer},
		"no network":        {dial(syscall.ENETUNREACH), detect.Blind},
		"reset":             {dial(syscall.ECONNRESET), detect.NoAnswer},
		"timed out":         {at(context.DeadlineExceeded), detect.NoAnswer},
		"timed out below":   {at(os.ErrDeadlineExceeded), detect.NoAnswer},
		"its end":           {at(io.EOF), detect.NoAnswer},
		"no such name":      {at(&net.DNSError{Err: "no such host", Name: "host", IsNotFound: true}), detect.NoAnswer},
		"no name server":    {at(&net.DNSError{Err: "server misbehaving", Name: "host", IsTemporary: true}), detect.Blind},
		"another authority": {at(x509.UnknownAuthorityError{}), detect.Unknown},
		"another name":      {at(x509.HostnameError{Certificate: &x509.Certificate{}, Host: "host"}), detect.Unknown},
		"wrapped":           {fmt.Errorf("ask: %w", dial(syscall.ECONNREFUSED)), detect.Dead},
	} {
		t.Run(name, func(t *testing.T) {
			kind, message := Classify(c.err)
			if kind != c.want {
				t.Errorf("%v, want %v (%s)", kind, c.want, message)
			}
			if strings.Contains(message, "canary") || strings.Contains(message, "\n") || kind != detect.Alive && message == "" {
				t.Errorf("it says %q", message)
			}
		})
	}
	if _, message := Classify(&apierrors.StatusError{ErrStatus: metav1.Status{Code: 500, Message: strings.Repeat("x", 1<<20)}}); len(message) > 1000 {
		t.Errorf("it says %d bytes", len(message))
	}
}
