package capi

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// longAnswer answers every request with as many bytes.
type longAnswer int64

func (size longAnswer) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{Body: io.NopCloser(io.LimitReader(size, int64(size)))}, nil
}

func (longAnswer) Read(p []byte) (int, error) { return len(p), nil }

func TestAnswersAreLimited(t *testing.T) {
	config, err := ParseKubeconfig([]byte(`{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}],
  clusters: [{name: a, cluster: {server: "https://dev.example.com"}}], users: [{name: a, user: {token: a}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	read := func(size longAnswer, query string) (io.Closer, error) {
		answer, err := config.WrapTransport(size).RoundTrip(httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/apis/example.com/v1/things"+query, nil))
		if err != nil {
			t.Fatal(err)
		}
		_, err = io.Copy(io.Discard, answer.Body)
		return answer.Body, err
	}
	first, err := read(maxAnswers, "")
	watch, ofWatch := read(maxAnswers, "?watch=true")
	if err := errors.Join(err, ofWatch, watch.Close()); err != nil {
		t.Errorf("within the limit: %v", err)
	}
	second, err := read(1, "")
	if !strings.Contains(fmt.Sprint(err), "/apis/example.com/v1/things, the cluster sends more than 128 MiB") {
		t.Errorf("beside an open answer: %v", err)
	}
	closed := errors.Join(first.Close(), second.Close())
	if _, err := read(maxAnswers, ""); errors.Join(closed, err) != nil {
		t.Errorf("after the others were closed: %v, %v", closed, err)
	}
}
