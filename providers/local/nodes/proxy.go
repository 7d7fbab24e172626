package nodes

import (
	"bufio"
	"context"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/internal/text"
)

const (
	proxyUser = "containerd"
	// answerTimeout limits the wait for a connection or for the header of a response.
	answerTimeout = 30 * time.Second
)

var dialer = &net.Dialer{Timeout: answerTimeout}

func serveHTTP(l net.Listener, handler http.Handler) {
	_ = (&http.Server{Handler: handler, ReadHeaderTimeout: answerTimeout}).Serve(l) // until l is closed
}

// forward connects each client of l to an address on this machine, until l is closed.
func forward(ctx context.Context, l net.Listener, address string) {
	for {
		from, err := l.Accept()
		if err != nil {
			return
		}
		go func() {
			defer func() { _ = from.Close() }()
			defer context.AfterFunc(ctx, func() { _ = from.Close() })()
			if to, err := dialer.DialContext(ctx, "tcp", address); err == nil {
				splice(from, to)
			}
		}()
	}
}

// splice copies in both directions until one side ends, and closes both.
func splice(a, b net.Conn) {
	pipe := func(to, from net.Conn) {
		_, _ = io.Copy(to, from) // the other side sees the end
		_, _ = a.Close(), b.Close()
	}
	go pipe(a, b)
	pipe(b, a)
}

// tunnel answers a CONNECT request with a connection, or with the reason why there is none. Clients
// show only the status line, so the reason is there.
func tunnel(w http.ResponseWriter, to net.Conn, failure error) {
	status := "200 OK"
	if failure != nil {
		status = "502 " + text.Line(failure.Error(), 200)
	}
	from, _, err := http.NewResponseController(w).Hijack()
	if err == nil {
		defer func() { _ = from.Close() }()
		_, err = fmt.Fprintf(from, "HTTP/1.1 %s\r\n\r\n", status)
	}
	if failure == nil {
		defer func() { _ = to.Close() }()
	}
	if err == nil && failure == nil {
		splice(from, to)
	}
}

// pullProxy returns the HTTP proxy through which containerd reaches registries. Pods can reach it too,
// but do not have the password. next returns the proxy of this machine, if it has one.
func pullProxy(s Settings, password string, next func(*http.Request) (*url.URL, error)) http.Handler {
	plain := &httputil.ReverseProxy{
		Rewrite:      func(r *httputil.ProxyRequest) { r.Out.Host = r.In.Host },
		Transport:    &http.Transport{Proxy: next, DialContext: dialer.DialContext, ResponseHeaderTimeout: answerTimeout},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, err error) { tunnel(w, nil, err) },
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mirrored := slices.ContainsFunc(s.Mirrors, func(m imagemirror.Mirror) bool {
			return httpclient.HostPort(urlOf(m)) == httpclient.HostPort(r.URL)
		})
		switch {
		case subtle.ConstantTimeCompare([]byte(r.Header.Get("Proxy-Authorization")), []byte(basic(proxyUser, password))) != 1:
			w.WriteHeader(http.StatusProxyAuthRequired)
		case s.Offline && !mirrored:
			tunnel(w, nil, errors.New("the sandbox is offline and has no mirror for "+r.URL.Hostname()))
		case r.Method == http.MethodConnect:
			to, err := dialThrough(r.Context(), r.Host, next)
			tunnel(w, to, err)
		default:
			plain.ServeHTTP(w, r)
		}
	})
}

func basic(user, password string) string {
	return "Basic " + base64.StdEncoding.EncodeToString([]byte(user+":"+password))
}

// dialThrough connects to an HTTPS server, through the HTTP proxy of this machine if it has one.
func dialThrough(ctx context.Context, address string, next func(*http.Request) (*url.URL, error)) (net.Conn, error) {
	proxy, err := next(&http.Request{URL: &url.URL{Scheme: "https", Host: address}})
	switch {
	case err != nil || proxy != nil && proxy.Scheme != "http":
		return nil, errors.New("HTTPS_PROXY must be an http:// URL") // err could contain its password
	case proxy == nil:
		return dialer.DialContext(ctx, "tcp", address)
	}
	c, err := dialer.DialContext(ctx, "tcp", httpclient.HostPort(proxy))
	if err != nil {
		return nil, err
	}
	if err := connect(c, address, proxy.User); err != nil {
		return nil, errors.Join(fmt.Errorf("proxy %s: %w", proxy.Host, err), c.Close())
	}
	return c, nil
}

// connect sends CONNECT and reads the answer. A TLS server sends nothing before its client, so the
// buffer takes no data from the tunnel.
func connect(c net.Conn, address string, user *url.Userinfo) error {
	request := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: address}, Host: address, Header: http.Header{}}
	if password, _ := user.Password(); user != nil {
		request.Header.Set("Proxy-Authorization", basic(user.Username(), password))
	}
	if err := errors.Join(c.SetDeadline(time.Now().Add(answerTimeout)), request.Write(c)); err != nil {
		return err
	}
	response, err := http.ReadResponse(bufio.NewReader(io.LimitReader(c, 1<<16)), request) //nolint:bodyclose // the body is the tunnel
	if err == nil && response.StatusCode != http.StatusOK {
		err = errors.New(response.Status)
	}
	return errors.Join(err, c.SetDeadline(time.Time{}))
}
