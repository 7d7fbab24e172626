// Package forwarder gives kubectl an address and a CA that never change. It is a TLS server on loopback
// that passes each request on to the API server that its bearer token stands for. It obtains no
// credentials itself: they are in files that a credential plugin writes.
package forwarder

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
)

// Upstream is an API server with credentials for it.
type Upstream struct {
	Server     string `json:"server"`
	ServerName string `json:"serverName,omitempty"`
	CA         []byte `json:"ca,omitempty"`
	Token      string `json:"token"`
}

// Config returns the access to the API server. It uses HTTP/1.1, because HTTP/2 has no upgrades.
func (u Upstream) Config() *rest.Config {
	return &rest.Config{Host: u.Server, BearerToken: u.Token,
		ServerName: u.ServerName, CAData: u.CA, NextProtos: []string{"http/1.1"}}
}

// controlPath answers GET to show that the forwarder runs, and DELETE by stopping it.
const controlPath = "/forwarder"

// contextPath matches the path in the address of a context. kubectl caches discovery by address, so each
// context has its own. Some commands of kubectl leave it out.
var contextPath = regexp.MustCompile(`^/contexts/[0-9a-f]+`)

// Serve forwards requests until there was none for the idle time, until Stop, or until the context ends.
// It calls listening when it has its port.
func (s *State) Serve(ctx context.Context, idle time.Duration, listening func()) error {
	certificate, err := tls.X509KeyPair(s.Certificate, s.Key)
	if err != nil {
		return fmt.Errorf("read the key in %s: %w", s.dir, err)
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", s.address())
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	use := &usage{idle: idle, timer: time.AfterFunc(idle, stop)}
	defer use.timer.Stop()
	server := &http.Server{
		TLSConfig: &tls.Config{Certificates: []tls.Certificate{certificate}, MinVersion: tls.VersionTLS13}, ReadHeaderTimeout: 30 * time.Second,
		BaseContext: func(net.Listener) context.Context { return ctx }, ErrorLog: log.New(io.Discard, "", 0),
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.handle(w, r, use, stop) }),
	}
	context.AfterFunc(ctx, func() { _ = server.Close() }) // nothing depends on the result
	listening()
	if err := server.ServeTLS(listener, "", ""); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func (s *State) handle(w http.ResponseWriter, r *http.Request, use *usage, stop func()) {
	token := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
	if r.URL.Path == controlPath && s.controls(token) {
		defer use.begin()()
		if r.Method == http.MethodDelete {
			stop()
		}
		return
	}
	entry := s.Load(token)
	target, err := url.Parse(entry.Server)
	if err != nil || entry.Token == "" { // after this status, a client runs its credential plugin again
		refuse(w, http.StatusUnauthorized, metav1.StatusReasonUnauthorized, "Refloat has no credentials for this request")
		return
	}
	defer use.begin()()
	failed := func(w http.ResponseWriter, _ *http.Request, err error) {
		refuse(w, http.StatusServiceUnavailable, metav1.StatusReasonServiceUnavailable,
			fmt.Sprintf("the cluster at %s does not answer: %v", entry.Server, err))
	}
	transport, err := rest.TransportFor(entry.Config())
	if err != nil {
		failed(w, r, err)
		return
	}
	proxy := &httputil.ReverseProxy{Transport: transport, FlushInterval: -1, ErrorHandler: failed, ErrorLog: log.New(io.Discard, "", 0)}
	proxy.Rewrite = func(p *httputil.ProxyRequest) {
		p.Out.URL.Path, p.Out.URL.RawPath = contextPath.ReplaceAllString(r.URL.Path, ""), contextPath.ReplaceAllString(r.URL.RawPath, "")
		p.SetURL(target)
		p.Out.Header.Del("Authorization") // the transport adds that of the cluster
	}
	proxy.ServeHTTP(w, r)
}

func refuse(w http.ResponseWriter, code int32, reason metav1.StatusReason, message string) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(int(code))
	_ = json.NewEncoder(w).Encode(metav1.Status{ // the client may be gone
		APIVersion: "v1", Kind: "Status", Status: metav1.StatusFailure, Code: code, Reason: reason, Message: message,
	})
}

// usage runs its timer only while no request is open, so that a quiet watch or shell is not cut off.
type usage struct {
	mu    sync.Mutex
	open  int
	idle  time.Duration
	timer *time.Timer
}

func (u *usage) begin() (end func()) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.open++
	u.timer.Stop()
	return func() {
		u.mu.Lock()
		defer u.mu.Unlock()
		if u.open--; u.open == 0 {
			u.timer.Reset(u.idle)
		}
	}
}

// Ping returns nil if the forwarder runs, and restarts its idle time.
func (s *State) Ping(ctx context.Context) error { return s.control(ctx, http.MethodGet) }

func (s *State) control(ctx context.Context, method string) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	c, err := rest.HTTPClientFor(Upstream{Server: "https://" + s.address(), CA: s.Certificate, Token: s.Token(controlPath)}.Config())
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, method, "https://"+s.address()+controlPath, nil)
	if err != nil {
		return err
	}
	request.Close = true
	response, err := c.Do(request)
	if err != nil {
		return err
	}
	return response.Body.Close()
}
