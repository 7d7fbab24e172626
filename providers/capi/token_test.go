package capi

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
)

func TestExpiredTokenIsRenewed(t *testing.T) {
	for name, test := range map[string]struct {
		sent, inSecret string
		want           []string
	}{
		"renewed":         {"old", "new", []string{"old body", "new body", "new body"}},
		"not renewed yet": {"old", "old", []string{"old body", "old body"}},
		"unreadable":      {"old", "", []string{"old body", "old body"}},
		"renewed twice":   {"old", "expired new", []string{"old body", "expired body", "new body", "new body"}},
		"never accepted":  {"old", "a b c d", []string{"old body", "a body", "b body", "c body", "c body", "d body"}},
		"another account": {"other", "new", []string{"other body", "other body"}},
	} {
		got := make(chan string, 8)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			if got <- r.Header.Get("Authorization") + " " + string(body); r.Header.Get("Authorization") != "new" {
				w.WriteHeader(http.StatusUnauthorized)
			}
		}))
		tokens := strings.Split(test.inSecret, " ") // one for each read; the last one stays
		read := func(context.Context) string {
			now := tokens[0]
			tokens = tokens[min(1, len(tokens)-1):]
			return now
		}
		transport := &renewing{&token{first: "old", read: read}, server.Client().Transport}
		transport.current.Store(&transport.first)
		for range 2 {
			request, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, server.URL, strings.NewReader("body"))
			request.Header.Set("Authorization", test.sent)
			answer, err := transport.RoundTrip(request)
			if err != nil {
				t.Fatal(err)
			}
			_ = answer.Body.Close()
		}
		server.Close()
		var requests []string
		for len(got) > 0 {
			requests = append(requests, <-got)
		}
		if !slices.Equal(requests, test.want) {
			t.Errorf("%s: %q, want %q", name, requests, test.want)
		}
	}
}
