package ui

import (
	"context"
	"crypto/sha256"
	"errors"
	"net/http"
	"net/url"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/internal/watchcache"
)

// Cookies of the page. The server stores no sessions, so that any replica can answer.
const (
	// secretCookie has the key of a local page, or the token of the viewer.
	secretCookie    = "secret"
	namespaceCookie = "namespace"
	// messageCookie has the result of an action, for the next view.
	messageCookie = "message"
	// maxToken keeps the cookie below the 4096 bytes that browsers store.
	maxToken = 3900
)

var errSignIn = errors.New("not signed in")

// viewer has the clients for one key or token.
type viewer struct {
	name   string
	client client.Client
	// lists is for views. Actions read with client.
	lists client.Reader
	stop  context.CancelFunc
}

// viewerOf returns the viewer with a key or token. Only a secret that works is remembered.
func (s *site) viewerOf(ctx context.Context, secret string) (*viewer, error) {
	id := sha256.Sum256([]byte(secret))
	known, _ := s.viewers.Get(id)
	if v, ok := known.(*viewer); ok {
		return v, nil
	}
	config := s.configFor(secret)
	if secret == "" || config == nil {
		return nil, errSignIn
	}
	config.QPS = -1 // priority and fairness of the API server limits the requests
	c, err := s.Connect(config)
	if err != nil {
		return nil, err
	}
	name, err := username.Ask(ctx, c)
	if err != nil {
		return nil, err
	}
	life, stop := context.WithCancel(s.life)
	v := &viewer{name: name, client: c, lists: watchcache.New(life, c, s.Clock), stop: stop}
	if s.Cache != nil {
		v.lists = checkedCache{Reader: v.lists, cache: s.Cache, only: s.Namespace}
	}
	s.viewers.Add(id, v)
	return v, nil
}

// secret returns the token that a proxy added to the request, or else the cookie.
func (v *visit) secret() string {
	if token, ok := strings.CutPrefix(v.r.Header.Get("Authorization"), "Bearer "); ok {
		return strings.TrimSpace(token)
	}
	secret, _ := v.cookie(secretCookie)
	return secret
}

// signedIn returns a handler that calls do for a known viewer, and shows its error.
func (s *site) signedIn(do func(*visit) error) http.Handler {
	return s.visited(func(v *visit) (err error) {
		if v.viewer, err = s.viewerOf(v.ctx, v.secret()); err != nil {
			return err
		}
		return do(v)
	})
}

// signInWithKey handles LocalURL. A token is never accepted in a URL, which proxies log.
func signInWithKey(v *visit) error {
	if !v.site.local {
		return errSignIn
	}
	return v.signIn(v.r.URL.Query().Get("key"), "/")
}

func signInWithToken(v *visit) error {
	token := strings.TrimSpace(v.r.PostFormValue("token"))
	if len(token) > maxToken || strings.ContainsFunc(token, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return apierrors.NewUnauthorized("not a token")
	}
	return v.signIn(token, v.r.PostFormValue("next"))
}

func (v *visit) signIn(secret, next string) error {
	if _, err := v.site.viewerOf(v.ctx, secret); err != nil {
		return err
	}
	v.setCookie(secretCookie, secret)
	v.dropCookie(namespaceCookie)
	// Any other target could lead to another site.
	known := text.HasAnyPrefix(next, "/plans/", "/runs/")
	if !known || strings.ContainsAny(next, `\%`) || strings.Contains(next, "..") {
		next = "/"
	}
	return v.redirect(next, "")
}

// formWasLost answers at the address of a button, to which a proxy returns after a sign-in, without the form.
func formWasLost(v *visit) error {
	back, _, _ := strings.CutLast(v.r.URL.Path, "/")
	v.w.Header().Set("Allow", http.MethodPost)
	f := failure{Message: "you may have had to sign in first. Go back, and press the button again.", Back: back}
	return v.show(http.StatusMethodNotAllowed, "error", page{Title: "Nothing was changed", Body: f})
}

func signOut(v *visit) error {
	v.site.viewers.Remove(sha256.Sum256([]byte(v.secret())))
	v.dropCookie(secretCookie)
	return v.redirect("/", "")
}

// cookieName returns the full name of a cookie. Browsers share cookies between the ports of a host,
// so the names of a local page have its port. Other subdomains cannot set a cookie with __Host-.
func (v *visit) cookieName(name string) string {
	if v.site.local {
		return "refloat-" + (&url.URL{Host: v.r.Host}).Port() + "-" + name
	}
	return "__Host-refloat-" + name
}

func (v *visit) cookie(name string) (value string, ok bool) {
	c, err := v.r.Cookie(v.cookieName(name))
	if err != nil {
		return "", false
	}
	value, err = url.QueryUnescape(c.Value)
	return value, err == nil
}

func (v *visit) setCookie(name, value string) { v.sendCookie(name, url.QueryEscape(value), 0) }

func (v *visit) dropCookie(name string) { v.sendCookie(name, "", -1) }

func (v *visit) sendCookie(name, value string, maxAge int) {
	http.SetCookie(v.w, &http.Cookie{
		Name: v.cookieName(name), Value: value, MaxAge: maxAge, Path: v.site.root + "/",
		HttpOnly: true, Secure: !v.site.local, SameSite: http.SameSiteLaxMode,
	})
}
