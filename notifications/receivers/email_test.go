package receivers

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"io"
	"log"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/http/httptest"
	"net/mail"
	"strconv"
	"strings"
	"testing"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/notifications"
)

// session accepts the password canary with one mechanism, and passes on each email after a line
// that describes its envelope.
type session struct {
	conn      *smtp.Conn
	mechanism string
	envelope  []string
	got       chan<- []byte
}

func (s *session) Reset()                   {}
func (s *session) Logout() error            { return nil }
func (s *session) AuthMechanisms() []string { return []string{s.mechanism} }

func (s *session) Auth(mechanism string) (sasl.Server, error) {
	switch {
	case mechanism != s.mechanism:
		return nil, smtp.ErrAuthUnknownMechanism
	case mechanism == sasl.Login:
		return &loginServer{session: s}, nil
	}
	return sasl.NewPlainServer(func(_, username, password string) error { return s.check(username, password) }), nil
}

func (s *session) check(username, password string) error {
	if password != canary {
		return &smtp.SMTPError{Code: 535, Message: "wrong password " + password}
	}
	s.envelope = append(s.envelope, username)
	return nil
}

func (s *session) Mail(from string, _ *smtp.MailOptions) error {
	if _, ok := s.conn.TLSConnectionState(); ok {
		s.envelope = append(s.envelope, "TLS")
	}
	s.envelope = append(s.envelope, from)
	return nil
}

func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	if code, err := strconv.Atoi(to[:3]); err == nil { // as in 550@example.com
		return &smtp.SMTPError{Code: code, Message: canary}
	}
	s.envelope = append(s.envelope, to)
	return nil
}

func (s *session) Data(r io.Reader) error {
	data, err := io.ReadAll(r)
	s.got <- append([]byte("Envelope: "+strings.Join(s.envelope, " ")+"\r\n"), data...)
	return err
}

type loginServer struct {
	*session
	answers []string
}

func (l *loginServer) Next(response []byte) (challenge []byte, done bool, err error) {
	if l.answers = append(l.answers, string(response)); len(l.answers) < 3 {
		return []byte([]string{"Username:", "Password:"}[len(l.answers)-1]), false, nil
	}
	return nil, true, l.check(l.answers[1], l.answers[2])
}

func listen(t *testing.T) net.Listener {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l
}

// mailServer starts a server that offers the TLS of a scheme. It returns its address and CA.
func mailServer(t *testing.T, scheme, mechanism string) (address, ca string, got chan []byte) {
	t.Helper()
	web := httptest.NewTLSServer(nil) // for its certificate
	web.Close()
	got = make(chan []byte, 1)
	server := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) {
		return &session{conn: c, mechanism: mechanism, got: got}, nil
	}))
	server.ErrorLog, server.AllowInsecureAuth = log.New(io.Discard, "", 0), true
	l, config := listen(t), &tls.Config{Certificates: web.TLS.Certificates}
	switch scheme {
	case "smtp":
		server.TLSConfig = config
	case "smtps":
		l = tls.NewListener(l, config)
	}
	go server.Serve(l)
	t.Cleanup(func() { server.Close() })
	return l.Addr().String(), string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: web.Certificate().Raw})), got
}

func TestEmail(t *testing.T) {
	const addresses = "refloat@example.com a@example.com b@example.com"
	for name, test := range map[string]struct {
		server, client, mechanism, username, password string
		untrusted                                     bool
		want                                          string // the envelope, or the error
	}{
		"STARTTLS":               {"smtp", "smtp", sasl.Plain, "me", canary, false, "me TLS " + addresses},
		"TLS":                    {"smtps", "smtps", sasl.Plain, "me", canary, false, "me TLS " + addresses},
		"LOGIN":                  {"smtp", "smtp", sasl.Login, "me", canary, false, "me TLS " + addresses},
		"a relay":                {schemeInsecure, schemeInsecure, sasl.Plain, "", "", false, addresses},
		"STARTTLS is missing":    {schemeInsecure, "smtp", sasl.Login, "me", canary, false, "the mail server rejects STARTTLS with code 502"},
		"a password without TLS": {schemeInsecure, schemeInsecure, sasl.Login, "me", canary, false, "a password is only sent with TLS; use smtp:// or smtps://"},
		"a wrong password":       {"smtp", "smtp", sasl.Plain, "me", canary + "!", false, "the mail server rejects the login with code 535"},
		"an unknown CA":          {"smtp", "smtp", sasl.Plain, "me", canary, true, "cannot verify the certificate of the mail server. Check its host name, or set ca.crt in the Secret"},
	} {
		t.Run(name, func(t *testing.T) {
			address, ca, got := mailServer(t, test.server, test.mechanism)
			if test.untrusted {
				ca = ""
			}
			e := hostile
			e.Title = strings.Repeat("ü", 190) + "\r\nBcc: c@example.com"
			err := send(t, v1beta1.ReceiverEmail, []notifications.Event{e, outage}, "url", test.client+"://"+address, "ca.crt", ca, "username", test.username, "password", test.password)
			if err != nil {
				if err.Error() != test.want || len(got) > 0 {
					t.Fatalf("%v, want %s", err, test.want)
				}
				return
			}
			message, err := mail.ReadMessage(bytes.NewReader(<-got))
			if err != nil {
				t.Fatal(err)
			}
			subject, subjectErr := (&mime.WordDecoder{}).DecodeHeader(message.Header.Get("Subject"))
			to, toErr := message.Header.AddressList("To")
			_, dateErr := message.Header.Date()
			body, bodyErr := io.ReadAll(quotedprintable.NewReader(message.Body))
			if err := errors.Join(subjectErr, toErr, dateErr, bodyErr); err != nil {
				t.Fatal(err)
			}
			if message.Header.Get("Envelope") != test.want || message.Header.Get("Bcc") != "" || len(to) != 2 || subject != "[Refloat] "+e.Title+" (and 1 more)" {
				t.Errorf("header %v", message.Header)
			}
			if !bytes.Contains(body, []byte(e.Message)) || !bytes.Contains(body, []byte(outage.Command)) {
				t.Errorf("body %s", body)
			}
		})
	}
}

func TestRejectedRecipients(t *testing.T) {
	for to, test := range map[string]struct {
		sent int
		says string
	}{
		"550@example.com a@example.com":   {1, "the mail server rejects the recipient 550@example.com with code 550"},
		"550@example.com 553@example.com": {0, "the mail server rejects the recipient 553@example.com with code 553"},
		"a@example.com 450@example.com":   {0, "the mail server rejects the recipient 450@example.com with code 450"},
	} {
		address, _, got := mailServer(t, schemeInsecure, sasl.Plain)
		spec := &v1beta1.NotifierSpec{Type: v1beta1.ReceiverEmail, Email: &v1beta1.EmailAddresses{From: "refloat@example.com", To: strings.Fields(to)}}
		r, err := New(spec, map[string][]byte{"url": []byte(schemeInsecure + "://" + address)})
		if err != nil {
			t.Fatal(err)
		}
		sent, err := r.Send(t.Context(), []notifications.Event{outage}, now)
		if err == nil {
			err = r.Rejected()
		}
		if sent != test.sent || len(got) != sent || err == nil || err.Error() != test.says {
			t.Errorf("to %s: %d sent, %d arrived, %v", to, sent, len(got), err)
		}
	}
}

func TestSilentMailServer(t *testing.T) {
	l := listen(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		if conn, err := l.Accept(); err == nil {
			defer conn.Close()
			io.WriteString(conn, "220 ready\r\n")
			conn.Read(make([]byte, 1))
			cancel()
			io.Copy(io.Discard, conn)
		}
	}()
	r, err := receiver(v1beta1.ReceiverEmail, "url", "smtp://"+l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	if count, err := r.Send(ctx, []notifications.Event{outage}, now); count != 0 || err == nil {
		t.Errorf("%d sent, error %v", count, err)
	}
}
