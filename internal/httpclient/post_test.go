package httpclient_test

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	_ "github.com/refloat-dev/refloat/internal/allowlocal"
	"github.com/refloat-dev/refloat/internal/httpclient"
)

const canary = "canary-91c2"

// receiver records the messages that it got.
type receiver struct {
	mu   sync.Mutex
	keys []string
	body string
	sign string
	auth string
}

func (r *receiver) got(request *http.Request) int {
	body, _ := io.ReadAll(request.Body)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.keys = append(r.keys, request.Header.Get("Idempotency-Key"))
	r.body, r.sign, r.auth = string(body), request.Header.Get("Refloat-Signature"), request.Header.Get("Authorization")
	return len(r.keys)
}

func message(url string) httpclient.Message {
	return httpclient.Message{
		URL: url + "/hook?token=" + canary, Key: "run/switch-dns", Body: map[string]string{"kind": "Switch"}, Timeout: time.Minute, Now: time.Unix(1700000000, 0),
	}
}

// TestPost checks that every response of a hook leads to success or to one short error without the
// address.
func TestPost(t *testing.T) {
	elsewhere := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a redirect was followed") }))
	t.Cleanup(elsewhere.Close)
	for name, test := range map[string]struct {
		answer func(n int, w http.ResponseWriter, r *http.Request)
		says   string
		times  int // 0 for more than one
	}{
		"good": {answer: func(_ int, w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }, times: 1},
		"good in the end": {times: 2, answer: func(n int, w http.ResponseWriter, _ *http.Request) {
			if n == 1 {
				w.WriteHeader(http.StatusServiceUnavailable)
			}
		}},
		"500": {says: "did not accept the request within 1m; last error: 500 Internal Server Error", answer: func(_ int, w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusInternalServerError) }},
		"403": {says: "answers 403 Forbidden", times: 1, answer: func(_ int, w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(http.StatusForbidden)
			fmt.Fprint(w, canary)
		}},
		"redirects": {says: "redirects to another host (\"localhost\"). Redirects are not followed", times: 1, answer: func(_ int, w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, strings.Replace(elsewhere.URL, "127.0.0.1", "localhost", 1)+"/?token="+canary, http.StatusTemporaryRedirect)
		}},
		"redirects to itself": {says: "answers 302 Found and redirects. Redirects are not followed", times: 1, answer: func(_ int, w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, "/there", http.StatusFound) }},
		"drops the connection": {says: "did not accept the request within 1m; last error: ", answer: func(_ int, w http.ResponseWriter, _ *http.Request) {
			if conn, _, err := w.(http.Hijacker).Hijack(); err == nil {
				conn.Close()
			}
		}},
		"endless answer": {times: 1, answer: func(_ int, w http.ResponseWriter, r *http.Request) {
			for r.Context().Err() == nil {
				if _, err := w.Write(make([]byte, 1<<16)); err != nil {
					return
				}
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &receiver{}
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) { test.answer(r.got(request), w, request) }))
			t.Cleanup(server.Close)
			// The clock of synctest stands still while a connection is open.
			server.Config.SetKeepAlivesEnabled(false)
			var answer string
			var err error
			synctest.Test(t, func(t *testing.T) { answer, err = httpclient.Post(t.Context(), message(server.URL)) })
			if test.says == "" && (err != nil || answer == "") || test.says != "" && (err == nil || !strings.Contains(err.Error(), test.says)) {
				t.Fatalf("answer %q, error %v; want %q", answer, err, test.says)
			}
			var refusal httpclient.Refusal
			if err != nil && (!errors.As(err, &refusal) || strings.Contains(err.Error(), canary)) {
				t.Errorf("the error: %v", err)
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			if test.times > 0 && len(r.keys) != test.times || test.times == 0 && len(r.keys) < 2 {
				t.Errorf("it was asked %d times, want %d", len(r.keys), test.times)
			}
			for _, key := range r.keys {
				if key != "run/switch-dns" {
					t.Errorf("idempotency key %q", key)
				}
			}
		})
	}
}

func TestPostToAReceiverThatHangs(t *testing.T) {
	// It has a port, but accepts no connection.
	server := httptest.NewUnstartedServer(nil)
	defer server.Close()
	host := server.Listener.Addr().String()
	m := message("http://" + host)
	m.Timeout = time.Second
	if _, err := httpclient.Post(t.Context(), m); !errors.Is(err, httpclient.Refusal(host+" did not answer within 1s")) {
		t.Errorf("got %v", err)
	}
}

// TestPostSigned checks that the receiver can verify the sender and the time of a message.
func TestPostSigned(t *testing.T) {
	r := &receiver{}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) { r.got(request) }))
	t.Cleanup(server.Close)
	m := message(server.URL)
	m.Credentials = httpclient.CredentialsOf(map[string][]byte{"key": []byte("secret"), "token": []byte("bearer\n")})
	if _, err := httpclient.Post(t.Context(), m); err != nil {
		t.Fatal(err)
	}
	mac := hmac.New(sha256.New, []byte("secret"))
	fmt.Fprintf(mac, "1700000000.%s", r.body)
	if want := "t=1700000000,v1=" + hex.EncodeToString(mac.Sum(nil)); r.sign != want || r.auth != "Bearer bearer" {
		t.Errorf("signature %q, want %q; authorization %q", r.sign, want, r.auth)
	}
}

func TestPostNamesTheLastErrorWhenItsCallerStops(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var calls atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if calls.Add(1) > 1 {
			stop()
		}
		w.WriteHeader(http.StatusInternalServerError)
	}))
	t.Cleanup(server.Close)
	m := message(server.URL)
	m.Timeout = time.Hour
	if _, err := httpclient.Post(ctx, m); !errors.Is(err, context.Canceled) || !strings.Contains(err.Error(), "500 Internal Server Error") {
		t.Errorf("got %v", err)
	}
}

// TestPostOverTLS checks that an untrusted certificate causes one clear error, and that the CA in
// the Secret is trusted.
func TestPostOverTLS(t *testing.T) {
	r := &receiver{}
	server := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) { r.got(request) }))
	server.Config.ErrorLog = nil
	t.Cleanup(server.Close)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	plain := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(plain.Close)
	for name, test := range map[string]struct {
		url  string
		ca   []byte
		says string
	}{
		"trusted":           {url: server.URL, ca: ca},
		"unknown authority": {url: server.URL, says: "its certificate is signed by an unknown CA"},
		"another name":      {url: strings.Replace(server.URL, "127.0.0.1", "localhost", 1), ca: ca, says: "its certificate is for another host name"},
		"not PEM":           {url: server.URL, ca: []byte("nonsense"), says: "ca.crt in its Secret contains no PEM certificate"},
		"no TLS":            {url: strings.Replace(plain.URL, "http://", "https://", 1), says: "it does not speak TLS"},
		"no host":           {url: "https://", says: "invalid URL"},
	} {
		t.Run(name, func(t *testing.T) {
			m := message(test.url)
			m.Credentials.CA = test.ca
			_, err := httpclient.Post(t.Context(), m)
			if (err == nil) != (test.says == "") || err != nil && !strings.Contains(err.Error(), test.says) {
				t.Errorf("error %v, want %q", err, test.says)
			}
		})
	}
	if len(r.keys) != 1 {
		t.Errorf("%d messages arrived, want one", len(r.keys))
	}
}

// TestPostToThisMachine checks that requests to this machine are rejected without a retry, unless
// an administrator allows them.
func TestPostToThisMachine(t *testing.T) {
	t.Setenv(httpclient.AllowEnv, "")
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("it was asked") }))
	t.Cleanup(server.Close)
	_, err := httpclient.Post(t.Context(), message(server.URL))
	if err == nil || !strings.Contains(err.Error(), httpclient.AllowEnv) {
		t.Errorf("the error: %v", err)
	}
}
