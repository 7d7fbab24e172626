package httpclient

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync"
	"time"
)

// errSilent is the error of each request to a server that has timed out once.
var errSilent = errors.New("it does not answer")

// silentNetwork is the number of silent servers after which the network counts as down, unless one has answered.
const silentNetwork = 3

type idleKey struct{}

// idleServers remembers the servers that have timed out.
type idleServers struct {
	limit time.Duration

	mu       sync.Mutex
	silent   map[string]bool
	answered bool
}

// WithIdleTimeout returns a context for a command whose user waits for it. With it, a client of NewClient gives up on a server that
// sends nothing for limit, and does not ask it again. If three servers are silent before any has answered, it asks none.
func WithIdleTimeout(ctx context.Context, limit time.Duration) context.Context {
	return context.WithValue(ctx, idleKey{}, &idleServers{limit: limit, silent: map[string]bool{}})
}

// admit returns an error if a server is not to be asked.
func (p *idleServers) admit(server string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.silent[server]:
		return errSilent
	case len(p.silent) >= silentNetwork && !p.answered:
		return fmt.Errorf("the network seems to be down, so Refloat assumes that %w", errSilent)
	}
	return nil
}

// idleTransport applies the idle timeout of a request's context, if it has one.
type idleTransport struct{ *http.Transport }

// RoundTrip implements http.RoundTripper.
func (t idleTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	p, ok := request.Context().Value(idleKey{}).(*idleServers)
	if !ok {
		return t.Transport.RoundTrip(request)
	}
	e := &exchange{idleServers: p, server: HostPort(request.URL)}
	if err := p.admit(e.server); err != nil {
		return nil, err
	}
	e.ctx, e.cancel = context.WithCancelCause(request.Context())
	var response *http.Response
	err := e.await(func() (err error) {
		response, err = t.Transport.RoundTrip(request.WithContext(e.ctx)) //nolint:bodyclose // the caller closes it
		return err
	})
	if err != nil {
		e.cancel(nil)
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.answered = true
	e.body, response.Body = response.Body, e
	return response, nil
}

// exchange is one request, and the body of its response.
type exchange struct {
	*idleServers
	server string
	ctx    context.Context //nolint:containedctx // Read has no other way to get it
	cancel context.CancelCauseFunc
	body   io.ReadCloser
}

// await ends the exchange if receive takes too long. The timeouts of the connection and of the caller count as silence too.
func (e *exchange) await(receive func() error) error {
	timer := time.AfterFunc(e.limit, func() { e.cancel(errSilent) })
	err := receive()
	timer.Stop()
	if err == nil || errors.Is(err, io.EOF) || !timedOut(e.ctx, err) {
		return err
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.silent[e.server] = true
	return errSilent
}

func timedOut(ctx context.Context, err error) bool {
	if network, ok := errors.AsType[net.Error](err); ok && network.Timeout() {
		return true
	}
	return errors.Is(ctx.Err(), context.DeadlineExceeded) || errors.Is(context.Cause(ctx), errSilent)
}

// Read implements io.Reader.
func (e *exchange) Read(buffer []byte) (n int, err error) {
	err = e.await(func() (err error) {
		n, err = e.body.Read(buffer)
		return err
	})
	return n, err
}

// Close implements io.Closer.
func (e *exchange) Close() error {
	defer e.cancel(nil)
	return e.body.Close()
}
