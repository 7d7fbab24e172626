package images

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/distribution/reference"
	"oras.land/oras-go/v2/registry/remote"
	"oras.land/oras-go/v2/registry/remote/auth"

	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
)

// Status says whether a node could pull an image.
type Status string

// The statuses of an image.
const (
	Available     Status = "ok"
	Skipped       Status = "skipped" // no node pulls this name
	InvalidName   Status = "invalid-name"
	NotFound      Status = "not-found"
	NoAccess      Status = "no-access"
	WrongPlatform Status = "wrong-platform"
	NoAnswer      Status = "no-answer"
	NotChecked    Status = "not-checked"
)

// Unknown reports whether the check could not decide.
func (s Status) Unknown() bool { return s == NoAnswer || s == NotChecked }

// Failed reports whether the image cannot be pulled.
func (s Status) Failed() bool { return s != Available && s != Skipped && !s.Unknown() }

// Result is the outcome of a check.
type Result struct {
	Status Status `json:"status"`
	// Digest is that of the manifest or index that the name refers to; empty if it is unknown.
	Digest string `json:"digest,omitempty"`
	// Reason explains the status. It contains no credentials and no text of a registry.
	Reason string `json:"reason,omitempty"`
}

// Image is an image with the uses that have the same result.
type Image struct {
	// Name is the name as it is written.
	Name     string `json:"name"`
	Platform string `json:"platform"`
	Result
	// Retired is what the table of retired sources says about an image that cannot be pulled.
	Retired string `json:"retired,omitempty"`
	UsedBy  []Use  `json:"usedBy"`
}

// Explain sets Retired for the images that a registry lacks or refuses, or that got no answer.
func Explain(all []Image) {
	for i := range all {
		if s := all[i].Status; s != NotFound && s != NoAccess && s != NoAnswer {
			continue
		}
		if row, ok := retired.Builtin().Image(all[i].Name); ok {
			all[i].Retired = row.Summary() + ". " + row.Advice()
		}
	}
}

// Options configure Check.
type Options struct {
	// Platform is that of the nodes, for pods that do not select another one.
	Platform Platform
	Mirrors  []imagemirror.Mirror
	// LocalMirrors allows mirrors on loopback. Set it only if the owner of the machine names them.
	LocalMirrors bool
	// Offline limits the requests to the mirrors.
	Offline bool
	// Timeout limits the requests for one image. Default 10 seconds.
	Timeout time.Duration
}

const (
	dockerHub = "docker.io"
	// mostRegistries and perRegistry limit the concurrent requests.
	mostRegistries = 16
	perRegistry    = 4
)

// Check asks the registries for all images, and returns them sorted by name. A name occurs more
// than once if its platforms or results differ. The only error is that of the context.
func Check(ctx context.Context, in Input, o Options) ([]Image, error) {
	r := NewRegistries(time.Now)
	r.timeout, r.perServer, r.localMirrors = cmp.Or(o.Timeout, defaultTimeout), perRegistry, o.LocalMirrors
	r.look = func(ctx context.Context, repo *remote.Repository, q question) answer {
		return answer{Result: inspect(ctx, repo, q)}
	}
	v := valuesOf(in)
	var all []wanted
	for _, u := range v.uses(in.Objects) {
		all = append(all, o.wanted(u, v.keyring(u, in.Secrets)))
	}
	found := r.check(ctx, all, Query{})
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return found, nil
}

// wanted returns the question for a use. A mirror takes the place of its registry.
func (o Options) wanted(u Use, keys keyring) wanted {
	w := wanted{Use: u, unread: keys.unread, nodes: []Platform{o.platformOf(u)}}
	if result, ok := withoutAsking(u); ok {
		w.settled = &result
		return w
	}
	name, _ := reference.ParseDockerRef(u.Image) // withoutAsking checked the name
	q := locate(name, o.Mirrors)
	if o.Offline && !q.mirror {
		w.settled = &Result{Status: NotChecked, Reason: "offline, and the registry has no mirror"}
		return w
	}
	q.platform = w.nodes[0]
	copy(q.credentials[:], keys.lookup(name.Name()))
	w.origin = &q
	return w
}

func (o Options) platformOf(u Use) Platform {
	if strings.HasPrefix(u.In, inVolume) {
		return Platform{} // its files are not run
	}
	return o.Platform.forPod(u.pod)
}

// merged sorts the images and joins those that differ only in their uses.
func merged(all []Image) []Image {
	compare := func(a, b Image) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Platform, b.Platform), cmp.Compare(a.Status, b.Status), cmp.Compare(a.Reason, b.Reason))
	}
	slices.SortStableFunc(all, compare)
	out := []Image{}
	for _, image := range all {
		if last := len(out) - 1; last >= 0 && compare(out[last], image) == 0 {
			out[last].UsedBy = append(out[last].UsedBy, image.UsedBy...)
		} else {
			out = append(out, image)
		}
	}
	return out
}

// server is a registry or a mirror.
type server struct {
	host              string
	plainHTTP, mirror bool
	// ca, certificate and key are PEM texts for a mirror that needs them.
	ca, certificate, key string
}

// question is what a node would ask a server. Uses with the same question share the answer.
type question struct {
	server
	// registry is the host in the name of the image, and version its digest or tag.
	registry, repository, version string
	platform                      Platform
	credentials                   [mostCredentials]auth.Credential
}

// withoutAsking returns the result of a use that needs no registry.
func withoutAsking(u Use) (Result, bool) {
	err := CheckName(u.Image)
	switch {
	case u.Replaced != "":
		return Result{Status: Skipped, Reason: u.Replaced}, true
	case u.Caveat != "":
		return Result{Status: NotChecked, Reason: u.Caveat}, true
	case err != nil:
		return Result{Status: InvalidName, Reason: fmt.Sprintf("the name %v", err)}, true
	case nested.String(u.part, "imagePullPolicy") == "Never" || nested.String(u.part, "pullPolicy") == "Never":
		return Result{Status: Skipped, Reason: "the pull policy is Never, so the nodes must have the image"}, true
	}
	return Result{}, false
}

// locate returns where containerd looks for an image that has a tag or a digest.
func locate(name reference.Named, mirrors []imagemirror.Mirror) question {
	q := question{registry: reference.Domain(name), repository: reference.Path(name)}
	q.version = name.String()[len(name.Name())+1:]
	q.host, q.plainHTTP = q.registry, imagemirror.IsLoopback((&url.URL{Host: q.registry}).Hostname())
	for _, from := range []string{q.registry, imagemirror.AnyRegistry} {
		for _, m := range slices.Backward(mirrors) { // on the nodes of the sandbox, the last one counts, too
			if to, err := url.Parse(m.To); err == nil && m.From == from {
				q.server = server{host: to.Host, plainHTTP: to.Scheme == "http", mirror: true}
				q.repository = strings.TrimPrefix(to.Path+"/"+q.repository, "/")
				return q
			}
		}
	}
	return q
}

// ofACloud matches the registries that nodes usually read with their own identity.
var ofACloud = regexp.MustCompile(`\.dkr\.ecr[.-].*\.amazonaws\.com(\.cn)?$|\.azurecr\.(io|cn|us)$|(^|\.)gcr\.io$|\.pkg\.dev$`)

// weighed returns NotChecked for a refusal if a node may have credentials that the check lacked.
// Some registries answer "not found" for private images.
func weighed(r Result, q question, unread string) Result {
	anonymous := q.credentials[0] == auth.EmptyCredential
	switch {
	case unread != "" && (r.Status == NoAccess || r.Status == NotFound && anonymous && r.Digest == ""):
		return Result{Status: NotChecked, Reason: r.Reason + ", and the content of pull " + unread + " is unknown"}
	case r.Status == NoAccess && anonymous && !q.mirror && ofACloud.MatchString(q.registry):
		return Result{Status: NotChecked, Reason: r.Reason + ", but nodes in its cloud may have access"}
	}
	return r
}
