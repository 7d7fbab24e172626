package images

import (
	"cmp"
	"context"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/distribution/reference"
	"oras.land/oras-go/v2/registry/remote/auth"

	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/manifests"
)

// Query configures Registries.Check.
type Query struct {
	// Nodes returns the platforms of the nodes; none if they are unknown. It is called at most once,
	// and only if there is an image to ask for. It may be nil.
	Nodes func() []Platform
	// Mirror returns the copy of a repository, such as docker.io/library/nginx. It may be nil.
	Mirror func(repository string) (Copy, bool)
	// Offline limits the requests to mirrors and to registries on loopback. Other images get the status Offline.
	Offline bool
	// MaxAge limits the age of the answers that are used again. Default one day.
	MaxAge time.Duration
	// Retry asks again for every image that could not be pulled or checked.
	Retry bool
}

// Copy is a repository in a mirror, with the access to the mirror.
type Copy struct {
	// Repository starts with the host.
	Repository                string
	PlainHTTP                 bool
	Username, Password, Token string
	// CA, Certificate and Key are PEM texts.
	CA, Certificate, Key []byte
}

// reuses reports whether a kept answer is good enough for pods on these platforms.
func (q Query) reuses(kept *answer, pods [][]Platform, now time.Time) bool {
	limit := cmp.Or(q.MaxAge, keepAnswer)
	if slices.ContainsFunc(pods, func(nodes []Platform) bool { return kept.on(nodes).Status != Available }) {
		if q.Retry {
			return false
		}
		limit = min(limit, keepFailure)
	}
	age := now.Sub(kept.at)
	return age >= 0 && age < limit
}

// wanted is a use of an image with its questions.
type wanted struct {
	Use
	// settled is the result if it needs no request.
	settled *Result
	// mirror and origin are nil if they are not asked.
	mirror, origin *question
	// unread is a pull Secret whose content is unknown.
	unread string
	// nodes are the platforms that the pod can run on; none if they are unknown.
	nodes []Platform
}

// Check asks the registries for all images, and returns them sorted by name. A name occurs more than once if its
// platforms or results differ. It asks a mirror first, and the registry if the mirror does not serve the image.
// If the context ends, the remaining images have no answer.
func (r *Registries) Check(ctx context.Context, in Input, query Query) []Image {
	all := query.wanted(in)
	first, second := needs{}, needs{}
	for _, w := range all {
		if q := cmp.Or(w.mirror, w.origin); q != nil {
			first[*q] = append(first[*q], w.nodes)
		}
	}
	answers := r.answerAll(ctx, first, query)
	for _, w := range all {
		if w.mirror != nil && w.origin != nil && answers[*w.mirror].on(w.nodes).Status != Available {
			second[*w.origin] = append(second[*w.origin], w.nodes)
		}
	}
	maps.Copy(answers, r.answerAll(ctx, second, query))
	hasImages := map[server]bool{}
	for q, a := range answers {
		hasImages[q.server] = hasImages[q.server] || a.Status == Available
	}
	var out []Image
	for _, w := range all {
		out = append(out, Image{Name: w.Image, Platform: namesOf(w.nodes), Result: w.result(answers, hasImages), UsedBy: []Use{w.Use}})
	}
	return merged(out)
}

func (q Query) wanted(in Input) []wanted {
	nodes := func() []Platform { return nil }
	if q.Nodes != nil {
		nodes = sync.OnceValue(q.Nodes)
	}
	v := valuesOf(in)
	var all []wanted
	for _, u := range v.uses(in.Objects) {
		if result, ok := withoutAsking(u); ok {
			all = append(all, wanted{Use: u, settled: &result})
			continue
		}
		w := q.locate(u, v.keyring(u, in.Secrets))
		if w.mirror != nil || w.origin != nil {
			w.place(nodes())
		}
		all = append(all, w)
	}
	return all
}

func (q Query) locate(u Use, keys keyring) wanted {
	name, _ := reference.ParseDockerRef(u.Image) // withoutAsking checked the name
	w := wanted{Use: u, unread: keys.unread}
	origin := question{registry: reference.Domain(name), repository: reference.Path(name), version: name.String()[len(name.Name())+1:]}
	origin.host = origin.registry
	origin.plainHTTP = imagemirror.IsLoopback((&url.URL{Host: origin.host}).Hostname())
	copy(origin.credentials[:], keys.lookup(name.Name()))
	if !q.Offline || origin.plainHTTP {
		w.origin = &origin
	}
	if q.Mirror == nil {
		return w
	}
	if c, ok := q.Mirror(name.Name()); ok {
		host, repository, _ := strings.Cut(c.Repository, "/")
		w.mirror = &question{
			host:        host,
			plainHTTP:   c.PlainHTTP,
			mirror:      true,
			ca:          string(c.CA),
			certificate: string(c.Certificate),
			key:         string(c.Key),
			registry:    origin.registry, repository: repository, version: origin.version,
		}
		w.mirror.credentials[0] = auth.Credential{Username: c.Username, Password: c.Password, AccessToken: c.Token}
	}
	return w
}

// place finds the platforms that the pod can run on. A pod that selects no existing node needs the
// platform that it selects, because an autoscaler may add such a node.
func (w *wanted) place(nodes []Platform) {
	if strings.HasPrefix(w.In, inVolume) {
		return // its files are not run
	}
	selects := func(p Platform) bool { return p.forPod(w.pod) == p }
	w.nodes = slices.DeleteFunc(slices.Clone(nodes), func(p Platform) bool { return !selects(p) })
	switch {
	case len(w.nodes) > 0, len(nodes) == 0 && selects(Platform{OS: "linux", Architecture: "amd64"}):
		return
	case len(nodes) > 0:
		w.nodes = []Platform{nodes[0].forPod(w.pod)}
	}
	if w.Object.Kind == "DaemonSet" {
		w.Dispensable = cmp.Or(w.Dispensable, "no known node has its platform")
	}
}

func namesOf(platforms []Platform) string {
	names := manifests.Lines(platforms)
	return cmp.Or(strings.Join(names, ", "), Platform{}.String())
}

// result joins the answers of the mirror and the registry. A mirror may have only charts, so its
// failure counts only if it serves other images and the registry cannot be reached.
func (w wanted) result(answers map[question]answer, hasImages map[server]bool) Result {
	if w.settled != nil {
		return *w.settled
	}
	origin := Result{Status: Offline}
	if w.origin != nil {
		origin = weighed(answers[*w.origin].on(w.nodes), *w.origin, w.unread)
	}
	if w.mirror == nil {
		return origin
	}
	mirror := answers[*w.mirror].on(w.nodes)
	unreachable := w.origin == nil || origin.Status == NoAnswer && origin.Reason != rateLimited && origin.Reason != outOfTime
	switch {
	case mirror.Status == Available, unreachable && (hasImages[w.mirror.server] || mirror.Status != NotFound):
		return mirror
	case origin.Status.Failed() && mirror.Status != NotFound && mirror.Status != WrongPlatform:
		return Result{Status: NotChecked, Reason: origin.Reason + ", and the mirror may have it: " + mirror.Reason}
	}
	return origin
}
