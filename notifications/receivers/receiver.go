// Package receivers formats events and delivers them. Addresses and credentials come only from a
// Secret, and no error contains them.
package receivers

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/notifications"
)

const (
	// timeout limits one request or email, with its retries.
	timeout = 10 * time.Second
	// pagerDutyURL is the Events API v2 in the US service region.
	pagerDutyURL = "https://events.pagerduty.com/v2/enqueue"
	alertsPath   = "/api/v2/alerts"
)

// Receiver is the destination of a Notifier.
type Receiver struct {
	kind        v1beta1.ReceiverType
	url         *url.URL
	credentials httpclient.Credentials
	routingKey  string
	mail        *mailbox
	rejected    []error
}

// New returns the receiver of a Notifier with the data of its Secret.
func New(spec *v1beta1.NotifierSpec, secret map[string][]byte) (*Receiver, error) {
	value := func(key string) string { return string(bytes.TrimSpace(secret[key])) }
	r := &Receiver{kind: spec.Type, credentials: httpclient.Credentials{CA: secret["ca.crt"]}}
	address, required, schemes := value("url"), []string{"url"}, []string{"https", "http"}
	switch spec.Type {
	case v1beta1.ReceiverPagerDuty:
		required, r.routingKey = []string{"routingKey"}, value("routingKey")
		if address == "" {
			address = pagerDutyURL
		}
	case v1beta1.ReceiverWebhook:
		required, r.credentials = []string{"url", "key"}, httpclient.CredentialsOf(secret)
	case v1beta1.ReceiverAlertmanager:
		r.credentials.Token = value("token")
	case v1beta1.ReceiverEmail:
		schemes = []string{"smtp", "smtps", schemeInsecure}
	}
	for _, key := range required {
		if value(key) == "" {
			return nil, fmt.Errorf("type %s needs the key %q in Secret %s", spec.Type, key, spec.SecretRef.Name)
		}
	}
	var err error
	if r.url, err = url.Parse(address); err != nil || r.url.Hostname() == "" || !slices.Contains(schemes, r.url.Scheme) {
		return nil, fmt.Errorf("url in Secret %s must be a URL that starts with %s://", spec.SecretRef.Name, strings.Join(schemes, ":// or "))
	}
	if spec.Type == v1beta1.ReceiverAlertmanager && !strings.HasSuffix(r.url.Path, alertsPath) {
		r.url = r.url.JoinPath(alertsPath)
	}
	if spec.Type == v1beta1.ReceiverEmail {
		if r.mail, err = newMailbox(spec.Email, r.url, value("username"), value("password")); err != nil {
			return nil, err
		}
	}
	return r, nil
}

// Send makes one request for the first events, and returns how many of them it covered. PagerDuty
// and webhooks take one event at a time, and the others take all.
func (r *Receiver) Send(ctx context.Context, events []notifications.Event, now time.Time) (int, error) {
	if len(events) == 0 {
		return 0, nil
	}
	var err error
	switch r.kind {
	case v1beta1.ReceiverSlack:
		err = r.post(ctx, events, slack(events), now)
	case v1beta1.ReceiverTeams:
		err = r.post(ctx, events, teams(events), now)
	case v1beta1.ReceiverAlertmanager:
		err = r.post(ctx, events, alerts(events, now), now)
	case v1beta1.ReceiverPagerDuty:
		events = events[:1]
		err = r.post(ctx, events, pagerDuty(events[0], r.routingKey), now)
	case v1beta1.ReceiverWebhook:
		events = events[:1]
		err = r.post(ctx, events, events[0], now)
	case v1beta1.ReceiverEmail:
		err = r.email(ctx, events, now)
	default:
		err = fmt.Errorf("unknown type %s", r.kind)
	}
	if err != nil {
		return 0, err
	}
	return len(events), nil
}

// Rejected returns an error that names the recipients whom the last email did not reach, although
// it reached others; nil if there are none.
func (r *Receiver) Rejected() error { return errors.Join(r.rejected...) }

func (r *Receiver) post(ctx context.Context, events []notifications.Event, body any, now time.Time) error {
	_, err := httpclient.Post(ctx, httpclient.Message{
		Name: "the receiver", // with some services, the host name is the secret part of the URL
		URL:  r.url.String(), Credentials: r.credentials, Key: keyOf(events), Body: body, Timeout: timeout, Now: now,
	})
	return err
}

// keyOf identifies a message, also when it is repeated.
func keyOf(events []notifications.Event) string {
	sum := sha256.New()
	for _, e := range events {
		fmt.Fprintln(sum, e.ID, e.State)
	}
	return hex.EncodeToString(sum.Sum(nil)[:16])
}
