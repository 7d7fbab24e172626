package capi

import (
	"fmt"
	"io"
	"net/http"
	"sync/atomic"

	"k8s.io/client-go/transport"
)

// maxAnswers limits the answers of a cluster that are read at the same time, in bytes after
// decompression. Whoever administers a cluster decides what it answers, and must not use up the memory
// that other plans need. Decoding takes about three times the size. Lists come in pages. A watch has a
// limit of its own, and is started again when it reaches it.
const maxAnswers = 128 << 20

// limitAnswers returns a wrapper whose transports share maxAnswers.
func limitAnswers() transport.WrapperFunc {
	open := &atomic.Int64{}
	return func(next http.RoundTripper) http.RoundTripper { return answerLimit{next, open} }
}

type answerLimit struct {
	next http.RoundTripper
	// open counts the bytes of the answers that are not closed yet.
	open *atomic.Int64
}

// RoundTrip implements http.RoundTripper.
func (l answerLimit) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := l.next.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	body := &limitedBody{ReadCloser: response.Body, path: request.URL.Path, open: l.open}
	if request.URL.Query().Get("watch") == "true" {
		body.open = &atomic.Int64{}
	}
	response.Body = body
	return response, nil
}

// WrappedRoundTripper lets client-go close idle connections.
func (l answerLimit) WrappedRoundTripper() http.RoundTripper { return l.next }

type limitedBody struct {
	io.ReadCloser
	path string
	read atomic.Int64
	open *atomic.Int64
}

// Read implements io.Reader.
func (b *limitedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.read.Add(int64(n))
	if b.open.Add(int64(n)) > maxAnswers {
		return 0, fmt.Errorf("with the answer to %s, the cluster sends more than %d MiB at once; check the API that serves it",
			b.path, maxAnswers>>20)
	}
	return n, err
}

// Close implements io.Closer.
func (b *limitedBody) Close() error {
	b.open.Add(-b.read.Swap(0))
	return b.ReadCloser.Close()
}
