package receivers

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/mail"
	"net/textproto"
	"net/url"
	"slices"
	"strings"
	"time"

	gomail "github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/notifications"
)

const (
	// schemeInsecure is SMTP without TLS, for a relay in the same network.
	schemeInsecure = "smtp+insecure"
	// maxReplies limits the bytes that are read from a mail server.
	maxReplies = 1 << 20
)

var smtpPorts = map[string]string{"smtp": "587", "smtps": "465", schemeInsecure: "25"}

// mailbox has the addresses of an email and the account that sends it.
type mailbox struct {
	from               *mail.Address
	to                 []*mail.Address
	username, password string
}

func newMailbox(addresses *v1beta1.EmailAddresses, server *url.URL, username, password string) (*mailbox, error) {
	switch {
	case addresses == nil:
		return nil, errors.New("type Email needs spec.email")
	case server.User != nil:
		return nil, errors.New("the url of the mail server contains an account; use the keys username and password of the Secret")
	case username != "" && server.Scheme == schemeInsecure:
		return nil, errors.New("a password is only sent with TLS; use smtp:// or smtps://")
	}
	m := &mailbox{username: username, password: password}
	var err error
	if m.from, err = mail.ParseAddress(addresses.From); err != nil {
		return nil, fmt.Errorf("spec.email.from: %q is not an email address", addresses.From)
	}
	for _, to := range addresses.To {
		address, err := mail.ParseAddress(to)
		if err != nil {
			return nil, fmt.Errorf("spec.email.to: %q is not an email address", to)
		}
		m.to = append(m.to, address)
	}
	return m, nil
}

// message returns an email in plain text.
func (m *mailbox) message(events []notifications.Event, now time.Time) *gomail.Msg {
	message := gomail.NewMsg(gomail.WithNoDefaultUserAgent())
	message.FromMailAddress(m.from)
	message.ToMailAddress(m.to...)
	message.Subject("[Refloat] " + subject(events))
	message.SetDateWithValue(now.UTC())
	message.SetMessageIDWithValue(keyOf(events) + "@refloat.dev")
	message.SetGenHeader("Auto-Submitted", "auto-generated")
	var body strings.Builder
	shown, more := listed(events)
	for _, e := range shown {
		fmt.Fprintf(&body, "%s\n\n", strings.TrimSpace(e.Title+"\n"+e.Message+"\n"+e.Command+"\n"+e.URL))
	}
	message.SetBodyString(gomail.TypeTextPlain, body.String()+more)
	return message
}

func (r *Receiver) email(ctx context.Context, events []notifications.Event, now time.Time) error {
	config := &tls.Config{ServerName: r.url.Hostname(), MinVersion: tls.VersionTLS12}
	if ca := r.credentials.CA; len(ca) > 0 {
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(ca) {
			return errors.New("ca.crt in the Secret contains no PEM certificate")
		}
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	address := net.JoinHostPort(r.url.Hostname(), cmp.Or(r.url.Port(), smtpPorts[r.url.Scheme]))
	conn, err := (&httpclient.Dialer{}).DialContext(ctx, "tcp", address)
	if err != nil {
		return httpclient.Unaddressed(err)
	}
	hangUp := func() { conn.Close() } //nolint:errcheck // the replies decide the result
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)() // package smtp takes no context
	if step, err := r.converse(limited{conn, io.LimitReader(conn, maxReplies)}, config, r.mail.message(events, now)); err != nil {
		return mailError(step, cmp.Or(ctx.Err(), err))
	}
	return nil
}

// limited is a connection that reads from a bounded reader.
type limited struct {
	net.Conn
	from io.Reader
}

func (l limited) Read(p []byte) (int, error) { return l.from.Read(p) }

// converse hands a message to a mail server. With an error, it returns the step that failed.
// It does not use gomail.Client, which sends nothing if one recipient is rejected.
func (r *Receiver) converse(conn net.Conn, config *tls.Config, message *gomail.Msg) (step string, err error) {
	if r.url.Scheme == "smtps" {
		conn = tls.Client(conn, config)
	}
	c, err := smtp.NewClient(conn, config.ServerName)
	if err != nil {
		return "the connection", err
	}
	if r.url.Scheme == "smtp" {
		if err := c.StartTLS(config); err != nil {
			return "STARTTLS", err
		}
	}
	if err := r.mail.logIn(c, config.ServerName); err != nil {
		return "the login", err
	}
	if err := c.Mail(envelope(r.mail.from)); err != nil {
		return "the sender", err
	}
	if step, err := r.nameRecipients(c); err != nil {
		return step, err
	}
	w, err := c.Data()
	if err != nil {
		return "the message", err
	}
	_, err = message.WriteTo(w)
	if err := errors.Join(err, w.Close()); err != nil {
		return "the message", err
	}
	c.Quit() //nolint:errcheck // the server has accepted the message, and an error would repeat it
	return "", nil
}

// nameRecipients skips the addresses that the server rejects permanently, unless it rejects all.
// A temporary error fails the email, so that a retry reaches that recipient, too.
func (r *Receiver) nameRecipients(c *smtp.Client) (step string, err error) {
	r.rejected = nil
	for _, to := range r.mail.to {
		step, err = "the recipient "+to.Address, c.Rcpt(envelope(to))
		if err == nil {
			continue
		}
		r.rejected = append(r.rejected, mailError(step, err))
		if reply, ok := errors.AsType[*textproto.Error](err); !ok || reply.Code < 500 || len(r.rejected) == len(r.mail.to) {
			return step, err
		}
	}
	return "", nil
}

func (m *mailbox) logIn(c *smtp.Client, host string) error {
	if m.username == "" {
		return nil
	}
	if _, offered := c.Extension("AUTH"); slices.Contains(strings.Fields(offered), "PLAIN") {
		return c.Auth(smtp.PlainAuth("", m.username, m.password, host, false))
	}
	return c.Auth(smtp.LoginAuth(m.username, m.password, host, false))
}

// envelope returns an address as SMTP takes it: without the name, and in angle brackets.
func envelope(a *mail.Address) string { return (&mail.Address{Address: a.Address}).String() }

// mailError describes an error without text from the server, which may repeat credentials.
func mailError(step string, err error) error {
	if reply, ok := errors.AsType[*textproto.Error](err); ok {
		return fmt.Errorf("the mail server rejects %s with code %d", step, reply.Code)
	}
	if _, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return errors.New("cannot verify the certificate of the mail server. Check its host name, or set ca.crt in the Secret")
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return errors.New("the mail server did not answer in time")
	}
	return fmt.Errorf("the mail server gave no valid reply to %s. Check the scheme and the port of its url", step)
}
