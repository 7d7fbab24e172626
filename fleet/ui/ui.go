// Package ui is the web page of Refloat. It renders the overview, and offers its
// buttons through package request.
//
// Every request to the API server has the credentials of the viewer. The page has no rights of its
// own: it shows a cached list only after the API server has allowed it for the viewer.
package ui

import (
	"context"
	"crypto/subtle"
	"embed"
	"errors"
	"html/template"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/internal/text"
)

//go:embed static templates
var files embed.FS

const (
	// maxViewers limits the viewers whose lists are cached. Others wait longer for a view.
	maxViewers = 16
	// maxVisits limits the requests that are handled at the same time.
	maxVisits = 8
	// maxForm limits the body of a request, in bytes.
	maxForm = 16 << 10
	// requestTimeout limits the requests to the API server for one view or action.
	requestTimeout = 30 * time.Second
	// maxPreload limits how long a slow API server delays the start of a local page.
	maxPreload = 5 * time.Second
)

// Options configure the page.
type Options struct {
	// Config is the connection to the management cluster.
	Config *rest.Config
	// Connect returns a client for a connection.
	Connect func(*rest.Config) (client.WithWatch, error)
	// Namespace is shown until the viewer chooses another one; empty for all.
	Namespace string
	Clock     clock.Clock
	// Preload makes Local list the objects of Namespace before it returns, so that the first view is
	// as fast as later ones. Shared ignores it, because it has no credentials yet.
	Preload bool
	// Cache has the objects of status.Read in Namespace, so that the first view of a viewer need not list them. It is optional.
	Cache client.Reader
}

type site struct {
	Options
	// life ends the watches of all viewers.
	life context.Context
	// local is true for `refloat status --web`, and false in the controller.
	local bool
	// root is the path under which the page is served; empty in the controller.
	root      string
	templates func() (*template.Template, error)
	// configFor returns the connection of the viewer with a key or token; nil if it is wrong.
	configFor func(secret string) *rest.Config
	viewers   *lru.Cache
	slots     chan struct{}
}

// Local returns the page for the user of o.Config, to be served on a loopback address. A browser
// must first open LocalURL, so that other users of the machine cannot use the page.
func Local(ctx context.Context, o Options, key string) http.Handler {
	s := &site{Options: o, life: ctx, local: true, root: rootOf(key), configFor: func(secret string) *rest.Config {
		if subtle.ConstantTimeCompare([]byte(secret), []byte(key)) != 1 {
			return nil
		}
		return rest.CopyConfig(o.Config)
	}}
	page := onlyLoopback(onlyUnder(s.root, s.handler()))
	if o.Preload {
		s.preload(ctx, key)
	}
	return page
}

// preload fills the cache of a viewer. It ignores errors, because the first view tries again and
// shows them.
func (s *site) preload(ctx context.Context, secret string) {
	ctx, cancel := context.WithTimeout(ctx, maxPreload)
	defer cancel()
	done := make(chan struct{})
	go func() { // discovery does not end with ctx
		defer close(done)
		if v, err := s.viewerOf(ctx, secret); err == nil {
			_, _ = status.Read(ctx, v.lists, s.Namespace)
		}
	}()
	select {
	case <-done:
	case <-ctx.Done():
	}
}

// rootOf returns the secret path of a Local page. Browsers send a cookie to every port of a host,
// so only its path keeps it from the servers of other users. The path does not reveal the key.
func rootOf(key string) string {
	return "/" + text.Digest("path " + key)[:32]
}

// onlyUnder serves a page under a secret path. Other requests get an answer without that path.
func onlyUnder(root string, page http.Handler) http.Handler {
	page = http.StripPrefix(root, page)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		start := r.URL.Path[:min(len(r.URL.Path), len(root)+1)]
		if subtle.ConstantTimeCompare([]byte(start), []byte(root+"/")) != 1 {
			http.Error(w, "Open the address that refloat status --web printed. It changes with every start.", http.StatusNotFound)
			return
		}
		page.ServeHTTP(w, r)
	})
}

// LocalURL returns the address that signs a browser in to a Local page.
func LocalURL(listener net.Addr, key string) string {
	return "http://" + listener.String() + rootOf(key) + "/signin?key=" + url.QueryEscape(key)
}

// Shared returns the page for users who bring their own token, to be served with TLS. It uses only
// the address and the CA of o.Config, never its credentials.
func Shared(ctx context.Context, o Options) http.Handler {
	o.Config = rest.AnonymousClientConfig(o.Config)
	s := &site{Options: o, life: ctx, configFor: func(token string) *rest.Config {
		config := rest.CopyConfig(o.Config)
		config.BearerToken = token
		return config
	}}
	return s.handler()
}

func (s *site) handler() http.Handler {
	s.templates = sync.OnceValues(s.parseTemplates)
	s.slots = make(chan struct{}, maxVisits)
	s.viewers = lru.NewWithEvictionFunc(maxViewers, func(_ lru.Key, evicted any) {
		if v, ok := evicted.(*viewer); ok {
			v.stop()
		}
	})
	mux := http.NewServeMux()
	mux.Handle("GET /static/{file}", http.FileServerFS(files))
	mux.Handle("GET /signin", s.visited(signInWithKey))
	mux.Handle("POST /signin", s.visited(signInWithToken))
	mux.Handle("POST /signout", s.visited(signOut))
	for pattern, view := range map[string]func(*visit) error{
		"GET /{$}":                               clustersView,
		"GET /calendar":                          calendarView,
		"GET /plans/{namespace}/{name}":          planView,
		"GET /runs/{namespace}/{name}":           runView,
		"GET /runs/{namespace}/{name}/report":    reportView,
		"POST /plans/{namespace}/{name}/snooze":  snooze,
		"POST /plans/{namespace}/{name}/wake":    wake,
		"POST /plans/{namespace}/{name}/drill":   drill,
		"POST /plans/{namespace}/{name}/hold":    hold,
		"POST /plans/{namespace}/{name}/restore": restore,
		"POST /runs/{namespace}/{name}/retry":    retry,
		"POST /runs/{namespace}/{name}/approve":  approve,
		"POST /runs/{namespace}/{name}/reject":   reject,
	} {
		mux.Handle(pattern, s.signedIn(view))
		if path, ok := strings.CutPrefix(pattern, "POST "); ok {
			mux.Handle("GET "+path, s.signedIn(formWasLost))
		}
	}
	return withHeaders(http.NewCrossOriginProtection().Handler(http.MaxBytesHandler(mux, maxForm)))
}

// withHeaders allows only the page's own scripts and styles, and forbids frames, in which another
// site could trick a viewer into pressing a button.
func withHeaders(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "+
			"form-action 'self'; base-uri 'none'; frame-ancestors 'none'")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "same-origin")
		h.Set("Cache-Control", "no-store")
		next.ServeHTTP(w, r)
	})
}

// onlyLoopback refuses other host names. With DNS rebinding, a site can point its own name to this
// machine, and the browser then treats the page as a part of that site.
func onlyLoopback(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if host := (&url.URL{Host: r.Host}).Hostname(); !imagemirror.IsLoopback(host) {
			http.Error(w, "This page only answers for localhost.", http.StatusMisdirectedRequest)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// Serve serves a page until ctx ends.
func Serve(ctx context.Context, listener net.Listener, page http.Handler) error {
	server := &http.Server{
		Handler: page, ReadTimeout: requestTimeout, WriteTimeout: 2 * requestTimeout, IdleTimeout: 2 * time.Minute, MaxHeaderBytes: 64 << 10,
		BaseContext: func(net.Listener) context.Context { return ctx },
		ErrorLog:    klog.NewStandardLogger("INFO"), // in the format of the controller
	}
	defer context.AfterFunc(ctx, func() { _ = server.Close() })()
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
