package httpclient

import (
	"bytes"
	"cmp"
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/hashicorp/go-retryablehttp"

	"github.com/refloat-dev/refloat/internal/text"
)

const (
	// maxAnswer limits how much of a response is read. The content is ignored.
	maxAnswer = 64 << 10
	// tries limits the attempts for one message. The timeout normally ends them earlier.
	tries = 1 << 10
)

// Message is a JSON document for one receiver.
type Message struct {
	URL         string
	Credentials Credentials
	// Name stands for the receiver in errors. The default is the host of the URL.
	Name string
	// Key is sent as Idempotency-Key, so that the receiver can ignore a repeated message.
	Key  string
	Body any
	// Timeout limits the time for all attempts together.
	Timeout time.Duration
	Now     time.Time
}

// Post sends a message until it gets a 2xx response and returns the status. It retries if there is
// no response or a temporary error (429, 5xx). It does not follow redirects. Every error except
// that of the context is a Refusal, a short text without the address.
func Post(ctx context.Context, m Message) (answer string, err error) {
	body, err := json.Marshal(m.Body)
	if err != nil {
		return "", fmt.Errorf("write the message: %w", err)
	}
	bounded, cancel := context.WithTimeout(ctx, m.Timeout)
	defer cancel()
	request, err := retryablehttp.NewRequestWithContext(bounded, http.MethodPost, m.URL, bytes.NewReader(body))
	if err != nil || request.URL.Hostname() == "" {
		return "", Refusal("invalid URL")
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Idempotency-Key", m.Key)
	m.Credentials.Sign(request.Header, body, m.Now)
	host, last := cmp.Or(m.Name, request.URL.Host), error(nil)
	c, err := hookClient(m, &last)
	if err != nil {
		return "", err
	}
	defer c.HTTPClient.CloseIdleConnections()
	response, err := c.Do(request)
	switch {
	case err == nil:
	case ctx.Err() != nil && last != nil:
		return "", fmt.Errorf("%w; last error of %s: %s", ctx.Err(), host, last.Error())
	case ctx.Err() != nil:
		return "", ctx.Err()
	case bounded.Err() != nil && last != nil:
		return "", Refusal(fmt.Sprintf("%s did not accept the request within %s; last error: %v", host, text.Duration(m.Timeout), last))
	case bounded.Err() != nil:
		return "", Refusal(fmt.Sprintf("%s did not answer within %s", host, text.Duration(m.Timeout)))
	default:
		return "", Refusal(fmt.Sprintf("%s: %v", host, describeError(err)))
	}
	defer response.Body.Close()
	io.Copy(io.Discard, io.LimitReader(response.Body, maxAnswer)) //nolint:errcheck // the status says it all
	switch response.StatusCode / 100 {
	case 2:
		return StatusOf(response), nil
	case 3:
		return "", Refusal(fmt.Sprintf("%s answers %s and redirects%s. Redirects are not followed: use the final URL",
			host, StatusOf(response), elsewhere(response)))
	}
	return "", Refusal(fmt.Sprintf("%s answers %s", host, StatusOf(response)))
}

// hookClient returns a client that retries until the context ends, stores the last error and does
// not follow redirects.
func hookClient(m Message, last *error) (*retryablehttp.Client, error) {
	c := NewClient(Options{})
	transport := newTransport(Options{})
	c.HTTPClient.Transport = idleTransport{transport}
	transport.ResponseHeaderTimeout = 0 // a receiver may need time, for example to power a machine off; the message has its own timeout
	c.RetryMax = tries
	c.HTTPClient.CheckRedirect = NoRedirect
	policy := c.CheckRetry
	c.CheckRetry = func(ctx context.Context, response *http.Response, err error) (bool, error) {
		switch {
		case ctx.Err() != nil: // the previous error is more useful
		case errors.Is(err, http.ErrSchemeMismatch):
			return false, err
		case err != nil:
			*last = describeError(err)
		default:
			*last = errors.New(StatusOf(response))
		}
		return policy(ctx, response, err)
	}
	if len(m.Credentials.CA) == 0 {
		return c, nil
	}
	trusted := x509.NewCertPool()
	if !trusted.AppendCertsFromPEM(m.Credentials.CA) {
		return nil, Refusal("ca.crt in its Secret contains no PEM certificate")
	}
	transport.TLSClientConfig.RootCAs = trusted
	return c, nil
}

// describeError describes problems with certificates, which users can fix. For all other errors it returns
// the same as Unaddressed.
func describeError(err error) error {
	var (
		authority x509.UnknownAuthorityError
		name      x509.HostnameError
		invalid   x509.CertificateInvalidError
	)
	switch {
	case errors.As(err, &authority):
		return errors.New("its certificate is signed by an unknown CA. Set ca.crt in the hook's Secret")
	case errors.As(err, &name):
		return errors.New("its certificate is for another host name")
	case errors.As(err, &invalid) && invalid.Reason == x509.Expired:
		return errors.New("its certificate is expired or not valid yet")
	case errors.As(err, &invalid):
		return errors.New("its certificate is not valid")
	case errors.Is(err, http.ErrSchemeMismatch):
		return errors.New("it does not speak TLS")
	}
	return Unaddressed(err)
}

// elsewhere returns the host that a redirect leads to, without the rest of the address.
func elsewhere(response *http.Response) string {
	to, err := url.Parse(response.Header.Get("Location"))
	if err != nil || to.Host == "" || to.Host == response.Request.URL.Host {
		return ""
	}
	return fmt.Sprintf(" to another host (%q)", to.Hostname())
}
