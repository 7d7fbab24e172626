package faultproxy

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"sync"
	"time"

	"k8s.io/client-go/rest"
)

// Options configure Listen.
type Options struct {
	// Name of the server, for plans and messages.
	Name string
	// Upstream is the access to the server. The server's audit log has the user of Upstream,
	// because that of the client is not passed on.
	Upstream *rest.Config
	// Certificate of the proxy, for the address that it listens on.
	Certificate tls.Certificate
	// Sequence numbers the writes. If it is nil, the proxy injects no faults.
	Sequence *Sequence
	// Remember stores responses to reads, for StaleReads.
	Remember bool
	// Shared is true if several clients use the proxy. If one is frozen, only its write is held,
	// and others continue.
	Shared bool
}

// Front is a proxy on a free loopback port.
type Front struct {
	options Options
	address string
	target  *url.URL
	proxy   *httputil.ReverseProxy
	ice     gate
	left    gate // for the write of a frozen client on a shared proxy
	silence gate
	memory  memory

	mu      sync.Mutex
	port    *net.TCPListener
	server  *http.Server
	watches map[*context.CancelFunc]struct{}
}

// Listen starts a proxy. Close it after use.
func Listen(o Options) (*Front, error) {
	transport, err := rest.TransportFor(o.Upstream)
	if err != nil {
		return nil, fmt.Errorf("proxy before %s: %w", o.Name, err)
	}
	target, err := url.Parse(o.Upstream.Host)
	if err != nil {
		return nil, fmt.Errorf("proxy before %s: address of the server: %w", o.Name, err)
	}
	f := &Front{options: o, target: target, watches: map[*context.CancelFunc]struct{}{}}
	f.proxy = &httputil.ReverseProxy{
		Rewrite:       func(r *httputil.ProxyRequest) { r.SetURL(target); r.Out.Header.Del("Authorization") },
		Transport:     transport,
		FlushInterval: -1,
		ErrorHandler:  func(http.ResponseWriter, *http.Request, error) { abort() },
		ErrorLog:      log.New(io.Discard, "", 0),
	}
	if o.Remember {
		f.memory.answers = map[string]remembered{}
		f.proxy.ModifyResponse = f.memory.remember
	}
	if f.port, err = net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}); err != nil {
		return nil, fmt.Errorf("proxy before %s: %w", o.Name, err)
	}
	f.address = f.port.Addr().String()
	f.start()
	return f, nil
}

// start serves the port.
func (f *Front) start() {
	server := &http.Server{
		Handler:           http.HandlerFunc(f.serve),
		TLSConfig:         &tls.Config{Certificates: []tls.Certificate{f.options.Certificate}, MinVersion: tls.VersionTLS12},
		ErrorLog:          log.New(io.Discard, "", 0),
		ReadHeaderTimeout: time.Minute,
	}
	f.mu.Lock()
	f.server = server
	f.mu.Unlock()
	go func() { _ = server.ServeTLS(kept{f.port}, "", "") }()
}

// kept is a listener that stays open when its server ends, so that no other process gets the port.
type kept struct{ *net.TCPListener }

// Close ends Accept, for which the server waits.
func (k kept) Close() error { return k.SetDeadline(time.Now()) }

// URL returns the URL for clients.
func (f *Front) URL() string { return "https://" + f.address }

// Address returns host and port.
func (f *Front) Address() string { return f.address }

// Close ends the proxy and every connection through it, as if the server was gone.
func (f *Front) Close() {
	f.end()
	_ = f.port.Close()
}

func (f *Front) end() {
	f.mu.Lock()
	server := f.server
	f.mu.Unlock()
	f.Thaw()
	f.silence.open()
	_ = server.Close()
}

// Down ends every connection and closes new ones at once, as if the server was down, until the
// returned function is called.
func (f *Front) Down() (up func()) {
	f.end()
	_ = f.port.SetDeadline(time.Time{})
	refusing := make(chan struct{})
	go func() {
		defer close(refusing)
		for {
			connection, err := f.port.Accept()
			if err != nil {
				return
			}
			_ = connection.Close()
		}
	}()
	return func() {
		_ = f.port.SetDeadline(time.Now())
		<-refusing
		_ = f.port.SetDeadline(time.Time{})
		f.start()
	}
}

// Shared returns Options.Shared.
func (f *Front) Shared() bool { return f.options.Shared }

// Freeze holds every request until Thaw.
func (f *Front) Freeze() { f.ice.close() }

// Thaw releases all held requests, even if their clients gave up.
func (f *Front) Thaw() { f.ice.open(); f.left.open() }

// CutWatches ends all open watches.
func (f *Front) CutWatches() {
	f.mu.Lock()
	defer f.mu.Unlock()
	for cancel := range f.watches {
		(*cancel)()
	}
}

// abort ends a request without a response.
func abort() {
	panic(http.ErrAbortHandler) //nolint:forbidigo // net/http has no other way to give no answer
}

func (f *Front) serve(w http.ResponseWriter, r *http.Request) {
	if isWatch(r) {
		f.watch(w, r)
		return
	}
	if f.options.Sequence == nil || !Counts(r.Method, r.URL) {
		if !f.ice.pass(r.Context()) {
			abort()
		}
		if !f.memory.answer(w, r) {
			f.proxy.ServeHTTP(w, r)
		}
		return
	}
	request := Request{Server: f.options.Name, Method: r.Method, Target: TargetOf(r.URL.Path)}
	body, err := io.ReadAll(io.LimitReader(r.Body, maxBody))
	if err != nil {
		abort() // the client disconnected or was killed
	}
	_, verdict := f.options.Sequence.next(request)
	f.write(w, withBody(r, body), verdict)
}

const (
	// maxBody is the maximum size of a write. An API server accepts less.
	maxBody = 16 << 20
	// longest is the maximum time of a write, including the time in which it is frozen.
	longest = 2 * time.Minute
)

// write handles one write according to the verdict.
func (f *Front) write(w http.ResponseWriter, r *http.Request, v Verdict) {
	// The request continues even if the client disconnects. With a context that cannot end, the
	// reverse proxy would watch the connection instead.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), longest)
	defer cancel()
	r = r.WithContext(ctx)
	stands := &f.ice
	if v.Freeze {
		if f.options.Shared {
			stands = &f.left
		}
		stands.close()
		f.options.Sequence.frozen(f)
	}
	if !stands.pass(r.Context()) {
		abort()
	}
	if v.CutWatches {
		f.CutWatches()
	}
	if v.Silence > 0 {
		f.silence.close()
		time.AfterFunc(v.Silence, f.silence.open)
	}
	if v.Stale > 0 {
		f.memory.hold(v.Stale)
	}
	if v.Call {
		f.options.Sequence.called()
	}
	if v.Wait > 0 {
		pause(r.Context(), v.Wait)
	}
	switch {
	case v.Code != 0:
		refuse(w, v.Code)
	case v.Drop:
		if v.Kill {
			f.options.Sequence.killed(f)
		}
		abort()
	case v.DropAnswer:
		f.unanswered(r)
		if v.Kill {
			f.options.Sequence.killed(f)
		}
		abort()
	default:
		f.proxy.ServeHTTP(w, r)
	}
}

// unanswered sends a request and discards the response.
func (f *Front) unanswered(r *http.Request) {
	out := r.Clone(r.Context())
	out.URL.Scheme, out.URL.Host, out.Host, out.RequestURI = f.target.Scheme, f.target.Host, "", ""
	out.Header.Del("Authorization")
	response, err := f.proxy.Transport.RoundTrip(out)
	if err != nil {
		return
	}
	_, _ = io.Copy(io.Discard, response.Body)
	_ = response.Body.Close()
}

func (f *Front) watch(w http.ResponseWriter, r *http.Request) {
	if !f.ice.pass(r.Context()) {
		abort()
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	f.mu.Lock()
	f.watches[&cancel] = struct{}{}
	f.mu.Unlock()
	defer func() {
		f.mu.Lock()
		delete(f.watches, &cancel)
		f.mu.Unlock()
	}()
	f.proxy.ServeHTTP(&muffled{ResponseWriter: w, ctx: ctx, front: f}, r.WithContext(ctx))
}

// muffled blocks responses while its proxy is silent or frozen.
type muffled struct {
	http.ResponseWriter
	ctx   context.Context
	front *Front
}

func (m *muffled) Write(p []byte) (int, error) {
	if !m.front.silence.pass(m.ctx) || !m.front.ice.pass(m.ctx) {
		return 0, errors.New("the watch was cut")
	}
	return m.ResponseWriter.Write(p)
}

// Unwrap allows the server to flush.
func (m *muffled) Unwrap() http.ResponseWriter { return m.ResponseWriter }

func pause(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-ctx.Done():
	}
}
