package ui

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"html/template"
	"net/http"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/schedules/cron"
)

const (
	// zoneCookie has the time zone of the browser. static/page.js sets it.
	zoneCookie = "refloat-zone"
	// maxMessage limits errors and the results of actions, in bytes.
	maxMessage = 1000
	// refreshEvery is how often a browser asks for a view again, in seconds.
	refreshEvery = 5
)

// parseTemplates returns the templates of a site. Every link in them starts with root.
func (s *site) parseTemplates() (*template.Template, error) {
	return template.New("").Funcs(template.FuncMap{
		"when": status.When, "ago": status.Ago, "took": status.Took, "count": text.Count, "line": text.Line,
		"lostWrites": recovery.LostWrites, "steps": stepsOf, "words": word.FindAllString,
		"sentence": sentence, "lower": lower, "join": strings.Join, "root": func() string { return s.root },
	}).ParseFS(files, "templates/*.tmpl")
}

// visit is one request.
type visit struct {
	site *site
	ctx  context.Context
	w    http.ResponseWriter
	r    *http.Request
	// viewer is nil before the sign-in.
	viewer *viewer
	// now is in the time zone of the browser.
	now time.Time
}

// page has what every template needs. Body is the data of the view.
type page struct {
	Title string
	// Tab is the entry of the navigation that the page belongs to.
	Tab string
	// Refresh is in seconds; 0 for a page that does not change.
	Refresh int
	// Overview has the outages and the warnings above the view; nil for none.
	Overview *status.Overview
	Body     any

	Now                 time.Time
	Path, User, Message string
	CanSignOut          bool
}

// Outages returns the clusters that have one, the longest first.
func (p page) Outages() (rows []row) {
	for _, c := range status.InOutage(p.Overview.Clusters) {
		rows = append(rows, row{c, p.Now})
	}
	return rows
}

// Warnings returns the first warnings of the overview.
func (p page) Warnings() []string {
	all := p.Overview.Warnings
	if more := len(all) - maxWarnings; more > 0 {
		return append(all[:maxWarnings:maxWarnings], text.Count(more, "more warning")+": see refloat status")
	}
	return all
}

// visited returns a handler that calls do, and shows its error.
func (s *site) visited(do func(*visit) error) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), requestTimeout)
		defer cancel()
		v := &visit{site: s, ctx: ctx, w: w, r: r, now: s.Clock.Now()}
		if c, err := r.Cookie(zoneCookie); err == nil {
			if zone, err := cron.LoadZone(c.Value); err == nil {
				v.now = v.now.In(zone)
			}
		}
		if err := v.inTurn(do); err != nil {
			if err := v.fail(err); err != nil {
				http.Error(w, err.Error(), http.StatusInternalServerError)
			}
		}
	})
}

// inTurn calls do when one of the limited slots is free, so that requests, even those of unknown
// users, cannot take the memory and the processor from the controller.
func (v *visit) inTurn(do func(*visit) error) error {
	if err := v.r.ParseForm(); err != nil { // first, so that a slow sender does not block a slot
		return request.RefusedError("the form is too large or invalid")
	}
	select {
	case v.site.slots <- struct{}{}:
		defer func() { <-v.site.slots }()
		return do(v)
	case <-v.ctx.Done():
		return v.ctx.Err()
	}
}

// show renders a page completely or not at all.
func (v *visit) show(status int, name string, p page) error {
	p.Now, p.Path = v.now, v.r.URL.Path
	if v.viewer != nil {
		_, signedIn := v.cookie(secretCookie)
		p.User, p.CanSignOut = v.viewer.name, signedIn && !v.site.local
	}
	if message, ok := v.cookie(messageCookie); ok {
		p.Message = message
		v.dropCookie(messageCookie)
	}
	all, err := v.site.templates()
	if err != nil {
		return err
	}
	var b bytes.Buffer
	if err := all.ExecuteTemplate(&b, name+".tmpl", p); err != nil {
		return err
	}
	v.w.Header().Set("Content-Type", "text/html; charset=utf-8")
	v.w.WriteHeader(status)
	_, _ = b.WriteTo(v.w) // only fails if the browser is gone
	return nil
}

// redirect sends the browser to a view, which shows the message.
func (v *visit) redirect(path, message string) error {
	if message != "" {
		v.setCookie(messageCookie, text.Shorten(message, maxMessage))
	}
	http.Redirect(v.w, v.r, v.site.root+path, http.StatusSeeOther)
	return nil
}

type failure struct {
	Message string
	// Back is the view that the viewer came from.
	Back string
	// AskNamespace offers to try another namespace.
	AskNamespace bool
}

type signInForm struct {
	Local, Refused bool
	// Proxied is true if a proxy has added the token, so that another one in the form would not count.
	Proxied bool
	Next    string
}

func (v *visit) fail(err error) error {
	path, posted := v.r.URL.Path, v.r.Method == http.MethodPost
	if errors.Is(err, errSignIn) || apierrors.IsUnauthorized(err) && !v.site.local {
		form := signInForm{Local: v.site.local, Refused: apierrors.IsUnauthorized(err), Next: path}
		form.Proxied = v.r.Header.Get("Authorization") != ""
		if posted {
			form.Next = v.r.PostFormValue("next")
		}
		v.viewer = nil
		return v.show(http.StatusUnauthorized, "signin", page{Title: "Sign in", Body: form})
	}
	status, title := classify(err)
	back, button := "", ""
	if posted {
		back, button, _ = strings.CutLast(path, "/")
	}
	f := failure{Message: text.Shorten(request.WithRole(err, button, false), maxMessage), Back: "/" + strings.TrimPrefix(back, "/")}
	f.AskNamespace = status == http.StatusForbidden && (path == "/" || path == "/calendar")
	return v.show(status, "error", page{Title: title, Body: f})
}

// classify returns the HTTP status and the title for an error.
func classify(err error) (int, string) {
	_, refused := errors.AsType[request.RefusedError](err)
	switch {
	case refused, apierrors.IsInvalid(err):
		return http.StatusUnprocessableEntity, "Refused"
	case apierrors.IsForbidden(err):
		return http.StatusForbidden, "Not allowed"
	case apierrors.IsNotFound(err):
		return http.StatusNotFound, "Not found"
	case meta.IsNoMatchError(err):
		return http.StatusBadGateway, "Refloat is not installed in this cluster"
	}
	return http.StatusBadGateway, "The request to the management cluster failed"
}

// withoutHidden returns nil if an object is gone or the viewer may not read it.
func withoutHidden(err error) error {
	if apierrors.IsForbidden(err) {
		return nil
	}
	return client.IgnoreNotFound(err)
}

// key returns the object that the path names.
func (v *visit) key() (client.ObjectKey, error) {
	key := client.ObjectKey{Namespace: v.r.PathValue("namespace"), Name: v.r.PathValue("name")}
	if len(validation.IsDNS1123Label(key.Namespace))+len(validation.IsDNS1123Subdomain(key.Name)) > 0 {
		return key, request.RefusedError("the address does not name a plan or a run")
	}
	return key, nil
}

// get reads the object that the path names from the API server.
func (v *visit) get(into client.Object) error {
	key, err := v.key()
	if err != nil {
		return err
	}
	return v.viewer.client.Get(v.ctx, key, into)
}

// namespace returns the namespace that the viewer chose last; empty for all.
func (v *visit) namespace() (string, error) {
	namespace, ok := v.cookie(namespaceCookie)
	query := v.r.URL.Query()
	switch {
	case query.Has("namespace"):
		namespace = strings.TrimSpace(query.Get("namespace"))
	case !ok:
		return v.site.Namespace, nil
	}
	if namespace != "" && len(validation.IsDNS1123Label(namespace)) > 0 {
		return "", request.RefusedError("a namespace has only lowercase letters, digits and hyphens")
	}
	v.setCookie(namespaceCookie, namespace)
	return namespace, nil
}

func (v *visit) overview(namespace string) (*status.Overview, error) {
	objects, err := status.Read(v.ctx, v.viewer.lists, namespace)
	if err != nil {
		return nil, err
	}
	return status.Build(objects, v.now), nil
}

// sentence starts a message with a capital letter.
func sentence(s string) string {
	first, size := utf8.DecodeRuneInString(s)
	if size == 0 {
		return s
	}
	return string(unicode.ToUpper(first)) + s[size:]
}

// lower takes any kind of string, such as an operation.
func lower(s any) string { return strings.ToLower(fmt.Sprint(s)) }
