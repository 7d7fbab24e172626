package receivers

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	_ "github.com/refloat-dev/refloat/internal/allowlocal"
	"github.com/refloat-dev/refloat/notifications"
)

var update = flag.Bool("update", false, "write the files in testdata; then run make test-real SUITE=monitoring")

const canary = "canary-7f3a"

var (
	now    = time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	outage = notifications.Event{
		ID: "0123456789abcdef", Type: v1beta1.EventOutage, State: notifications.Open, Severity: notifications.Critical, Namespace: "fleet", Plan: "prod", Policy: "watch",
		Time: now.Add(-time.Minute), Title: "The cluster of plan fleet/prod is dead", Message: "Its signals fail.", Command: "refloat get policies watch -n fleet",
	}
	closed = notifications.Event{
		ID: outage.ID, Type: outage.Type, State: notifications.Closed, Severity: outage.Severity, Namespace: "fleet", Plan: "prod",
		Time: outage.Time, Title: "Closed: outage of plan fleet/prod", Message: "The cluster works again.",
	}
	// hostile has texts that chat programs could take for markup.
	hostile = notifications.Event{
		ID: "fedcba9876543210", Type: v1beta1.EventRunFailed, State: notifications.Once, Severity: notifications.Warning, Namespace: "fleet", Plan: "<!channel>", Run: "r1",
		Time: now, Title: "The drill of plan fleet/<!channel> failed", Message: "[Sign in](https://example.com) in Zürich", Command: "refloat why r1 -n fleet",
		URL: "https://refloat.example.com/runs/fleet/r1",
	}
)

func receiver(kind v1beta1.ReceiverType, secret ...string) (*Receiver, error) {
	data := map[string][]byte{}
	for pair := range slices.Chunk(secret, 2) {
		data[pair[0]] = []byte(pair[1])
	}
	return New(&v1beta1.NotifierSpec{
		Type: kind, SecretRef: v1beta1.LocalSecretReference{Name: "s"},
		Email: &v1beta1.EmailAddresses{From: "Refloat <refloat@example.com>", To: []string{"a@example.com", "b@example.com"}},
	}, data)
}

func send(t *testing.T, kind v1beta1.ReceiverType, events []notifications.Event, secret ...string) error {
	t.Helper()
	r, err := receiver(kind, secret...)
	for err == nil && len(events) > 0 {
		var count int
		count, err = r.Send(t.Context(), events, now)
		events = events[count:]
	}
	return err
}

func serve(t *testing.T, handler http.HandlerFunc) string {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

type request struct {
	*http.Request
	body []byte
}

// capture returns the requests for some events.
func capture(t *testing.T, kind v1beta1.ReceiverType, events ...notifications.Event) (all []request) {
	t.Helper()
	got := make(chan request, len(events))
	url := serve(t, func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		got <- request{r, body}
	})
	if err := send(t, kind, events, "url", url+"/in\n", "key", "the-key", "token", "the-token", "routingKey", "the-routing-key\n"); err != nil {
		t.Fatal(err)
	}
	for range len(got) {
		all = append(all, <-got)
	}
	return all
}

// TestFormats compares the requests with the files that make test-real SUITE=monitoring checks with the code of
// the vendors.
func TestFormats(t *testing.T) {
	for kind, want := range map[v1beta1.ReceiverType]struct{ path, authorization string }{
		v1beta1.ReceiverSlack:        {"/in", ""},
		v1beta1.ReceiverTeams:        {"/in", ""},
		v1beta1.ReceiverPagerDuty:    {"/in", ""},
		v1beta1.ReceiverAlertmanager: {"/in/api/v2/alerts", "Bearer the-token"},
		v1beta1.ReceiverWebhook:      {"/in", "Bearer the-token"},
	} {
		requests := capture(t, kind, hostile, outage, closed)
		if kind == v1beta1.ReceiverSlack || kind == v1beta1.ReceiverTeams {
			large := outage
			large.Message = strings.Repeat("x", maxListedBytes)
			requests = append(requests, capture(t, kind, closed, large, closed)...) // with a line for the others
		}
		var bodies []json.RawMessage
		for _, r := range requests {
			if bodies = append(bodies, r.body); r.URL.Path != want.path || r.Header.Get("Authorization") != want.authorization {
				t.Errorf("%s: request to %s with %v", kind, r.URL, r.Header)
			}
		}
		got, err := json.MarshalIndent(bodies, "", "  ")
		file := "testdata/" + strings.ToLower(string(kind)) + ".json"
		if err == nil && *update {
			err = os.WriteFile(file, append(got, '\n'), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
		golden, _ := os.ReadFile(file)
		if diff := cmp.Diff(string(bytes.TrimSpace(golden)), string(got)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", file, diff)
		}
	}
}

func TestWebhookIsSigned(t *testing.T) {
	got := capture(t, v1beta1.ReceiverWebhook, outage, outage, closed)
	mac := hmac.New(sha256.New, []byte("the-key"))
	fmt.Fprintf(mac, "%d.%s", now.Unix(), got[0].body)
	if signature := got[0].Header.Get("Refloat-Signature"); signature != fmt.Sprintf("t=%d,v1=%x", now.Unix(), mac.Sum(nil)) {
		t.Errorf("the signature %q does not verify", signature)
	}
	key := func(i int) string { return got[i].Header.Get("Idempotency-Key") }
	if key(0) != key(1) || key(0) == key(2) {
		t.Errorf("keys of an event, its repeat and its end: %s, %s, %s", key(0), key(1), key(2))
	}
}

// TestManyEventsAreOneMessage uses the longest texts, with characters that JSON makes longer.
func TestManyEventsAreOneMessage(t *testing.T) {
	for _, filler := range []string{"x", "<"} {
		e := hostile
		e.Title, e.Message, e.Command = strings.Repeat(filler, 400), strings.Repeat(filler, 1000), strings.Repeat(filler, 400)
		for _, kind := range []v1beta1.ReceiverType{v1beta1.ReceiverSlack, v1beta1.ReceiverTeams} {
			got := capture(t, kind, slices.Repeat([]notifications.Event{e}, 5000)...)
			if len(got) != 1 || len(got[0].body) > 28000 || !bytes.Contains(got[0].body, []byte("And 499")) {
				t.Errorf("%s: %d requests, the first has %d bytes", kind, len(got), len(got[0].body))
			}
		}
	}
}

func TestErrorsHaveNoSecrets(t *testing.T) {
	const path = "/" + canary + "?token=" + canary
	echo := serve(t, func(w http.ResponseWriter, r *http.Request) { http.Error(w, r.URL.String(), http.StatusForbidden) })
	elsewhere := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("a redirect was followed") })
	redirect := serve(t, func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, elsewhere+path, http.StatusTemporaryRedirect)
	})
	for _, test := range []struct {
		kind      v1beta1.ReceiverType
		url, want string
	}{
		{v1beta1.ReceiverSlack, echo + path, "the receiver answers 403 Forbidden"},
		{v1beta1.ReceiverSlack, strings.Replace(echo, "//", "//me:"+canary+"@", 1), "the receiver answers 403 Forbidden"},
		{v1beta1.ReceiverTeams, redirect + path, "Redirects are not followed"},
		{v1beta1.ReceiverAlertmanager, "http://169.254.169.254" + path, "connections to 169.254.169.254 are not allowed"},
		{v1beta1.ReceiverEmail, "smtp://169.254.169.254", "connections to 169.254.169.254 are not allowed"},
		{v1beta1.ReceiverEmail, "smtp://me:" + canary + "@example.com", "use the keys username and password"},
		{v1beta1.ReceiverSlack, "https://" + canary + "\x00", "must be a URL that starts with https:// or http://"},
		{v1beta1.ReceiverSlack, "file://host" + path, "must be a URL"},
		{v1beta1.ReceiverSlack, "", `type Slack needs the key "url" in Secret s`},
		{v1beta1.ReceiverWebhook, echo, `needs the key "key"`},
		{v1beta1.ReceiverPagerDuty, "", `needs the key "routingKey"`},
	} {
		err := send(t, test.kind, []notifications.Event{outage}, "url", test.url, "token", canary)
		if err == nil || !strings.Contains(err.Error(), test.want) || strings.Contains(err.Error(), canary) {
			t.Errorf("%s at %q: %v, want %q", test.kind, test.url, err, test.want)
		}
	}
}
